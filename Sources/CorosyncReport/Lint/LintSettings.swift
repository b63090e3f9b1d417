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

  /// `corosync`: the corosync version that the files are for.
  public var release: Release?

  /// `for`: the tool or platform that the files also have to suit.
  public var profile: Profile?

  /// `files`: patterns for other files that are configurations too.
  ///
  /// Paths are relative to the directory of the settings file.
  public var files: [GlobPattern] = []

  /// `exclude`: patterns for files and directories that are not checked, relative like ``files``.
  public var excluded: [GlobPattern] = []

  /// `fail-on`: the lowest severity of findings that fail the check.
  public var failsOn: Diagnostic.Severity?

  /// `indent`: the indentation of formatted files.
  var indentation: Layout.Indentation?

  /// `require`: the team's own rules.
  var requirements: [LintRequirement] = []

  /// Creates empty settings.
  public init() {}
}

extension LintOptions {
  /// Sets the options that a settings file contains.
  public mutating func apply(_ settings: LintSettings) {
    if let selected = settings.selected { self.selected = selected }
    if let ignored = settings.ignored { self.ignored = ignored }
    if let severity = settings.severity { self.severity = severity }
    if let failsOn = settings.failsOn { self.failsOn = failsOn }
    requirements += settings.requirements
    if let release = settings.release { self.release = release }
    if let profile = settings.profile { rules.profile = profile }
  }
}

/// An error that says why a settings file can't be used.
public struct LintSettingsError: Error, Sendable, Hashable, CustomStringConvertible {
  /// The number of the invalid line, from 1.
  public let line: Int

  /// The error message, in one clause.
  public let description: String
}

extension LintSettings {
  private static let keys = [
    "select", "ignore", "severity", "fail-on", "corosync", "for", "files", "exclude", "require",
    "indent",
  ]

  /// Reads the content of a settings file; throws ``LintSettingsError`` for the first line that
  /// can't be parsed.
  ///
  /// The items of a list are separated by spaces or commas, and may be quoted. A list may have
  /// several lines, whose items are joined; any other key may only have one line.
  public init(parsing bytes: [UInt8]) throws(LintSettingsError) {
    try self.init(parsing: bytes, KnownRuleNames())
  }

  init(parsing bytes: [UInt8], _ names: KnownRuleNames) throws(LintSettingsError) {
    self.init()
    let lines = LintSettingsText.lines(of: bytes)
    var seen: Set<String> = []
    for (index, line) in lines.enumerated() {
      do throws(InputError) {
        try read(line, &seen, names)
      } catch {
        throw LintSettingsError(line: index + 1, description: error.description)
      }
    }
  }

  /// Reads the content of a settings file, and skips the lines that can't be parsed.
  init(validLinesOf bytes: [UInt8]) {
    self.init()
    var seen: Set<String> = []
    for line in LintSettingsText.lines(of: bytes) { try? read(line, &seen, .unchecked) }
  }

  /// Reads one line; `seen` has the keys of the lines before it.
  private mutating func read(
    _ content: ArraySlice<UInt8>, _ seen: inout Set<String>, _ names: KnownRuleNames
  ) throws(InputError) {
    // Skips empty lines, comments, and the line with which a document of YAML begins.
    guard let first = content.first, first != .numberSign, !content.equals("---") else { return }
    guard let colon = content.firstIndex(of: .colon) else {
      throw InputError("expected \"key: value\", but found \"\(escaped(content.prefix(40)))\"")
    }
    let key = LintSettingsText.unquoted(String(decoding: content[..<colon].trimmed, as: UTF8.self))
      .lowercased().replacing("_", with: "-")
    let value = String(decoding: content[(colon + 1)...].trimmed, as: UTF8.self)
    let isList = ["select", "ignore", "files", "exclude", "require"].contains(key)
    let isFirstLineOfKey = seen.insert(key).inserted
    guard isFirstLineOfKey || isList else {
      throw InputError("\"\(escaped(key))\" is given twice")
    }
    // An empty `select` would hide every finding.
    let selectsNothing = key == "select" && LintSettingsText.words(value).isEmpty
    let lacksValue = value.isEmpty || selectsNothing
    // An unknown key gets its own error in `set`.
    if lacksValue, Self.keys.contains(key) {
      throw InputError("\"\(key)\" has no value; put it on the same line")
    }
    try set(key, value, names)
  }

  private mutating func set(_ key: String, _ value: String, _ names: KnownRuleNames)
    throws(InputError)
  {
    switch key {
    case "select": selected = (selected ?? []).union(try Self.rules(value, names))
    case "ignore": ignored = (ignored ?? []).union(try Self.rules(value, names))
    case "files": files += try LintSettingsText.paths(value).map { GlobPattern($0) }
    case "exclude": excluded += try LintSettingsText.paths(value).map { GlobPattern($0) }
    case "require":
      requirements.append(try LintRequirement(parsing: LintSettingsText.unquoted(value)))
    case "fail-on": failsOn = try Self.word(key, value, Diagnostic.Severity.self)
    case "severity": severity = try Self.word(key, value, Diagnostic.Severity.self)
    case "for": profile = try Self.word(key, value, Profile.self)
    case "indent":
      let words = LintSettingsText.words(value.lowercased())
      guard words.count == 1, let indentation = Layout.Indentation(words[0]) else {
        throw InputError(
          "\"\(escaped(value))\" is not a valid value of \"indent\", which accepts \"tab\" or a "
            + "number of spaces from 0 to 16")
      }
      self.indentation = indentation
    case "corosync":
      let words = LintSettingsText.words(value)
      guard words.count == 1, let release = Release(words[0]) else {
        throw InputError(
          "\"\(escaped(value))\" is not a corosync version; use one such as \"3.1.7\"")
      }
      self.release = release
    default:
      throw InputError("there is no key \"\(escaped(key))\"; the keys are \(Self.list(Self.keys))")
    }
  }

  private static func rules(_ value: String, _ names: KnownRuleNames) throws(InputError)
    -> [RuleID]
  {
    let words = LintSettingsText.words(value)
    if let mistake = names.mistake(among: words) { throw InputError(mistake) }
    return words.map { RuleID(rawValue: $0) }
  }

  private static func word<Word: RawRepresentable<String> & CaseIterable>(
    _ key: String, _ value: String, _ type: Word.Type
  ) throws(InputError) -> Word {
    let words = LintSettingsText.words(value.lowercased())
    if words.count == 1, let word = Word(rawValue: words[0]) {
      return word
    }
    throw wrongValue(value, of: key, taking: Word.allCases.map(\.rawValue))
  }

  static func wrongValue(_ value: String, of key: String, taking words: [String]) -> InputError {
    InputError(
      "\"\(escaped(value))\" is not a valid value of \"\(key)\", which accepts \(list(words))")
  }

  private static func list(_ words: [String]) -> String {
    words.map { "\"\($0)\"" }.joined(separator: ", ")
  }
}
