import CorosyncConf

/// Recognizes texts that were mistaken for a configuration, such as a log or a script.
///
/// The rules would report each of their lines; one finding that names the kind of text says more.
struct OtherProgramFileDetector {
  static let id: RuleID = "file-of-other-program"

  private let document: Document

  /// The lines that are neither blank nor comments, without the blanks around them.
  private let lines: [ArraySlice<UInt8>]

  /// Returns the one finding that says what a text is; nil if it is none of the known kinds.
  static func finding(in document: Document) -> Diagnostic? {
    if isPlainConfiguration(document) { return nil }
    let lines = document.lines.filter { $0.kind != .blank && $0.kind != .comment }
    let text = OtherProgramFileDetector(
      document: document, lines: lines.map { document[$0.content].trimmed })
    let known = text.hasSections ? text.textAroundConfiguration : text.outputOfCommand
    return known ?? text.nodesOfYAML
  }

  /// True if corosync can read a text, and no line is outside of the sections or like one of YAML.
  private static func isPlainConfiguration(_ document: Document) -> Bool {
    let bytes = document.bytes
    // A `<` may belong to the here-document of a script.
    guard document.isWellFormed, !document.hasAngle else { return false }
    return document.lines.allSatisfy { line in
      if line.name.isEmpty { return true }
      let isListItem = bytes[line.name.lowerBound] == UInt8(ascii: "-")
      let isKubernetesKind = line.name.count == 4 && bytes[line.name].equals("kind")
      let isInSection = line.section > 0
      return isInSection && !isListItem && !isKubernetesKind
    }
  }

  private var hasSections: Bool {
    lines.contains {
      ["totem", "nodelist", "quorum"].contains($0.firstWord) && $0.last == .openBrace
    }
  }

  /// Returns a finding about a line; nil if there is no line.
  private func finding(at line: ArraySlice<UInt8>?, _ message: String) -> Diagnostic? {
    line.map { Diagnostic(Self.id, .error, at: $0.indices, message) }
  }

  /// The first of the lines that fit, if most lines do.
  private func firstOfMost(_ fits: (ArraySlice<UInt8>) -> Bool) -> ArraySlice<UInt8>? {
    let fitting = lines.filter(fits)
    return fitting.count * 2 > lines.count ? fitting.first : nil
  }

  // MARK: The output of commands

  private static let useFile = "lint the file /etc/corosync/corosync.conf of that node"

  private var outputOfCommand: Diagnostic? { cmapctl ?? status ?? log }

  private var cmapctl: Diagnostic? {
    let line = firstOfMost { line in
      // A line has the form `KEY (TYPE) = VALUE`.
      let words = line.split(maxSplits: 3, whereSeparator: \.isBlank)
      return words.count > 2 && words[1].has("(") && words[2].equals("=")
    }
    return finding(at: line, "this is the output of corosync-cmapctl; \(Self.useFile)")
  }

  /// The lines with which the outputs of commands begin.
  ///
  /// The order matters: the output of `pvecm status` also has the two headings that follow its own.
  private static let headings = [
    ("Cluster information", "pvecm status"),
    ("Quorum information", "corosync-quorumtool or pvecm status"),
    ("Membership information", "corosync-quorumtool or pvecm nodes"),
    ("Local node ID", "corosync-cfgtool"), ("Printing link status", "corosync-cfgtool"),
    ("Printing ring status", "corosync-cfgtool"), ("Cluster Summary:", "pcs status or crm_mon"),
  ]

  private var status: Diagnostic? {
    for (heading, command) in Self.headings {
      if let line = lines.first(where: { $0.has(heading) }) {
        return finding(at: line, "this is the output of \(command); \(Self.useFile)")
      }
    }
    return nil
  }

  private var log: Diagnostic? {
    let tags = ["corosync[", "[TOTEM ]", "[KNET  ]", "[QUORUM]", "[MAIN  ]"]
    return finding(
      at: firstOfMost { tags.contains(where: $0.includes) },
      "this is a log; \"corosync-edit explain - <FILE\" explains its messages")
  }

  // MARK: Text around a configuration

  private static let useOwnFile = "put the configuration into a file of its own, and lint that"

  private var textAroundConfiguration: Diagnostic? { configMap ?? script ?? page }

  private var configMap: Diagnostic? {
    finding(
      at: lines.first { $0.equals("kind: ConfigMap") },
      "this is a Kubernetes ConfigMap with a configuration in it; \(Self.useOwnFile)")
  }

  private var script: Diagnostic? {
    let hereDocument = lines.first { line in
      line.includes("<<") && ["cat ", "tee "].contains(where: line.includes)
    }
    return finding(
      at: hereDocument, "this is a script with a configuration in it; \(Self.useOwnFile)")
  }

  private var page: Diagnostic? {
    let sentences = document.lines.filter { $0.section == 0 && isSentence($0) }
    let hasCodeFence = lines.contains { $0.has("```") }
    // One or two sentences may be comments that have lost their sign.
    guard hasCodeFence || sentences.count > 2 else { return nil }
    return finding(
      at: sentences.first.map { document[$0.content].trimmed },
      "this is a page of text with a configuration in it; \(Self.useOwnFile)")
  }

  /// Returns true if a line has three or more words where a key has one.
  private func isSentence(_ line: Line) -> Bool {
    guard line.kind == .pair || line.kind == .invalid else { return false }
    let text = document[line.kind == .pair ? line.name : line.content]
    let wordCount = text.split(whereSeparator: \.isBlank).count { $0.first?.isAlphanumeric == true }
    return wordCount > 2
  }

  // MARK: YAML

  private var nodesOfYAML: Diagnostic? {
    guard let list = lines.firstIndex(where: { ["nodelist", "nodes"].contains($0.firstWord) })
    else { return nil }
    let nextLines = lines[list...].dropFirst().prefix(2)
    guard let item = nextLines.first(where: { $0.has("- ") }) else { return nil }
    let hasKeysOfNodes = lines.contains { $0.includes("ring0_addr") || $0.includes("nodeid") }
    // A configuration that was copied from a bulleted list has the sign before each line.
    let isBulleted = lines[list...].contains { $0.equals("- }") }
    guard hasKeysOfNodes, !isBulleted else { return nil }
    return finding(
      at: item,
      "the nodes are written as a YAML list; corosync needs \"node {\" and \"}\" around the keys "
        + "of each"
    )
  }
}
