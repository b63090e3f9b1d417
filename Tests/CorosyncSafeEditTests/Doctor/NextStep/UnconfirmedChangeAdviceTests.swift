import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// What `doctor` says about a change with `config_version` 7 that nobody has confirmed.
struct UnconfirmedChangeAdviceTests {
  private static let waiting = MachineDiagnostics.OpenChange(
    id: "1", isWorkedOn: true, secondsToConfirm: 1700, rollbackVersion: 8)

  private static var held: MachineDiagnostics.OpenChange {
    var change = waiting
    change.holdReasons = ["uno and dos would lose quorum"]
    let offline = Objection(forcedBy: Preflight.Check.members, "tres is offline", advice: "")
    change.decisions = DecisionForecast(overridesToConfirm: [offline])
    return change
  }

  /// Returns the report if uno and dos are members, and tres is not.
  private func report(
    on desk: String, members change: MachineDiagnostics.OpenChange, running version: UInt64,
    tres: ExaminedMachine
  ) -> DoctorReport {
    let members = (1...2).map { (number: UInt32) in
      var machine = DoctorTests.state(number, running: version, members: [1, 2])
      machine.openChange = change
      return machine.state
    }
    return Diagnosis(of: members + [tres.state], here: desk).report()
  }

  private static var rolledBack: MachineDiagnostics.OpenChange {
    var change = waiting
    change.secondsToConfirm = nil
    return change
  }

  @Test(arguments: ["uno", "dos", "tres"])
  func `every node names the one that has missed the rollback`(desk: String) {
    var tres = DoctorTests.state(3, members: [3])
    tres.openChange = Self.waiting
    let report = report(on: desk, members: Self.rolledBack, running: 8, tres: tres)
    #expect(report.next.steps.map(\.command.description) == ["corosync-edit rollback"])
    #expect(report.next.steps.map(\.node) == [desk == "tres" ? nil : "tres"])
    #expect(report.causes.count { $0.problem.contains("but tres has missed that") } == 1)
  }

  @Test func `members are not told to follow a node that has rolled back alone`() {
    var tres = DoctorTests.state(3, running: 8, members: [3])
    tres.openChange = Self.rolledBack
    let report = report(on: "uno", members: Self.held, running: 7, tres: tres)
    #expect(
      report.next.steps.map(\.command.description) == ["corosync-edit confirm --force members"])
    #expect(report.next.lines.contains("  fix the causes above, then run: corosync-edit doctor"))
    let hold = "its rollback is held, because uno and dos would lose quorum"
    #expect(report.causes.contains { $0.problem.hasSuffix(hold) }, "\(report.causes)")
  }

  @Test func `a stopped node that causes a hold is started, and not waited for`() {
    var tres = DoctorTests.state(3)
    DoctorTests.stop(&tres)
    let report = report(on: "uno", members: Self.held, running: 7, tres: tres)
    let start = report.causes.first { $0.commands == ["systemctl start corosync"] }
    #expect(start?.commandsOn == "tres", "\(report.causes)")
  }
}
