enum ReadDifferentlyRule: Rule {
  static let ids: [RuleID] = ["read-differently"]
  static let severity = Diagnostic.Severity.error
  static let explanation = RuleExplanation(
    finds: "With --for proxmox, pcs or crmsh, text that this tool parses differently from "
      + "corosync, or can't parse at all. Only text that Proxmox VE can't parse is an error.",
    why: "The tool rewrites the file from what it has parsed, so an edit changes more than "
      + "intended, or the tool refuses to work. If Proxmox VE can't parse the file, pvecm fails "
      + "and the firewall stops updating its rules.",
    example: ExampleBuilder.totem("token:5000"),
    fix: "Correct the line as the message says: \"key: value\" with a space, a single word as the "
      + "value (Proxmox VE), and each section only once.",
    source: "PVE::Corosync; pcs lib/corosync/config_parser.py; crmsh corosync_config_format.py")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let profile = subject.options.profile, profile.guide == nil else { return [] }
    if profile == .proxmox { return ProxmoxMisreadLineFinder.findings(in: subject.configuration) }
    let document = subject.document
    let faults =
      [firstLineWithoutUTF8(in: document)].compactMap(\.self)
      + document.lines.compactMap { fault(of: $0, in: document, profile) }
    return faults.map { finding(.warning, at: $0.range, "\(profile.rawValue) \($0.reason)") }
  }

  /// A place that pcs or crmsh misreads, with the way in which it does, as the end of a sentence.
  ///
  /// Source: each tool's own reader, run on files with these constructs.
  private typealias Fault = (range: Range<Int>, reason: String)

  private static func firstLineWithoutUTF8(in document: Document) -> Fault? {
    document.lines.first { String(validating: document[$0.content], as: UTF8.self) == nil }
      .map { ($0.content, "refuses a file that is not valid UTF-8, including comments") }
  }

  private static func fault(of line: Line, in document: Document, _ profile: Profile) -> Fault? {
    if line.kind == .pair, profile == .pcs, document[line.value].contains(.closeBrace) {
      return (line.name.lowerBound..<line.value.upperBound, "refuses a \"}\" in a value")
    }
    guard line.kind == .open else { return nil }
    let between = document[line.name.upperBound..<line.contentEnd].prefix { $0 != .openBrace }
    if between.contains(.colon), profile != .pcs {
      return (line.name, "does not accept a colon before \"{\"")
    }
    guard document[line.name].contains(UInt8(ascii: ".")) else { return nil }
    return (line.name, "misreads a section whose name contains a dot as a different section")
  }
}
