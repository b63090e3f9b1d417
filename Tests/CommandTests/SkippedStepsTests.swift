import Testing

@testable import corosync_edit

@Suite struct SkippedStepsTests {
  @Test func `every gap in the numbers is filled, also at the end`() {
    var steps = SkippedSteps()
    #expect(steps.lines(before: 2, of: 4) == ["step 1 of 4: already done"])
    #expect(steps.lines(before: 3, of: 4) == [])
    #expect(steps.lines(before: 5, of: 4) == ["step 4 of 4: already done"])
  }

  @Test func `the steps within a step are counted apart`() {
    var steps = SkippedSteps()
    #expect(steps.lines(before: 1, of: 5) == [])
    #expect(steps.lines(before: 1, of: 2) + steps.lines(before: 2, of: 2) == [])
    #expect(steps.lines(before: 3, of: 5) == ["step 2 of 5: already done"])
  }
}
