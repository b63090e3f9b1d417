import CorosyncConf

/// Recognizes texts that are taken for a configuration, and would get a finding for each line.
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
    if text.hasSections { return text.configMap ?? text.script ?? text.page ?? text.nodesOfYAML }
    return text.cmapctl ?? text.status ?? text.log ?? text.nodesOfYAML
  }

  /// True if corosync can read a text, and no line is outside of the sections or like one of YAML.
  private static func isPlainConfiguration(_ document: Document) -> Bool {
    let bytes = document.bytes
    guard document.isWellFormed, !document.hasAngle else { return false }
    return document.lines.allSatisfy { line in
      if line.name.isEmpty { return true }
      let isListItem = bytes[line.name.lowerBound] == UInt8(ascii: "-")
      let isKubernetesKind = line.name.count == 4 && bytes[line.name].equals("kind")
      return line.section > 0 && !isListItem && !isKubernetesKind
    }
  }

  private var hasSections: Bool {
    lines.contains {
      ["totem", "nodelist", "quorum"].contains($0.firstWord) && $0.last == .openBrace
    }
  }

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

  private var cmapctl: Diagnostic? {
    let line = firstOfMost { line in
      let words = line.split(maxSplits: 3, whereSeparator: \.isBlank)
      return words.count > 2 && words[1].has("(") && words[2].equals("=")
    }
    return finding(at: line, "this is the output of corosync-cmapctl; \(Self.useFile)")
  }

  /// Lines with which the outputs of commands begin; `pvecm` also prints those of the next one.
  private static let headings = [
    ("Cluster information", "pvecm status"),
    ("Quorum information", "corosync-quorumtool or pvecm status"),
    ("Membership information", "corosync-quorumtool or pvecm nodes"),
    ("Local node ID", "corosync-cfgtool"), ("Printing link status", "corosync-cfgtool"),
    ("Printing ring status", "corosync-cfgtool"), ("Cluster Summary:", "pcs status or crm_mon"),
  ]

  private var status: Diagnostic? {
    Self.headings.lazy.compactMap { heading, command in
      finding(
        at: lines.first { $0.has(heading) }, "this is the output of \(command); \(Self.useFile)")
    }.first
  }

  private var log: Diagnostic? {
    let tags = ["corosync[", "[TOTEM ]", "[KNET  ]", "[QUORUM]", "[MAIN  ]"]
    return finding(
      at: firstOfMost { tags.contains(where: $0.includes) },
      "this is a log; \"corosync-edit explain - <FILE\" explains its messages")
  }

  // MARK: Text around a configuration

  private static let useOwnFile = "put the configuration into a file of its own, and lint that"

  private var configMap: Diagnostic? {
    finding(
      at: lines.first { $0.equals("kind: ConfigMap") },
      "this is a Kubernetes ConfigMap with a configuration in it; \(Self.useOwnFile)")
  }

  private var script: Diagnostic? {
    let start = lines.first { $0.includes("<<") && ($0.includes("cat ") || $0.includes("tee ")) }
    return finding(at: start, "this is a script with a configuration in it; \(Self.useOwnFile)")
  }

  private var page: Diagnostic? {
    let outside = document.lines.filter { $0.section == 0 }
    let sentences = outside.filter { line in
      let text = document[line.kind == .pair ? line.name : line.content]
      return (line.kind == .pair || line.kind == .invalid)
        && text.split(whereSeparator: \.isBlank).count { $0.first?.isAlphanumeric == true } > 2
    }
    // One or two sentences may be comments that have lost their sign.
    guard sentences.count > (lines.contains { $0.has("```") } ? 0 : 2) else { return nil }
    return finding(
      at: sentences.first.map { document[$0.content].trimmed },
      "this is a page of text with a configuration in it; \(Self.useOwnFile)")
  }

  private var nodesOfYAML: Diagnostic? {
    guard let list = lines.firstIndex(where: { ["nodelist", "nodes"].contains($0.firstWord) }),
      let item = lines[list...].dropFirst().prefix(2).first(where: { $0.has("- ") }),
      lines.contains(where: { $0.includes("ring0_addr") || $0.includes("nodeid") }),
      // A configuration that was copied from a list has the sign before each line.
      !lines[list...].contains(where: { $0.equals("- }") })
    else { return nil }
    return finding(
      at: item,
      "the nodes are written as a YAML list; corosync needs \"node {\" and \"}\" around the keys "
        + "of each"
    )
  }
}
