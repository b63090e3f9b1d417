import CorosyncConf
import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncSafeEdit

struct ProxmoxRenameTests {
  private func tasks(with files: [String: String], address: String = "10.0.0.3") throws -> [String]
  {
    let folder = try CommandFolder()
    defer { withExtendedLifetime(folder) {} }
    for (path, text) in files {
      let parent = path.split(separator: "/").dropLast().joined(separator: "/")
      try FileManager.default.createDirectory(
        atPath: folder[parent], withIntermediateDirectories: true)
      try folder.write(path, text)
    }
    let file = Configuration(Document("nodelist {\n node {\n ring0_addr: \(address)\n }\n}\n"))
    let reader = WorkloadFileReader(root: folder.path)
    return ProxmoxRename(from: "tres", to: "drei", in: file, files: reader)
      .tasks(hostNameTask: nil, canReboot: true)
  }

  @Test(arguments: ["10.0.0.1 uno", "10.0.0.3 tres"])
  func `the hosts file comes once, after the guests, on whichever node`(hosts: String) throws {
    let tasks = try tasks(with: ["etc/hosts": hosts])
    #expect(tasks.indices.filter { tasks[$0].contains("/etc/hosts") } == [1])
    #expect(tasks.last?.hasSuffix(" && reboot") == true)
    #expect(!tasks.contains { $0.contains("mv ") })
  }

  @Test(arguments: ["tres", "TRES.example.org"])
  func `the old name stays in the hosts file while it is the address of a link`(address: String)
    throws
  {
    let hosts = try tasks(with: ["etc/hosts": "10.0.0.3 tres"], address: address)
      .filter { $0.contains("/etc/hosts") }
    #expect(hosts.count == 1)
    #expect(hosts.allSatisfy { $0.hasPrefix("add drei ") && $0.contains("keep \(address),") })
  }

  @Test(arguments: [
    ("mapping/pci.cfg", "gpu\n\tmap id=10de:2231,node=NODE,path=0000:01:00"),
    ("mapping/usb.cfg", "key\n\tmap id=1050:0407,node=NODE"),
    ("mapping/directory.cfg", "media\n\tmap node=NODE,path=/srv"),
    ("sdn/zones.cfg", "simple: dmz\n\tnodes uno,NODE"),
    ("sdn/controllers.cfg", "bgp: edge\n\tnode NODE"),
    ("sdn/fabrics.cfg", "ospf_node: core_NODE\n\tip 10.1.0.3"),
    ("vzdump.cron", "0 2 * * * root vzdump --node NODE"),
    ("multipath.cfg", "wwid: 3600a\n\talias tres\n\t# nodes tres\n\tnodes uno, NODE"),
    ("future.cfg", "node: NODE"), ("future/part.cfg", "kind: tres\n\tnodes uno:1,NODE:2"),
    ("mapping/future.cfg", "tres\n\tmap id=1,node=NODE"),
    ("storage.cfg", "lvm: san\n\tnodes NODE"),
  ])
  func `a file is listed if it names the node`(name: String, text: String) throws {
    for node in ["tres", "dos"] {
      let tasks = try tasks(with: ["etc/pve/\(name)": text.replacing("NODE", with: node)])
      #expect(tasks.count { $0.hasSuffix(": /etc/pve/\(name)") } == (node == "tres" ? 1 : 0))
    }
  }

  @Test(arguments: ["priv/token.cfg", "priv/acme/plugins.cfg", "nodes/uno/priv/a.cfg", "a.cfg.bak"])
  func `secrets and other kinds of files are not searched`(name: String) throws {
    let tasks = try tasks(with: ["etc/pve/\(name)": "kind: a\n\tnodes tres"])
    #expect(!tasks.contains { $0.contains(name) })
  }
}
