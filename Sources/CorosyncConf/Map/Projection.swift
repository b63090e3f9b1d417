/// The keys and values that the daemon reads from a configuration file.
///
/// This is the configuration map right after `coroparse_configparse`, before the daemon adds
/// defaults and keys of its own. If the daemon refuses a value, the projection leaves it out and
/// continues, so that the rest can still be shown and checked. Takes time linear in the size of the
/// file.
///
/// Source: `main_config_parser_cb` and `uidgid_config_parser_cb` in `exec/coroparse.c`, by the
/// rules of ``Document/release``.
package struct Projection: Sendable {
  /// The entries, one for each key, sorted by the bytes of the key.
  package let entries: [Entry]

  /// The values and sections that the daemon refuses, in the order in which it finds them.
  ///
  /// Lines that it can't parse are in ``Document/problems``.
  package let problems: [ValueProblem]

  /// The nodes, links and other special sections of the file, in order.
  package let instances: [SectionInstance]

  /// The error at which the daemon stops; nil if it accepts the configuration.
  package let firstRefusal: Refusal?

  let release: Release

  /// The users and groups of `uidgid` sections whose names were not looked up.
  ///
  /// Their keys have the name in place of the id, so they serve only to compare two files.
  let unresolvedAccess: [Entry]

  /// The path and catalogue entry of each section, by its index in ``Document/sections``.
  let sections: [SectionPathWithFacts]

  /// The index in ``entries`` of each key of the catalogue, by its ``CatalogueKey/number``.
  ///
  /// The index is -1 if the file lacks the key, or if the key's name has a variable part.
  private let entryIndices: [Int32]

  /// Reads a configuration as the daemon does.
  ///
  /// - Parameters:
  ///   - document: The main configuration file.
  ///   - uidgidFiles: The files of `uidgid.d`, in the order in which the daemon reads them, parsed
  ///     for the same version.
  ///   - users: The lookup for the names of users and groups in `uidgid` sections.
  ///   - knet: The libraries that libknet can use on the daemon's host.
  package init(
    _ document: Document, uidgidFiles: [UidgidFile] = [], users: UserLookup = .unchecked,
    knet: KnetLibrary = .debian12
  ) {
    var reader = ProjectionBuilder(document, users: users, knet: knet)
    reader.run()
    var store = reader.store
    var refusal = Refusal.first(in: document, values: store.problems, source: .main)
    for (index, file) in uidgidFiles.enumerated() {
      let earlierProblemCount = store.problems.count
      let source = Source.uidgidFile(index)
      var fileReader = UidgidFileReader(
        document: file.document, source: source, users: users, store: store)
      fileReader.run()
      store = fileReader.store
      if refusal == nil {
        refusal = Refusal.first(
          in: file.document, values: store.problems[earlierProblemCount...], source: source)
      }
    }
    release = document.release
    entries = store.sortedEntries()
    problems = store.problems
    unresolvedAccess = store.unresolvedAccess
    instances = reader.instances
    firstRefusal = refusal
    sections = reader.sections
    entryIndices = Self.indicesOfCatalogueKeys(in: entries)
  }

  private static func indicesOfCatalogueKeys(in entries: [Entry]) -> [Int32] {
    var indices = [Int32](repeating: -1, count: Catalogue.keys.count)
    for index in entries.indices {
      if case .single(let number) = entries[index].place {
        indices[number] = Int32(clamping: index)
      }
    }
    return indices
  }

  /// The entry of a key; nil if the file does not set the key.
  package subscript(key: CmapKey) -> Entry? {
    if let number = Catalogue.mapNames[key.description] { return entry(ofCatalogueKey: number) }
    let index = firstIndex(notBefore: key.description)
    return index < entries.count && entries[index].key == key ? entries[index] : nil
  }

  /// The entry of a key of the catalogue; nil if it is missing or has a variable part in its name.
  subscript(key: CatalogueKey) -> Entry? { entry(ofCatalogueKey: key.number) }

  private func entry(ofCatalogueKey number: Int) -> Entry? {
    let index = Int(entryIndices[number])
    return index < 0 ? nil : entries[index]
  }

  /// The value of a key; nil if the file does not set the key.
  package func value(_ key: CmapKey) -> CmapValue? { self[key]?.value }

  /// The entries whose keys start with `prefix`, such as `nodelist.node.0.`; all if it is empty.
  package func entries(prefix: String) -> ArraySlice<Entry> {
    // The entries are sorted, so those with the prefix follow each other.
    let start = firstIndex(notBefore: prefix)
    let text = prefix.utf8
    func hasPrefix(_ index: Int) -> Bool {
      entries[index].key.order(to: text.span, length: text.count) == 0
    }
    guard start < entries.count, hasPrefix(start) else { return entries[start..<start] }
    let count = entries.indices[start...].prefixCount(where: hasPrefix)
    return entries[start..<start + count]
  }

  /// The index of the first entry whose key does not sort before `text`.
  private func firstIndex(notBefore text: String) -> Int {
    let text = text.utf8
    return entries.indices.prefixCount { entries[$0].key.order(to: text.span) < 0 }
  }
}

/// A file in the directory `uidgid.d` beside the configuration.
package struct UidgidFile: Sendable {
  /// The file's name, for messages.
  package let name: String

  /// The parsed file.
  package let document: Document

  /// Creates a file from its name and its parsed content.
  package init(name: String, document: Document) {
    self.name = name
    self.document = document
  }
}

extension Projection {
  /// A section with a special meaning, such as a node or link.
  package struct SectionInstance: Sendable, Hashable {
    /// The meaning of the section in the daemon's map.
    package enum Role: Sendable, Hashable {
      /// A node with the keys `nodelist.node.POSITION.*`; an empty section adds no keys to the map.
      ///
      /// Up to 3.1.9 a subsection ends its node, so one section can become several nodes.
      case node(position: Int)
      /// The settings of the link with this number.
      case interface(link: UInt8)
      /// The `member` section of a link, with the keys `totem.interface.LINK.member.NUMBER`.
      ///
      /// The last address has the lowest number.
      case member(link: UInt8, numbers: Range<Int>)
      /// The settings of a logging subsystem, with its name as written.
      case loggerSubsystem(name: [UInt8])
      /// The settings of a logging daemon and optional subsystem, with their names as written.
      case loggingDaemon(name: [UInt8], subsystem: [UInt8]?)
      /// Users and groups that may connect to the daemon.
      case uidgid
    }

    /// The index in ``Document/sections``.
    package let section: Int

    /// The meaning of the section in the daemon's map.
    package let role: Role

    var isInterface: Bool { if case .interface = role { true } else { false } }
  }

  /// The sections of each node, by the node's position and in the order of the file.
  ///
  /// A position has several sections if a second `nodelist` section starts again at 0.
  package var nodeSections: [Int: [Int]] {
    instances.reduce(into: [:]) { sections, instance in
      if case .node(let position) = instance.role {
        sections[position, default: []].append(instance.section)
      }
    }
  }

  /// The `interface` sections of each link, by its number and in the order of the file.
  package var interfaceSections: [UInt8: [Int]] {
    instances.reduce(into: [:]) { sections, instance in
      if case .interface(let link) = instance.role {
        sections[link, default: []].append(instance.section)
      }
    }
  }
}
