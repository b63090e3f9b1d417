/// Finds the lines that the tools of Proxmox VE can't read, or read differently than corosync.
///
/// Their parser knows no lines. It removes everything behind a `#` and splits the rest into words,
/// which must be `NAME {`, `KEY: VALUE` or `}`. Source: `parse_conf` in PVE::Corosync.
struct ProxmoxMisreadLineFinder {
  /// The way in which Proxmox VE fails at a line, as the end of a sentence.
  private enum Fault {
    /// The parser dies, or puts the following lines into other keys or sections.
    case unreadable(String, instead: String)
    /// The parser misreads only this line.
    case misread(String)
  }

  /// A name in a section; Proxmox VE keeps keys and sections in the same table.
  private struct NameInSection: Hashable {
    let section: Int
    let name: ArraySlice<UInt8>
  }

  private let configuration: Configuration

  /// For each name that was read so far, whether its last line was a key or opened a section.
  private var kindsOfNames: [NameInSection: Line.Kind] = [:]

  private var document: Document { configuration.document }

  /// Returns errors about unreadable lines and warnings about misread ones, in the file's order.
  ///
  /// Lines that corosync refuses too are left to other rules.
  static func findings(in configuration: Configuration) -> [Diagnostic] {
    let document = configuration.document
    let refused = Set(document.problems.map(\.line) + configuration.projection.problems.map(\.line))
    var reader = ProxmoxMisreadLineFinder(configuration: configuration)
    return document.lines.enumerated().compactMap { index, line in
      // The name of a refused line is recorded too, since later lines can clash with it.
      let clash = reader.recordName(of: line)
      if refused.contains(index) { return nil }
      guard let fault = reader.worstFault(of: line, clash: clash) else { return nil }
      let range =
        switch line.kind {
        case .pair: line.name.lowerBound..<line.value.upperBound
        case .open: line.name
        default: line.content
        }
      return switch fault {
      case .unreadable(let what, let instead):
        ReadDifferentlyRule.finding(.error, at: range, "Proxmox VE can't read \(what); \(instead)")
      case .misread(let how): ReadDifferentlyRule.finding(.warning, at: range, "Proxmox VE \(how)")
      }
    }
  }

  /// Returns the worse of two faults: that of the line's words, and the `clash` of its name with an
  /// earlier line.
  private func worstFault(of line: Line, clash: Fault?) -> Fault? {
    let words = document[line.range].prefix { $0 != .numberSign }.split(
      whereSeparator: \.isWhitespace)
    let faultOfWords: Fault? =
      switch line.kind {
      case .pair: fault(ofKey: line, words)
      case .open: fault(ofSection: line, words)
      case .close: words == [[.closeBrace]] ? nil : Self.hiddenCharacter
      case .blank, .comment: words.isEmpty ? nil : Self.hiddenCharacter
      case .invalid: nil
      }
    if case .unreadable? = faultOfWords { return faultOfWords }
    return clash ?? faultOfWords
  }

  private func fault(ofKey line: Line, _ words: [ArraySlice<UInt8>]) -> Fault? {
    let name = document[line.name]
    let value = document[line.value]
    guard words.first == name + [.colon] else { return fault(beforeValueOf: line) }
    let wordsInValue = words.count - 1
    switch wordsInValue {
    case 0: return .unreadable("a key without a value", instead: "add one, or remove the key")
    case 1 where words[1] == value: return nil
    case 1 where value.contains(.numberSign): return .misread("truncates a value at \"#\"")
    case 1: return .misread("reads a different value because of an invisible character")
    default:
      let isCommand = name.starts(with: "exec_".utf8)
      let advice =
        if isCommand {
          "put the command in a script, and use only its path"
        } else {
          "use a single word, or remove the key"
        }
      return .unreadable("a value of several words", instead: advice)
    }
  }

