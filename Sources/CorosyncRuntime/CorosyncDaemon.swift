#if Runtime
import CCorosync
public import CorosyncConf

/// The corosync daemon on this node, in this network namespace.
///
/// Every operation blocks its caller, but never longer than the given limit, because the client
/// libraries, which have no time limit, run on a separate thread. Connections are opened when they
/// are first needed, kept, and replaced after a restart of the daemon. The object can be used from
/// several threads; their operations run one after another.
///
/// All operations throw ``RuntimeError``: `.deadlinePassed` on a timeout, and `.callFailed` with
/// `CS_ERR_LIBRARY` if no daemon runs or with `CS_ERR_ACCESS` if the user is not allowed to
/// connect. While the daemon is starting or busy, a call is repeated until the timeout expires.
public final class CorosyncDaemon: Sendable {
  let thread = DaemonCallDispatcher()

  /// Creates an object without a connection; this can't fail.
  public init() {}

  /// Reads a key of a map; returns nil if there is no such key.
  ///
  /// All keys can be read. Source: cmap_get(3).
  public func value(
    of key: CmapKey, in map: CmapMap = .configuration, within limit: Duration
  ) throws(RuntimeError) -> CmapValue? {
    try withMap(map, within: limit) { (handle, policy) throws(RuntimeError) in
      try handle.value(of: key, policy)
    }
  }

  /// Reads all keys of a map that start with `prefix`, in the order of the keys.
  ///
  /// This is not a snapshot: keys that are added or deleted meanwhile can be missing or present.
  /// Nil or an empty prefix means all keys. Source: cmap_iter_init(3).
  public func entries(
    prefix: String? = nil, in map: CmapMap = .configuration, within limit: Duration
  ) throws(RuntimeError) -> [CmapEntry] {
    try withMap(map, within: limit) { (handle, policy) throws(RuntimeError) in
      try handle.entries(prefix, policy)
    }
  }

  /// Sets a key of a map on this node, until the next reload or restart.
  ///
  /// The key gets the type of the value. Throws `.callFailed` with `CS_ERR_ACCESS` for a key that
  /// clients can't change, and with `CS_ERR_INVALID_PARAM` for a value over 16384 bytes or a string
  /// with a NUL. Source: cmap_set(3).
  public func set(
    _ key: CmapKey, to value: CmapValue, in map: CmapMap = .configuration, within limit: Duration
  ) throws(RuntimeError) {
    try withMap(map, within: limit) { (connection, policy) throws(RuntimeError) in
      let site = CallSite(.cmapSet, .key(key))
      // The daemon would silently cut the string at its first NUL.
      if let text = value.stringBytes, text.contains(0) {
        throw .callFailed(site, .invalidParameter)
      }
      let handle = connection.handle
      let bytes = value.storage
      let type = cmap_value_types_t(rawValue: value.type.rawValue)
      try policy.run(site) { cmap_set(handle, key.description, bytes, bytes.count, type) }
    }
  }

  /// Deletes a key of the configuration map on this node; returns false if there was none.
  ///
  /// Throws `.callFailed` with `CS_ERR_ACCESS` for a key that clients can't change. Source:
  /// cmap_delete(3).
  @discardableResult
  public func delete(_ key: CmapKey, within limit: Duration) throws(RuntimeError) -> Bool {
    try withMap(.configuration, within: limit) { (connection, policy) throws(RuntimeError) in
      let site = CallSite(.cmapDelete, .key(key))
      let handle = connection.handle
      return try policy.run(site, tolerating: .notExist) { cmap_delete(handle, key.description) }
    }
  }

  /// Makes every member of the cluster read its own file again, and returns the result on this
  /// node.
  ///
  /// Waits until this node has finished. If the timeout expires, the reload can still happen: see
  /// ``RuntimeError/outcomeIsUnknown``. Source: corosync-cfgtool(8) option -R.
  public func reload(within limit: Duration) throws(RuntimeError) -> ReloadVerdict {
    try withCfg(within: limit) { (handle, policy) throws(RuntimeError) in
      let isAccepted = try policy.run(CallSite(.cfgReload), tolerating: .invalidParameter) {
        corosync_cfg_reload_config(handle)
      }
      return isAccepted ? .accepted : .refused
    }
  }

