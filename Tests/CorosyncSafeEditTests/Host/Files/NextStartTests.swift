import CorosyncConf
import CorosyncStore
import FoundationEssentials
import Glibc
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// What a machine needs besides the file, so that corosync works after its next start.
struct NextStartTests {
  private func prepare(_ key: ConfigurationPath, _ value: String) throws -> PreparedEdit {
    let bench = try TwinBench()
    return try bench.editor()
      .prepare(EditRequest(.operations([SetKey(key, to: value)]), command: "", user: 0))
  }

  private func root(with files: [String: String], in folder: CommandFolder) throws
    -> WorkloadFileReader
  {
    for (path, text) in files {
      try LocalFileSystem().makeFolders(above: FilePath(folder[path]))
      try folder.write(path, text)
    }
    return WorkloadFileReader(root: folder.path)
  }

  @Test func `a new knet_mtu must fit the narrowest path`() throws {
    let edit = try prepare("totem.knet_mtu", "9000")
    let state = try #require(edit.state)
    let check = try #require(
      KnetMTUCheck(from: edit.live, to: edit.candidate, in: state, resolver: nil, forced: []))
    try #require(check.paths.count == 6)
    #expect(try check.judge(check.paths.map { ($0, .fits) }) == [])
    let error = #expect(throws: SafeEditError.self) {
      try check.judge([
        (check.paths[0], .tooNarrow(mtu: 4000)), (check.paths[1], .tooNarrow(mtu: 1500)),
      ])
    }
    #expect(error?.reasons.first?.message.hasSuffix("uno to tres carries only 1500 bytes") == true)
  }

  @Test func `members without an agent are checked for plugins`() throws {
    var state = DoctorTests.state(2).report
    state.knetPlugins = ["crypto_nss.so"]
    let edit = try prepare("totem.knet_compression_model", "lz4")
    var check = MemberHostCheck(hazardRules: .standard, forced: [])
    #expect(try check.check(edit).count == 1)
    check.reports = { $0.map { _ in .success(state) } }
    let error = #expect(throws: SafeEditError.self) { try check.check(edit) }
    #expect(error?.reasons.first?.id == "knet-plugin-missing")
  }

  @Test func `compression waits for a restart after its rollback`() throws {
    var bench = try TwinBench()
    bench.options.host = HostReader(
      users: .system, uidgidFiles: { _ in [] }, keyFile: { .init(path: $0, content: .bytes(256)) },
      machine: { nil },
      daemonStart: { .zero })
    bench.cluster.answer(.refuse)
    let outcome = try bench.run(.operations([SetKey("totem.knet_compression_model", to: "zlib")]))
    #expect(outcome.warnings.contains { $0.contains("keep compressing") })
    #expect(try bench.editor().pendingRestart()?.keys == ["totem.knet_compression_model"])
  }

  @Test func `a damaged journal does not show that no restart is needed`() throws {
    var bench = try TwinBench()
    bench.options.host = HostReader(
      users: .system, uidgidFiles: { _ in [] }, keyFile: { .init(path: $0, content: .bytes(256)) },
      machine: { nil },
      daemonStart: { .zero })
    let entry = try #require(try bench.setToken().entry)
    #expect(try bench.editor().possiblyPendingRestart() == nil)
    let folder = try bench.store().journal.path(of: entry)
    try LocalFileSystem().removeFile(folder.appending(RecordedContent.old.rawValue))
    #expect(try bench.editor().possiblyPendingRestart()?.readFailure != nil)
  }

  @Test func `a reboot keeps what tmpfiles creates`() throws {
    let folder = try CommandFolder()
    let files = try root(with: ["etc/tmpfiles.d/a.conf": "d /run/made 0755"], in: folder)
    let paths: [FilePath] = ["/run", "/run/made", "/run/made/key", "/tmp/logs", "/var/lib/a"]
    let volatile = paths.filter(VolatilePathCheck(files: files).isVolatile(resolved:))
    withExtendedLifetime(folder) { #expect(volatile == ["/run/made/key", "/tmp/logs"]) }
  }

  @Test func `a new cluster logs where all machines can`() throws {
    let new = try NewConfiguration(
      clusterName: "demo", nodes: [NewNode(name: "uno", addresses: ["10.0.0.1"])])
    func logFile(_ machines: [String]...) -> String? {
      Configuration(Document(new.logging(toOneOf: machines).bytes)).logging.settings.logFile?.value
    }
    let rpm = ["/var/log/cluster"]
    #expect(logFile(rpm, NewConfiguration.logDirectories) == "/var/log/cluster/corosync.log")
    #expect(logFile(rpm, ["/var/log/corosync"]) == nil)
  }

  @Test(arguments: [(0o660, 0o660), (0o644, 0o400)] as [(UInt32, UInt32)])
  func `a key gets the members' mode unless that exposes it`(given: UInt32, mode: UInt32) throws {
    let folder = try CommandFolder()
    let access = FileAccess(user: geteuid(), group: getegid(), permissions: given)
    // A corosync that always encrypts needs the key although the file has no cipher.
    let file = Configuration(Document("totem {\nkeyfile: \(folder["key"])\n}\n"))
    try MachineWorker.put(key: [1], for: file, access: access, in: BoundedFileSystem())
    #expect(try LocalFileSystem().status(at: FilePath(folder["key"])).permissions == mode)
  }

  @Test func `the rights of an unknown group go to no other`() {
    let access = PortableFileAccess(user: "root", group: "no such group", permissions: 0o640)
    #expect(access.here == FileAccess(user: 0, group: 0, permissions: 0o600))
  }

  @Test func `a name that is also an address is not to be replaced in the hosts file`() throws {
    let folder = try CommandFolder()
    let finder = StaleReferenceFinder(in: try root(with: ["etc/hosts": "10.0.0.2 dos"], in: folder))
    let file = Configuration(Document(TwinBench.old.replacing("10.0.0.2", with: "dos")))
    let tasks = finder.tasks(afterRenaming: "dos", to: "zwei", in: file)
    withExtendedLifetime(folder) {}
    #expect(tasks.count == 1)
    #expect(tasks.allSatisfy { $0.hasPrefix("add zwei ") && $0.contains("keep dos,") })
  }

  @Test func `only files with the old name or address are named`() throws {
    let folder = try CommandFolder()
    let contents = [
      "etc/hosts": "10.0.0.22 dos-1 # dos, 10.0.0.2",
      "etc/pve/.members": #"{"nodelist": {"dos": {"ip": "192.0.2.2"}}}"#,
      "etc/pve/ha/rules.cfg": "node-affinity: a\n\tnodes uno:1,dos:2",
      "etc/pve/ceph.conf": "[mon.dos]\nmon_host = [v2:10.0.0.2:3300/0]",
      "etc/pve/firewall/cluster.fw": "IN ACCEPT -source 10.0.0.0/24",
      "etc/nftables.conf": "ip saddr 10.0.0.0/8 accept",
      "var/lib/pcsd/known-hosts": #"{"dos": {"dest_list": [{"addr": "10.0.0.2"}]}}"#,
    ]
    let finder = StaleReferenceFinder(in: try root(with: contents, in: folder))
    func ends(_ tasks: [String]) -> [Substring?] { tasks.map { $0.split(separator: ": ").last } }
    let file = Configuration(Document(TwinBench.old))
    let renamed = ends(finder.tasks(afterRenaming: "dos", to: "zwei", in: file))
    let moved = ends(
      finder.tasks(
        afterMoving: .lowest, of: Configuration(Document(TwinBench.old)),
        to: [NodeID(rawValue: 2): "10.9.0.2"]))
    withExtendedLifetime(folder) {}
    #expect(
      renamed == [
        "/etc/pve/ha/rules.cfg", "/etc/pve/ceph.conf", "pcs host auth zwei",
      ])
    #expect(
      moved == [
        "/etc/pve/ceph.conf", "/etc/pve/firewall/cluster.fw", "pcs host auth dos addr=10.9.0.2",
      ])
  }

  @Test func `a moved management address has its tasks in the order that works`() throws {
    let folder = try CommandFolder()
    let contents = ["etc/pve/.members": #"{"nodelist": {"dos": {"ip": "10.0.0.2"}}}"#]
    let tasks = StaleReferenceFinder(in: try root(with: contents, in: folder)).tasks(
      afterMoving: .lowest, of: Configuration(Document(TwinBench.old)),
      to: [NodeID(rawValue: 2): "10.9.0.2"])
    withExtendedLifetime(folder) {}
    let subjects = [
      "/etc/hosts", "restart pve-cluster", "/etc/network/interfaces", "pvecm updatecerts --force",
      "/etc/issue",
    ]
    try #require(tasks.count == subjects.count, "\(tasks)")
    for (task, subject) in zip(tasks, subjects) { #expect(task.contains(subject)) }
  }
}
