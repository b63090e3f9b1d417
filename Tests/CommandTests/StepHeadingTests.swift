import Testing

@testable import corosync_edit

@Suite struct StepHeadingTests {
  private static let stage = "waiting for link 1 to connect (UDP 5406)"

  @Test(arguments: [
    (77, "  1/4 add temporary links 1 and 2: "),
    (72, "  1/4 add temporary links 1...: "),
    (53, "  1/4 "), (45, ""), (0, ""),
  ])
  func `the title gives way to the stage`(width: Int, start: String) {
    let heading = StepHeading(number: 1, count: 4, title: "add temporary links 1 and 2")
    #expect(heading.line(with: Self.stage, width: width) == start + Self.stage)
  }
}
