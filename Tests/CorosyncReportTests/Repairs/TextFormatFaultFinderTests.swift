import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import ConfTestSupport

/// Text that was saved or copied in a wrong form has one finding with the cause, and a repair that
/// restores it.
struct TextFormatFaultFinderTests {
  struct Variant: CustomTestStringConvertible {
    let name: String
    let rule: RuleID
    let bytes: [UInt8]

    var testDescription: String { name }

    init(_ name: String, _ rule: RuleID, bytes: [UInt8]) {
      (self.name, self.rule, self.bytes) = (name, rule, bytes)
    }

    init(_ name: String, _ rule: RuleID, text: String) {
      self.init(name, rule, bytes: Array(text.utf8))
    }

    /// The good file with a change in each line.
    init(_ name: String, _ rule: RuleID, line: (_ number: Int, _ line: Substring) -> String) {
      let lines = goodFile.split(separator: "\n").enumerated()
      let text = lines.map { line($0.offset + 1, $0.element) + "\n" }.joined()
      self.init(name, rule, text: text)
    }
  }

  private static func wide(_ text: String, bigEndian: Bool) -> [UInt8] {
    text.utf16.flatMap { unit in
      let bytes = [UInt8(unit & 0xFF), UInt8(unit >> 8)]
      return bigEndian ? bytes.reversed() : bytes
    }
  }

  static let variants = encodings + lineEnds + beforeLines + characters

  private static let encodings: [Variant] = [
    Variant(
      "UTF-16 of Notepad", "text-encoding", bytes: wide("\u{FEFF}" + goodFile, bigEndian: false)),
    Variant(
      "UTF-16 with a comment in Chinese", "text-encoding",
      bytes: wide("\u{FEFF}# 集群\r\n" + goodFile, bigEndian: true)),
    Variant(
      "UTF-32", "text-encoding",
      bytes: [0xFF, 0xFE, 0, 0] + goodFile.utf8.flatMap { [$0, 0, 0, 0] }),
    Variant("two marks", "byte-order-mark", text: "\u{FEFF}\u{FEFF}" + goodFile),
    Variant("a mark read as Latin-1", "character-look-alike", text: "ï»¿" + goodFile),
    Variant("UTF-8 with a mark", "byte-order-mark", text: "\u{FEFF}" + goodFile),
  ]

  /// The good file as the source of a mail has it, with lines of 24 characters.
  private static let quotedPrintable: String = {
    let lines = goodFile.replacing("_", with: "=5F").split(separator: "\n")
    return lines.map { line in
      line.count < 24 ? "\(line)\n" : "\(line.prefix(12))=\n\(line.dropFirst(12))\n"
    }.joined()
  }()

  private static let lineEnds: [Variant] = [
    Variant("cat -A", "line-ends", line: { "\($1.replacing("  ", with: "^I"))$" }),
    Variant("cat -A of Windows", "line-ends", line: { "\($1)^M$" }),
    Variant("old Mac", "line-ends", text: goodFile.replacing("\n", with: "\r")),
    Variant(
      "old Mac, comment first", "line-ends", text: "# x\r" + goodFile.replacing("\n", with: "\r")),
    Variant("line ends of Windows in vi", "line-ends", line: { "\($1)^M" }),
    Variant("a pane of tmux", "line-ends", line: { "\($1)     \u{2502}" }),
    Variant("serial console", "line-ends", text: goodFile.replacing("\n", with: "\n\r")),
    Variant("line breaks of Word", "line-ends", text: goodFile.replacing("\n", with: "\u{B}")),
    Variant(
      "some lines of an old Mac", "line-ends",
      text: goodFile.replacing("\n", with: "\r", maxReplacements: 4)),
    Variant("converted twice", "line-ends", text: goodFile.replacing("\n", with: "\r\r\n")),
    Variant("line separators", "line-ends", text: goodFile.replacing("\n", with: "\u{2028}")),
    Variant(
      "a value of JSON", "line-ends", text: "\"" + goodFile.replacing("\n", with: "\\n") + "\"\n"),
  ]

