import Glibc
import TestSupport
import Testing

/// A new warning of a later Swift must fail our checks, but not a user's build.
@Suite(.slow, .enabled(if: access("/usr/bin/make", X_OK) == 0, "needs make"))
struct CompilerWarningTests {
  @Test(arguments: [
    ("make build", false), ("make .build/release/corosync-edit", false),
    // `.ci/run` builds with this script.
    ("Tests/Scripts/build-tests program", true),
    // The release workflow sets this.
    ("COROSYNC_EDIT_ALLOW_WARNINGS=yes Tests/Scripts/build-tests program", false),
  ])
  func `warnings are errors only in the builds for tests`(command: String, areErrors: Bool) throws {
    let folder = try CommandFolder()
    // In place of the build, this saves the settings that it would have, and ends the command.
    let swift = try folder.write(
      "swift-stand-in",
      """
      #!/bin/sh
      swift package --scratch-path "$HOME/build" dump-package >"$HOME/package.json"
      exit 1

      """, mode: 0o755)
    // With this, the command finds all Debian packages installed.
    try folder.write("dpkg-query", "#!/bin/sh\necho ii\n", mode: 0o755)
    let path = getenv("PATH").map { String(cString: $0) } ?? "/usr/bin:/bin"
    let result = try CommandProcess.run(
      ["env", "--chdir", Repository.root, "sh", "-c", command],
      environment: [
        "HOME": folder.path, "PATH": "\(folder.path):\(path)", "SWIFT": swift,
        "TEST_LOGS": folder.path,
      ], within: .seconds(300))
    let package = try CommandFile.text(folder["package.json"])
    try #require(package.contains("ExistentialAny"), "\(result)")
    #expect(package.contains("treatAllWarnings") == areErrors)
  }
}
