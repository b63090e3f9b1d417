import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The one step that uno advises if tres has several faults.
struct NextStepOrderTests {
  private func commands(for tres: ExaminedMachine) -> [String] {
    let states = [DoctorTests.state(1).state, DoctorTests.state(2).state, tres.state]
    return Diagnosis(of: states, here: "uno").report().next.steps.map(\.command.description)
  }

  @Test(arguments: [true, false])
  func `an unfinished change comes before a repair`(isUnfinished: Bool) {
    var tres = DoctorTests.state(3, key: "b")
    if isUnfinished { tres.openChange = .init(id: "1", isWorkedOn: false) }
    let command = isUnfinished ? "recover" : "doctor --fix"
    #expect(commands(for: tres) == ["corosync-edit \(command)"])
  }

  @Test(arguments: [true, false])
  func `a repair comes before a restart`(hasOtherKey: Bool) {
    var tres = DoctorTests.state(3, key: hasOtherKey ? "b" : "a")
    tres.quorum = nil
    let command = hasOtherKey ? "doctor --fix" : "restart --if-needed"
    #expect(commands(for: tres) == ["corosync-edit \(command)"])
  }

  @Test func `no restart is advised that a lockspace would refuse`() {
    var tres = DoctorTests.state(3)
    tres.quorum = nil
    var workloads = Workloads()
    workloads.lockspaces = ["gfs"]
    tres.report.workloads = .known(workloads)
    let states = [DoctorTests.state(1).state, DoctorTests.state(2).state, tres.state]
    let next = Diagnosis(of: states, here: "uno").report().next
    #expect(next.steps.isEmpty && next.lines.joined().contains("lockspaces gfs"), "\(next.lines)")
  }

  @Test func `no restart is advised for a corosync that systemd has not started`() {
    var tres = DoctorTests.state(3)
    tres.quorum = nil
    tres.services?["corosync"]?.active = "failed"
    #expect(commands(for: tres).isEmpty)
  }

  @Test(arguments: [true, false])
  func `a repair waits for a cause on which the start would fail`(lacksFolder: Bool) {
    var tres = DoctorTests.state(3)
    DoctorTests.stop(&tres)
    if lacksFolder { tres.folderFaults = [.init(path: "/var/log/corosync", kind: .missing)] }
    #expect(commands(for: tres) == (lacksFolder ? [] : ["corosync-edit doctor --fix"]))
  }
}
