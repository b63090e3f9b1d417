import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// What the files of a Proxmox VE node say against its separation.
struct SeparationFactsTests {
  private let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  func facts(with files: [String: String]) throws -> SeparationFacts {
    for (path, text) in files {
      let parent = folder["root" + path].dropLast(path.split(separator: "/").last?.count ?? 0)
      try FileManager.default.createDirectory(
        atPath: String(parent), withIntermediateDirectories: true)
      try folder.write("root" + path, text)
    }
    return SeparationFacts(of: "tres", in: WorkloadFileReader(root: folder["root"]))
  }

  func objections(with files: [String: String]) throws -> [Objection] {
    try facts(with: files).objections(leaving: ["uno", "dos"], isWritable: true)
  }

  @Test(
    arguments: [
      ("dir: s\n\tpath /var/lib/vz", nil), ("lvm: s\n\tshared 0", nil),
      ("nfs: s\n\tdisable", nil), ("nfs: s\n\tnodes uno,dos", nil), ("rbd: s\n\tnodes tres", nil),
      ("#nfs: s", nil), ("nfs: s\n\tserver nas", "uno,dos"), ("pbs:s\n\tdisable 0", "uno,dos"),
      ("lvm: s\n  shared 1", "uno,dos"), ("dir: s\n\tshared\n\tnodes dos,tres", "dos"),
      ("dir: local\n\tdisable\n\ncifs: s\n", "uno,dos"), ("nvmeof: s", "uno,dos"),
      ("future: s", "uno,dos"), ("future: s\n\tnodes tres", nil), ("esxi: s", nil),
    ] as [(String, String?)])
  func aStorageCountsIfOthersUseItToo(text: String, staying: String?) throws {
    let found = try objections(with: ["/etc/pve/storage.cfg": text])
    #expect(found.map(\.id) == (staying == nil ? [] : ["shared-storage"]))
    #expect(found.allSatisfy { $0.advice.hasSuffix("pvesm set s --nodes \(staying ?? "")") })
  }

  @Test(arguments: [
    ("pbs: s", "namespace"), ("nfs: s\n\tcontent iso,backup", "prune"),
    ("nfs: s\n\tcontent iso,vztmpl", "ISO"), ("nfs: s\n\tcontent iso,rootdir", "disk"),
    ("iscsi: s\n\tcontent none", "disk"), ("nvmeof: s\n\tcontent none", "disk"),
    ("nfs: s\n\tcontent vm-state", "disk"), ("nfs: s\n\tcontent backup,ct-vol", "disk"),
    ("nfs: s\n\tcontent iso,future", "disk"), ("nfs: s\n\tcontent snippets,import", "ISO"),
  ])
  func theAdviceFitsTheContent(text: String, word: String) throws {
    let found = try facts(with: ["/etc/pve/storage.cfg": text])
    for isWritable in [true, false] {
      let said = found.objections(leaving: ["uno"], isWritable: isWritable)
        .map { $0.advice + $0.risk }.joined()
      #expect(said.contains(word))
      #expect(said.contains("disk") == (word == "disk"))
    }
  }

  @Test(arguments: ["nvmeof", "future"])
  func onlyAnUnknownTypeIsSharedInDoubt(type: String) throws {
    let found = try objections(with: ["/etc/pve/storage.cfg": "\(type): s"])
    #expect(found.map { $0.message.contains("may be shared") } == [type == "future"])
  }

  @Test(arguments: [
    ("vm: 100", "", "ha-manager remove vm:100"), ("", "", "start pve-ha-crm"),
    ("", #""disarm":{"state":"disarmed"},"#, " arm-ha"),
  ])
  func aRemovedResourceIsNotRemovedAgain(resources: String, disarm: String, end: String) throws {
    let found = try objections(with: [
      "/etc/pve/ha/resources.cfg": resources,
      "/etc/pve/ha/manager_status": #"{\#(disarm)"service_status":{"vm:100":{"node":"tres"}}}"#,
    ])
    #expect(found.map { $0.advice.hasSuffix(end) } == [true])
  }

  @Test func aCephDaemonCountsWhileItHasData() throws {
    let files = ["/var/lib/ceph/osd/ceph-3/keyring": "", "/var/lib/ceph/mon/ceph-tres/keyring": ""]
    #expect(try facts(with: files).cephDaemons == ["mon.tres", "osd.3"])
    #expect(try objections(with: [:]).map(\.id) == ["ceph-daemon"])
    // The last node leaves nobody.
    #expect(try facts(with: [:]).objections(leaving: [], isWritable: true) == [])
  }

  @Test func onlyTheOwnHAGuestsCount() throws {
    let found = try facts(with: [
      "/etc/pve/ha/resources.cfg": "vm: 100\n\nct: 101\n\nvm: 102\n\tstate ignored\n",
      "/etc/pve/ha/manager_status": #"{"service_status":{"vm:103":{"node":"tres"}}}"#,
      "/etc/pve/nodes/uno/qemu-server/100.conf": "", "/etc/pve/nodes/tres/lxc/101.conf": "",
      "/etc/pve/nodes/tres/qemu-server/102.conf": "",
    ])
    #expect(found.haGuests == ["ct:101", "vm:103"])
    #expect(found.haResources == ["vm:100", "ct:101", "vm:102"])
    #expect(found.objections(leaving: [], isWritable: true).map(\.id) == ["ha-guests"])
  }

  @Test func anOpenWatchdogCountsWithoutGuests() throws {
    #expect(try objections(with: ["/run/watchdog-mux.active": ""]).map(\.id) == ["ha-watchdog"])
  }

  @Test func anUnreadableFileIsNotAnEmptyOne() throws {
    #expect(try objections(with: ["/etc/pve/storage.cfg/x": ""]).map(\.id) == ["workloads-unknown"])
  }
}
