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
    // A candidate that equals the content before the last change is not stale: it undoes that
    // change.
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

  /// Returns the warning for a candidate that undoes the last change; nil for other candidates.
  ///
  /// That may be meant, but an older copy of the file looks the same.
  func warning(about candidate: Configuration, _ live: Configuration, _ snapshot: Snapshot)
    -> String?
  {
    // A user who has raised the version above the current one has seen that file.
    guard candidate.version <= live.version, let last = try? lastChange(to: snapshot) else {
      return nil
    }
    let before = configuration(last.base)
    guard before.changes(to: candidate).isEmpty, !before.changes(to: live).isEmpty else {
      return nil
    }
    return "the new file has the settings from before change \(store.name(ofChange: last.id)), "
      + "and undoes it: \(escaped(last.command))"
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
