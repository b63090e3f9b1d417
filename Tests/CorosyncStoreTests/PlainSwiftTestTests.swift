import CorosyncStore
import TestSupport
import Testing

/// Tests with blocking calls end under plain `swift test`, which would start all of them at once.
struct PlainSwiftTestTests {
  /// There are more cases than Swift's pool has threads.
  @Test(arguments: 0..<64) func aBlockingCallEnds(_: Int) throws {
    #expect(try ExternalProgram("true", [], limit: 60).run().isSuccess)
  }

  @Test(.slow) func `they also end without --no-parallel`() throws {
    let program = try CommandProcess.path(ofProduct: "corosync-editPackageTests.xctest")
    let result = try CommandProcess.run(
      [program, "--testing-library", "swift-testing", "--filter", "aBlockingCallEnds"],
      within: .seconds(60))
    #expect(result.status == 0 && "\(result)".contains("64 test cases passed"), "\(result)")
  }
}
