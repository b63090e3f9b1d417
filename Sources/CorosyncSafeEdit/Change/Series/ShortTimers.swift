import CorosyncConf
package import CorosyncStore

/// The timers that keep slow nodes in the cluster while its encryption changes.
///
/// Each daemon sends with the new key as soon as it has loaded its own file. A node that is still
/// loading can't read these packets, and with the usual timers it is lost in three ways:
///
/// - It asks for a missing message only after `miss_count_const` tokens. By then the others no
///   longer accept the old key, which it still uses.
/// - A lost token is sent again only after `token_retransmit`, about a quarter of the token timeout.
///   All that time the nodes use different keys, and libknet 1.25 loses the pings between a node
///   with encryption and one without.
/// - One lost ping takes a link down, for half of the token timeout.
///
/// Source: the daemon's `message_handler_req_exec_cfg_reconfig_crypto`, `orf_token_rtr` and
/// `calc_knet_ping_timers`.
struct ShortTimers {
  /// The checks that are waived when the former timers are restored, because they would judge these
  /// like new values.
  static let checksWaivedAtEnd: Set<CheckName> = [CheckName(RuleID.valueBreaksCluster)]

  private static let retransmit = Milliseconds(rawValue: 100)

  /// The shortest ping interval that libknet can keep to.
  private static let pingInterval = Milliseconds(rawValue: 200)

  /// The configuration without these timers.
  private let former: Configuration

  init(insteadOf configuration: Configuration) { former = configuration }

  /// The operations that are made together with the change of the encryption; empty if the file
  /// has these timers already.
  var beginning: [any EditOperation] { settings }

  /// The short timers that the ``former`` configuration lacks.
  private var settings: [SetKey] {
    let timers = former.timers
    var settings = [SetKey("totem.miss_count_const", to: "1")]
    if timers.tokenRetransmit > Self.retransmit {
      settings.append(SetKey("totem.token_retransmit", to: "\(Self.retransmit.rawValue)"))
    }
    for (link, ping) in timers.pings.sorted(by: { $0.key < $1.key })
    where ping.interval > Self.pingInterval {
      let timeout = max(ping.timeout, timers.token)
      settings += SetKey.pingTimers(of: link, interval: Self.pingInterval, timeout: timeout)
    }
    // A key can't be set in a broken file, or in one with two sections for it; the change must work
    // without the key.
    let document = former.document
    return settings.filter { setting in
      guard let edited = try? setting.apply(to: document) else { return false }
      return edited.bytes != document.bytes
    }
  }

  private var temporary: TemporarySettings { TemporarySettings(settings: settings, former: former) }

  /// Returns the operations that bring back the former timers afterwards.
  func ending(in live: Configuration) -> [any EditOperation] { temporary.removal(from: live) }

  /// Returns the warning that the file still has these timers, with the commands that remove them.
  func warning(about live: Configuration) -> String {
    temporary.warning(about: live, calling: "short timers")
  }

  /// True if a configuration is the former one with these timers, apart from `config_version`.
  func isOnlyDifference(in configuration: Configuration) -> Bool {
    guard !settings.isEmpty, let expected = try? former.document.applying(beginning) else {
      return false
    }
    return Configuration(expected).changes(to: configuration).isEmpty
  }

  /// True if a change adds these timers because it changes the encryption.
  static func isAdded(from old: Configuration, to new: Configuration) -> Bool {
    old.encryptsDifferently(than: new) && new.hasShortTimers && !old.hasShortTimers
  }
}

extension Configuration {
  /// True if adding the short timers would change nothing.
  private var needsNoShorterTimers: Bool { ShortTimers(insteadOf: self).beginning.isEmpty }

  /// True if the file has the timers of ``ShortTimers``.
  var hasShortTimers: Bool {
    projection["totem.miss_count_const"]?.value.text == "1"
      && needsNoShorterTimers
  }
}

extension ShortTimers {
  /// Creates the timers for a change of a cluster; returns nil if it needs none, or has them already.
  ///
  /// A change that waits for confirmation gets none: its program may be gone when it is confirmed.
  init?(from old: Configuration, to new: Configuration, confirmWithin: Int?) {
    guard confirmWithin == nil, old.encryptsDifferently(than: new) else { return nil }
    self.init(insteadOf: new)
    if settings.isEmpty { return nil }
  }
}

extension Journal {
  /// True if a change only removes the short timers of `former`, the change before it.
  ///
  /// For the user both are one change.
  package func ends(_ entry: JournalEntry, _ former: JournalEntry) -> Bool {
    guard entry.change.command == former.change.command, let old = try? oldBytes(of: entry.id),
      let new = try? newBytes(of: entry.id)
    else { return false }
    return ShortTimers(insteadOf: Configuration(Document(new)))
      .isOnlyDifference(in: Configuration(Document(old)))
  }
}
