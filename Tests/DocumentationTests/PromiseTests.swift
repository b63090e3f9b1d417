import TestSupport
import Testing

/// The promises of the last release: its commands, options and output still exist.
struct PromiseTests {
  @Test func `nothing that the last release had is gone`() throws {
    let result = try CommandProcess.run([
      Repository.path("Tests/Promises/commands"),
      try CommandProcess.path(ofProduct: "corosync-edit"),
      Repository.path("Examples/corosync.conf"),
    ])
    #expect(result.status == 0, "\(result)")
  }
}
