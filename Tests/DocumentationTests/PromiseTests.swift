import TestSupport
import Testing

/// The promises of the last release: its commands, options and output still exist.
///
/// The public API is compared when the reference of the libraries is made.
struct PromiseTests {
  @Test func `nothing that the last release had is gone`() throws {
    let result = try CommandProcess.run([
      Repository.path("Tests/Promises/commands"),
      try CommandProcess.path(ofProduct: "corosync-edit"),
      Repository.path("Examples/corosync.conf"),
    ])
    #expect(result.status == 0, "\(result)")
  }

  @Test(arguments: [
    ("func f(a: Int = 1, b: Int = 2)", true), ("func f(a: Int = 1, b: Int)", false),
    ("func f(a: Int)", false), ("func f()", false),
  ])
  func `a function must accept its old calls`(_ declaration: String, _ passes: Bool) throws {
    let folder = try CommandFolder()
    try folder.write("api", Repository.text("Tests/Promises/api"))
    try folder.write("api.txt", "M f = func f(a: Int = 1)\n")
    try folder.write(
      "M.json",
      """
      {"module": {"name": "M"}, "relationships": [], "symbols": [{"pathComponents": ["f"],
       "identifier": {"precise": "f"}, "declarationFragments": [{"spelling": "\(declaration)"}]}]}
      """)
    let result = try CommandProcess.run([
      "env", "COROSYNC_EDIT_REWRITE=", "python3", folder["api"], folder.path,
    ])
    #expect((result.status == 0) == passes, "\(result) in \(folder.path)")
  }
}
