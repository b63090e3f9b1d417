import CorosyncConf
import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncReport
@testable import LintTestSupport

/// The language server, called without a process.
struct LanguageServerTests {
  typealias Range = EditorSession.Range

  // MARK: Findings

  @Test func `a finding comes with the other place, and definition leads there`() throws {
    var editor = try EditorSession()
    try editor.open(LintBench.faulty)
    let finding = try #require(try editor.notices().first?.diagnostics.first)
    #expect(finding.code == "duplicate-node-id" && finding.severity == 1)
    #expect(finding.range == Range(16, 12..<13))
    #expect(finding.relatedInformation.map(\.location.range) == [Range(11, 12..<13)])
    let places = try editor.ask([Place].self, "definition", line: 16, 0)
    #expect(places.map(\.range) == [Range(11, 12..<13)])
  }

  private struct Place: Decodable { let range: Range }

  /// Editors count in UTF-16 units, unless both sides agree on another encoding.
  @Test(arguments: [("{}", 2), (#"{"general": {"positionEncodings": ["utf-8", "utf-16"]}}"#, 4)])
  func `places are counted as was agreed on`(abilities: String, width: Int) throws {
    var editor = try EditorSession(abilities)
    try editor.open("# corosync-edit: ignore 🦊,totem-version\n" + goodFile)
    let ranges = try editor.notices()[0].diagnostics.map(\.range)
    let start = 24 + width + 1
    #expect(ranges == [Range(0, 24..<24 + width), Range(0, start..<start + 13)])
    // The same positions work for edits: this one removes the fox and its comma.
    try editor.change(2, [(Range(0, 24..<start), "")])
    #expect(try editor.notices()[0].diagnostics.map(\.range) == [Range(0, 24..<37)])
  }

  @Test func `only the newest text is judged`() throws {
    var editor = try EditorSession()
    try editor.open(goodFile)
    try editor.change(2, [(Range(16, 12..<13), "1")])
    // The second change counts in the text that the first has made.
    try editor.change(3, [(Range(0, 0..<0), "\n\n"), (Range(18, 12..<13), "3")])
    let notices = try editor.notices()
    #expect(notices.map(\.version) == [3])
    #expect(notices.first?.diagnostics.map(\.range) == [Range(23, 12..<13)])
    try editor.change(4, [(nil, goodFile)])
    #expect(try editor.notices().map(\.diagnostics.count) == [0])
    #expect(!editor.server.hasWork)
    // An incomplete message may be the next change, so the server waits for it.
    try editor.change(5, [(nil, goodFile)])
    var server = editor.server
    _ = server.receive(Array("Content-Le".utf8))
    #expect(!server.hasWork)
  }

  @Test func `changes of parts give the same text as a whole one`() {
    var random = SplitMix64(seed: SplitMix64.seed(default: 14))
    let pieces = ["a", "\n", "\r", "\r\n", "é", "🦊", "ab\ncd", ""]
    for _ in 0..<TestRun.rounds(300) {
      var text = EditorText(
        (0..<12).map { _ in random.pick(pieces) }.joined(), random.pick([.utf8, .utf16]))
      for _ in 0..<8 {
        let places = (0..<2).map { _ in
          LSPPosition(line: random.number(-1...8), character: random.number(-1...5))
        }
        let new = random.pick(pieces) + random.pick(pieces)
        let start = text.offset(of: places[0])
        let end = max(start, text.offset(of: places[1]))
        let expected = text.bytes[..<start] + Array(new.utf8) + text.bytes[end...]
        text.replace(LSPRange(start: places[0], end: places[1]), with: new)
        #expect(text.bytes == Array(expected))
        let whole = EditorText(String(decoding: expected, as: UTF8.self), text.encoding)
        for offset in 0...expected.count {
          #expect(text.position(of: offset) == whole.position(of: offset))
        }
      }
    }
  }

  // MARK: The copy of a live file

  @Test func `a copy is held to what a running cluster takes`() throws {
    let live = Configuration(Document(Array(goodFile.utf8)))
    for (isRunning, expected) in [(true, ["link-address-changed"]), (false, [])] {
      var editor = try EditorSession(
        standard: .replacement(of: live, RuleOptions(), isRunning: isRunning))
      // "edit" raises the version itself.
      try editor.open(goodFile.replacing("10.0.0.2", with: "10.0.0.9"))
      let findings = try editor.notices()[0].diagnostics
      #expect(findings.map(\.code) == expected)
      #expect(findings.allSatisfy { $0.range == Range(17, 16..<24) })
    }
  }

  // MARK: Repairs

  @Test func `a safe repair is preferred, and leaves nothing to find`() throws {
    var editor = try EditorSession(#"{"workspace": {"workspaceEdit": {"documentChanges": true}}}"#)
    try editor.open(LintBench.repairable)
    #expect(try editor.notices()[0].diagnostics.map(\.code) == ["unused-suppression"])
    let fix = try #require(try editor.fixes(line: 0).first)
    #expect(fix.isPreferred && fix.title == "remove the comment")
    let change = try #require(fix.edit.documentChanges?.first)
    #expect(change.textDocument.version == 1 && fix.edit.changes == nil)
    try editor.change(2, change.edits.map { ($0.range, $0.newText) })
    #expect(try editor.notices()[0].diagnostics.isEmpty)
    #expect(try editor.fixes(line: 0).isEmpty)
  }

  @Test(arguments: [
    ("tokne: 5000", "rename the key to \"token\" (instead of \"tokne\")"),
    ("rrp_mode: passive", "remove the key (removes \"rrp_mode: passive\")"),
  ]) func `an unsafe repair says what goes`(line: String, title: String) throws {
    var editor = try EditorSession()
    try editor.open(goodFile.replacing("  version: 2\n", with: "  version: 2\n  \(line)\n"))
    let fixes = try editor.fixes(line: 2)
    #expect(fixes.map(\.title) == [title] && fixes.map(\.isPreferred) == [false])
    #expect(fixes.first?.edit.changes?[EditorSession.uri]?.isEmpty == false)
  }

  @Test func `a script gets no repairs and is not formatted`() throws {
    var editor = try EditorSession()
    try editor.open("#!/bin/sh\nSTART=yes\ncat >corosync.conf <<EOF\n\(goodFile)EOF\n")
    #expect(try editor.notices().first?.diagnostics.map(\.code) == ["file-of-other-program"])
    for line in 0...2 { #expect(try editor.fixes(line: line).isEmpty) }
    try editor.open("content: |\n" + goodFile)
    let file = #"{"textDocument": {"uri": "\#(EditorSession.uri)"}}"#
    let error = #expect(throws: CommandFailure.self) {
      try editor.ask([EditorSession.Edit].self, "textDocument/formatting", file)
    }
    #expect(error.map { "\($0)" }?.contains("not a corosync configuration") == true)
  }

  @Test func `a text with too many lines is not checked`() throws {
    var editor = try EditorSession()
    try editor.open(String(repeating: "a\n", count: FileSizeLimit.lines + 1))
    #expect(try editor.notices().first?.diagnostics.map(\.code) == ["file-too-large"])
    #expect(try editor.ask([Place].self, "completion", line: 100, 1).isEmpty)
  }

  @Test func `no answer has a secret`() throws {
    var editor = try EditorSession()
    let secret = "0123456789abcdefSECRET"
    try editor.open(goodFile.replacing("  version: 2\n", with: "  version: 2\n  kye: \(secret)\n"))
    let notice = editor.server.judge()
    let place = #"{"line": 2, "character": 3}"#
    let file = #""textDocument": {"uri": "\#(EditorSession.uri)"}"#
    let range = #""range": {"start": \#(place), "end": \#(place)}"#
    var answers = notice
    for (method, rest) in [
      ("codeAction", #""context": {}, \#(range)"#), ("hover", #""position": \#(place)"#),
      ("completion", #""position": \#(place)"#), ("documentSymbol", #""x": 1"#),
    ] {
      let question =
        #"{"id": 1, "method": "textDocument/\#(method)", "params": {\#(file), \#(rest)}}"#
      answers += editor.server.receive(EditorSession.message(question))
    }
    let text = String(decoding: answers, as: UTF8.self)
    #expect(text.contains("kye") && !text.contains("SECRET"))
  }

  // MARK: Reading and writing

  @Test func `hover tells the value in use`() throws {
    var editor = try EditorSession()
    try editor.open(goodFile.replacing("  version: 2\n", with: "  version: 2\n  token: 5000\n"))
    let hover = try editor.ask(EditorSession.Hover.self, "hover", line: 2, 4).contents.value
    #expect(hover.hasPrefix("totem.token: "))
    for line in [
      "unit:        milliseconds", "in effect:   5650 ms, including 650 ms from token_coefficient",
      "reload:      takes effect immediately",
    ] { #expect(hover.contains("\n  \(line)"), "\(hover)") }
    #expect(try editor.ask(EditorSession.Hover?.self, "hover", line: 8, 0) == nil)
  }

  /// A line with the cursor at `|`, one of the choices, and the line that it makes.
  @Test(arguments: [
    ("tok|", "token", "token: "), ("  transport:|", "knet", "  transport: knet"),
    ("  transport: k|", "knet", "  transport: knet"),
    ("  transport:| udp", "knet", "  transport: knet"),
    ("tra|nsport: udp", "transport", "transport: udp"), ("inter|", "interface", "interface {"),
  ])
  func `completion knows keys, words and sections`(
    typed: String, label: String, line: String
  ) throws {
    var editor = try EditorSession()
    let cursor = typed.prefix { $0 != "|" }.utf8.count
    let text = typed.replacing("|", with: "")
    try editor.open(
      goodFile.replacing("  transport: knet\n", with: "").replacing(
        "  version: 2\n", with: "  version: 2\n\(text)\n"))
    let all = try editor.ask([EditorSession.Completion].self, "completion", line: 2, cursor)
    let choice = try #require(all.first { $0.label == label })
    var result = EditorText(text, .utf16)
    let range = choice.textEdit.range
    // Editors don't show choices whose range is not around the cursor.
    #expect(range.start.character <= cursor && cursor <= range.end.character)
    result.replace(
      LSPRange(
        start: LSPPosition(line: range.start.line - 2, character: range.start.character),
        end: LSPPosition(line: range.end.line - 2, character: range.end.character)),
      with: choice.textEdit.newText)
    #expect(String(decoding: result.bytes, as: UTF8.self) == line)
    // Keys that the section already has, and obsolete ones, are not offered.
    #expect(!all.contains { ["version", "rrp_mode", "pload"].contains($0.label) })
  }

  @Test func `a node gets addresses for the links that there are, and one more`() throws {
    var editor = try EditorSession()
    try editor.open(goodFile)
    let names = try editor.ask([EditorSession.Completion].self, "completion", line: 13, 0).map(
      \.label)
    #expect(names.filter { $0.hasPrefix("ring") } == ["ring1_addr"])
    let top = try editor.ask([EditorSession.Completion].self, "completion", line: 28, 0).map(
      \.label)
    #expect(top.contains("logging") && !top.contains("totem") && !top.contains("token"))
  }

  @Test func `the outline names nodes and links`() throws {
    var editor = try EditorSession()
    try editor.open(
      goodFile.replacing(
        "  version: 2\n", with: "  version: 2\n  interface {\n  linknumber: 1\n  }\n"))
    let file = #"{"textDocument": {"uri": "\#(EditorSession.uri)"}}"#
    let symbols = try editor.ask([EditorSession.Symbol].self, "textDocument/documentSymbol", file)
    #expect(symbols.map(\.name) == ["totem", "nodelist", "quorum"])
    #expect(symbols[0].children.map(\.name) == ["link 1"])
    #expect(symbols[1].children.map(\.name) == ["node uno", "node dos", "node tres"])
    #expect(symbols[2].range.start.line == 28 && symbols[2].range.end.line == 30)
  }

  /// Deeply nested sections must not crash an editor or the server.
  @Test func `a deep nest of sections has an outline`() throws {
    var editor = try EditorSession()
    try editor.open(String(repeating: "a {\n", count: 20_000))
    let file = #"{"textDocument": {"uri": "\#(EditorSession.uri)"}}"#
    #expect(
      try editor.ask([EditorSession.Symbol].self, "textDocument/documentSymbol", file).count == 1)
  }

  @Test func `formatting is that of fmt`() throws {
    var editor = try EditorSession()
    let text = "# 🦊\n\n\n" + goodFile.replacing("provider: ", with: "provider :  ")
    try editor.open(text)
    let parameters =
      #"{"textDocument": {"uri": "\#(EditorSession.uri)"}, "options": {"tabSize": 8}}"#
    let edits = try editor.ask([EditorSession.Edit].self, "textDocument/formatting", parameters)
    // All edits refer to the old text, so they are applied from the last to the first.
    try editor.change(2, edits.reversed().map { ($0.range, $0.newText) })
    #expect(try editor.ask([EditorSession.Edit].self, "textDocument/formatting", parameters) == [])
    let formatted = try FormatDocument().apply(to: Document(Array(text.utf8)))
    let ranges = try editor.ask(
      [EditorSession.Symbol].self, "textDocument/documentSymbol", parameters)
    #expect(ranges.last?.range.end.line == formatted.lines.count - 1)
  }
}