  private static let beforeLines: [Variant] = [
    Variant("mail", "text-before-lines", line: { "> \($1)" }),
    Variant("mail without blanks", "text-before-lines", line: { ">\($1)" }),
    Variant("patch without its head", "text-before-lines", line: { "+\($1)" }),
    Variant("list", "text-before-lines", line: { "- \($1)" }),
    Variant("numbers", "text-before-lines", line: { ($0 < 10 ? "  " : " ") + "\($0). \($1)" }),
    Variant("cat -n", "text-before-lines", line: { ($0 < 10 ? "   " : "  ") + "\($0)\t\($1)" }),
    Variant("numbers without blanks", "text-before-lines", line: { "\($0)\($1)" }),
    Variant("grep -n", "text-before-lines", line: { "\($0):\($1)" }),
    Variant("grep of several files", "text-before-lines", line: { "/etc/corosync.conf:\($1)" }),
    Variant("prompts", "text-before-lines", line: { "root@uno:~# \($1)" }),
    Variant("numbers on their own lines", "text-before-lines", line: { "\($0)\n\($1)" }),
  ]

  static let aroundFile: [Variant] = [
    Variant("forum", "text-around-file", text: "[CODE]\(goodFile.dropLast())[/CODE]\n"),
    Variant("ticket", "text-around-file", text: "{code}\n\(goodFile){code}\n"),
    Variant("vi", "text-around-file", text: goodFile + "~\n~\n\"corosync.conf\" 30L, 400B\n"),
    Variant("nano", "text-around-file", text: "  GNU nano 7.2   corosync.conf\n" + goodFile),
    Variant("headers", "text-around-file", text: "From: a\nTo: b\nSubject: c\n\n" + goodFile),
    Variant("source of a mail", "file-format", text: quotedPrintable),
    Variant("a mail with short lines", "file-format", line: { "\($1)=20" }),
    Variant("Markdown", "text-around-file", text: "```conf\n" + goodFile + "```\n"),
    Variant(
      "terminal", "text-around-file",
      text: "root@uno:~# cat /etc/corosync/corosync.conf\n" + goodFile + "root@uno:~#\n"),
    Variant(
      "terminal of Red Hat", "text-around-file", text: "[root@uno ~]# cat x.conf\n" + goodFile),
    Variant(
      "guide", "text-around-file",
      text: "cat >/etc/corosync/corosync.conf <<'EOF'\n" + goodFile + "EOF\n"),
    Variant(
      "patch", "file-format",
      text: "--- /dev/null\n+++ b/corosync.conf\n@@ -0,0 +1,30 @@\n"
        + goodFile.split(separator: "\n").map { "+\($0)\n" }.joined()),
  ]

  private static let characters: [Variant] = [
    Variant(
      "colors of a terminal", "invisible-character",
      line: { "\u{1B}[1;32m\($1)\u{1B}[0m\u{1B}[K" }),
    Variant(
      "equals signs", "character-look-alike", text: goodFile.replacing(": ", with: " = ")),
    Variant(
      "equals signs before IPv6 addresses", "character-look-alike",
      text: goodFile.replacing(": ", with: " = ").replacing("= 10.0.0.", with: "= fd00::")),
    Variant(
      "one line", "statements-on-one-line", text: goodFile.replacing("\n", with: " ") + "\n"),
    Variant(
      "no-break spaces", "invisible-character",
      text: goodFile.replacing("  ", with: "\u{A0}\u{A0}")),
    Variant(
      "full-width colons", "character-look-alike",
      text: goodFile.replacing(": ", with: "\u{FF1A}")),
    Variant(
      "full-width braces", "character-look-alike",
      text: goodFile.replacing("{", with: "\u{FF5B}").replacing("}", with: "\u{FF5D}")),
    Variant(
      "Cyrillic letters", "character-look-alike",
      text: goodFile.replacing("totem", with: "t\u{43E}tem")),
    Variant("pasted", "invisible-character", text: "\u{1B}[200~\(goodFile)\u{1B}[201~"),
    Variant(
      "no-break spaces before braces", "invisible-character",
      text: goodFile.replacing(" {", with: "\u{A0}{")),
    Variant(
      "no-break spaces read as Latin-1", "character-look-alike",
      text: goodFile.replacing("  ", with: "Â\u{A0} ")),
    Variant("escapes", "character-look-alike", text: goodFile.replacing("_", with: "\\_")),
    Variant(
      "Chinese full stops", "character-look-alike", text: goodFile.replacing(".", with: "\u{3002}")),
    Variant("HTML", "html-code", text: goodFile.replacing("  ", with: "&nbsp;&nbsp;")),
    Variant("line breaks of HTML", "html-code", text: goodFile.replacing("\n", with: "<br>\n")),
    Variant(
      "quotation marks of Word", "quoted-value",
      text: goodFile.replacing("10.0.0.2", with: "\u{201C}10.0.0.2\u{201D}")),
  ]

