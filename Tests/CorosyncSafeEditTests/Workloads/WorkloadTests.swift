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

  /// `answer` is that of a running Pacemaker; with nil, it hangs.
  private func machine(with files: [String: String], answer: String? = nil) throws
    -> WorkloadFileReader
  {
    for (path, text) in files {
      let parent = String(
        folder["root" + path].dropLast(path.split(separator: "/").last?.count ?? 0))
      try FileManager.default.createDirectory(atPath: parent, withIntermediateDirectories: true)
      try folder.write("root" + path, text)
    }
    return WorkloadFileReader(root: folder["root"]) { query in
      answer.map { .success(Array($0.utf8)) }
        ?? .failure(.init(description: "\(query.tool) timed out", isTimeout: true))
    }
  }

  // MARK: Reading

  @Test(
    arguments: [
      ("#SBD_DEVICE=\"/dev/sdb\"", 5), ("SBD_DEVICE=\"\"\n SBD_WATCHDOG_TIMEOUT='15'", 15),
      ("SBD_DEVICE=\"/dev/sdb;/dev/sdc\"", nil), ("SBD_OPTS=\"-d /dev/sdb\"", nil),
      ("SBD_WATCHDOG_TIMEOUT=30s", 30), ("SBD_WATCHDOG_TIMEOUT=\"2min\"", 120),
      ("SBD_WATCHDOG_TIMEOUT=15000ms", 15), ("SBD_WATCHDOG_TIMEOUT=9\nSBD_OPTS='-1 20'", 20),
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
    ("{}", "[", false), ("{}", #"{"state":"draining","mode":"active"}"#, true),
    ("{}", #"{"mode":"active"}"#, true),
  ])
  func theHAOfProxmoxIsArmedWhileAnAgentIsActive(manager: String, agent: String, isArmed: Bool)
    throws
  {
    let files = try machine(with: [
      "/etc/pve/ha/manager_status": manager, "/etc/pve/nodes/dos/lrm_status": agent,
    ])
    #expect(watchdog(in: files) == (isArmed ? .proxmoxHA : nil))
  }

  /// Writes the settings of SBD after its process has started.
  private func machine(editingSBDSettings text: String) throws -> WorkloadFileReader {
    var files = try machine(with: ["/run/sbd.pid": "7\n"])
    // The clock of a file system advances only every few milliseconds.
    repeat {
      files = try machine(with: ["/etc/default/sbd": text])
    } while files.changeTime(of: "/etc/default/sbd") == files.changeTime(of: "/run/sbd.pid")
    return files
  }

  @Test func aLongerTimeoutCountsOnlyAfterARestartOfSBD() throws {
    #expect(watchdog(in: try machine(editingSBDSettings: "SBD_WATCHDOG_TIMEOUT=3"))?.seconds == 3)
    let edited = try machine(editingSBDSettings: "SBD_WATCHDOG_TIMEOUT=35")
    #expect(watchdog(in: edited) == HAWatchdog(.sbd, seconds: 5, secondsAfterRestart: 35))
    #expect(watchdog(in: try machine(with: ["/run/sbd.pid": "8"])) == HAWatchdog(.sbd, seconds: 35))
  }

  @Test func aDiskInEditedSettingsCountsOnlyIfSBDWatchesOne() throws {
    #expect(watchdog(in: try machine(editingSBDSettings: "SBD_DEVICE=/dev/sdb"))?.owner == .sbd)
    let watching = try machine(with: [
      "/proc/7/task/7/children": "8 9 ", "/proc/8/cmdline": "sbd: watcher: Pacemaker",
      "/proc/9/cmdline": "sbd: watcher: /dev/sdb - slot: 0",
    ])
    #expect(watchdog(in: watching) == nil)
  }

  @Test func onlyLivingNodesOfTheClusterArmHA() throws {
    func isArmed(by node: String, age: Int64) throws -> Bool {
      let time = SystemClock().now().secondsSince1970 - age
      let files = try machine(with: [
        "/etc/pve/corosync.conf": "nodelist {\nnode {\nname: uno\nring0_addr: 10.0.0.1\n}\n}\n",
        "/etc/pve/ha/manager_status": "{}",
        "/etc/pve/nodes/\(node)/lrm_status": #"{"state":"active","timestamp":\#(time)}"#,
      ])
      return ProxmoxHAState(in: files).isArmed
    }
    #expect(try !isArmed(by: "gone", age: 0))
    #expect(try !isArmed(by: "uno", age: 3600))
    #expect(try isArmed(by: "uno", age: 0))
  }

  @Test(arguments: [(1, 1, true), (0, 1, false), (1, 0, false)])
  func `an outdated active counts only for a member of a quorate cluster`(
    quorate: Int, online: Int, isArmed: Bool
  ) throws {
    let files = try machine(with: [
      "/etc/pve/ha/manager_status": "{}",
      "/etc/pve/nodes/dos/lrm_status": #"{"state":"active","timestamp":1000}"#,
      "/etc/pve/.members":
        #"{"cluster":{"quorate":\#(quorate)},"nodelist":{"dos":{"online":\#(online)}}}"#,
    ])
    #expect(ProxmoxHAState(in: files).isArmed == isArmed)
    #expect(files.failures.isEmpty)
  }

  @Test func `a running Pacemaker is asked, and not its file`() throws {
    let running = try Repository.text("Tests/Data/Outputs/cibadmin.xml")
    let stale = running.replacing(
      #"stonith-enabled" value="false"#, with: #"stonith-enabled" value="true"#)
    func facts(socket: String, answer: String?) throws -> PacemakerFacts {
      let contents = ["/proc/net/unix": socket, "/var/lib/pacemaker/cib/cib.xml": stale]
      return try #require(PacemakerFacts.read(in: try machine(with: contents, answer: answer)))
    }
    #expect(try facts(socket: "@cib_rw", answer: running).propertyDisablingFencing != nil)
    #expect(try !facts(socket: "", answer: nil).mayLackFencing)
    let hanging = try facts(socket: "@cib_rw", answer: nil)
    #expect(hanging.mayLackFencing && hanging.clusterName == "home")
    #expect(hanging.queryFailure == "cannot read the CIB (cibadmin timed out)")
  }

  @Test func `the CIB of a Pacemaker that has never had a DC is understood`() throws {
    let cib = """
      <cib epoch="0" num_updates="0" admin_epoch="0">
        <configuration>
          <crm_config/>
          <nodes/>
          <resources/>
        </configuration>
        <status/>
      </cib>
      """
    #expect(try PacemakerNodeAttribute.all(inOutput: Array(cib.utf8)).isEmpty)
    #expect(throws: PacemakerQuery.Failure.self) {
      try PacemakerNodeAttribute.all(inOutput: Array(cib.replacing("status", with: "other").utf8))
    }
  }

  @Test func `an unknown CIB refuses only what some CIB would refuse`() throws {
    func ids(nodes: Int = 3, before: [String] = [], _ after: String) throws -> [Hazard.ID] {
      try hazards(nodes: nodes, before: before, [after]) { $0.cibReadFailure = "timed out" }.map(
        \.id)
    }
    #expect(try ids("totem.token=4000") == [])
    #expect(try ids("nodelist.node.1.name=other") == [.workloadsUnknown])
    #expect(
      try ids(nodes: 2, before: ["quorum.two_node=0"], "quorum.two_node=1") == [.workloadsUnknown])
  }

  @Test(arguments: [nil, "", "<pacemaker-result/>"])
  func `a Pacemaker without a usable answer is a failed read`(answer: String?) throws {
    let workloads = Workloads.read(
      in: try machine(with: ["/proc/net/unix": "@cib_rw"], answer: answer))
    #expect(workloads.pacemaker == nil && workloads.pacemakerFailure != nil)
    #expect(workloads.readObjections.count == 1 && workloads.fileReadFailures.isEmpty)
  }

  @Test(arguments: [
    (#""node":"uno","state":"started""#, false), (#""node":"tres","state":"freeze""#, false),
    (#""node":"tres","state":"stopped""#, false), (#""node":"tres","state":"started""#, true),
    (#""node":"uno","state":"migrate","target":"tres""#, true),
  ])
  func aNodeInMaintenanceArmsHAOnlyWithAnActiveResource(resource: String, isArmed: Bool) throws {
    let files = try machine(with: [
      "/etc/pve/ha/manager_status": #"{"service_status":{"vm:100":{\#(resource)}}}"#,
      "/etc/pve/nodes/tres/lrm_status": #"{"state":"maintenance","mode":"maintenance"}"#,
    ])
    #expect(ProxmoxHAState(in: files).isArmed == isArmed)
    #expect(files.failures.isEmpty)
  }

  @Test func theAdviceForSBDSetsThePropertiesOfTheCIB() throws {
    let xml = """
      <crm_config>
        <nvpair id="a" name="fencing-watchdog-timeout" value="10s"/>
        <nvpair id="b" name="stonith-timeout" value="2min"/>
      </crm_config>
      """
    let found = try hazards(nodes: 4, ["quorum.device.model=net"]) { machine in
      Self.sbd(&machine)
      machine.timeoutsInPacemaker =
        PacemakerFacts(isRunning: true, configuration: Array(xml.utf8)).timeouts
    }
    let advice = try #require(found.first { $0.id == .watchdogTooShort }).advice
    #expect(
      advice.contains("run: crm_attribute -n fencing-watchdog-timeout -v 70 && corosync-edit"))
    #expect(PacemakerFacts(isRunning: true, configuration: []).timeouts == nil)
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

  /// A directory in place of a file can't be read, even by root.
  @Test(arguments: [
    ["/run/sbd.pid": "7", "/etc/default/sbd/file": ""],
    ["/run/sbd.pid": "7", "/etc/default/sbd": "SBD_WATCHDOG_TIMEOUT=long"],
    ["/etc/pve/ha/manager_status": "{"],
    ["/etc/pve/ha/manager_status": "{}", "/etc/pve/nodes/dos/lrm_status": "["],
  ])
  func aFailedReadIsNoAllClear(contents: [String: String]) throws {
    #expect(Workloads.read(in: try machine(with: ["/proc/net/unix": ""])).readFailures == [])
    let files = try machine(with: contents)
    let objections = Workloads.read(in: files).objectionsToStop(costsQuorum: false)
    #expect(objections.map(\.id) == ["workloads-unknown"])
    let found = try hazards { $0.workloadReadFailures = files.failures }
    #expect(found.map(\.id) == ["workloads-unknown"])
  }

  @Test func pacemakerMayRunIfTheSocketsCannotBeListed() throws {
    let files = try machine(with: ["/proc/net/unix/file": ""])
    #expect(PacemakerFacts.read(in: files)?.isRunning == true)
    #expect(Workloads.manager(in: files) != nil)
  }

  @Test func unitsDependOnCorosyncThroughOtherUnits() {
    let shown = SystemdUnitState.parse(
      """
      Id=corosync.service
      RequiredBy=pacemaker.service idle.service
      BoundBy=app.target

      Id=app.target
      ConsistsOf=app.service corosync.service db.service

      Id=db.service
      DropInPaths=/run/systemd/system/db.service.d/50-pacemaker.conf
      """)
    let units = DependentUnits {
      SystemService.State(
        isRunning: $0.name != "idle",
        dependents: shown[$0.name]?.dependents?.map(SystemService.init),
        isResource: shown[$0.name]?.isResource)
    }
    #expect(units.resources.map(\.name) == ["db"])
    #expect(units.unmanaged.map(\.name) == ["app.target", "app"])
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
    #expect(try ids([], "totem.token=6000", .proxmoxHA) == [])
    #expect(try ids([], "totem.token=10000", .proxmoxHA) == [.timersSlowRollback])
    #expect(
      try ids([], "totem.token=25000", .proxmoxHA) == [.watchdogTooShort, .timersSlowRollback])
    #expect(try ids(["totem.token=40000"], "totem.token=25000", .proxmoxHA) == [])
    #expect(try ids([], "totem.token=40000", sbd) == [])
    #expect(try ids([], "quorum.device.model=net", sbd) == ["watchdog-too-short"])
    #expect(try ids([], "quorum.device.model=net", .proxmoxHA) == [])
    #expect(try ids([], "quorum.device.model=net", HAWatchdog(.sbd, seconds: 30)) == [])
    #expect(try ids([], "quorum.device.model=net", HAWatchdog(.sbd, seconds: 29)) != [])
  }

  @Test func aDeviceNeedsARestartOfSBDWithALongerTimeout() throws {
    func advice(nodes: Int, _ watchdog: HAWatchdog) throws -> String {
      let found = try hazards(nodes: nodes, ["quorum.device.model=net"]) { $0.watchdog = watchdog }
      return try #require(found.first { $0.id == .watchdogTooShort }).advice
    }
    let usual = try advice(nodes: 4, HAWatchdog(.sbd, seconds: 5))
    #expect(usual.contains("SBD_WATCHDOG_TIMEOUT=35 "))
    #expect(usual.hasSuffix("-v 70 && corosync-edit restart"))
    let edited = try advice(nodes: 2, HAWatchdog(.sbd, seconds: 5, secondsAfterRestart: 40))
    #expect(edited.hasSuffix("-v 80 && corosync-edit restart --all"))
  }

  @Test func aDeviceWeakensSBDWithADisk() throws {
    let device = ["quorum.device.model=net"]
    #expect(try hazards(device) { $0.hasSBDDisk = true }.map(\.id) == [.deviceWeakensSBD])
    #expect(try hazards(before: device, ["totem.token=4000"]) { $0.hasSBDDisk = true } == [])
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

  @Test func withTwoNodeDisklessSBDResetsTheSurvivor() throws {
    #expect(try hazards(removing: 3, on: Self.sbd).first?.message.contains("its peer") == true)
    let objections = Workloads(watchdog: HAWatchdog(.sbd, seconds: 5))
      .objectionsToStop(costsQuorum: false, leavesTwoNodePeer: true)
    #expect(objections.map(\.id) == ["watchdog-armed"])
  }

  @Test func aNewNodeNeedsTheSBDOfTheMembers() {
    let member = Workloads(watchdog: HAWatchdog(.sbd, seconds: 5))
    let slower = Workloads(watchdog: HAWatchdog(.sbd, seconds: 30))
    let fits = [member, slower, Workloads(hasSBDDisk: true), Workloads()]
      .map { $0.unsuitableSBD(comparedTo: [member]) == nil }
    #expect(fits == [true, false, false, false])
  }

  @Test func dlmKeepsItsAddressesAndItsProtocol() throws {
    func isRefused(
      _ after: [String], before: [String] = [], kernel: String = "6.1.0-9", conf: String = ""
    )
      throws -> Bool
    {
      let files = try machine(with: [
        "/sys/kernel/dlm/data/id": "", "/proc/sys/kernel/osrelease": kernel,
        "/etc/dlm/dlm.conf": conf,
      ])
      return try !hazards(before: before, after) { $0.dlm = DLMState(in: files) }.isEmpty
    }
    func link(_ number: Int) -> [String] {
      (1...3).map { "nodelist.node.\($0 - 1).ring\(number)_addr=10.1.0.\($0)" }
    }
    let (sctp, tcp) = (["totem.rrp_mode=passive"], ["totem.rrp_mode=none"])
    let refused = try [isRefused(link(0)), isRefused(link(1)), isRefused(tcp, before: sctp)]
    #expect(refused == [true, true, true])
    let harmless = try [
      isRefused(["totem.token=4000"]), isRefused(link(1), kernel: "6.15.2"),
      isRefused(link(1), before: sctp), isRefused(tcp, before: sctp, conf: "protocol=sctp"),
    ]
    #expect(harmless == [false, false, false, false])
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
