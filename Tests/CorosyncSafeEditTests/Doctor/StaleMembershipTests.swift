import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// With udpu, tres hangs in its last membership behind a closed port.
struct StaleMembershipTests {
  private static let file = Data(
    TwinBench.old.replacing("token: 3000", with: "transport: udpu")
      .replacing(/(crypto_\w+|secauth): \w+/, with: "").utf8)

  private func diagnosis(on here: String, from choice: String? = nil) -> Diagnosis {
    var answers = DiagnosisTests.Answers()
    answers.states[3] = DoctorTests.state(3, file: Self.file)
    for id: UInt32 in [1, 2] {
      answers.states[id] = DoctorTests.state(id, file: Self.file, members: [1, 2])
      answers.path(id, 3) { path in
        path.isConnected = false
        path.pongsReceived = 0
      }
    }
    let states = (1...3).compactMap { answers.states[$0]?.state }
    return Diagnosis(of: states, here: here, from: choice)
  }

  @Test(arguments: ["uno", "tres"])
  func `the port comes first, and no partition is offered`(here: String) {
    let report = diagnosis(on: here).report()
    #expect(report.causes.map(\.id) == ["port-filtered", "members-differ"], "\(report.causes)")
    #expect(report.causes.last?.problem.contains("still counts uno and dos") == true)
    #expect(report.plan == nil && !report.soundSubjects.contains("quorum"))
  }

  @Test(arguments: [nil, "dos", "tres"])
  func `a repair restarts nothing`(choice: String?) {
    let plan = diagnosis(on: "uno", from: choice).plan
    #expect(plan.question == nil && !plan.hasWork && plan.cutOff == ["tres"])
  }
}
