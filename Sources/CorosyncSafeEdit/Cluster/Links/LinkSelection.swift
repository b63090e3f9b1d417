package import CorosyncConf

/// The settings by which knet chooses among the connected links: `link_mode` and the priorities.
package struct LinkSelection {
  /// The configuration that has the links: the keys that corosync has loaded, or else a file.
  package let configuration: Configuration

  /// The value of `link_mode`.
  package let mode: String

  /// False if a refused reload may have deleted the mode or a priority that corosync still uses.
  package let isKnown: Bool

  /// The links that were seen to carry the traffic to a node whose links are all connected.
  var observedLinks: Set<LinkNumber>?

  /// Takes the settings of a configuration.
  ///
  /// `isDamaged` is true for the keys of a daemon that has refused its last reload. `started` is the
  /// file with which the daemon started; no reload changes the mode.
  package init(
    of configuration: Configuration, isDamaged: Bool = false, started: Configuration? = nil
  ) {
    self.configuration = configuration
    mode = (started ?? configuration).totem.linkMode?.value ?? "passive"
    let hasAllKeys =
      configuration.totem.linkMode != nil
      && configuration.links.allSatisfy { configuration.interfaces[$0]?.priority != nil }
    isKnown = !isDamaged || hasAllKeys
  }

  /// The links that have addresses or settings.
  package var links: Set<LinkNumber> { Set(configuration.links + configuration.interfaces.keys) }

  /// The links in the order in which passive mode uses them.
  package var failoverOrder: [LinkNumber] { ordered(links) }

  /// Returns those of the connected links to a node that carry the traffic; nil if that is unknown.
  func active(among connected: Set<LinkNumber>) -> Set<LinkNumber>? {
    if connected.count < 2 { return connected }
    guard isKnown else { return observedLinks.flatMap { $0.isSubset(of: connected) ? $0 : nil } }
    return mode == "passive" ? Set(ordered(connected).prefix(1)) : connected
  }

  /// Higher priorities come first, and then lower numbers.
  private func ordered(_ links: Set<LinkNumber>) -> [LinkNumber] {
    links.sorted { (configuration.priority(of: $1), $0) < (configuration.priority(of: $0), $1) }
  }
}
