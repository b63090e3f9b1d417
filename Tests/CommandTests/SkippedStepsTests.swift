import CorosyncSafeEdit
import Testing

@testable import corosync_edit

@Suite struct SkippedStepsTests {
  private static let titles = ["stop", "copy", "start", "enable"]

  private func heading(_ number: Int, isUndone: Bool = false) -> StepHeading {
    StepHeading(number: number, count: 4, title: Self.titles[number - 1], isUndone: isUndone)
  }

  @Test func `every gap in the numbers is filled, also at the end`() {
    var steps = SkippedSteps(of: ShownPlan.Steps(Self.titles))
    #expect(steps.steps(before: heading(2)).map(\.description) == ["step 1 of 4: stop"])
    #expect(steps.steps(before: heading(3)).isEmpty)
    #expect(steps.remainingSteps(of: 4).map(\.description) == ["step 4 of 4: enable"])
  }

  @Test func `other steps and rollbacks skip nothing`() {
    var steps = SkippedSteps(of: ShownPlan.Steps(Self.titles))
    #expect(steps.steps(before: StepHeading(number: 2, count: 4, title: "give a vote")).isEmpty)
    #expect(steps.steps(before: heading(2, isUndone: true)).isEmpty)
    #expect(steps.steps(before: heading(3)).map(\.number) == [1, 2])
  }
}