  /// The id of this node in the running daemon.
  public func localNodeID(within limit: Duration) throws(RuntimeError) -> UInt32 {
    try withCfg(within: limit) { (handle, policy) throws(RuntimeError) in
      var id: UInt32 = 0
      try policy.run(CallSite(.cfgLocalGet)) { corosync_cfg_local_get(handle, &id) }
      return id
    }
  }

  /// The state of the node `id` and of the links to it, as this node sees them.
  ///
  /// Throws `.callFailed` with `CS_ERR_NOT_SUPPORTED` for a daemon before 3.1.1, and with
  /// `CS_ERR_FAILED_OPERATION` for an unknown node. With udp and udpu an unknown node has no links
  /// instead.
  public func nodeStatus(of id: UInt32, within limit: Duration) throws(RuntimeError) -> NodeStatus {
    try withCfg(within: limit) { (handle, policy) throws(RuntimeError) in
      var status = corosync_cfg_node_status_v1()
      try policy.run(CallSite(.cfgNodeStatus, .node(id))) {
        corosync_cfg_node_status_get(handle, id, CFG_NODE_STATUS_V1, &status)
      }
      return NodeStatus(status)
    }
  }

  /// The votes and the quorum, as this node sees them.
  ///
  /// Throws `.noQuorumProvider` if the daemon runs without one. Source: votequorum_getinfo(3).
  public func quorum(within limit: Duration) throws(RuntimeError) -> QuorumStatus {
    try thread.perform(within: limit) { (session, policy) throws(RuntimeError) in
      do throws(RuntimeError) {
        return try session.withVotequorum(policy) { (handle) throws(RuntimeError) in
          var info = votequorum_info()
          // Only this node (0) is asked, because for an unknown node the library copies
          // uninitialized memory.
          try policy.run(CallSite(.votequorumInfo)) { votequorum_getinfo(handle, 0, &info) }
          return QuorumStatus(info)
        }
      } catch {
        // If the connection can't be opened, either the daemon or only its quorum provider is
        // missing. The map shows which of the two; without a daemon, reading it throws too.
        guard case .callFailed(let site, let code) = error, site.call == .votequorumInitialize,
          code == .library || code == .notSupported
        else { throw error }
        let hasProvider = try session.withCmap(.configuration, policy) {
          (handle) throws(RuntimeError) in
          try handle.value(of: "quorum.provider", policy) != nil
        }
        throw hasProvider ? error : .noQuorumProvider
      }
    }
  }

  /// The votes of a node that is or was a member; nil for any other node.
  package func votes(of id: UInt32, within limit: Duration) throws(RuntimeError) -> NodeVotes? {
    try thread.perform(within: limit) { (session, policy) throws(RuntimeError) in
      try session.withVotequorum(policy) { (handle) throws(RuntimeError) in
        var info = votequorum_info()
        let isKnown = try policy.run(CallSite(.votequorumInfo, .node(id)), tolerating: .notExist) {
          votequorum_getinfo(handle, id, &info)
        }
        guard isKnown else { return nil }
        let flags = QuorumStatus.Flags(rawValue: info.flags)
        return NodeVotes(count: info.node_votes, hasDeviceVote: flags.contains(.deviceCastsVote))
      }
    }
  }

  /// Changes the expected votes in this node's partition, until the next reload or restart.
  ///
  /// Returns false if the daemon refuses.
  ///
  /// The daemon refuses fewer votes than are present, and a number so high that a quorate partition
  /// would lose its quorum. The members apply the change after this returns. Source:
  /// votequorum_setexpected(3).
  public func setExpectedVotes(
    _ votes: UInt32, within limit: Duration
  ) throws(RuntimeError) -> Bool {
    try thread.perform(within: limit) { (session, policy) throws(RuntimeError) in
      try session.withVotequorum(policy) { (handle) throws(RuntimeError) in
        try policy.run(CallSite(.votequorumSetExpected), tolerating: .invalidParameter) {
          votequorum_setexpected(handle, votes)
        }
      }
    }
  }

