import CorosyncConf

extension Configuration {
  /// The value that corosync uses for a key in one section.
  struct ValueInEffect {
    /// Nil if the key is not set and has no default.
    let value: String?

    /// The value in the file, or else the name of the nearest section.
    let range: Range<Int>
    let isAsWritten: Bool

    /// The link, for a key of `totem.interface`.
    let link: Int?
  }

  /// Returns the values of a key: one for each link, node or subsystem that can have it, else one.
  ///
  /// `name` is the key as it is written, such as `ring1_addr`.
  func valuesInEffect(of key: CatalogueKey, named name: String) -> [ValueInEffect] {
    let sections = index.sections(key.section)
    if key.section == "totem.interface" {
      return links.map { link in
        let own = sections.filter { index.linkNumber(ofInterface: $0) == Int(link.rawValue) }
        return valueInEffect(of: key, named: name, in: own, link: Int(link.rawValue))
      }
    }
    let isRepeated = RepeatableSection(names: key.section) != nil
    return (isRepeated ? sections.map { [$0] } : [sections]).map {
      valueInEffect(of: key, named: name, in: $0, link: nil)
    }
  }

  private func valueInEffect(
    of key: CatalogueKey, named name: String, in sections: [Int], link: Int?
  ) -> ValueInEffect {
    let line = sections.reversed().lazy.compactMap { self.index.pair(name, inSection: $0) }.first
    let written = line.map { document.text($0.value) }
    var value = computedValue(of: key, link: link) ?? written
    // The defaults of a quorum device hold only if there is one.
    if case .literal(let standard) = key.defaultValue(in: document.release),
      !key.section.hasPrefix("quorum.device") || quorum.device != nil
    {
      value = value ?? standard
    }
    let section = sections.first.map { document.sections[$0].name }
    return ValueInEffect(
      value: value, range: line?.value ?? section ?? place(near: key.section),
      isAsWritten: value == written, link: link)
  }

  /// Returns the value that corosync computes for a key; nil if it only reads the key.
  func computedValue(of key: CatalogueKey, link: Int?) -> String? {
    switch (key.section, key.name) {
    case ("totem", let name): return effectiveTotem.value(name)
    case ("totem.interface", let name):
      guard case .list(let links) = effectiveTotem["interface"] else { return nil }
      return links.first { $0.value("linknumber") == link.map(String.init) }?.value(name)
    case ("quorum", let name): return computedQuorumValue(name)
    default: return nil
    }
  }

  private func computedQuorumValue(_ name: String) -> String? {
    let quorum = QuorumSettings(self)
    return switch name {
    case "expected_votes": "\(quorum.count.expectedVotes)"
    case "two_node": quorum.isTwoNodeInEffect ? "1" : "0"
    case "wait_for_all": quorum.isWaitingForAll ? "1" : "0"
    case "auto_tie_breaker": quorum.effectiveTieBreaker == .off ? "0" : "1"
    default: nil
    }
  }

  /// The name of the outermost section of a path, or the start of the file if it is missing.
  func place(near path: String) -> Range<Int> {
    let outermost = String(path.prefix { $0 != "." })
    return index.sections(outermost).first.map { document.sections[$0].name } ?? 0..<0
  }
}

extension ConfigurationTree {
  fileprivate subscript(name: String) -> ConfigurationTree? {
    guard case .section(let members) = self else { return nil }
    return members.first { $0.name == name }?.tree
  }

  fileprivate func value(_ name: String) -> String? {
    guard case .value(let value) = self[name] else { return nil }
    return value.text
  }
}
