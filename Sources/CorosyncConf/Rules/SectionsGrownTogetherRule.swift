enum SectionsGrownTogetherRule: Rule {
  static let ids: [RuleID] = ["sections-grown-together"]
  static let refusingIDs = ids
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "Two nodes in one node section, two links in one interface section, or two subsystems "
      + "in one logger_subsys section, because the lines between them were lost.",
    why: "Only one value of each key takes effect, so corosync sees a single node with values from "
      + "both.",
    example: ExampleBuilder.with {
      $0.nodes = [ExampleBuilder.node(1), ExampleBuilder.node(2) + ExampleBuilder.node(3)]
    },
    fix: "Insert \"}\" and the opening line of a new section between them.",
    source: "coroparse.c main_config_parser_cb")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let document = subject.document
    return SectionsSharingBraces.all(in: subject).map { found in
      let count = found.parts.count == 2 ? "two" : "\(found.parts.count)"
      let startOfFirst = found.parts[0][0]
      let startOfSecond = found.parts[1][0]
      return finding(
        at: startOfSecond.nameRange.lowerBound..<startOfSecond.valueRange.upperBound,
        "\(count) \(found.noun)s in one section; insert \"}\" and "
          + "\"\(redacted(document[document.sections[found.section].name])) {\" between them",
        notes: [Diagnostic.Note(at: startOfFirst.nameRange, "the first one begins here")],
        fixIts: fixIts(found, subject.index))
    }
  }

  private static func fixIts(
    _ found: SectionsSharingBraces, _ index: DocumentIndex
  ) -> [Diagnostic.FixIt] {
    let hasSubsections = !index.children[found.section].isEmpty
    let isClosed = index.document.sections[found.section].closeLine != nil
    guard isClosed, !hasSubsections else { return [] }
    let firstLinesOfNewSections = found.parts.dropFirst().map { part in part[0].line }
    return [
      Diagnostic.FixIt(
        "split the section", isSafe: found.isCertain, changesMap: true,
        edits: index.dividing(found.section, before: firstLinesOfNewSections))
    ]
  }
}

/// Several sections in one pair of braces, since the lines between them got lost.
struct SectionsSharingBraces {
  /// A kind of section, with the keys that tell two sections of it apart.
  private struct IdentifyingKeys {
    let noun: String
    let names: Set<String>
  }

  private static let kinds = [
    "nodelist.node": IdentifyingKeys(
      noun: "node",
      names: Set(["nodeid", "name"] + (0...LinkNumber.highest.rawValue).map { "ring\($0)_addr" })),
    "totem.interface": IdentifyingKeys(noun: "link", names: ["linknumber", "ringnumber"]),
    "logging.logger_subsys": IdentifyingKeys(noun: "subsystem", names: ["subsys"]),
  ]

  /// The section's index in the document.
  let section: Int

  /// The word for what the section has several of: `node`, `link`, `subsystem`.
  let noun: String

  /// The keys of each original section; at least two lists with at least one key.
  let parts: [[KeyInSection]]

  /// True if there is only one way to split the section, and no other reason for the repeated keys.
  let isCertain: Bool

  /// Returns the sections of a file that have grown together, in order.
  ///
  /// Takes time in proportion to the file's keys.
  static func all(in subject: RuleSubject) -> [SectionsSharingBraces] {
    guard subject.hasRepeatedKeys else { return [] }
    let keys = subject.keys.filter { kinds[$0.path] != nil }
    let keysBySection = Dictionary(grouping: keys, by: \.section)
    return keysBySection.sorted { $0.key < $1.key }.compactMap { section, keys in
      SectionsSharingBraces(section, keys, subject)
    }
  }

  /// Nil unless the keys of a section describe several nodes, links or subsystems.
  private init?(_ section: Int, _ keys: [KeyInSection], _ subject: RuleSubject) {
    let parts = Self.parts(keys)
    guard parts.count > 1, let kind = Self.kinds[keys[0].path] else { return nil }
    let document = subject.configuration.document
    let areSeveral = zip(parts, parts.dropFirst()).allSatisfy { first, second in
      Self.areTwoSections(first, second, of: kind, in: document)
    }
    guard areSeveral else { return nil }
    self.section = section
    noun = kind.noun
    self.parts = parts
    isCertain = Self.isOnlyReading(parts, of: kind, in: document)
  }

  /// Returns true if two lists of keys describe different nodes, links or subsystems.
  private static func areTwoSections(
    _ first: [KeyInSection], _ second: [KeyInSection], of kind: IdentifyingKeys,
    in document: Document
  ) -> Bool {
    let sharedNames = Set(first.map(\.name)).intersection(second.map(\.name))
    // A single repeated key was probably meant to replace the first one, unless each node has
    // nothing but an address.
    let areBareAddresses = first.count == 1 && second.count == 1 && first[0].name.hasSuffix("_addr")
    guard sharedNames.count > 1 || areBareAddresses else { return false }
    return sharedNames.intersection(kind.names).contains { name in
      valuesDiffer(of: name, among: first + second, in: document)
    }
  }

  /// Returns true if the parts are complete sections, which can't be divided anywhere else.
  private static func isOnlyReading(
    _ parts: [[KeyInSection]], of kind: IdentifyingKeys, in document: Document
  ) -> Bool {
    let namesOfParts = parts.map { part in Set(part.map(\.name)) }
    let identifiersOfParts = namesOfParts.map { $0.intersection(kind.names) }
    let firstHasSeveralKeys = namesOfParts[0].count > 1
    let haveSameIdentifiers = Set(identifiersOfParts).count == 1
    guard firstHasSeveralKeys, haveSameIdentifiers else { return false }

    let haveSameKeys = Set(namesOfParts).count == 1
    let startWithSameKey = Set(parts.map { $0[0].name }).count == 1
    guard haveSameKeys || startWithSameKey else { return false }

    let keys = Array(parts.joined())
    return identifiersOfParts[0].allSatisfy { valuesDiffer(of: $0, among: keys, in: document) }
  }

  /// Returns true if no two keys with this name have the same value.
  private static func valuesDiffer(
    of name: String, among keys: [KeyInSection], in document: Document
  ) -> Bool {
    let values = keys.filter { $0.name == name }.map { document[$0.valueRange] }
    return Set(values).count == values.count
  }

  /// Splits the keys into lists; a new list begins at each key whose name the current list has.
  private static func parts(_ keys: [KeyInSection]) -> [[KeyInSection]] {
    var parts: [[KeyInSection]] = []
    var names: Set<String> = []
    for key in keys {
      if parts.isEmpty || names.contains(key.name) {
        parts.append([])
        names = []
      }
      parts[parts.count - 1].append(key)
      names.insert(key.name)
    }
    return parts
  }
}
