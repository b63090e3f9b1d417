import CorosyncConf
import CorosyncStore

/// Finds out if a complete new file was made from an older content than the current one.
struct OutdatedBaseCheck: ReadsLocalNode {
  let localNode: LocalNode

  /// Throws if the candidate would undo a change that was made after it.
  func refuse(
    _ candidate: Document, base: [UInt8]?, _ live: Configuration, _ snapshot: Snapshot
  ) throws(SafeEditError) {
    if let base {
      guard base != snapshot.bytes else { return }
      throw .staleCandidate(
        base: base, live: snapshot,
        reason: "the file was changed by someone else since the new one was derived from it")
    }
    let candidate = Configuration(candidate)
    guard let version = candidate.configVersion,
      let current = live.configVersion
    else { return }
    let last = try rethrowing(version > current ? nil : lastChange(to: snapshot))
    let before = last.map { configuration($0.base) }
    // A candidate that equals the content before the last change may be meant to undo that change;
    // see `signOfAge`.
    if let before, before.changes(to: candidate).isEmpty { return }
    if version < current {
      throw .staleCandidate(
        base: nil, live: snapshot,
        reason:
          "the new file is based on config_version \(version), but the live file has \(current)")
    }
    if let last, let before, lacks(candidate, changeFrom: before, to: live) {
      throw .staleCandidate(
        base: last.base, live: snapshot,
        reason: "the new file lacks the last change, \(store.name(ofChange: last.id)): it seems "
          + "to be older")
    }
  }

  /// Returns why a candidate that ``refuse(_:base:_:_:)`` accepts may still be an older copy.
  ///
  /// `base` is the content from which it seems to be made; nil if that is unknown.
  func signOfAge(in candidate: Configuration, _ live: Configuration, _ snapshot: Snapshot)
    -> (reason: String, base: [UInt8]?)?
  {
    // A user who has raised the version above the current one has seen that file.
    guard candidate.version <= live.version else { return nil }
    if let last = try? lastChange(to: snapshot) {
      let before = configuration(last.base)
      if before.changes(to: candidate).isEmpty, !before.changes(to: live).isEmpty {
        let reason =
          "the new file has the settings from before change \(store.name(ofChange: last.id)), "
          + "and undoes it: \(escaped(last.command))"
        return (reason, last.base)
      }
    }
    guard let current = live.configVersion, candidate.index.pair(.configVersion) == nil else {
      return nil
    }
    let reason =
      "the new file has no config_version, but the live file has \(current), so it may be an "
      + "older copy that undoes later changes"
    return (reason, nil)
  }

  /// Returns the change that wrote the current content, and the content before it; nil if the
  /// journal does not have them.
  private func lastChange(
    to snapshot: Snapshot
  ) throws(StoreError) -> (id: EntryID, command: String, base: [UInt8])? {
    let journal = store.journal
    let last = try store.entries().first
    // A damaged record must not block later changes.
    guard let last, let new = try? journal.newBytes(of: last.id), new == snapshot.bytes,
      let old = try? journal.oldBytes(of: last.id)
    else { return nil }
    return (last.id, last.change.command, old)
  }

  /// True if a configuration still has the old value of every changed key.
  ///
  /// Somebody has then probably made the configuration from the content before the change, and
  /// raised its `config_version` by hand.
  private func lacks(
    _ candidate: Configuration, changeFrom before: Configuration, to live: Configuration
  ) -> Bool {
    let changed = Set(before.changes(to: live).map(\.name))
    return !changed.isEmpty && changed.isDisjoint(with: before.changes(to: candidate).map(\.name))
  }
}
