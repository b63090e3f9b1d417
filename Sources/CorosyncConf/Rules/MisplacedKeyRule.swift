enum MisplacedKeyRule: Rule {
  static let ids: [RuleID] = ["misplaced-key"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A key in the wrong section: corosync reads it only in another one.",
    why: "corosync stores the key as a string under the wrong name and never reads it, so the "
      + "setting has no effect.",
    example: ExampleBuilder.totem("two_node: 0"),
    fix: "Move the line to the section that the message names.",
    source: "corosync.conf(5); coroparse.c main_config_parser_cb")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.unknownKeys.compactMap { key in
      guard let homes = homes(of: key) else { return nil }
      // Moved out of a node, a value would apply to all nodes.
      let isMovable = homes.count == 1 && key.path != nodeSection
      return finding(
        at: key.nameRange,
        "key \"\(subject.secrets.redacted(key.name))\" has no effect "
          + "\(key.place(subject.secrets)); it belongs in section \(quoted(homes))",
        fixIts: isMovable ? subject.moving(key, to: "\(homes[0]).\(key.name)") : [])
    }
  }

  /// Returns the sections that a key belongs to; nil if it belongs to none, or if more than two
  /// sections have a key with its name.
  static func homes(of key: KeyInSection) -> [String]? {
    // Other programs may keep their own keys in a node, but not under corosync's names.
    let isInNode = key.path == nodeSection
    if key.home.isFree, !isInNode { return nil }
    let known = key.path.isEmpty || isInNode ? outermost[key.name] : sections[key.name]
    guard let homes = known ?? Self.homes(ofAddress: key.name), !homes.contains(key.path) else {
      return nil
    }
    // If the name is the end of a longer key name in this section, that longer key was probably
    // meant, and not a key of a distant section.
    let isNear = homes.contains { $0.hasPrefix(key.path + ".") || key.path.hasPrefix($0 + ".") }
    return isNear || key.longerNames.isEmpty ? homes : nil
  }

  private static let nodeSection = "nodelist.node"

  /// Returns the section of a node if a name is a `ringX_addr`; nil for other names.
  private static func homes(ofAddress name: String) -> [String]? {
    let isAddress = Catalogue.key(name, inSection: nodeSection)?.name == "ringX_addr"
    return isAddress ? [nodeSection] : nil
  }

  /// The sections that have a key, by the key's name; without names that more than two sections
  /// have.
  private static let sections = all.filter { $0.value.count <= 2 }

  /// The outermost sections that have a key, by the key's name; used at the top level and in nodes.
  static let outermost: [String: [String]] = all.mapValues { homes in
    let depth = { (home: String) in home.count { $0 == "." } }
    let least = homes.map(depth).min()
    return homes.filter { depth($0) == least }
  }.filter { $0.value.count <= 2 }

  private static let all: [String: [String]] = Dictionary(
    grouping: Catalogue.keys.filter { key in
      let isNamedKeyOfFile = key.origin == .file && !key.isWildcard
      return isNamedKeyOfFile && !key.isLegacy && !key.section.isEmpty
    }, by: \.name
  ).mapValues { keys in
    let lasting = keys.filter { $0.retirement == nil }
    return (lasting.isEmpty ? keys : lasting).map(\.section)
  }
}
