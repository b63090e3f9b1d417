import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// The result of a repair that leaves the cluster short of whole.
struct IncompleteRepairTests {
  /// Diagnoses a cluster in which each node sees the given members; tres may have another key.
  private func diagnosis(members: [[UInt32]], keyOfTres: String = "a") -> Diagnosis {
    let states = zip(UInt32(1)..., members).map { id, members in
      DoctorTests.state(id, key: id == 3 ? keyOfTres : "a", members: members).state
    }
    return Diagnosis(of: states, here: "uno")
  }

  private func gains(from before: Diagnosis, to after: Diagnosis) throws -> [String] {
    let file = try #require(after.plan.target?.file)
    return RepairGains(from: before.survey, to: after.survey, towards: file).descriptions
  }

  @Test func theGainsAreWhatTheSurveysShow() throws {
    let apart = diagnosis(members: [[1], [2], [3]])
    let withoutTres = diagnosis(members: [[1, 2], [1, 2], [3]])
    let wrongKey = diagnosis(members: [[1, 2], [1, 2], [3]], keyOfTres: "b")
    let whole = diagnosis(members: [[1, 2, 3], [1, 2, 3], [1, 2, 3]])
    #expect(try gains(from: apart, to: withoutTres) == ["uno and dos have regained quorum"])
    #expect(try gains(from: wrongKey, to: withoutTres) == ["tres has received the authkey"])
    #expect(try gains(from: wrongKey, to: whole) == ["tres has joined the cluster"])
    #expect(try gains(from: whole, to: withoutTres).isEmpty)
  }

  @Test(
    arguments: [
      ([[1, 2], [1, 2], [3]], "uno: its membership lacks tres"),
      (
        [[1, 2, 3, 4], [1, 2, 3, 4], [1, 2, 3, 4]],
        "uno: its membership has nodeid 4, which the file lacks"
      ),
      ([[1, 2, 3], [1, 2, 3], [1, 2, 3]], nil),
    ] as [([[UInt32]], String?)])
  func aClusterThatIsNotWholeAlwaysHasAFault(members: [[UInt32]], fault: String?) {
    #expect(diagnosis(members: members).shortfalls(besides: []).first?.problem == fault)
  }

  @Test func theSummaryCountsOnlyTheFaultsThatAreListed() {
    let before = diagnosis(members: [[1, 2], [1, 2], [3]], keyOfTres: "b")
    var outcome = RepairOutcome(.incomplete, before.plan, [], before.survey)
    outcome.gains = ["tres has joined the cluster"]
    outcome.reasons = [Objection(message: "cannot start pacemaker")]
    #expect(outcome.summary == "incomplete: tres has joined the cluster; 1 step failed")
    outcome.reasons = []
    outcome.remaining = [.init(node: "tres", cause: Cause(kind: .pmxcfsLocal, message: "local"))]
    #expect(outcome.summary == "incomplete: tres has joined the cluster; 1 fault remains")
    outcome.remaining = [.init(node: "uno", cause: Cause(kind: .membersDiffer, message: "apart"))]
    #expect(JobOutcome(outcome).reasons.map(\.message) == ["apart"])
    outcome.isChecked = false
    #expect(outcome.summary == "incomplete: the result of the repair could not be checked")
  }
}
