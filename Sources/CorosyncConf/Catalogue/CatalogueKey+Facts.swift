extension CatalogueKey {
  /// A limit on the values of a key, and the outcome for other values.
  package struct Constraint: Sendable, Hashable {
    /// The allowed values.
    package let values: ValueSet

    /// For a key that names a library: the list that the host's libknet is asked for.
    ///
    /// The daemon then accepts what is in that list, and ``values`` has the libraries that any
    /// known libknet offers. Nil for all other keys.
    package let list: KnetLibrary.List?

    /// The transports to which the limit applies, as an array, which needs no hashing; nil for all.
    let transportList: [Transport]?

    /// The transports to which the limit applies; nil for all.
    package var transports: Set<Transport>? { transportList.map(Set.init) }

    /// The first version to which the limit applies; nil if it has always applied.
    package let since: Release?

    /// The first version to which the limit no longer applies; nil if it still does.
    package let before: Release?

    /// The first kind of build that is free of the limit; nil if it applies to all.
    package let liftedBy: Release.Build?

    /// The outcome for all other values.
    package let otherwise: Outcome

    /// True if the limit applies in a version.
    package func holds(in release: Release) -> Bool {
      if let since, release < since { return false }
      if let before, release >= before { return false }
      if let liftedBy, release.build >= liftedBy { return false }
      return true
    }
  }

  /// The outcome for a value that is not allowed.
  package enum Outcome: Sendable, Hashable {
    /// The parser refuses the file: the daemon does not start, and a reload fails without changing
    /// the map.
    case refusedByParser
    /// The daemon does not start, but a reload does not check the value.
    case refusedAtStart
    /// The daemon does not start, but neither `corosync -t` nor a reload checks the value.
    case refusedAtStartNotByTest
    /// The daemon does not start, and a reload fails after it has deleted keys from the map.
    case refusedAtStartAndReload
    /// The parser silently ignores the key.
    case dropped
    /// The daemon silently uses the default.
    case replacedByDefault
    /// The daemon uses the default, and says so in the log.
    case replacedByDefaultWithWarning
    /// The daemon acts as if the file had this value instead.
    case countsAs(String)
    /// libknet refuses the value, which only the log shows.
    case refusedByLibknet
    /// corosync-qdevice does not start, or exits when it reads the value.
    case refusedByQdevice
    /// Nothing checks the value.
    case unchecked
  }

  /// The value that the daemon uses if a key is missing.
  package enum DefaultValue: Sendable, Hashable {
    /// No value: the feature is not used.
    case none
    /// The key is required: the daemon does not work without it.
    case required
    /// This value, as it could be written in the file.
    case literal(String)
    /// The result of a computation or the value of another key, described in words.
    case computed(String)
  }

  /// The unit of a number.
  package enum Unit: String, Sendable, Hashable, CaseIterable {
    /// Units with self-explanatory names.
    case milliseconds, seconds, bytes, percent, votes, count, messages, hops, samples, load
    /// Rotations of the token around the cluster.
    case tokenRotations = "token rotations"
    /// A UDP or TCP port.
    case portNumber = "port number"
  }

  /// The effect of a changed value when the daemon reloads the file.
  public enum ReloadEffect: Sendable, Hashable {
    /// The new value takes effect at once.
    case live
    /// The new value takes effect at the next start of corosync.
    ///
    /// The map keeps the old value, and the log says so.
    case restartWithNotice
    /// The new value takes effect at the next start of corosync, but the map already shows it.
    ///
    /// Nothing says that the old value is still in use.
    case restartSilently
    /// The new value takes effect for new nodes and links.
    ///
    /// If the link exists already, the daemon refuses the reload.
    case refusedOnExistingLink
    /// The daemon refuses the reload.
    case refused
    /// The new value takes effect when corosync-qdevice is restarted.
    case qdeviceRestart
    /// The daemon accepts the new value, which harms the running cluster.
    case dangerous
    /// No effect, because nothing reads the key.
    case none
  }

  /// The effect of setting a key in the daemon's map.
  package enum MapAccess: Sendable, Hashable {
    /// The daemon refuses the change with `CS_ERR_ACCESS`.
    case readOnly
    /// The change takes effect at once, but only on this node and until the next reload.
    case live
    /// The map stores the value, but nothing happens before the next reload or start.
    case inert
  }

  /// The place where a key is set: the file, a client of the cmap, or the daemon.
  package enum Origin: Sendable, Hashable {
    /// The configuration file.
    case file
    /// The daemon's map, by its clients; the key has no use in a file.
    case map
    /// The daemon itself, which overwrites the value of the file.
    case daemon
  }

  /// A manual page that describes keys.
  package enum ManPage: String, Sendable, Hashable, CaseIterable {
    /// The manual page of the configuration file.
    case corosyncConf = "corosync.conf(5)"
    /// The manual page about votes and quorum.
    case votequorum = "votequorum(5)"
    /// The manual page of the quorum device.
    case qdevice = "corosync-qdevice(8)"
    /// The manual page of the daemon.
    case corosync = "corosync(8)"
    /// The manual page about the daemon's map.
    case cmapKeys = "cmap_keys(7)"
  }

  /// The reason why a key should no longer be used.
  package struct Retirement: Sendable, Hashable {
    /// The state of a retired key.
    package enum Kind: String, Sendable, Hashable {
      /// The key works, with or without a warning, but has a better successor.
      case deprecated
      /// The key was removed; the daemon ignores its value or stores it as an unused string.
      case removed
      /// The key does not work as intended: it never did, or it no longer does.
      case defective
    }

    /// The state of the key.
    package let kind: Kind

    /// The first version in which the key has this state; nil if it is unknown.
    package let since: Release?

    /// The name of the key to use instead, such as `totem.link_mode`.
    package let replacement: String?

    /// An explanation in words.
    package let explanation: String
  }
}
