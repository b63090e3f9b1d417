import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncSafeEdit

struct ProxmoxRenameTests {
  private func tasks(with files: [String: String]) throws -> [String] {
    let folder = try CommandFolder()
    defer { withExtendedLifetime(folder) {} }
    for (path, text) in files {
      let parent = path.split(separator: "/").dropLast().joined(separator: "/")
      try FileManager.default.createDirectory(
        atPath: folder[parent], withIntermediateDirectories: true)
      try folder.write(path, text)
    }
    return ProxmoxRename(from: "tres", to: "drei", in: WorkloadFileReader(root: folder.path))
      .tasks(hostNameTask: nil, canReboot: true)
  }

  @Test(arguments: ["10.0.0.1 uno", "10.0.0.3 tres"])
  func `the hosts file comes once, after the guests, on whichever node`(hosts: String) throws {
    let tasks = try tasks(with: ["etc/hosts": hosts])
    #expect(tasks.indices.filter { tasks[$0].contains("/etc/hosts") } == [1])
    #expect(tasks.last?.hasSuffix(" && reboot") == true)
    #expect(!tasks.contains { $0.contains("mv ") })
  }

  @Test(arguments: [
    ("mapping/pci.cfg", "gpu\n\tmap id=10de:2231,node=NODE,path=0000:01:00"),
    ("mapping/usb.cfg", "key\n\tmap id=1050:0407,node=NODE"),
    ("mapping/directory.cfg", "media\n\tmap node=NODE,path=/srv"),
    ("sdn/zones.cfg", "simple: dmz\n\tnodes uno,NODE"),
    ("sdn/controllers.cfg", "bgp: edge\n\tnode NODE"),
    ("sdn/fabrics.cfg", "ospf_node: core_NODE\n\tip 10.1.0.3"),
    ("vzdump.cron", "0 2 * * * root vzdump --node NODE"),
  ])
  func `a file is listed if it names the node`(name: String, text: String) throws {
    for node in ["tres", "dos"] {
      let tasks = try tasks(with: ["etc/pve/\(name)": text.replacing("NODE", with: node)])
      #expect(tasks.contains { $0.hasSuffix(": /etc/pve/\(name)") } == (node == "tres"))
    }
  }
}
