import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// What the report on uno says about the cluster, and about whom.
struct ReportedStateTests {
  private func machines(seeing members: [[UInt32]] = [[1, 2, 3], [1, 2, 3], [1, 2, 3]])
    -> [ExaminedMachine]
  {
    zip(UInt32(1)..., members).map { DoctorTests.state($0, members: $1) }
  }

  private func report(_ machines: [ExaminedMachine], unreachable: [UnreachableNode] = [])
    -> DoctorReport
  {
    Diagnosis(of: machines.map(\.state), here: "uno", unreachable: unreachable).report()
  }

  /// Lets Pacemaker run "ip" and a clone on a machine, and take another node for unclean.
  private func runPacemaker(on machine: inout ExaminedMachine, unclean: String) {
    let name = machine.report.hostName
    let xml = """
      <current_dc name="\(name)"/>
      <node name="\(name)" id="\(machine.report.cluster?.node ?? 0)" online="true" type="member"/>
      <node name="\(unclean)" unclean="true" type="member"/>
      <clone id="storage">
        <resource id="dlm" role="Started">
          <node name="\(name)" cached="true"/>
        </resource>
        <resource id="drbd" role="Promoted">
          <node name="\(name)" cached="true"/>
        </resource>
      </clone>
      <resource id="ip">
        <node name="\(name)" cached="true"/>
      </resource>
      """
    var workloads = Workloads(readFailures: nil)
    workloads.pacemaker = PacemakerStatus(xml: Array(xml.utf8))
    machine.report.workloads = .known(workloads)
  }

  @Test(
    arguments: [
      ([[1, 2, 3], [1, 2, 3], [1, 2, 3]], "quorate, 3 of 3 nodes online"),
      (
        [[1], [2, 3], [2, 3]],
        "quorate, 2 of 3 nodes online; missing: uno; this machine has no quorum"
      ),
      ([[1]], "NOT quorate, 1 of 3 nodes online; missing: dos and tres (as seen from uno)"),
    ] as [([[UInt32]], String)])
  func `the first line is the state`(members: [[UInt32]], state: String) {
    #expect(report(machines(seeing: members)).summary == "demo: \(state)")
  }

  @Test func `a split brain is named, with what runs twice`() {
    var machines = machines(seeing: [[1], [2, 3], [2, 3]])
    machines[0] = DoctorTests.state(1, members: [1], isQuorate: true)
    runPacemaker(on: &machines[0], unclean: "dos")
    runPacemaker(on: &machines[1], unclean: "uno")
    let report = report(machines)
    #expect(
      report.summary
        == "demo: SPLIT BRAIN, 2 partitions are quorate: [uno] and [dos, tres]; "
        + "running twice: drbd and ip")
    #expect(!report.soundSubjects.contains("quorum"))
  }

  @Test func `only the quorate partition says who is unclean`() {
    var machines = machines(seeing: [[1], [2, 3], [2, 3]])
    runPacemaker(on: &machines[0], unclean: "dos")
    runPacemaker(on: &machines[1], unclean: "uno")
    let unclean = report(machines).causes.filter { $0.kind == .pacemakerUnsettled }
    #expect(unclean.map(\.problem) == ["uno is UNCLEAN in Pacemaker"])
    #expect(!"\(report([machines[0]]).causes)".contains("UNCLEAN"))
  }

  @Test func `one fault of two machines is one entry in the text`() {
    var machines = machines()
    for index in [0, 2] { machines[index].services?["corosync"]?.file = "disabled" }
    let notes = report(machines).notes
    #expect(notes.map(\.node) == [nil, "tres"])
    #expect(
      notes.lines == [
        "note: uno, tres: corosync is not enabled at boot, unlike on other nodes",
        "  run on uno: systemctl enable corosync", "  run on tres: systemctl enable corosync",
      ])
  }

  @Test func `a failed read is no all-clear`() {
    var machines = machines()
    machines[1].failedReads = [UnfinishedChangeCheck.subject: "timed out"]
    let report = report(machines)
    #expect(report.causes.map(\.problem) == ["dos: changes could not be checked: timed out"])
    #expect(!report.soundSubjects.contains(UnfinishedChangeCheck.subject))
  }

  @Test func `a fault elsewhere does not hide a failed read on the named node`() {
    var machines = machines()
    machines[0].folderFaults = [.init(path: "/var/lib/corosync", kind: .full)]
    machines[1].failedReads = [UnfinishedChangeCheck.subject: "timed out"]
    let survey = Diagnosis(of: machines.map(\.state), here: "uno").survey
    let report = Diagnosis(survey, here: "uno", named: "dos").report()
    #expect(report.causes.map(\.cause.kind) == [.checkFailed])
  }

  @Test func `in a mesh, the NIC without a carrier is named`() {
    var machines = machines()
    machines[2] = DoctorTests.state(3, unplugged: ["10.0.0.3"])
    let addresses = machines[2].interfaces[0].addresses
    machines[2].interfaces.append(
      NetworkInterface(name: "eth1", addresses: addresses, isUp: true, hasCable: false, mtu: 1500))
    #expect(
      report(machines).causes.map(\.problem) == ["tres: eth1 (10.0.0.3, link 0) has no carrier"])
  }

  @Test(arguments: [true, false])
  func `a key is copied to a Proxmox VE node only if it has quorum`(isMember: Bool) {
    var uno = DoctorTests.state(1, members: isMember ? [1, 2, 3] : [1])
    uno.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: uno.report.file)
    let dos = UnreachableNode(
      label: "dos", reason: "Permission denied", advice: "ssh-copy-id dos",
      refusedLogin: SSHTarget("dos"), showsLife: true)
    let report = report([uno], unreachable: [dos])
    let text = "\(report.causes) \(report.notAsked)"
    #expect(text.contains("ssh-copy-id") == isMember)
    #expect(text.contains("ask for the password") != isMember)
  }

  @Test(arguments: ["a", "b"])
  func `a local copy is stale only beside a peer with the same key`(key: String) {
    let stale = TwinBench.old.replacing("uno", with: "eins").replacing("dos", with: "zwei")
      .replacing(/10\.0\.0\.([12])/) { "10.9.0.\($0.1)" }
    var tres = DoctorTests.state(3, key: key, file: Data(stale.utf8), members: [3])
    tres.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: Data(TwinBench.old.utf8))
    let surveyed = Diagnosis(of: [DoctorTests.state(1).state, tres.state], here: "uno").survey
      .machines
    #expect(surveyed[1].isCopyStale(accordingTo: [surveyed[0]]) == (key == "a"))
    #expect(!surveyed[1].isCopyStale(accordingTo: []))
  }
}
