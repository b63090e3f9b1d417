import TestSupport
import Testing

/// The agent, as a program with another release of the library would start it.
struct AgentTests {
  /// With status 64, the script of ssh would send a copy of the same program.
  @Test(arguments: [[], ["--machine"]])
  func `another protocol is refused with both versions`(options: [String]) throws {
    let result = try runProgram(["agent", "9"] + options)
    #expect(result.status == 1, "\(result)")
    for text in [result.output, result.errors] {
      #expect(
        text.contains(/speaks protocol \d+, and its caller 9; build the calling/), "\(result)")
    }
  }
}
