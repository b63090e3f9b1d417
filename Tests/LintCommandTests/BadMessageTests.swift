import CorosyncReport
import FoundationEssentials
import TestSupport
import Testing

@testable import LintTestSupport

/// The language server with bad messages, and the way in which it ends.
struct BadMessageTests {
  private struct Failure: Decodable {
    struct Reason: Decodable { let code: Int }

    let id: Int?
    let error: Reason
  }

  private static let open = #""textDocument": {"uri": "file:///x"}"#

  /// The server answers each with the error of the protocol, and then answers the next message.
  @Test(arguments: [
    ("{", -32700, nil), ("", -32700, nil), ("[]", -32600, nil), (#"{"id": 7}"#, -32600, 7),
    ("{}", -32600, nil), (#"{"id": [], "method": "shutdown"}"#, -32600, nil),
    (#"{"id": 7, "method": "nothing/known"}"#, -32601, 7),
    (#"{"id": 7, "method": "textDocument/hover", "params": 1}"#, -32602, 7),
    (#"{"id": 7, "method": "textDocument/formatting", "params": {\#(open)}}"#, -32602, 7),
    (#"{"id": 7, "method": "initialize", "params": {"capabilities": {}}}"#, -32600, 7),
    (String(repeating: "[", count: 100_000), -32700, nil),
  ]) func `a bad message gets an error`(content: String, code: Int, id: Int?) throws {
    var editor = try EditorSession()
    try expect(code, id, try answers(to: EditorSession.message(content), in: &editor))
  }

  private static let badHeaders: [[UInt8]] = [
    Array("{\"id\": 1}\r\n".utf8), Array("Content-Length: many\r\n\r\n".utf8),
    Array("Content-Length: -1\r\n\r\n".utf8), [UInt8](repeating: 0, count: 2000),
  ]

  @Test(arguments: badHeaders)
  func `so does one without a usable header`(bytes: [UInt8]) throws {
    var editor = try EditorSession()
    let errors = try answers(to: bytes, in: &editor)
    #expect(errors.count == 1 && errors[0].id == nil)
  }

  /// Swift Testing would spend most of a minute on these bytes as an argument.
  @Test(.slow) func `so does one that is too large`() throws {
    let header = Array("Content-Length: 5000000\r\n\r\n".utf8)
    let content = [UInt8](repeating: 0x0A, count: 5_000_000)
    try `so does one without a usable header`(bytes: header + content)
  }

  /// The errors in the answers; the server must still be able to check a text.
  private func answers(to bytes: [UInt8], in editor: inout EditorSession) throws -> [Failure] {
    let answers = try EditorSession.contents(editor.server.receive(bytes)).map {
      try JSONDecoder().decode(Failure.self, from: Data($0))
    }
    try editor.open(LintBench.faulty)
    #expect(try editor.notices().first?.diagnostics.count == 1)
    return answers
  }

  private func expect(_ code: Int, _ id: Int?, _ errors: [Failure]) throws {
    #expect(errors.map(\.error.code) == [code])
    #expect(errors.map(\.id) == [id])
  }

  /// Otherwise findings and repairs would have wrong places.
  @Test func `a text of which a change was lost is forgotten`() throws {
    var editor = try EditorSession()
    try editor.open(LintBench.faulty)
    _ = try editor.notices()
    let answers = editor.tell("textDocument/didChange", #"{"textDocument": {"uri": 1}}"#)
    #expect(String(decoding: answers, as: UTF8.self).contains(#""diagnostics":[]"#))
    #expect(throws: CommandFailure.self) { try editor.fixes(line: 16) }
  }

  // MARK: The process

  private func run(_ calls: String...) throws -> CommandResult {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    return try CommandProcess.run(
      [program, "lsp", "--stdio", "--corosync", "3.1.7"],
      input: calls.flatMap { EditorSession.message($0) })
  }

  private static let initialize =
    #"{"id": 1, "method": "initialize", "params": {"capabilities": {}}}"#

  @Test func `only an announced end is a good one`() throws {
    let exit = #"{"method": "exit"}"#
    #expect(try run(Self.initialize, #"{"id": 2, "method": "shutdown"}"#, exit).status == 0)
    #expect(try run(Self.initialize, exit).status == 1)
    #expect(try run(Self.initialize).status == 1)
    #expect(try run().status == 1)
  }

  /// The rules that report a file without its two versions.
  private func findings(in file: String) throws -> [String] {
    let text = try EditorSession.json(
      goodFile.replacing("  version: 2\n", with: "").replacing("  config_version: 1\n", with: ""))
    let open =
      #"{"method": "textDocument/didOpen", "params": {"textDocument": "#
      + #"{"uri": "file://\#(file)", "version": 1, "text": \#(text)}}}"#
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let server = try CommandProcess([program, "lsp", "--corosync", "3.1.7"], input: nil)
    // A blank line between messages does no harm.
    for call in [Self.initialize, open] {
      try server.send(String(decoding: EditorSession.message(call), as: UTF8.self))
    }
    _ = try #require(
      poll(within: .seconds(60)) {
        server.linesSoFar.first { $0.contains("publishDiagnostics") }
      })
    server.endInput()
    return try server.wait().output.matches(of: /"code":"([^"]*)"/).map { String($0.1) }
  }

  /// `edit` saves the original content and the path of the live file next to its copy.
  @Test func `a copy made by edit is known, and other files have their settings`() throws {
    let folder = try CommandFolder()
    let copy = try folder.write("corosync.conf", goodFile)
    #expect(try findings(in: copy) == ["totem-version"])
    try folder.write(".corosync-edit", "ignore: totem-version\n")
    #expect(try findings(in: copy) == [])
    try folder.write("corosync.conf.base", goodFile)
    try folder.write(".live", try folder.write("live.conf", goodFile))
    #expect(try findings(in: copy) == ["totem-version"])
  }
}
