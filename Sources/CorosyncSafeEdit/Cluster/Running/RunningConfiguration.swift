import CorosyncConf
import CorosyncRuntime

/// The keys that a corosync has loaded.
///
/// They tell which file it runs, but are no file themselves: comments are missing, and a refused
/// reload deletes the keys that the refused file lacks.
struct RunningConfiguration {
  /// The degree to which a file is what the daemon runs, apart from `config_version`.
  enum Match: Comparable {
    case different
    /// The daemon lacks some keys of the file, which a refused reload may have deleted.
    case incomplete
    case exact
  }

  private static let versionKey: CmapKey = "totem.config_version"

  /// The key that every refused reload deletes, because no file has it.
  private static let positionKey: CmapKey = "nodelist.local_node_pos"

  /// The value of `config.reload_status` after an accepted reload: `CS_OK`.
  private static let accepted = CmapValue.int32(1)

  /// The keys in the daemon's map, written as a file.
  let keys: Configuration

  /// True if the daemon has refused its last reload, so that keys may be missing.
  let isDamaged: Bool

  /// What the daemon of a damaged map is seen to use; nil for an intact map, and if an older
  /// version of this program has sent the keys.
  let observed: ObservedSettings?

  /// The keys that were set to force quorum, which all comparisons and rebuilt files leave out.
  let runTimeVotes: RunTimeVotes

  private let map: [CmapKey: CmapValue]

  /// The ``keys`` without the ``runTimeVotes``.
  private var keysFromFile: Configuration {
    if runTimeVotes.isEmpty { return keys }
    return Configuration(cmap: map(following: nil), release: keys.document.release, withUsers: true)
  }

  /// The map with its deleted keys put back; nil without ``observed`` settings.
  private var recovered: RecoveredKeys?

  /// The ``keys``, with the deleted ones that can be recovered, and stand-ins for the others.
  var configuration: Configuration { recovered?.configuration ?? keysFromFile }

  /// Reads the keys of this node's daemon; `host` is called only if the map is damaged.
  static func read(
    from daemon: any ClusterRuntime, host: () -> HostOfDaemon, release: Release,
    within limit: Duration
  ) throws(RuntimeError) -> RunningConfiguration {
    let map = try daemon.configuration(within: limit)
    let keys = Configuration(cmap: map, release: release, withUsers: true)
    var isDamaged = false
    if map[positionKey] == nil {
      // A refused reload has deleted the key, or the daemon's file does not list its own node. The
      // status of the last reload tells which.
      if let status = try daemon.value(of: "config.reload_status", within: limit) {
        isDamaged = status != accepted
      } else {
        // Without a status, the key counts as deleted if there is a nodelist.
        isDamaged = !keys.nodes.isEmpty
      }
    }
    let observed =
      isDamaged
      ? try ObservedSettings.read(from: daemon, besides: keys, host: host, within: limit) : nil
    return RunningConfiguration(keys, map: map, isDamaged: isDamaged, observed: observed)
  }

  /// Takes the keys that another node has sent.
  init(_ keys: Configuration, isDamaged: Bool, observed: ObservedSettings?) {
    let map = Dictionary(keepingFirst: keys.projection.entries.map { ($0.key, $0.value) })
    self.init(keys, map: map, isDamaged: isDamaged, observed: observed)
  }

  private init(
    _ keys: Configuration, map: [CmapKey: CmapValue], isDamaged: Bool, observed: ObservedSettings?
  ) {
    self.keys = keys
    self.map = map
    self.isDamaged = isDamaged
    self.observed = observed
    runTimeVotes = RunTimeVotes(in: keys)
    recoverKeys(names: [:], refused: nil)
  }

  /// Recovers the deleted keys anew, with the names of nodes and with the refused file.
  mutating func recoverKeys(names: [NodeID: String], refused: Configuration?) {
    recovered = observed.map { observed in
      RecoveredKeys(map(following: nil), keysFromFile, observed, names: names, refused: refused)
    }
  }

  /// Returns the map with a file's values in place of the ``runTimeVotes``.
  private func map(following file: Configuration?) -> [CmapKey: CmapValue] {
    runTimeVotes.removed(from: map, following: file)
  }

