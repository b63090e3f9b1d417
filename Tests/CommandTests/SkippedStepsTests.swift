import Testing

@testable import corosync_edit

@Suite struct SkippedStepsTests {
  private let job = ["stop", "copy", "start", "enable"]

  @Test func `every gap in the numbers is filled, also at the end`() {
    var steps = SkippedSteps()
    #expect(steps.lines(before: 2, of: job) == ["step 1 of 4: stop (already done)"])
    #expect(steps.lines(before: 3, of: job) == [])
    #expect(steps.lines(before: 5, of: job) == ["step 4 of 4: enable (already done)"])
  }

  @Test(arguments: [2, 4]) func `the steps within a step are counted apart`(count: Int) {
    let series = (1...count).map { "give vote \($0)" }
    var steps = SkippedSteps()
    #expect(steps.lines(before: 1, of: job) == [])
    for number in 1...count { #expect(steps.lines(before: number, of: series) == []) }
    #expect(steps.lines(before: 3, of: job) == ["step 2 of 4: copy (already done)"])
  }
}
