import CorosyncConf
import Foundation
import TestSupport
import Testing

/// Every key in a manual page of the installed corosync is in the catalogue.
///
/// The pages are in `/usr/share/man`, or in the folder that COROSYNC_MANPAGES names. If that is
/// set, a missing page is a failure.
@Suite("Manual pages")
struct CatalogueManPageTests {
  static let givenFolder = ProcessInfo.processInfo.environment["COROSYNC_MANPAGES"]
  static let folder = givenFolder ?? "/usr/share/man"

  static let corosyncConf = "\(folder)/man5/corosync.conf.5.gz"
  static let qdevice = "\(folder)/man8/corosync-qdevice.8.gz"

  static func isExpected(_ path: String) -> Bool {
    givenFolder != nil || FileManager.default.isReadableFile(atPath: path)
  }

  /// The lines of a compressed page.
  static func lines(_ path: String) throws -> [Substring] {
    try CommandProcess.run(["gzip", "-dc", path], within: nil).output
      .split(separator: "\n", omittingEmptySubsequences: false)
  }

  /// The items of a page's lists that look like keys.
  ///
  /// Such an item is a line `.TP`, then a line with one word, possibly after `.B` and before a
  /// remark in parentheses.
  static func items(_ lines: some Sequence<Substring>) -> [String] {
    var names: [String] = []
    var isItem = false
    for line in lines {
      if line == ".TP" || (isItem && line.isEmpty) {
        isItem = true
        continue
      }
      if isItem, let name = keyName(line) { names.append(name) }
      isItem = false
    }
    return names
  }

  private static func keyName(_ line: Substring) -> String? {
    var words = line.split(separator: " ")
    if words.first == ".B" { words.removeFirst() }
    guard let name = words.first, words.count == 1 || words[1].hasPrefix("("),
      name.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") })
    else { return nil }
    return String(name)
  }

  static func isInCatalogue(_ name: String, _ page: CatalogueKey.ManPage) -> Bool {
    Catalogue.keys.contains { $0.name == name && $0.manPages.contains(page) }
  }

  @Test(.enabled(if: isExpected(corosyncConf), "corosync.conf(5) is not installed"))
  func everyKeyOfCorosyncConfIsInTheCatalogue() throws {
    let names = Self.items(try Self.lines(Self.corosyncConf))
    #expect(names.count >= 75)
    for expected in ["token", "linknumber", "ringX_addr", "to_stderr", "ttl", "macaddr"] {
      #expect(names.contains(expected), "\(expected)")
    }
    for name in names {
      #expect(Self.isInCatalogue(name, .corosyncConf), "\(name)")
    }
  }

  /// The reverse: every key that the catalogue calls documented is in the page, if 3.1.0 had it.
  @Test(.enabled(if: isExpected(corosyncConf), "corosync.conf(5) is not installed"))
  func everyDocumentedKeyIsInCorosyncConf() throws {
    let names = Set(Self.items(try Self.lines(Self.corosyncConf)))
    for key in Catalogue.keys where key.manPages.contains(.corosyncConf) {
      guard let since = key.since.last, since <= Release(3, 1, 0) else { continue }
      let isNamed = names.contains(key.name)
      #expect(isNamed, "\(key.cmapKey)")
    }
  }

  @Test(.enabled(if: isExpected(qdevice), "corosync-qdevice(8) is not installed"))
  func everyKeyOfQdeviceIsInTheCatalogue() throws {
    let lines = try Self.lines(Self.qdevice)
    let start = try #require(lines.firstIndex(of: ".SH CONFIGURATION"))
    let rest = lines[(start + 1)...]
    let names = Self.items(rest.prefix { !$0.hasPrefix(".SH ") })
    #expect(names.count >= 15)
    for name in names {
      #expect(Self.isInCatalogue(name, .qdevice), "\(name)")
    }
  }
}

/// The files in the folder `Grammar`, which are made from the catalogue or name its keys.
@Suite("Grammar files")
struct CatalogueSchemaTests {
  static let grammar = URL(filePath: Repository.path("Grammar"))

  /// The catalogue as the command `schema` prints it.
  static func json() throws -> Data {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return try encoder.encode(Catalogue.schema) + Data("\n".utf8)
  }

  /// With COROSYNC_EDIT_REWRITE=1 the test writes the file anew, and fails.
  @Test func theJSONFileHoldsTheCatalogue() throws {
    let file = Self.grammar.appending(path: "catalogue.json").path
    try GoldenFile(path: file, variable: "COROSYNC_EDIT_REWRITE")
      .expect(String(decoding: Self.json(), as: UTF8.self))
  }

  @Test func theJSONFileNamesEveryKeyOnce() throws {
    let top = try #require(
      try JSONSerialization.jsonObject(with: Self.json()) as? [String: Any])
    let keys = try #require(top["keys"] as? [[String: Any]])
    let names = keys.compactMap { $0["cmapKey"] as? String }
    #expect(names == Catalogue.keys.map(\.cmapKey))
    #expect(top["format"] as? Int == 1)
  }

  @Test(arguments: ["corosync.vim", "corosync.tmLanguage.json"])
  func anEditorFileNamesEveryKeyAndSection(file: String) throws {
    let text = try String(contentsOf: Self.grammar.appending(path: file), encoding: .utf8)
    let words = Set(text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init))
    for key in Catalogue.keys where key.origin == .file && !key.isWildcard {
      let isNamed =
        switch key.name {
        case "ringX_addr": text.contains("ring\\d") || text.contains("ring\\\\d")
        case "exec_NAME": text.contains("exec_")
        default: words.contains(key.name)
        }
      #expect(isNamed, "\(key.cmapKey)")
    }
    for section in Catalogue.sections {
      guard section.keys.contains(where: { $0.origin == .file }) else { continue }
      let name = section.name.split(separator: ".").last.map(String.init) ?? "compatibility"
      let isNamed = words.contains(name)
      #expect(isNamed, "\(section.name)")
    }
  }

  @Test func `the extension for Visual Studio Code has the grammar`() throws {
    func json(_ file: String) throws -> [String: Any] {
      let data = try Data(contentsOf: Self.grammar.appending(path: file))
      return try #require(try JSONSerialization.jsonObject(with: data) as? [String: Any])
    }
    let parts = try #require(try json("package.json")["contributes"] as? [String: [[String: Any]]])
    let language = try #require(parts["languages"]?.first)
    let grammar = try #require(parts["grammars"]?.first)
    #expect(grammar["language"] as? String == language["id"] as? String)
    _ = try json(try #require(language["configuration"] as? String))
    let rules = try json(try #require(grammar["path"] as? String))
    #expect(rules["scopeName"] as? String == grammar["scopeName"] as? String)
  }
}
