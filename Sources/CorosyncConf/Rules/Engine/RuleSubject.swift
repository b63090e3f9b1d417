/// The input of a rule: a configuration, and what is known besides the file.
public struct RuleSubject: Sendable {
  /// The configuration that is checked.
  public let configuration: Configuration

  /// The configuration that this one replaces; nil if there is none.
  public let base: Configuration?

  /// Facts and choices beyond the file.
  public let options: RuleOptions

  /// True if the file is checked as a running daemon reloads it, not as a daemon starts with it.
  private let isReload: Bool

  /// The transport; for an unknown value nil, or knet in releases before 3.1.0.
  let transport: Transport?

  /// If this is a copy with a corrected layout: the earlier texts, whose secrets must stay hidden.
  private var originals: [Configuration] = []

  private let madeSecrets = LazyValue<Secrets>()
  private let madeKeys = LazyValue<[KeyInSection]>()

  /// The features that at least one key has, such as a dot in its name, by which rules skip a file.
  let marks: RulePrefilterFlags

  /// The keys that are unknown, in sections that are known.
  let unknownKeys: [KeyInSection]

  /// True if a name is repeated in a section, or in sections that the daemon merges.
  ///
  /// Only hashes are compared, so in rare cases it is true without a repetition.
  let hasRepeatedKeys: Bool

  /// The nodes' addresses and the sections `interface` as the daemon reads them.
  let links: ConfiguredLinks
  let logSubsystems: [SubsystemNameInCmap]

  let repeatedAddresses: RepeatedAddresses
  let repeatedNodeIDs: RepeatedNodeIDs

  /// The settings by which votequorum counts.
  let votequorum: QuorumSettings

  /// Creates a subject; `base` is the configuration that this one replaces.
  public init(
    _ configuration: Configuration, base: Configuration? = nil, options: RuleOptions = RuleOptions()
  ) {
    self.init(configuration, base: base, options: options, isReload: false)
  }

  /// Creates a subject as a running daemon sees it, for rules of the stage `reload`.
  ///
  /// A running daemon uses the node list even if the first node has no name and no `ring0_addr`.
  package init(reloading configuration: Configuration, options: RuleOptions) {
    self.init(configuration, base: nil, options: options, isReload: true)
  }

  private init(
    _ configuration: Configuration, base: Configuration?, options: RuleOptions, isReload: Bool
  ) {
    self.configuration = configuration
    self.base = base
    self.options = options
    self.isReload = isReload
    options.resolver?.prefetch(configuration.hostNames)
    let release = configuration.document.release
    let transportForUnknownName: Transport? = release < Release(3, 1, 0) ? .knet : nil
    transport = configuration.totem.transport ?? transportForUnknownName
    (marks, unknownKeys, hasRepeatedKeys) = Self.surveyKeys(of: configuration)
    links = ConfiguredLinks(configuration, options: options, isReload: isReload)
    logSubsystems = SubsystemNameInCmap.names(in: configuration.projection)
    repeatedAddresses = RepeatedAddresses(configuration)
    repeatedNodeIDs = RepeatedNodeIDs(configuration, transport, options.resolver)
    votequorum = QuorumSettings(configuration)
  }

  /// Returns a copy of this subject for another text of the file.
  ///
  /// Names of users in that text are not looked up.
  func about(_ document: Document) -> RuleSubject {
    // If the file equals its base, the corrections alone must not look like a change of it.
    let isChanged = base?.document.bytes != configuration.document.bytes
    var subject = RuleSubject(
      Configuration(document), base: isChanged ? base : nil, options: options, isReload: isReload)
    subject.originals = originals + [configuration]
    return subject
  }

  /// The secrets of the file and of its other versions, for messages with names from the file.
  var secrets: Secrets {
    madeSecrets {
      var secrets = configuration.secrets
      for original in originals { secrets = secrets.including(original.secrets) }
      if let base { secrets = secrets.including(base.secrets) }
      return secrets
    }
  }

