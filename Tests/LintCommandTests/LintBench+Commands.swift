import TestSupport

@testable import LintTestSupport

extension LintBench {
  /// Runs the program in the folder, for release 3.1.7.
  func lint(_ arguments: String..., input: String = "") throws -> CommandResult {
    try run(["lint", "--corosync", "3.1.7"] + arguments, input: input)
  }

  func run(_ arguments: [String], input: String = "") throws -> CommandResult {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let environment = CommandProcess.plainEnvironment.merging(["HOME": folder.path]) { $1 }
    return try CommandProcess.run(
      ["sh", "-c", "cd \"$0\" && exec \"$@\"", folder.path, program] + arguments,
      environment: environment, input: Array(input.utf8), within: .seconds(300))
  }

  /// Runs git in the folder.
  func git(_ arguments: String...) throws {
    let identity = ["-c", "user.name=Test", "-c", "user.email=test@example.org"]
    let result = try CommandProcess.run(
      ["git", "-C", folder.path, "-c", "init.defaultBranch=main"] + identity + arguments)
    guard result.status == 0 else { throw CommandFailure("git \(arguments): \(result)") }
  }
}