  /// Compares a file with the daemon; keys that only a restart would load are left out.
  func match(_ file: Configuration) -> Match {
    let map = map(following: file)
    let match = Self.match(file, with: map, isDamaged: isDamaged)
    guard match != .different, let observed else { return match }
    let isContradicted = KeyRecovery(file: file, observed: observed, map: map).findsContradiction
    return isContradicted ? .different : match
  }

  /// True if the map lacks only those keys of a file that the refused file lacks too.
  func hasAllKeys(of file: Configuration, apartFrom refused: Configuration) -> Bool {
    Self.differences(of: file, from: map(following: file)).allSatisfy {
      refused.projection[$0] == nil
    }
  }

  /// True if no key of a file waits for a restart.
  func hasStarted(with file: Configuration) -> Bool {
    ExpectedCmap(reloading: file, over: file).waiting(in: map).isEmpty
  }

  /// Returns what the daemon runs, for a comparison with a file: the file itself if the daemon has
  /// loaded it, and otherwise its keys, without those that it has set by itself.
  func configuration(besides file: Configuration) -> Configuration {
    let isLoaded =
      if isDamaged {
        match(file) == .exact
      } else {
        ExpectedCmap(reloading: file, over: file).differences(in: map(following: file)).isEmpty
      }
    // The file is preferred, because the map has no layout.
    if isLoaded { return file }
    let map = runTimeVotes.removed(from: recovered?.map ?? map, following: file)
    return Configuration(cmap: map, release: keys.document.release, besides: file)
  }

  /// Compares a file with the keys of a map.
  static func match(_ file: Configuration, with map: [CmapKey: CmapValue], isDamaged: Bool)
    -> Match
  {
    let expected = ExpectedCmap(reloading: file, over: file)
    guard expected.surplus(in: map).allSatisfy({ $0 == versionKey }) else { return .different }
    let differences = differences(of: file, from: map)
    if differences.isEmpty { return .exact }
    let areOnlyDeleted = differences.allSatisfy { map[$0] == nil }
    return isDamaged && areOnlyDeleted ? .incomplete : .different
  }

  /// Returns the keys of a file that a map lacks or has with another value.
  ///
  /// `config_version` and the keys that the daemon sets itself are left out.
  private static func differences(of file: Configuration, from map: [CmapKey: CmapValue])
    -> [CmapKey]
  {
    let daemon = DaemonCreatedKeyFilter(map)
    return ExpectedCmap(reloading: file, over: file).differences(in: map).filter { key in
      key != versionKey && !daemon.isMade(key)
        && Configuration.comparableSections.contains { key.hasPrefix("\($0).") }
    }
  }
}

// MARK: A file from the keys

extension RunningConfiguration {
  /// Makes a file from the keys; nil if that is not possible.
  ///
  /// If the map is damaged, the ``Reconstruction`` says which settings were recovered or are
  /// missing.
  ///
  /// `edited` is the file whose comments and layout it should have.
  func rebuiltFile(like edited: Configuration) -> (Configuration, Reconstruction?)? {
    guard isDamaged else {
      let map = map(following: edited)
      let file = Configuration.rebuilt(from: map, like: edited, mayReorderNodes: false)
      guard let file, file.isUsable else { return nil }
      return (file, nil)
    }
    // A damaged map needs a reload anyway, which gives the nodes their new positions.
    // The file has stand-ins for the missing settings, and the draft has none.
    guard let recovered,
      let file = Configuration.rebuilt(from: recovered.map, like: edited, mayReorderNodes: true),
      let draft = Configuration.rebuilt(from: recovered.known, like: edited, mayReorderNodes: true),
      file.describesCluster
    else { return nil }
    var missing = recovered.missing
    if missing.isEmpty, let fault = file.startFault { missing = [.other(fault.message)] }
    let found = keys.changes(to: configuration).filter { recovered.certain.contains($0.key) }
    let reconstruction = Reconstruction(
      recovered: found.map { "\($0.label): \($0.new?.description ?? "")" },
      changingPingTimers: recovered.changingPingTimers, missing: missing, draft: draft)
    return (file, reconstruction)
  }
}
