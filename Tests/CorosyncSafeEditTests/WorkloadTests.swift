import CorosyncConf
import CorosyncStore
import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The programs on top of corosync, as their files show them, and the changes that they forbid.
struct WorkloadTests {
  private let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  private func machine(with files: [String: String]) throws -> WorkloadFileReader {
    for (path, text) in files {
      let parent = String(
        folder["root" + path].dropLast(path.split(separator: "/").last?.count ?? 0))
      try FileManager.default.createDirectory(atPath: parent, withIntermediateDirectories: true)
      try folder.write("root" + path, text)
    }
    return WorkloadFileReader(root: folder["root"])
  }

  // MARK: Reading

  @Test(
    arguments: [
      ("#SBD_DEVICE=\"/dev/sdb\"", 5), ("SBD_DEVICE=\"\"\n SBD_WATCHDOG_TIMEOUT='15'", 15),
      ("SBD_DEVICE=\"/dev/sdb;/dev/sdc\"", nil), ("SBD_OPTS=\"-d /dev/sdb\"", nil),
    ] as [(String, UInt32?)])
  func onlySBDWithoutADiskNeedsQuorum(settings: String, seconds: UInt32?) throws {
    #expect(watchdog(in: try machine(with: ["/etc/default/sbd": settings])) == nil)
    #expect(watchdog(in: try machine(with: ["/run/sbd.pid": "7"]))?.seconds == seconds)
  }

