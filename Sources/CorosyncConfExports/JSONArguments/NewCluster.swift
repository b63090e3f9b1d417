import CorosyncConf

/// The argument of `corosync_conf_create`.
struct NewCluster {
  private let name: String
  private let nodes: [NewNode]
  private let links: [NewLink]
  private let profile: Profile?
  private let allowsHostNames: Bool
  private let keepsVersion: Bool
  private let forced: Set<RuleID>

  init(_ fields: JSONFields) throws {
    name = try fields.required("name").string()
    nodes = try fields.required("nodes").elements().map { try $0.newNode() }
    links = try fields["links"]?.elements().map { try $0.object(Self.link) } ?? []
    profile = try fields["profile"]?.word()
    allowsHostNames = try fields.flag("keepNames")
    keepsVersion = try fields.flag("keepConfigVersion")
    forced = try fields["force"]?.forcedNames() ?? []
  }

  private static func link(_ fields: JSONFields) throws -> NewLink {
    NewLink(
      try fields.required("link").link(), priority: try fields["priority"]?.integer(in: 1...255),
      port: try fields["port"]?.integer(in: 1...65535))
  }

  /// Returns the file; throws if it can't work, or has a finding that is not accepted.
  func document(release: Release) throws -> SharedDocument {
    var new = try NewConfiguration(
      clusterName: name, nodes: nodes, links: links, allowsHostNames: allowsHostNames,
      profile: profile)
    new.hasConfigVersion = !keepsVersion
    let bytes = new.bytes
    if FileSizeLimit.isExceeded(by: bytes) { throw Failure.tooLarge }

    var document = Document(bytes, release: release)
    document.profile = profile
    let findings = RuleSet.standard.check(
      Configuration(document), options: RuleOptions(profile: profile))
    let objections = new.objections(among: findings, forced: forced)
    guard objections.isEmpty else { throw Failure.forcible(objections, besides: [], in: document) }
    return SharedDocument(document, keepsVersion: keepsVersion)
  }
}
