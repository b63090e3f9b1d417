enum UnknownKeyRule: Rule {
  static let ids: [RuleID] = ["unknown-key"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A key that no corosync component reads in its section. Other programs may keep their "
      + "own keys in a node section, so only misspellings are reported there.",
    why: "corosync stores the key as a string and never reads it, so the setting has no effect. "
      + "Names are case-sensitive: Token is not token.",
    example: ExampleBuilder.totem("tokne: 5000"),
    fix: "Spell the name as in corosync.conf(5), or remove the key.",
    source: "corosync.conf(5); coroparse.c main_config_parser_cb")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let unknown = subject.unknownKeys.map { key in (key, key.nearestNames) }
    if unknown.isEmpty { return [] }
    let clashes = KeyNameClashIndex(subject)
    var lineCounts: [SuggestedKey: Int] = [:]
    for (key, near) in unknown {
      lineCounts[SuggestedKey(name: near.first, section: clashes.section(of: key)), default: 0] += 1
    }

    /// Returns the repair that uses the nearest name, unless another line has meant the same key.
    func repairs(of key: KeyInSection, nearestName: String?) -> [Diagnostic.FixIt] {
      guard let nearestName else { return [] }
      let suggested = SuggestedKey(name: nearestName, section: clashes.section(of: key))
      return lineCounts[suggested] == 1 ? fixIts(nearestName, key, clashes, subject) : []
    }

    let refusedLines = Set(subject.projection.problems.filter { $0.source == .main }.map(\.line))
    return unknown.compactMap { key, near in
      // A line with the comment sign of another language was meant to be disabled, so no name is
      // suggested for it. If corosync refuses the line, another rule reports it.
      if let marker = ForeignCommentMarker(atStartOf: key.name.utf8) {
        return refusedLines.contains(key.line) ? nil : finding(at: key.nameRange, marker.message)
      }
      let mayBeKeyOfOtherProgram = key.home.isFree && near.isEmpty
      if mayBeKeyOfOtherProgram { return nil }
      let isReportedAsMisplaced = MisplacedKeyRule.homes(of: key) != nil
      if isReportedAsMisplaced { return nil }
      let proposal = near.isEmpty ? "remove it" : "did you mean \(quoted(near))?"
      return finding(
        at: key.nameRange,
        "key \"\(subject.secrets.redacted(key.name))\" is unknown \(key.place(subject.secrets)); \(proposal)",
        fixIts: repairs(of: key, nearestName: near.first))
    }
  }

  /// The key that a misspelt line probably meant.
  ///
  /// If several lines meant the same key, none is renamed, since only one of them would count.
  private struct SuggestedKey: Hashable {
    let name: String?
    let section: Int
  }

  /// Returns a repair that renames the key, or moves its value to the existing key with that name.
  ///
  /// Empty if the daemon refuses the value there.
  private static func fixIts(
    _ name: String, _ key: KeyInSection, _ clashes: KeyNameClashIndex, _ subject: RuleSubject
  ) -> [Diagnostic.FixIt] {
    if clashes.has(name, besides: key) { return subject.moving(key, to: "\(key.path).\(name)") }
    return subject.renaming(key, to: name) ?? []
  }
}

extension RuleSubject {
  /// Returns a repair that gives the value of a key to another one and removes its line.
  ///
  /// Empty if that is impossible, or if the daemon refuses the value there.
  func moving(_ key: KeyInSection, to path: String) -> [Diagnostic.FixIt] {
    let value = document.text(key.valueRange)
    guard let path = try? ConfigurationPath(parsing: path),
      let target = Catalogue.key(at: path), !target.isRefused(value, by: self),
      let edits = try? SetKey(path, to: value).edits(in: index)
    else { return [] }
    return [
      Diagnostic.FixIt(
        "set \"\(path)\" to this value", isSafe: false, changesMap: true,
        edits: edits + [.remove(document.lines[key.line].range)])
    ]
  }
}

extension KeyInSection {
  /// True if only tools for managing clusters read the key: pcs identifies a cluster by it.
  var isReadByTools: Bool { fullPath == "totem.cluster_uuid" }

  /// True for `ringX_addr`, which the manual writes for all links; it is no key itself.
  var isAddressPlaceholder: Bool { name == "ringX_addr" && path == "nodelist.node" }

  /// True if the key is unknown, but its section is known.
  var isUnknown: Bool {
    if isAddressPlaceholder { return true }
    // Reserved names, and names with a dot, have rules of their own.
    guard ownEntry == nil, home.isKnown, !isReserved, !name.contains(".") else { return false }
    return !isReadByTools
  }

  /// The place of the key in words.
  func place(_ secrets: Secrets) -> String {
    path.isEmpty ? "at the top level" : "in section \"\(secrets.redacted(path))\""
  }

  /// The names that were probably meant, the best one first; may be empty.
  var nearestNames: [String] {
    if let synonym { return [synonym] }
    let near = Catalogue.nearestKeys(to: name, inSection: path)
    // Where other programs may keep their own keys, only a close name counts as a misspelling.
    let close = home.isFree ? near.filter { Catalogue.areClose(name, $0) } : near
    return close.isEmpty ? longerNames : close
  }

  /// The node's key that this one names in the words of pvecm, pcs or Pacemaker; nil for others.
  private var synonym: String? {
    guard path == "nodelist.node" else { return nil }
    if name == "id" { return "nodeid" }
    let link = (0...LinkNumber.highest.rawValue).first { link in
      ["link\(link)_addr", "link\(link)", "ring\(link)"].contains(name)
    }
    return link.map { "ring\($0)_addr" }
  }

  /// The names of the section's keys that end with this key's name, with or without an added `s`.
  ///
  /// `priority` is the end of `knet_link_priority`, and `vote` with an `s` is the end of
  /// `quorum_votes`.
  var longerNames: [String] {
    let isLongEnoughToTell = name.utf8.count > 3
    guard isLongEnoughToTell, let section = home.known else { return [] }
    return section.keys.compactMap { key in
      let endsWithName = key.name.hasSuffix("_\(name)") || key.name.hasSuffix("_\(name)s")
      guard endsWithName, key.retirement == nil, key.origin == .file else { return nil }
      return key.name == "ringX_addr" ? "ring0_addr" : key.name
    }
  }
}