  @Test(arguments: variants) func isOneFindingWithARepair(_ variant: Variant) throws {
    let document = Document(variant.bytes, release: .debian12)
    let found = RuleSet.standard.check(Configuration(document))
    #expect(found.map(\.rule) == [variant.rule], "\(found.map(\.message))")
    let finding = try #require(found.first)
    #expect(finding.severity == .error && finding.message.count < 150, "\(finding.message)")
    #expect(RuleSet.daemonOnly.check(Configuration(document)) == found)
    var options = LintOptions()
    options.release = .debian12
    let source = LintSource(name: "-", bytes: variant.bytes)
    let run = FixRun(source, with: Linter(options), allowingUnsafe: false)
    let repaired = Document(run.bytes, release: .debian12)
    let text = String(decoding: run.bytes, as: UTF8.self)
    let good = Document(Array(goodFile.utf8), release: .debian12)
    #expect(
      Projection(repaired).entries.map { $0.description.replacing("fd00::", with: "10.0.0.") }
        == Projection(good).entries.map(\.description), "\(text)")
    #expect(RuleSet.standard.check(Configuration(repaired)).isEmpty)
  }

  /// The text around a file may be what its owner wants.
  @Test(arguments: aroundFile) func isOneFindingWithoutARepair(_ variant: Variant) {
    let found = RuleSet.standard.check(Configuration(Document(variant.bytes, release: .debian12)))
    #expect(found.map(\.rule) == [variant.rule], "\(found.map(\.message))")
    #expect(found.flatMap(\.fixIts).isEmpty)
  }

  @Test(arguments: [false, true]) func utf16WithoutAMarkIsNamedButNotConverted(bigEndian: Bool) {
    let found = RuleSet.standard.check(
      Configuration(Document(Self.wide(goodFile, bigEndian: bigEndian))))
    #expect(found.map(\.rule) == ["text-encoding"] && found.flatMap(\.fixIts).isEmpty)
  }

  /// Other faults are found once the text is right.
  @Test func theRepairIsMadeBesideOtherFaults() {
    let text = goodFile.replacing("nodeid: 3", with: "nodeid: 2").replacing("knet", with: "knot")
    let source = LintSource(name: "-", bytes: Self.wide("\u{FEFF}" + text, bigEndian: false))
    let run = FixRun(source, with: Linter(LintOptions()), allowingUnsafe: false)
    #expect(run.bytes == Array(text.utf8))
  }

  /// A key in Base64 ends with an equals sign, which is no line break of a mail's source.
  @Test(arguments: ["", "# timeout=30\n"]) func aKeyIsLeftAloneInABrokenFile(comment: String) {
    let key = "  key: \(String(repeating: "A", count: 171))=\n"
    let text = comment + goodFile.replacing("  transport", with: "\(key)  transport").dropLast(2)
    let found = RuleSet.standard.check(Configuration(Document(Array(text.utf8))))
    #expect(found.contains { $0.rule == "section-not-closed" }, "\(found.map(\.message))")
    let source = LintSource(name: "-", bytes: Array(text.utf8))
    let run = FixRun(source, with: Linter(LintOptions()), allowingUnsafe: true)
    #expect(String(decoding: run.bytes, as: UTF8.self).contains(key))
  }

  @Test func capitalsOfAWordProcessorAreOneFinding() throws {
    try isOneFindingWithARepair(
      Variant("capitals", "file-format") { _, line in
        let text = line.drop(while: \.isWhitespace)
        return text.prefix(1).uppercased() + text.dropFirst()
      })
  }

  @Test func aLigatureOfAPDFIsOneFinding() {
    let text = goodFile + "logging {\n  to_log\u{FB01}le: no\n}\n"
    #expect(RuleSet.standard.check(configuration(text)).map(\.rule) == ["character-look-alike"])
  }

  @Test func valuesOnTheNextLineAreNoLineNumbers() {
    let text = goodFile.replacing("nodeid: ", with: "nodeid:\n")
    #expect(!RuleSet.standard.check(configuration(text)).contains { $0.rule == "text-around-file" })
  }

  /// Edits are shown to users and programs, so they must not contain secrets.
  @Test func noRepairTellsASecret() throws {
    let secret = String(repeating: "Sk7", count: 50)
    let text = goodFile.replacing("  transport", with: "  key: \(secret)\n  transport")
    let texts = [
      Self.wide("\u{FEFF}" + text, bigEndian: false), Self.wide("\u{FEFF}" + text, bigEndian: true),
      Array(text.replacing("\n", with: "\r").utf8),
      Array(text.replacing("\n", with: "\r\r\n").utf8),
      Array(text.replacing("\n", with: "\\n").utf8),
    ]
    for bytes in texts {
      let fixIts = RuleSet.standard.check(Configuration(Document(bytes))).flatMap(\.fixIts)
      let edits = fixIts.flatMap(\.edits)
      #expect(!edits.isEmpty)
      for edit in edits {
        #expect(!String(decoding: edit.replacement, as: UTF8.self).contains("Sk7"))
      }
      #expect(String(decoding: try edits.apply(to: bytes), as: UTF8.self) == text)
    }
  }

  @Test(arguments: [
    "PK\u{3}\u{4}x", "{\\rtf1 totem",
    String(repeating: "dG90ZW0gewogIHZlcnNpb246", count: 3), "<!DOCTYPE html>\n<pre>totem {",
    "%PDF-1.4", "<!doctype html>\n<pre>totem {",
    "@@ -2,3 +2,3 @@ totem {\n   version: 2\n-  token: 1000\n+  token: 5000\n",
  ]) func whatIsNoTextIsOneFinding(_ text: String) {
    let found = RuleSet.standard.check(configuration(text))
    #expect(found.map(\.rule) == ["file-format"] && found.flatMap(\.fixIts).isEmpty)
  }

  /// Comments in a good file that resemble copied text.
  @Test(arguments: [
    "# > totem {", "# cat corosync.conf", "#```", "# a\rb", "# &nbsp; \u{FF1A}",
  ]) func commentsAreLeftAlone(_ line: String) {
    #expect(RuleSet.standard.check(configuration(line + "\n" + goodFile)).isEmpty)
  }

  @Test func noBytesAreATrap() {
    var random = SplitMix64(seed: SplitMix64.seed(default: 7))
    for variant in Self.variants + Self.aroundFile {
      for _ in 0..<5 {
        var bytes = variant.bytes
        for _ in 0..<Int.random(in: 1...8, using: &random) where !bytes.isEmpty {
          bytes[Int.random(in: bytes.indices, using: &random)] = UInt8.random(
            in: 0...255, using: &random)
        }
        bytes.removeLast(Int.random(in: 0..<bytes.count, using: &random))
        _ = RuleSet.standard.check(Configuration(Document(bytes)))
      }
    }
  }
}
