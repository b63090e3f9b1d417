public import CorosyncConf

/// The content of a repository's settings file `.corosync-edit`: lines `key: value`.
///
/// A missing key means the default. Lines that start with `#` are comments.
public struct LintSettings: Sendable, Hashable {
  /// The name of the settings file.
  public static let fileName = ".corosync-edit"

  /// `select`: the rules whose findings are shown.
  public var selected: Set<RuleID>?

  /// `ignore`: the rules whose findings are not shown.
  public var ignored: Set<RuleID>?

  /// `severity`: the lowest severity that is shown.
  public var severity: Diagnostic.Severity?

  /// `corosync`: the release that the files are for.
  public var release: Release?

  /// `for`: the tool or platform that the files also have to suit.
  public var profile: Profile?

  /// `files`: patterns for other files that are configurations too.
  ///
  /// Paths are relative to the folder of the settings file.
  public var files: [GlobPattern] = []

  /// Creates empty settings.
  public init() {}
}

extension LintOptions {
  /// Sets the options that a settings file contains.
  public mutating func apply(_ settings: LintSettings) {
    if let selected = settings.selected { self.selected = selected }
    if let ignored = settings.ignored { self.ignored = ignored }
    if let severity = settings.severity { self.severity = severity }
    if let release = settings.release { self.release = release }
    if let profile = settings.profile { rules.profile = profile }
  }
}

/// An error that says why a settings file can't be used.
public struct LintSettingsError: Error, Sendable, Hashable, CustomStringConvertible {
  /// The number of the faulty line, from 1.
  public let line: Int

  /// The fault, in one clause.
  public let description: String
}

extension LintSettings {
  private static let keys = ["select", "ignore", "severity", "corosync", "for", "files"]

  /// Reads the content of a settings file; throws ``LintSettingsError`` for the first line that
  /// can't be understood.
  ///
  /// The items of a list are separated by blanks or commas. A list may have several lines, whose
  /// items are joined; any other key may only have one line.
  public init(parsing bytes: [UInt8]) throws(LintSettingsError) {
    try self.init(parsing: bytes, RuleNames())
  }

  init(parsing bytes: [UInt8], _ names: RuleNames) throws(LintSettingsError) {
    self.init()
    let lines = bytes.split(separator: .lineFeed, omittingEmptySubsequences: false)
    var seen: Set<String> = []
    for (index, line) in lines.enumerated() {
      do throws(Fault) {
        try read(line, &seen, names)
      } catch {
        throw LintSettingsError(line: index + 1, description: error.text)
      }
    }
  }

  private struct Fault: Error { let text: String }

  private mutating func read(
    _ line: ArraySlice<UInt8>, _ seen: inout Set<String>, _ names: RuleNames
  ) throws(Fault) {
    let content = Self.trimmed(line)
    guard let first = content.first, first != .numberSign else { return }
    guard let colon = content.firstIndex(of: .colon) else {
      throw Fault(text: "expected \"key: value\", but found \"\(escaped(content.prefix(40)))\"")
    }
    let key = String(decoding: Self.trimmed(content[..<colon]), as: UTF8.self)
    let value = String(decoding: Self.trimmed(content[(colon + 1)...]), as: UTF8.self)
    let isList = ["select", "ignore", "files"].contains(key)
    guard seen.insert(key).inserted || isList else {
      throw Fault(text: "\"\(escaped(key))\" is given twice")
    }
    if value.isEmpty, Self.keys.contains(key) { throw Fault(text: "\"\(key)\" has no value") }
    try set(key, value, names)
  }

  private mutating func set(_ key: String, _ value: String, _ names: RuleNames) throws(Fault) {
    switch key {
    case "select": selected = (selected ?? []).union(try Self.rules(value, names))
    case "ignore": ignored = (ignored ?? []).union(try Self.rules(value, names))
    case "files": files += Self.items(value).map { GlobPattern($0) }
    case "severity": severity = try Self.word(key, value, Diagnostic.Severity.self)
    case "for": profile = try Self.word(key, value, Profile.self)
    case "corosync":
      guard let release = Release(value) else {
        throw Fault(text: "\"\(escaped(value))\" is no release; write one such as \"3.1.7\"")
      }
      self.release = release
    default:
      throw Fault(text: "there is no key \"\(escaped(key))\"; the keys are \(Self.list(Self.keys))")
    }
  }

  private static func rules(_ value: String, _ names: RuleNames) throws(Fault) -> [RuleID] {
    if let mistake = names.mistake(among: items(value)) { throw Fault(text: mistake) }
    return items(value).map { RuleID(rawValue: $0) }
  }

  private static func word<Word: RawRepresentable<String> & CaseIterable>(
    _ key: String, _ value: String, _ type: Word.Type
  ) throws(Fault) -> Word {
    if let word = Word(rawValue: value) { return word }
    let words = list(Word.allCases.map(\.rawValue))
    throw Fault(text: "\"\(escaped(value))\" is no value of \"\(key)\", which takes \(words)")
  }

  private static func items(_ value: String) -> [String] {
    value.split { $0 == " " || $0 == "," || $0 == "\t" }.map(String.init)
  }

  private static func list(_ words: [String]) -> String {
    words.map { "\"\($0)\"" }.joined(separator: ", ")
  }

  private static func trimmed(_ bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    func isBlank(_ byte: UInt8) -> Bool {
      byte == .space || byte == .tab || byte == .carriageReturn
    }
    let rest = bytes.drop { isBlank($0) }
    return rest.lastIndex { !isBlank($0) }.map { rest[...$0] } ?? []
  }
}

/// A pattern for paths: `*` stands for any characters except a slash, `?` for a single one, and
/// `**` for any folders.
///
/// A pattern without a slash matches the name of a file in any folder. Matching takes time in
/// proportion to the pattern's length times the path's length, at most.
public struct GlobPattern: Sendable, Hashable {
  private let parts: [[UInt8]]

  /// Creates a pattern; any text is valid.
  public init(_ text: String) {
    let parts = text.utf8.split(separator: UInt8(ascii: "/")).map { Array($0) }
    let isPath = text.isEmpty || text.utf8.contains(UInt8(ascii: "/"))
    self.parts = isPath ? parts : [Self.anyFolders] + parts
  }

  private static let anyFolders = Array("**".utf8)

  /// Returns true if the pattern matches a relative path such as `clusters/a/corosync.conf`.
  public func matches(_ path: String) -> Bool {
    let names = path.utf8.split(separator: UInt8(ascii: "/")).map { Array($0) }
    return Self.matches(
      names, parts, isStar: { $0 == Self.anyFolders },
      fits: { Self.matches($0, $1, isStar: { $0 == UInt8(ascii: "*") }) { $1 == $0 || $1 == 0x3F } }
    )
  }

  /// Returns true if items match a pattern, in which a star stands for any number of items.
  ///
  /// After a mismatch only the latest star has to be tried again, so the time is not exponential.
  private static func matches<Item>(
    _ items: [Item], _ pattern: [Item], isStar: (Item) -> Bool, fits: (Item, Item) -> Bool
  ) -> Bool {
    var (item, part) = (0, 0)
    var lastStar: (part: Int, item: Int)?
    while item < items.count {
      if part < pattern.count, isStar(pattern[part]) {
        lastStar = (part, item)
        part += 1
      } else if part < pattern.count, fits(items[item], pattern[part]) {
        item += 1
        part += 1
      } else if let (star, start) = lastStar {
        lastStar = (star, start + 1)
        item = start + 1
        part = star + 1
      } else {
        return false
      }
    }
    return pattern[part...].allSatisfy(isStar)
  }
}
