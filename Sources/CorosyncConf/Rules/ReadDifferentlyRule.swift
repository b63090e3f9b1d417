enum ReadDifferentlyRule: Rule {
  static let ids: [RuleID] = ["read-differently"]
  static let explanation = RuleExplanation(
    finds: "With --for proxmox, pcs or crmsh, text that this tool reads differently than corosync, "
      + "or can't read at all.",
    why: "The tool writes the file anew from what it has read, so that a change made with it "
      + "changes more than was asked for; or it refuses to work.",
    example: Example.totem("token:5000"),
    fix: "Write the line as the message says: \"key: value\" with a blank, one word for the value "
      + "(Proxmox VE), and each section once.",
    source: "PVE::Corosync; pcs lib/corosync/config_parser.py; crmsh corosync_config_format.py")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let reader = ForeignReader(subject.options.profile) else { return [] }
    let unreadable = reader.unreadable(in: subject.document).map {
      finding(at: $0, "\(reader.name) refuses a file that is no UTF-8, comments included")
    }
    return [unreadable].compactMap { $0 } + keyFindings(subject, reader)
      + sectionFindings(subject, reader)
  }

  private static func keyFindings(_ subject: RuleSubject, _ reader: ForeignReader) -> [Diagnostic] {
    let document = subject.document
    return subject.keys.compactMap { key in
      guard let reason = reader.objection(to: document.lines[key.line], in: document) else {
        return nil
      }
      return finding(
        at: key.nameRange.lowerBound..<key.valueRange.upperBound, "\(reader.name) \(reason)")
    }
  }

  private static func sectionFindings(
    _ subject: RuleSubject, _ reader: ForeignReader
  ) -> [Diagnostic] {
    let document = subject.document
    var seen: Set<String> = []
    return document.sections.indices.dropFirst().compactMap { index in
      let section = document.sections[index]
      guard let open = section.openLine else { return nil }
      let path = subject.sections[index].path
      let isRepeated = !seen.insert(path).inserted
      guard
        let reason = reader.objection(
          toSection: path, isRepeated: isRepeated, document.lines[open], in: document)
      else { return nil }
      return finding(at: section.name, "\(reader.name) \(reason)")
    }
  }
}

/// A tool that reads the file besides corosync, with the lines that it refuses or reads
/// differently.
///
/// Source: each tool's own reader, run on files with these constructs.
struct ForeignReader {
  private let profile: Profile

  /// Nil if corosync alone reads the file.
  init?(_ profile: Profile?) {
    guard let profile, profile.guide == nil else { return nil }
    self.profile = profile
  }

  var name: String { profile == .proxmox ? "Proxmox VE" : profile.rawValue }

  /// True if the tool lets no node join when only some links have a section `interface`.
  var wantsAllInterfaces: Bool { profile == .proxmox }

  /// Returns the way in which the tool misreads a key's line, as the end of a sentence; nil if it
  /// reads the line like corosync.
  func objection(to line: Line, in document: Document) -> String? {
    let value = document[line.value]
    switch profile {
    case .proxmox: return proxmox(line, value, in: document)
    case .pcs: return value.contains(UInt8(ascii: "}")) ? "refuses a \"}\" in a value" : nil
    default: return nil
    }
  }

  /// Returns the range of the first line that keeps the tool from reading the file at all; nil if
  /// the tool can read the file.
  func unreadable(in document: Document) -> Range<Int>? {
    guard profile != .proxmox, String(validating: document.bytes, as: UTF8.self) == nil else {
      return nil
    }
    let line = document.lines.first {
      String(validating: document[$0.content], as: UTF8.self) == nil
    }
    return line?.content ?? 0..<0
  }

  private func proxmox(_ line: Line, _ value: ArraySlice<UInt8>, in document: Document) -> String? {
    if value.isEmpty { return "takes the next word of the file for the value of an empty key" }
    if value.contains(UInt8(ascii: "#")) { return "cuts a value off at \"#\"" }
    if value.contains(where: \.isBlank) { return "refuses a value of several words" }
    let between = document[line.name.upperBound..<line.value.lowerBound]
    if between.first != UInt8(ascii: ":") { return "refuses a blank before the colon" }
    return between.count < 2 ? "refuses a colon without a blank behind it" : nil
  }

  /// Returns the way in which the tool misreads a section, as the end of a sentence; nil if it
  /// reads the section like corosync.
  func objection(
    toSection path: String, isRepeated: Bool, _ line: Line, in document: Document
  ) -> String? {
    let between = document[line.name.upperBound..<line.contentEnd].prefix {
      $0 != UInt8(ascii: "{")
    }
    if between.contains(UInt8(ascii: ":")), profile != .pcs {
      return "does not take a colon before \"{\""
    }
    if path.contains("."), document[line.name].contains(UInt8(ascii: ".")) {
      return "takes a section whose name has a dot for another one"
    }
    guard profile == .proxmox else { return nil }
    if between.isEmpty { return "refuses a \"{\" without a blank before it" }
    return isRepeated && !Self.isRepeatable(path) ? "refuses a second section of this name" : nil
  }

  /// Returns true if Proxmox VE accepts several sections with a path: nodes, links and sections
  /// within them.
  private static func isRepeatable(_ path: String) -> Bool {
    ["nodelist.node", "totem.interface"].contains { path == $0 || path.hasPrefix($0 + ".") }
  }
}
