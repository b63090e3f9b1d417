import CorosyncStore
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Scripts for a host that has only a shell.
struct AgentlessScriptTests {
  @Test func `a script arrives unchanged on a host without other programs`() throws {
    let folder = try CommandFolder()
    try folder.write("id", "#!/bin/sh\necho 0\n", mode: 0o755)
    _ = try CommandProcess.run(["ln", "-s", "/bin/sh", folder["sh"]])
    let words = #"100% "a" \n $HOME `b` ! ü 1"#
    let script = AgentlessScript(text: "read line\nprintf '%s %s' '\(words)' $line", limit: 5)
    let result = try CommandProcess.run(
      ["/bin/sh", "-c", script.command], environment: ["PATH": folder.path],
      input: Array("input\n".utf8))
    let outcome = script.outcome(
      of: .init(result.status ?? -1, output: result.outputBytes, errors: result.errors))
    #expect(String(decoding: try outcome.get(), as: UTF8.self) == "\(words) input")
  }

  @Test(arguments: ["", "Welcome\n"])
  func `a login that succeeds without running the script is a failure`(output: String) {
    let outcome = AgentlessScript(text: "true", limit: 5)
      .outcome(of: .init(0, output: Array(output.utf8), errors: ""))
    #expect(throws: NodeConnection.Failure.self) { try outcome.get() }
  }
}