  @Test(arguments: [
    ("{}", #"{"state":"active","mode":"active"}"#, true),
    ("{}", #"{"state":"wait_for_agent_lock","mode":"active"}"#, false),
    ("{}", #"{"state":"active","mode":"restart"}"#, false),
    (#"{"disarm":{"state":"disarming"}}"#, #"{"state":"active","mode":"disarm"}"#, true),
    (#"{"disarm":{"state":"disarmed"}}"#, #"{"state":"active","mode":"active"}"#, false),
    ("{}", "[", false),
  ])
  func theHAOfProxmoxIsArmedWhileAnAgentIsActive(manager: String, agent: String, isArmed: Bool)
    throws
  {
    let files = try machine(with: [
      "/etc/pve/ha/manager_status": manager, "/etc/pve/nodes/dos/lrm_status": agent,
    ])
    #expect(watchdog(in: files) == (isArmed ? .proxmoxHA : nil))
  }

  @Test func pacemakerReportsItsControllerAndItsUncleanNodes() {
    let xml = """
      <current_dc present="true" name="uno" id="1"/>
      <cluster_options stonith-enabled="true" maintenance-mode="true"/>
      <node name="uno" id="1" online="true" pending="false" unclean="false" type="member"/>
      <node name="dos" id="2" online="false" pending="false" unclean="true" type="member"/>
      <node name="tres" id="3" online="true" pending="true" unclean="false" type="member"/>
      <node name="guest" id="guest" online="false" unclean="true" type="remote"/>
      <resource id="one" role="Started" managed="true">
        <node name="uno" id="1" cached="true"/>
      <resource id="two" role="Started" managed="false">
        <node name="tres" id="3" cached="true"/>
      """
    let status = PacemakerStatus(xml: Array(xml.utf8))
    #expect(status.description == "Pacemaker (DC: uno, unclean: dos, maintenance mode)")
    #expect(status.nodesWithUnmanaged == ["tres"])
    #expect([1, 2, 3].map(status.isOnline) == [true, false, false])
    #expect(PacemakerStatus(xml: [0xFF, 0x3C]).problems == ["Pacemaker has no DC"])
  }

  // MARK: Changes

  private func hazards(
    nodes: Int = 3, before: [String] = [], _ after: [String] = [], removing: UInt32? = nil,
    adding: Bool = false, on adjust: (inout HostFacts.Machine) -> Void
  ) throws -> [Hazard] {
    func setting(_ pairs: [String], in document: Document) throws -> Document {
      try pairs.map { $0.split(separator: "=").map(String.init) }.reduce(document) {
        try SetKey(try ConfigurationPath(parsing: $1[0]), to: $1[1]).apply(to: $0)
      }
    }
    let members = (1...nodes).map { NewNode(name: "n\($0)", addresses: ["10.0.0.\($0)"]) }
    let made = Document(try NewConfiguration(clusterName: "demo", nodes: members).bytes)
    let old = try setting(before, in: made)
    var new = try setting(after, in: old)
    if let removing { new = try RemoveNode(NodeID(rawValue: removing)).apply(to: new) }
    if adding {
      new = try AddNode(name: "new", id: nil, addresses: [0: "10.0.0.99"]).apply(to: new)
    }
    var machine = HostFacts.Machine(node: NodeID(rawValue: 1), addresses: [])
    func found() -> [Hazard] {
      HazardRuleSet.standard.hazards(
        of: HazardSubject(
          from: Configuration(old), to: Configuration(new), host: HostFacts(machine: machine)))
    }
    let anyway = found()
    adjust(&machine)
    return found().filter { !anyway.contains($0) }
  }

  private static func sbd(_ machine: inout HostFacts.Machine) {
    machine.watchdog = HAWatchdog(.sbd, seconds: 10)
  }

  @Test func timersMustStayWithinTheWatchdog() throws {
    func ids(_ before: [String], _ after: String, _ watchdog: HAWatchdog) throws -> [Hazard.ID] {
      try hazards(before: before, [after]) { $0.watchdog = watchdog }.map(\.id)
    }
    let sbd = HAWatchdog(.sbd, seconds: 10)
    #expect(try ids([], "totem.token=10000", .proxmoxHA) == [])
    #expect(try ids([], "totem.token=25000", .proxmoxHA) == ["watchdog-too-short"])
    #expect(try ids(["totem.token=40000"], "totem.token=25000", .proxmoxHA) == [])
    #expect(try ids([], "totem.token=9000", sbd) == [])
    #expect(try ids([], "totem.token=10000", sbd) == ["watchdog-too-short"])
    #expect(try ids([], "quorum.device.model=net", sbd) == ["watchdog-too-short"])
    #expect(try ids([], "quorum.device.model=net", .proxmoxHA) == [])
  }

  @Test func sbdWithoutADiskNeedsOneHalfToWin() throws {
    let breaker = ["quorum.auto_tie_breaker=1", "quorum.wait_for_all=1"]
    let refused: [Hazard.ID] = ["sbd-needs-tie-breaker"]
    #expect(try hazards(removing: 3, on: Self.sbd).map(\.id) == refused)
    #expect(try hazards(adding: true, on: Self.sbd).map(\.id) == refused)
    // The daemons read the tie breaker only when they start.
    #expect(try hazards(breaker, adding: true, on: Self.sbd).map(\.id) == refused)
    #expect(try hazards(before: breaker, adding: true, on: Self.sbd) == [])
    #expect(try hazards(before: breaker, removing: 3, on: Self.sbd) == [])
    #expect(try hazards(nodes: 4, ["totem.token=4000"], on: Self.sbd) == [])
  }

  @Test func aNodeOfProxmoxIsNamedWithAllThatStillUsesIt() throws {
    let files = try machine(with: [
      "/etc/pve/corosync.conf": "",
      "/etc/pve/replication.cfg":
        "local: 100-0\n\ttarget n3\n\tsource n1\n\nlocal: 101-0\n\ttarget n2\n",
      "/etc/pve/ha/manager_status":
        #"{"service_status":{"vm:100":{"node":"n3"},"ct:7":{"node":"n1"}}}"#,
      "/etc/pve/ha/rules.cfg": "node-affinity: near\n\tnodes n1:2,n3:1\n",
      "/etc/pve/ceph.conf": "[global]\n[mon.n3]\n",
      "/etc/pve/priv/authorized_keys": "ssh-rsa AAAA root@n1\nssh-rsa BBBB root@n3\n",
    ])
    let found = try hazards(removing: 3) {
      $0.usesInProxmox = NodeUsesInProxmox.all(in: files, ProxmoxHAState(in: files))
    }
    #expect(found.map(\.kind) == [.accepted, .notice, .notice, .notice, .notice])
    #expect(found.first?.advice.hasPrefix("first: pvesr delete 100-0;") == true)
    for (hazard, word) in zip(found.dropFirst(), ["vm:100", "near", "Ceph", "authorized_keys"]) {
      #expect(hazard.message.contains(word))
    }
  }

  @Test func corosyncIsNotStoppedUnderAWatchdogOrDLM() {
    func ids(_ workloads: Workloads, costsQuorum: Bool = false) -> [String] {
      workloads.objectionsToStop(costsQuorum: costsQuorum).map(\.id)
    }
    let sbd = Workloads(watchdog: HAWatchdog(.sbd, seconds: 5))
    #expect(ids(sbd) == [] && ids(sbd, costsQuorum: true) == ["watchdog-armed"])
    #expect(ids(Workloads(watchdog: .proxmoxHA)) == ["watchdog-armed"])
    #expect(ids(Workloads(lockspaces: ["lvm_global"])) == ["dlm-running"])
    #expect(ids(Workloads(hasSBDDisk: true), costsQuorum: true) == [])
  }
}

private func watchdog(in files: WorkloadFileReader) -> HAWatchdog? {
  HAWatchdog(ProxmoxHAState(in: files), SBDSettings(in: files))
}
