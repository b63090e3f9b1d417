import CorosyncStore
import TestSupport
import Testing

/// Plain `swift test` lacks `Tests/Runner`, which runs tests one by one and isolates them.
struct PlainSwiftTestTests {
  /// There are more cases than Swift's pool has threads, and `swift test` would start all at once.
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

  /// The kernel counts each attempt to reach an address for which it has no route.
  @Test(.slow, .needsLab) func `the tests of the libraries contact no other machine`() throws {
    let program = try CommandProcess.path(ofProduct: "corosync-editPackageTests.xctest")
    let tests =
      TestRun.level == .all
      ? "^Corosync(Runtime|SafeEdit|Store)Tests" : "^CorosyncSafeEditTests.ProxmoxTests"
    let script = """
      ip link set lo up
      "$0" --testing-library swift-testing --filter "$1" >&2
      nstat --ignore --noupdate --zeros IpOutNoRoutes Ip6OutNoRoutes
      """
    let result = try CommandProcess.run(
      ["unshare", "--net", "sh", "-ec", script, program, tests], within: .seconds(900))
    try #require(result.status == 0, "\(result)")
    let counts = result.output.matches(of: /NoRoutes +(\d+)/).map(\.1)
    #expect(!counts.isEmpty && counts.allSatisfy { $0 == "0" }, "\(result.output)")
  }
}
