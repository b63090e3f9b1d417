package import CorosyncConf

extension Configuration {
  /// The value that corosync uses for a key in one section.
  struct ValueInEffect {
    /// Nil if the key is not set and has no default.
    let value: String?

    /// The value in the file, or else the name of the nearest section.
    let range: Range<Int>

    /// The key and its value, as a clause for a message.
    let description: String
  }

  /// Returns the values of a key: one for each link, node or subsystem that can have it, else one.
  ///
  /// `name` is the key as it is written, such as `ring1_addr`.
  func valuesInEffect(of key: CatalogueKey, named name: String) -> [ValueInEffect] {
    let sections = index.sections(key.section)
    if key.section == "totem.interface" {
      return links.map { link in
        let sectionsOfLink = sections.filter {
          index.linkNumber(ofInterface: $0) == Int(link.rawValue)
        }
        return valueInEffect(of: key, named: name, in: sectionsOfLink, link: Int(link.rawValue))
      }
    }
    let isRepeated = RepeatableSection(names: key.section) != nil
    guard isRepeated else { return [valueInEffect(of: key, named: name, in: sections, link: nil)] }
    return sections.map { valueInEffect(of: key, named: name, in: [$0], link: nil) }
  }

  /// Returns the value that corosync computes, else the last one in `sections`, else the default.
  private func valueInEffect(
    of key: CatalogueKey, named name: String, in sections: [Int], link: Int?
  ) -> ValueInEffect {
    let lastLine = sections.reversed().lazy.compactMap { self.index.pair(name, inSection: $0) }
      .first
    let written = lastLine.map { document.text($0.value) }
    let value = computedValue(of: key, link: link) ?? written ?? literalDefault(of: key)

    let section = sections.first.map { document.sections[$0].name }
    let outermost = String(key.section.prefix { $0 != "." })
    let range = lastLine?.value ?? section ?? place(ofSection: outermost)

    var description = "\(key.section).\(name)"
    if let link { description += " of link \(link)" }
    if let value {
      description += " is \(redacted(value))"
      if value != written { description += " in effect" }
    } else {
      description += " is not set"
    }
    return ValueInEffect(value: value, range: range, description: description)
  }

  private func literalDefault(of key: CatalogueKey) -> String? {
    // The defaults of a quorum device hold only if there is one.
    if key.section.hasPrefix("quorum.device"), quorum.device == nil { return nil }
    guard case .literal(let value) = key.defaultValue(in: document.release) else { return nil }
    return value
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

  /// The tree that `show` prints: all keys, and a member `effective` with `totem` in the same form.
  package func treeWithValuesInEffect(showsSecrets: Bool) -> ConfigurationTree {
    let tree = ConfigurationTree(projection, showsSecrets: showsSecrets)
    guard case .section(let members) = tree else { return tree }
    let totem = ConfigurationTree.Member("totem", effectiveTotem)
    // If the file itself has a section "effective", it is left out, since that name is taken here.
    let own = members.filter { $0.name != "effective" }
    return .section(own + [ConfigurationTree.Member("effective", .section([totem]))])
  }

  /// The settings of `totem` in effect, under their names in the file.
  ///
  /// They come from the file, from defaults, or are computed by corosync.
  private var effectiveTotem: ConfigurationTree {
    let words = [
      ("transport", totem.transportName?.value ?? Transport.knet.rawValue),
      ("crypto_cipher", totem.crypto.effectiveCipher), ("crypto_hash", totem.crypto.effectiveHash),
    ]
    let settings = runtimeSettings.settings.filter { !$0.name.hasPrefix("interface.") }
    let members =
      settings.map { ConfigurationTree.Member(String($0.name), .value($0.value)) }
      + words.map { name, word in ConfigurationTree.Member(name, .value(.text(word))) }
    let links = timers.pings.keys.sorted().map { effectiveSettings(of: $0) }
    let all = links.isEmpty ? members : members + [.init("interface", .list(links))]
    return .section(all.sorted { $0.name < $1.name })
  }

  private func effectiveSettings(of link: LinkNumber) -> ConfigurationTree {
    var members = [
      ConfigurationTree.Member("linknumber", .value(.uint8(link.rawValue))),
      ConfigurationTree.Member("mcastport", .value(.uint32(UInt32(port(of: link))))),
    ]
    if let ping = timers.pings[link] {
      members += [
        .init("knet_ping_interval", .value(.uint32(ping.interval.rawValue))),
        .init("knet_ping_timeout", .value(.uint32(ping.timeout.rawValue))),
        .init("knet_pong_count", .value(.uint32(ping.pongCount))),
      ]
    }
    return .section(members)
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
