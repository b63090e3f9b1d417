import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// What `doctor` says about a Pacemaker that would take over no resources; dos has the fault.
struct PacemakerHealthTests {
  private var machines = (1...3).map { DoctorTests.state($0) }

  init() {
    for index in machines.indices {
      machines[index].services?["pacemaker"] = .init(
        load: "loaded", active: "active", file: "enabled")
      machines[index].pacemakerDaemon = PacemakerDaemon(age: 3600)
    }
    showDos(as: #"online="true""#)
  }

  /// Gives all Pacemakers a status in which dos has some attributes.
  private mutating func showDos(as attributes: String) {
    let xml = """
      <current_dc name="uno"/>
      <node name="uno" id="1" online="true" type="member"/>
      <node name="dos" id="2" \(attributes) type="member"/>
      <node name="tres" id="3" online="true" type="member"/>
      """
    for index in machines.indices {
      machines[index].report.workloads = .known(
        Workloads(pacemaker: PacemakerStatus(xml: Array(xml.utf8))))
    }
  }

  /// Takes dos offline, with a Pacemaker that gives no status.
  private mutating func silenceDos(_ failure: PacemakerQuery.Failure? = nil) {
    showDos(as: #"online="false""#)
    machines[1].report.workloads = .known(Workloads(pacemakerFailure: failure))
  }

  private var diagnosis: Diagnosis { Diagnosis(of: machines.map(\.state), here: "uno") }
  private var report: DoctorReport { diagnosis.report() }

  private static func failure(in log: String) -> PacemakerDaemon.Failure? {
    PacemakerDaemon.Failure(inLog: LogLine.all(inLog: Array(log.utf8)), since: 0, now: .now)
  }

  private static func log(_ name: String) throws -> String {
    try Repository.text("Tests/Data/Outputs/pacemaker-\(name).log")
  }

  @Test(arguments: ["", #"standby="true""#, #"maintenance="true""#])
  mutating func `standby and maintenance are online`(attribute: String) {
    showDos(as: #"online="true" \#(attribute)"#)
    #expect(report.causes.isEmpty && report.notes.isEmpty)
    #expect(report.soundSubjects.contains("Pacemaker"))
  }

  @Test(arguments: [#"online="false""#, #"online="true" pending="true""#])
  mutating func `a member that is not online is a fault after its first minute`(state: String) {
    showDos(as: state)
    #expect(report.causes.map(\.kind) == [.pacemakerOffline])
    #expect(report.causes.first?.node == "dos")
    machines[1].pacemakerDaemon?.age = 30
    #expect(report.causes.isEmpty)
    #expect(report.notes.map(\.kind) == [.pacemakerStarting])
  }

  @Test mutating func `the view of the others counts if its own is outdated`() {
    let own = machines[1].report.workloads
    showDos(as: #"online="false""#)
    machines[1].report.workloads = own
    #expect(report.causes.map(\.kind) == [.pacemakerOffline])
  }

  @Test mutating func `a member that can't be asked is named too`() {
    showDos(as: #"online="false""#)
    machines.remove(at: 1)
    #expect(report.causes.map(\.problem) == ["corosync has dos online, but Pacemaker does not"])
  }

  @Test(arguments: [10.0, 3600])
  mutating func `a Pacemaker that hangs is a fault at any age`(age: Double) {
    silenceDos(.init(description: "crm_mon timed out after 15 s", isTimeout: true))
    machines[1].pacemakerDaemon?.age = age
    #expect(
      report.causes.map(\.problem) == [
        "dos: Pacemaker could not be checked: crm_mon timed out after 15 s"
      ])
  }

  @Test mutating func `a started Pacemaker without a socket is a fault`() {
    silenceDos()
    #expect(report.causes.map(\.kind) == [.pacemakerSilent])
  }

  @Test(arguments: ["enabled", "disabled"])
  mutating func `an inactive Pacemaker is meant to be off if it is disabled`(file: String) {
    silenceDos()
    machines[1].pacemakerDaemon = PacemakerDaemon()
    machines[1].services?["pacemaker"] = .init(load: "loaded", active: "inactive", file: file)
    #expect(report.causes.map(\.kind) == (file == "enabled" ? [.pacemakerStopped] : []))
  }

  @Test mutating func `the reason why Pacemaker has given up is quoted`() throws {
    silenceDos()
    machines[1].pacemakerDaemon = .init(
      age: 15, failure: Self.failure(in: try Self.log("respawns")))
    #expect(
      report.causes.map(\.problem) == [
        "dos: Pacemaker has given up, and logged: /var/lib/pacemaker/cib/cib.xml must be owned and "
          + "writable by either user hacluster or group haclient"
      ])
  }

  /// Stops corosync on dos, after its Pacemaker has written a log.
  private mutating func endDos(after log: String) {
    machines = (1...3).map { DoctorTests.state($0, members: [1, 3]) }
    let old = machines[1].report
    machines[1].report = MachineState(
      hostName: old.hostName, addresses: old.addresses, unplugged: [], path: old.path,
      file: old.file, keyFile: old.keyFile, hasCorosync: true, isRunning: false, cluster: nil,
      diskFault: nil, needsSudo: false, installedRelease: old.installedRelease)
    machines[1].process = nil
    machines[1].watch = nil
    machines[1].services?["corosync"]?.active = "inactive"
    machines[1].pacemakerDaemon = .init(failure: Self.failure(in: log))
  }

  @Test mutating func `no mere start is offered after Pacemaker has ended corosync`() throws {
    endDos(after: try Self.log("rejected"))
    #expect(
      report.causes.map(\.problem) == [
        "dos: Pacemaker has stopped corosync, and logged: Local feature set (4.16.1) is "
          + "incompatible with DC's (3.16.1)"
      ])
    #expect(report.next.steps.isEmpty && !diagnosis.plan.hasWork)

    // Somebody has started corosync since, so it has ended for another reason.
    machines[1].eventLog.add([LogEvent(time: 1e11, kind: .start)])
    #expect(diagnosis.plan["dos"]?.startsCorosync == true)
  }

  @Test mutating func `a node that has learned of its fencing may start again`() throws {
    let log = try Self.log("rejected")
      .replacing(/Local feature set.*/, with: "We were allegedly just fenced by uno for uno!")
    endDos(after: log)
    #expect(report.causes.first?.problem.contains("allegedly just fenced") == true)
    #expect(diagnosis.plan["dos"]?.startsCorosync == true)
  }

  @Test func `only the last run counts, in the journal too`() throws {
    let start = "100.0 dos pacemakerd[7]:  notice: Starting Pacemaker 3.0.0\n"
    let end = """
      101.0 dos pacemaker-based[8]:  crit: Cannot start
      101.5 dos pacemakerd[7]:  error: Subdaemon pacemaker-based exceeded maximum respawn count

      """
    func dated(_ log: String) -> String { log.replacing(/(?m)^1/, with: "17000001") }
    #expect(Self.failure(in: dated(start + end))?.reason == "Cannot start")
    #expect(Self.failure(in: dated(start + end + start)) == nil)
  }

  @Test mutating func `an unreadable file of SBD is named beside a fault that does not explain it`()
  {
    let failure = "cannot read /etc/default/sbd (Input/output error)"
    var workloads = machines[1].report.workloads.value ?? Workloads()
    workloads.readFailures = [failure]
    machines[1].report.workloads = .known(workloads)
    machines[2].services?["pacemaker"]?.active = "inactive"
    machines[2].pacemakerDaemon = PacemakerDaemon()
    machines[2].report.workloads = .known(Workloads())
    #expect(report.causes.map(\.kind) == [.pacemakerStopped, .checkFailed])
    #expect(report.causes.last?.problem.hasSuffix(failure) == true)
  }

  @Test mutating func `status counts on no node that Pacemaker lacks`() {
    let members = [1, 2, 3].map {
      ClusterState.Member(id: NodeID(rawValue: $0), isJoined: true, configVersion: 7)
    }
    let state = ClusterState(
      localNode: 2, loadedVersion: 7, members: members, links: [], quorum: nil)
    func offline(seenBy index: Int, isWanted: Bool) -> Set<NodeID>? {
      machines[index].report.workloads.value?.membersOfflineInPacemaker(in: state) { isWanted }
    }
    silenceDos()
    #expect(offline(seenBy: 0, isWanted: true) == [2])
    #expect(offline(seenBy: 1, isWanted: true) == [2])
    #expect(offline(seenBy: 1, isWanted: false) == [])
  }
}