  /// Returns the reason why the first word of a key's line is not its name with a colon.
  private func fault(beforeValueOf line: Line) -> Fault {
    // Such a line is mostly a command that was meant for the editor, such as `:wq`.
    if document[line.content].first(where: { !$0.isBlank }) == .colon {
      return .unreadable("a line that begins with a colon", instead: "remove the line")
    }
    if let fault = Self.fault(ofName: document[line.name]) { return fault }
    let between = document[line.name.upperBound..<line.value.lowerBound]
    if between.first?.isBlank == true {
      return .unreadable("a space before the colon", instead: "remove it")
    }
    let isOnlyColon = between.count == 1
    if isOnlyColon, !line.value.isEmpty {
      return .unreadable("a colon without a space after it", instead: "add one")
    }
    return Self.hiddenCharacter
  }

  private func fault(ofSection line: Line, _ words: [ArraySlice<UInt8>]) -> Fault? {
    let name = document[line.name]
    if words == [name, [.openBrace]] {
      guard name.contains(UInt8(ascii: ".")) else { return nil }
      return .misread("misreads a section whose name contains a dot as a different section")
    }
    if let fault = Self.fault(ofName: name) { return fault }
    let behind = document[line.name.upperBound..<line.contentEnd]
    if behind.contains(.colon) { return .unreadable("a colon before \"{\"", instead: "remove it") }
    if behind.first == .openBrace {
      return .unreadable("a \"{\" without a space before it", instead: "add one")
    }
    return Self.hiddenCharacter
  }

  private static func fault(ofName name: ArraySlice<UInt8>) -> Fault? {
    guard name.contains(where: { $0.isBlank || $0 == .numberSign }) else { return nil }
    return .unreadable("a name with a space or \"#\" in it", instead: "use a single word")
  }

  /// The fault of a line whose words are not as expected, although no visible cause was found.
  private static let hiddenCharacter = Fault.unreadable(
    "an invisible character in this line", instead: "retype the line")

  /// Records the name of a line; returns a fault if an earlier line of its section has that name,
  /// or if a key has the name of one of the ``expectedSections``.
  private mutating func recordName(of line: Line) -> Fault? {
    let enclosingSection: Int? =
      switch line.kind {
      case .pair: line.section
      case .open: document.sections[line.section].parent
      default: nil
      }
    guard let section = enclosingSection else { return nil }
    let name = document.text(line.name)
    let parent = configuration.projection.sections[section].path
    let path = parent.isEmpty ? name : "\(parent).\(name)"
    let earlierKind = kindsOfNames.updateValue(
      line.kind, forKey: NameInSection(section: section, name: document[line.name]))
    switch (earlierKind, line.kind) {
    case (.open?, .open) where !Self.repeatable.contains(name):
      return .unreadable("a second section of this name", instead: "keep only one")
    case (.open?, .pair), (.pair?, .open): return Self.keyForSection
    // A dotted name such as `totem.interface` has such a path too, but is only a key to the parser.
    case (nil, .pair) where Self.expectedSections.contains(path) && !name.contains("."):
      return Self.keyForSection
    case (.pair?, .pair) where RepeatableKey(names: path) != nil:
      return .misread("keeps only the last line of this key")
    default: return nil
    }
  }

  /// The names of the sections that may be repeated, wherever they are.
  private static let repeatable = ["node", "interface"]

  /// The paths that the parser takes for sections without a check.
  private static let expectedSections = ["totem", "totem.interface", "nodelist", "nodelist.node"]

  private static let keyForSection = Fault.unreadable(
    "a key with the name of a section", instead: "remove the key")
}

extension Configuration {
  /// The lines that keep the tools of Proxmox VE from reading the file, one clause each.
  package var linesUnreadableForProxmox: [String] {
    ProxmoxMisreadLineFinder.findings(in: self).filter(\.isUnreadableForProxmox).map {
      "line \(document.position(of: $0.range.lowerBound).line) of the file: \($0.message)"
    }
  }
}

extension Diagnostic {
  /// True if the finding is about a line that keeps the tools of Proxmox VE from reading the file.
  package var isUnreadableForProxmox: Bool { rule == ReadDifferentlyRule.id && severity == .error }
}
