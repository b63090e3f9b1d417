import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// A shared file that someone else changed while the cluster was loading an earlier change.
private struct SharedFileChangedByOthers {
  /// The current configuration of the file.
  let configuration: Configuration

  /// True if the file still includes the earlier change.
  let hasChange: Bool
}

extension ContentLoader {
  /// Waits until the cluster runs a content that it was asked to load, with more checks for a
  /// shared file.
  ///
  /// Nodes that received the file after the reload need another one. If someone else changes the
  /// file in the meantime, the later content counts, if it includes this change.
  func verifyShared(
    _ configuration: Configuration, over former: Configuration, before: ClusterState?,
    whenSeen: (ClusterState) -> String?
  ) throws(RuntimeError) -> ContentLoadResult {
    guard store.backend.distributes else {
      return try verify(configuration, over: former, before: before, whenSeen: whenSeen)
    }
    var later: SharedFileChangedByOthers?
    var lastReload = clock.uptime()
    let result = try verify(configuration, over: former, before: before) { state in
      if let reason = whenSeen(state) { return reason }
      let outdated = state.joined.filter { $0.configVersion != configuration.configVersion }
      if outdated.isEmpty { return nil }
      later = laterFile(than: configuration, over: former)
      if later != nil {
        return "someone else has since changed the same settings; their change stays"
      }
      guard clock.uptime() - lastReload >= timeToSpread else { return nil }
      let faults = copies.faultsOfOthers(besides: configuration, of: Set(outdated.map(\.id))).faults
      if faults.contains(where: \.isNewer) {
        return "the local copy of a node is newer than the shared file"
      }
      _ = reload(as: .reloading)
      lastReload = clock.uptime()
      return nil
    }
    guard let later, later.hasChange else { return result }
    var next = try verifyShared(
      later.configuration, over: former, before: before, whenSeen: whenSeen)
    next.later = next.later ?? later.configuration
    return next
  }

  /// Returns the file if someone else changed it after the change from `former` to `configuration`;
  /// nil otherwise.
  private func laterFile(than configuration: Configuration, over former: Configuration)
    -> SharedFileChangedByOthers?
  {
    guard let bytes = try? store.read().bytes, bytes != configuration.document.bytes else {
      return nil
    }
    let now = self.configuration(bytes)
    guard (now.configVersion ?? 0) > (configuration.configVersion ?? 0) else { return nil }
    let ours = Set(former.changes(to: configuration).map(\.name))
    let theirs = configuration.changes(to: now).map(\.name)
    return SharedFileChangedByOthers(configuration: now, hasChange: ours.isDisjoint(with: theirs))
  }
}
