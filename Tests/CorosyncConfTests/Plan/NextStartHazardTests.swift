import CorosyncConf
import Testing

/// Changes that a reload accepts, and that fail later.
struct NextStartHazardTests {
  private func ids(from old: PlanFile = PlanFile(), to new: PlanFile, on host: HostFacts? = nil)
    -> [Hazard.ID]
  {
    let subject = HazardSubject(from: old.configuration, to: new.configuration, host: host)
    return Plan(subject).hazards.map(\.id).uniqued()
  }

  private func totem(_ lines: String) -> PlanFile { PlanFile().with { $0.totem += "\n\(lines)" } }

  private func named(_ first: String, _ second: String) -> PlanFile {
    PlanFile().with { file in
      file.nodes[0].replace("uno", with: first)
      file.nodes[1].replace("dos", with: second)
    }
  }

  private func firstHost(named name: String, watchdog: HAWatchdog? = nil) -> HostFacts {
    var machine = HostFacts.Machine(
      node: NodeID(rawValue: 1), addresses: [IPAddress("10.0.0.1")].compactMap(\.self))
    machine.hostName = name
    machine.watchdog = watchdog
    return HostFacts(machine: machine)
  }

  @Test(arguments: [
    ("dos", "uno", true), ("other", "uno", true), ("other", "uno.example.org", true),
    ("other", "dos", false), ("uno.example.org", "dos", false), ("uno", "uno.example.org", false),
  ])
  func `a host must find the same node`(first: String, second: String, isRefused: Bool) {
    for host in [nil, firstHost(named: "uno")] {
      #expect(ids(to: named(first, second), on: host) == (isRefused ? [.nodeIdentityChanged] : []))
    }
  }

  @Test(arguments: ["dos", "unrelated"])
  func `names can be swapped if the hosts allow it`(host: String) {
    #expect(ids(to: named("dos", "uno"), on: firstHost(named: host)).isEmpty)
  }

  @Test func `without its host name, a machine is found by its first interface`() {
    var machine = HostFacts.Machine(
      node: NodeID(rawValue: 2), addresses: ["10.0.0.2", "10.0.1.2"].compactMap { IPAddress($0) })
    machine.hostName = "unrelated"
    #expect(ids(to: named("10.0.1.2", "dos"), on: HostFacts(machine: machine)).isEmpty)
  }

  @Test func `a rename waits until HA is disarmed`() {
    let host = firstHost(named: "uno", watchdog: .proxmoxHA)
    #expect(ids(to: named("uno", "zwei"), on: host) == ["renamed-with-ha"])
  }

  @Test(arguments: [
    "send_join: 20000", "merge: 400000", "token: 200000", "netmtu: 100", "netmtu: 70000",
    "knet_mtu: 200", "interface {\nknet_ping_interval: 5000\n}",
    "interface {\nknet_ping_timeout: 500\n}", "interface {\nknet_pong_count: 255\n}",
  ])
  func `a value that breaks the cluster is refused only if it is new`(line: String) {
    #expect(ids(to: totem(line)) == ["value-breaks-cluster"])
    #expect(ids(from: totem(line), to: totem(line + "\nmax_messages: 20")).isEmpty)
  }

  @Test(arguments: [
    "send_join: 2000", "token: 30000\nconsensus: 36000", "token: 1000", "netmtu: 576",
    "knet_mtu: 576", "knet_mtu: 200\nnetmtu: 1500", "consensus: 1000",
    "token: 200000\ninterface {\nknet_ping_interval: 1000\nknet_ping_timeout: 5000\n}",
  ])
  func `a value that works is accepted`(line: String) { #expect(ids(to: totem(line)).isEmpty) }

  @Test(arguments: [
    ("knet_compression_model: lz4", true), ("secauth: on\ncrypto_model: openssl", true),
    ("secauth: on", false), ("crypto_model: openssl", false),
  ])
  func `a new model needs its plugin`(lines: String, isRefused: Bool) {
    var host = HostFacts()
    host.knetPlugins = ["crypto_nss.so"]
    #expect(ids(to: totem(lines), on: host).contains(.knetPluginMissing) == isRefused)
    #expect(ids(from: totem(lines), to: totem(lines), on: host).isEmpty)
  }

  @Test func `a new path must survive a reboot`() {
    let file = PlanFile().with { $0.rest = "logging {\nlogfile: /run/logs/corosync.log\n}" }
    var host = HostFacts()
    host.volatilePaths = ["/run/logs"]
    #expect(ids(to: file, on: host) == ["path-not-persistent"])
    #expect(ids(from: file, to: file, on: host).isEmpty)
  }

  @Test func `only a restart turns compression off`() {
    let zlib = totem("knet_compression_model: zlib").configuration
    #expect(Plan(from: zlib, to: PlanFile().configuration).restart?.manner == .oneAtATime)
    #expect(Plan(from: zlib, to: totem("knet_compression_model: lz4").configuration).restart == nil)
  }
}
