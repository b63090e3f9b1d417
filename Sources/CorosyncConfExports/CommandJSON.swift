import CorosyncConf
import CorosyncReport

/// The JSON about a file, with the fields that the commands print.
enum CommandJSON {
  /// The name of a file that has none; `lint` calls the standard input so.
  static let unnamedFile = "-"

  static func show(_ document: Document) throws -> [UInt8] {
    let configuration = try readable(document, name: unnamedFile).withoutSecrets
    return try JSONWriter.bytes(of: configuration.treeWithValuesInEffect(showsSecrets: false))
  }

  static func keys(_ document: Document) throws -> [UInt8] {
    let index = try readable(document, name: unnamedFile).withoutSecrets.index
    return try JSONWriter.bytes(of: index.pathsOfKeys.map(\.description))
  }

  static func cluster(_ document: Document) throws -> [UInt8] {
    let configuration = try readable(document, name: unnamedFile).withoutSecrets
    let links = configuration.links.map { link -> JSONObject in
      [
        "link": link.rawValue, "priority": configuration.priority(of: link),
        "port": configuration.port(of: link),
        "transport": configuration.usesSCTP(on: link) ? "sctp" : "udp",
      ]
    }
    let cluster: JSONObject = [
      "name": configuration.totem.clusterName?.value,
      "nodes": configuration.nodes.map { JSONObject(listing: $0) }, "links": links,
      "device": configuration.quorum.device.map { json(of: $0, in: configuration) },
    ]
    return try JSONWriter.bytes(of: cluster)
  }

  private static func json(of device: QuorumDevice, in configuration: Configuration) -> JSONObject {
    [
      "model": device.model.value, "host": device.net.host?.value,
      "port": UInt16(device.net.effectivePort), "algorithm": device.net.effectiveAlgorithm,
      "votes": QuorumSettings(configuration).votesOfDevice,
    ]
  }

  static func lint(_ document: Document, name: String) throws -> [UInt8] {
    var options = LintOptions()
    options.release = document.release
    options.rules.profile = document.profile
    let report = Linter(options).lint(LintSource(name: name, bytes: document.bytes))
    return try findings(report.findings)
  }

  static func findings(_ findings: [LintFinding]) throws -> [UInt8] {
    try JSONWriter.bytes(of: LintResult.json(of: findings))
  }

  static func diff(from old: Document, name oldName: String, to new: Document, name newName: String)
    throws -> [UInt8]
  {
    guard old.release == new.release else {
      throw Failure.invalid(
        "the documents are for different versions of corosync: \(old.release) and \(new.release)")
    }
    let before = FileComparison.Side(name: oldName, try readable(old, name: oldName))
    let after = FileComparison.Side(name: newName, try readable(new, name: newName))
    let subject = HazardSubject(
      from: before.configuration, to: after.configuration,
      options: RuleOptions(profile: new.profile ?? old.profile))
    return try JSONWriter.bytes(of: FileComparison(from: before, to: after, subject: subject))
  }

  /// Returns the meaning of a document; throws if corosync can't see its sections.
  private static func readable(_ document: Document, name: String) throws(Failure) -> Configuration
  {
    switch document.sectionFault {
    case nil: return Configuration(document)
    case .otherProgram: throw Failure(.foreignFile, in: document)
    case .unreadable(let finding):
      throw .refused(finding.message, [finding], in: document, name: name)
    }
  }
}
