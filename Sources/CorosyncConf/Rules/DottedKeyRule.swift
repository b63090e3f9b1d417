enum DottedKeyRule: Rule {
  static let ids: [RuleID] = ["dotted-key"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A key written as a dotted path, as in totem.token: 5000, or by its cmap name, as in "
      + "totem.interface.0.mcastport: 5410.",
    why: "corosync stores the value as a string, without the validation and the type that the key "
      + "has in its section, so the code that reads the key finds no number.",
    example: ExampleBuilder.tail("totem.token: 5000"),
    fix: "Move the key into its section.",
    source: "coroparse.c main_config_parser_cb")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.marks.contains(.dotted) else { return [] }
    return subject.keys.compactMap { key in
      guard let (name, section) = meaning(of: key) else { return nil }
      return finding(
        at: key.nameRange,
        "a dotted name does not set the key of a section; put "
          + "\"\(subject.secrets.redacted(name))\" in section "
          + "\"\(subject.secrets.redacted(section))\"")
    }
  }

  /// Returns the name and section of the key that a path with dots means; nil if there is none.
  ///
  /// The path may be written as in the file or as in the daemon's map.
  static func meaning(of key: KeyInSection) -> (name: String, section: String)? {
    guard key.name.contains("."), !key.isReserved, !key.home.isFree else { return nil }
    let path = key.fullPath
    guard let dot = path.lastIndex(of: ".") else { return nil }
    let name = String(path[path.index(after: dot)...])
    let section = String(path[..<dot])
    if let meant = Catalogue.key(name, inSection: section), !meant.isWildcard {
      return (name, section)
    }
    guard let meant = CmapKey(path).flatMap({ Catalogue.key(for: $0) }), !meant.isWildcard else {
      return nil
    }
    return (name, meant.section)
  }
}