  /// Unregisters the quorum device on this node, as corosync-qdevice does when it exits.
  ///
  /// Returns false if none is registered. Source: votequorum_qdevice_unregister(3).
  package func unregisterDevice(named name: String, within limit: Duration) throws(RuntimeError)
    -> Bool
  {
    try thread.perform(within: limit) { (session, policy) throws(RuntimeError) in
      try session.withVotequorum(policy) { (handle) throws(RuntimeError) in
        try policy.run(CallSite(.votequorumUnregisterDevice), tolerating: .notExist) {
          votequorum_qdevice_unregister(handle, name)
        }
      }
    }
  }

  private func withMap<Value: Sendable>(
    _ map: CmapMap, within limit: Duration,
    _ body: @escaping @Sendable (inout CmapHandle, DaemonCallPolicy) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    try thread.perform(within: limit) { (session, policy) throws(RuntimeError) in
      try session.withCmap(map, policy) { (handle) throws(RuntimeError) in
        try body(&handle, policy)
      }
    }
  }

  private func withCfg<Value: Sendable>(
    within limit: Duration,
    _ body: @escaping @Sendable (UInt64, DaemonCallPolicy) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    try thread.perform(within: limit) { (session, policy) throws(RuntimeError) in
      try session.withCfg(policy) { (handle) throws(RuntimeError) in try body(handle, policy) }
    }
  }

  /// Waits until a condition is true, and checks it only when something may have changed.
  ///
  /// The condition is checked at the start, after each change of a key that starts with one of
  /// `prefixes`, after each `interval` without such a change (because not everything may report its
  /// changes), and at the end. The condition runs on the caller's thread and can use this object,
  /// but needs limits for its own calls. Returns false if the timeout expires before the condition
  /// is true.
  public func wait(
    forChangesUnder prefixes: [String], in map: CmapMap = .configuration,
    recheckingEvery interval: Duration = .seconds(1), within limit: Duration,
    until condition: () throws(RuntimeError) -> Bool
  ) throws(RuntimeError) -> Bool {
    let deadline = ContinuousClock.Instant.after(limit)
    let watch = try CmapWatch(prefixes: prefixes, in: map, within: limit)
    while true {
      if try condition() { return true }
      let remaining = deadline - .now
      guard remaining > .zero else { return false }
      _ = try watch.next(within: min(interval, remaining))
    }
  }
}

extension CorosyncDaemon: DaemonClient {}

/// Reports changes of keys in the daemon's map, in the order in which they happen.
///
/// The object has its own connection and thread, which end with it. Setting a key to its current
/// value is not a change. Changes in the map of statistics come late, because the daemon looks for
/// them on a timer.
public final class CmapWatch: Sendable {
  private let thread = DaemonCallDispatcher()

  /// Extra time that a call can take beyond its limit before its thread is abandoned.
  private static let grace = Duration.seconds(1)

  /// Starts to watch all keys that start with one of `prefixes`; an empty prefix means all keys.
  ///
  /// Changes are reported from this moment on. Source: cmap_track_add(3).
  public init(
    prefixes: [String], in map: CmapMap = .configuration, within limit: Duration
  ) throws(RuntimeError) {
    try thread.perform(within: limit) { (session, policy) throws(RuntimeError) in
      try session.startWatching(map, policy) { (handle) throws(RuntimeError) in
        for prefix in prefixes { try handle.track(prefix, policy) }
      }
    }
  }

  /// Waits for changes and returns them; empty if there were none within `limit`.
  ///
  /// The longest limit is one day. Throws `.callFailed` with `CS_ERR_LIBRARY` after the daemon has
  /// exited, which ends the watch.
  public func next(within limit: Duration) throws(RuntimeError) -> [CmapChange] {
    let wait = min(limit, .seconds(86_400))
    let end = ContinuousClock.Instant.after(wait)
    return try thread.perform(within: wait + Self.grace, isQuiet: true) {
      (session, policy) throws(RuntimeError) in
      try session.withWatch { (handle) throws(RuntimeError) in
        try handle.nextChanges(until: end, policy)
      }
    }
  }
}
#endif
