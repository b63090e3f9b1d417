import CorosyncStore

extension ConfigurationStore {
  /// Returns the changes of the file, newest first.
  func entries() throws(StoreError) -> [JournalEntry] { try journal.list().entries.filter(isAbout) }

  /// Returns the unfinished changes of the file, newest first.
  func openEntries() throws(StoreError) -> [JournalEntry] {
    try journal.openEntriesOfAllFiles().filter(isAbout)
  }

  /// Returns the highest `config_version` that a rollback may have written on any node; 0 if none.
  func highestRollbackVersion(among entries: [JournalEntry]) -> UInt64 {
    var highest: UInt64 = 0
    for entry in entries where isAbout(entry) {
      // A node that was offline when a verified change was closed may still roll it back.
      let mayHaveRollback =
        entry.stage != .verified || journal.wasClosedWithoutOfflineNodes(entry.id)
      guard mayHaveRollback, let text = entry.change.rollbackVersion, let version = UInt64(text)
      else { continue }
      highest = max(highest, version)
    }
    return highest
  }

  /// True if a job has changed the file before, other than by the entry `id`.
  func hasChange(ofJob job: String?, besides id: EntryID? = nil) throws(StoreError) -> Bool {
    guard let job else { return false }
    return try entries().contains { $0.change.job == job && $0.id != id && $0.stage != .abandoned }
  }
}

extension HeldEntry {
  /// Records a stage of the change; a failure is only a warning, because the file shows the result
  /// too.
  func record(_ stage: Stage, note: String? = nil, _ warnings: inout [String]) {
    do {
      try advance(to: stage, note: note)
    } catch {
      warnings.append("the journal could not be written: \(error)")
    }
  }
}

extension Journal {
  /// Returns the unfinished changes, newest first.
  func openEntriesOfAllFiles() throws(StoreError) -> [JournalEntry] {
    let listing = try list()
    // An entry that is intact but can't be read right now may be an open one.
    for damaged in listing.damaged {
      if case .call = damaged.error { throw damaged.error }
    }
    return listing.openEntries
  }

  /// Closes an unfinished change without loading or undoing it, because its file will be replaced.
  func close(_ entry: JournalEntry, note: String) throws(StoreError) {
    if let held = try hold(entry.id) {
      defer { held.release() }
      try held.advance(to: .abandoned, note: note)
    } else {
      // The guard of the change waits for nodes that do not answer.
      try leave(.told, for: entry.id)
      _ = try waitUntilReleased(entry.id, within: .seconds(15))
    }
  }
}

extension JournalEntry {
  /// The `job` of the changes that a repair makes.
  static let repairJob = "repair"

  /// True if the change replaced a file with what the cluster runs, or should run.
  var isRepair: Bool { change.job == Self.repairJob }
}