  /// Returns the marks of all keys, the unknown keys, and true if a name may be repeated.
  private static func surveyKeys(
    of configuration: Configuration
  ) -> (RulePrefilterFlags, unknown: [KeyInSection], hasRepetition: Bool) {
    let document = configuration.document
    let sections = configuration.projection.sections
    let bytes = document.bytes
    var marks: RulePrefilterFlags = []
    var possiblyUnknown: [KeyInSection] = []
    var codes: [UInt64] = []
    codes.reserveCapacity(document.lines.count)
    for (index, line) in document.lines.enumerated() where line.kind == .pair {
      let home = sections[line.section]
      let marksOfLine = RulePrefilterFlags(line, home, in: bytes)
      marks.formUnion(marksOfLine)
      if marksOfLine.contains(.unknown) {
        possiblyUnknown.append(KeyInSection(line: index, of: configuration))
      }
      // A repeated key is found as a repeated code. The code has the key's section in the high 24
      // bits, so that the codes are nearly sorted, and a hash of its name in the low 40. Sections
      // that share their keys count as one, by the hash of their path.
      let section = home.sharesKeys ? home.code : UInt64(line.section)
      let nameHash = bytes.span.extracting(line.name).code()
      codes.append((section << 40) | (nameHash >> 24))
    }
    // The mark only says that a key may be unknown; `isUnknown` decides.
    return (marks, possiblyUnknown.filter(\.isUnknown), codes.hasRepetition)
  }

  /// The keys of the file, line by line.
  var keys: [KeyInSection] { madeKeys { keys(in: { _ in true }) } }

  /// Returns the keys of some sections, line by line.
  func keys(in isWanted: (SectionPathWithFacts) -> Bool) -> [KeyInSection] {
    let lines = configuration.document.lines
    let wanted = sections.map(isWanted)
    return lines.indices.filter { lines[$0].kind == .pair && wanted[lines[$0].section] }
      .map { KeyInSection(line: $0, of: configuration) }
  }

  var sections: [SectionPathWithFacts] { configuration.projection.sections }

  func hasSection(_ path: String) -> Bool { sections.contains { $0.path == path } }

  /// The version that the configuration is for.
  public var release: Release { configuration.document.release }
}

// MARK: Facts that many rules use

extension RuleSubject {
  var document: Document { configuration.document }
  var index: DocumentIndex { configuration.index }
  var projection: Projection { configuration.projection }
  var totem: Totem { configuration.totem }
  var interfaces: [LinkNumber: Interface] { configuration.interfaces }
  var nodes: [Node] { configuration.nodes }
  /// True if the daemon uses the node list when it starts.
  var usesNodeList: Bool { configuration.nodeListCounts }
  var quorum: Quorum { configuration.quorum }
  var timers: Timers { configuration.timers }

  var usesBroadcast: Bool { interfaces.values.contains { $0.broadcast?.value == "yes" } }

  /// Returns the text of a key in the daemon's map; nil if the key is missing or has another type.
  func text(_ key: CmapKey) -> Sourced<String>? { projection[key].text }

  /// Returns the number of a key in the daemon's map; nil if the key is missing or has another
  /// type.
  func number(_ key: CmapKey) -> Sourced<UInt64>? {
    guard let entry = projection[key], let number = entry.value.unsigned else { return nil }
    return Sourced(number, range: entry.origin.range)
  }

  /// Returns the values that a key accepts in this release, or nil if `value` is one of them.
  func allowedValues(insteadOf value: String, of name: String, in section: String) -> ValueSet? {
    let values = Catalogue.key(name, inSection: section)?.meantValues(in: release)
    return values?.contains(value) == false ? values : nil
  }

  /// Returns true if the file has the key, whatever its value.
  func hasValue(at path: ConfigurationPath) -> Bool { index.pair(path) != nil }
}

// MARK: Places

extension RuleSubject {
  /// Returns the place for a finding about something that is missing in a section.
  func place(ofSection path: String) -> Range<Int> { configuration.place(ofSection: path) }

  /// Returns the place for a finding about a node: the word `node` that opens its section.
  func place(of node: Node) -> Range<Int> { place(ofNode: node.position) ?? 0..<0 }

  /// Returns the place for a finding about the node at a position, which may have no keys; nil if
  /// there is no section.
  func place(ofNode position: Int) -> Range<Int>? {
    configuration.nodeSections[position]?.first.map { document.sections[$0].name }
  }
}

extension Configuration {
  /// Returns the place for a finding about something that is missing in a section.
  ///
  /// The place is the name of the first section with that path, or the start of the file if there
  /// is no such section.
  package func place(ofSection path: String) -> Range<Int> {
    index.sections(path).first.map { document.sections[$0].name } ?? 0..<0
  }
}

/// Returns words as a list for a message: `"a", "b"`.
func quoted(_ words: some Sequence<String>) -> String {
  words.map { "\"\(redacted($0))\"" }.joined(separator: ", ")
}
