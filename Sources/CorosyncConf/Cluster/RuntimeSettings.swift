/// The totem settings in effect, from the file and the daemon's defaults.
///
/// The daemon shows them as `runtime.config.totem.*`, with the same names and types. Constant
/// defaults come from the ``Catalogue``, computed ones from ``Timers``. Source: the daemon's
/// `totem_volatile_config_read` and `calc_knet_ping_timers`.
package struct RuntimeSettings: Sendable, Hashable {
  /// One setting.
  package struct Setting: Sendable, Hashable {
    /// The name, such as `runtime.config.totem.token`.
    package let key: CmapKey

    /// The value in use.
    package let value: CmapValue

    /// The name without `runtime.config.totem.`, which is also its name in the section `totem`.
    ///
    /// The settings of links start with `interface.LINK.`.
    package var name: Substring { key.description.dropFirst(RuntimeSettings.prefix.count) }
  }

  private static let prefix = "runtime.config.totem."

  /// The settings, sorted by name.
  package let settings: [Setting]

  /// Computes the settings of a daemon that has just started.
  ///
  /// Assumes the corosync version for which the document was parsed.
  package init(_ configuration: Configuration) {
    let release = configuration.document.release
    var values = Self.computed(configuration.timers)
    for name in Self.withConstantDefault + Self.switches {
      guard let key = Catalogue.key(name, inSection: "totem"), key.isKnown(in: release) else {
        continue
      }
      let value = configuration.projection.value(CmapKey(stringLiteral: "totem." + name))
      values[name] =
        if Self.switches.contains(name) {
          Self.numberOfSwitch(value, key, release)
        } else {
          Self.valueOrDefault(value, key, release)
        }
    }
    let unsorted = values.map { name, value in
      Setting(key: CmapKey(stringLiteral: Self.prefix + name), value: value)
    }
    settings = unsorted.sorted { $0.key < $1.key }
  }

  private static func computed(_ timers: Timers) -> [String: CmapValue] {
    var values: [String: CmapValue] = [
      "token": .uint32(timers.token.rawValue),
      "token_retransmit": .uint32(timers.tokenRetransmit.rawValue),
      "token_retransmits_before_loss_const": .uint32(timers.tokenRetransmitsBeforeLoss),
      "hold": .uint32(timers.hold.rawValue),
      "consensus": .uint32(timers.consensus.rawValue),
    ]
    for (link, ping) in timers.pings {
      values["interface.\(link).knet_ping_interval"] = .uint32(ping.interval.rawValue)
      values["interface.\(link).knet_ping_timeout"] = .uint32(ping.timeout.rawValue)
    }
    return values
  }

  /// The settings with a constant default.
  private static let withConstantDefault = [
    "token_warning", "max_network_delay", "window_size", "max_messages", "miss_count_const",
    "knet_pmtud_interval", "knet_mtu", "join", "merge", "downcheck", "fail_recv_const",
    "seqno_unchanged_const", "send_join", "heartbeat_failures_allowed",
    "knet_compression_threshold", "knet_compression_level", "knet_compression_model",
  ]

  /// The settings that a file has as `yes` or `no`, and the daemon as 1 or 0.
  package static let switches = ["block_unlisted_ips", "cancel_token_hold_on_retransmit"]

  /// Returns the value from the file if the daemon uses it, and otherwise the default.
  private static func valueOrDefault(
    _ value: CmapValue?, _ key: CatalogueKey, _ release: Release
  ) -> CmapValue? {
    let type = key.type(in: release)
    if let value, value.type == type {
      let meansDefault = key.zeroMeansDefault && value.unsigned == 0
      if !meansDefault { return value }
    }
    guard case .literal(let text) = key.defaultValue(in: release) else {
      // The only string setting is `knet_compression_model`, which is "none" if it is missing.
      return type == .string ? .text("none") : nil
    }
    return switch type {
    case .uint32: UInt32(text).map { .uint32($0) }
    case .int32: Int32(text).map { .int32($0) }
    default: .text(text)
    }
  }

  /// The number that the daemon keeps for a switch; any word but `yes` and `no` means the default.
  private static func numberOfSwitch(
    _ value: CmapValue?, _ key: CatalogueKey, _ release: Release
  ) -> CmapValue {
    switch value?.text {
    case "yes": .uint32(1)
    case "no": .uint32(0)
    default: .uint32(key.defaultValue(in: release) == .literal("yes") ? 1 : 0)
    }
  }
}

extension CatalogueKey {
  /// True if the daemon of this 3.x release knows the key.
  package func isKnown(in release: Release) -> Bool {
    // `since` has the first release of each series, so the last one is the one that counts for 3.x.
    guard let firstRelease = since.last else { return true }
    return firstRelease <= release
  }
}

extension Configuration {
  /// The totem settings in effect.
  package var runtimeSettings: RuntimeSettings { RuntimeSettings(self) }
}
