import CorosyncConf
package import CorosyncStore

/// The changes of a file that one command made, which are one change for the user.
///
/// These are the steps of a series, a change of the encryption with the removal of its short
/// timers, or the changes of a job.
package struct ChangesOfOneCommand {
  /// The entry that has the content from before the command.
  package let first: JournalEntry

  /// The entries that followed it, the oldest first.
  private var rest: [JournalEntry] = []

  /// Returns the changes of a store's file, the oldest first, without rollbacks.
  package static func all(in store: ConfigurationStore) throws(StoreError) -> [Self] {
    var changes: [ChangesOfOneCommand] = []
    for entry in try store.entries().reversed() where entry.change.undoes == nil {
      if changes.last?.isContinued(by: entry, in: store.journal) == true {
        changes[changes.count - 1].rest.append(entry)
      } else {
        changes.append(ChangesOfOneCommand(entry))
      }
    }
    return changes
  }

  /// Returns the changes of entries as the history lists them, the newest first.
  ///
  /// A rollback is a change of its own, unless it is a part of a series or a job.
  package static func history(of newestFirst: [JournalEntry], in journal: Journal) -> [Self] {
    var changes: [ChangesOfOneCommand] = []
    for entry in newestFirst.reversed() {
      if changes.last?.isListed(with: entry, in: journal) == true {
        changes[changes.count - 1].rest.append(entry)
      } else {
        changes.append(ChangesOfOneCommand(entry))
      }
    }
    return changes.reversed()
  }

  private func isListed(with entry: JournalEntry, in journal: Journal) -> Bool {
    guard let undone = entry.change.undoes else { return isContinued(by: entry, in: journal) }
    return (isInSteps || first.change.job != nil) && entries.contains { $0.id == undone }
  }

  /// Creates a change that has one entry.
  package init(_ entry: JournalEntry) { first = entry }

  private func isContinued(by entry: JournalEntry, in journal: Journal) -> Bool {
    if let job = entry.change.job ?? first.change.job {
      return entry.change.job == job && first.change.job == job
    }
    if let next = entry.change.seriesStep {
      guard step?.purpose == next.purpose else { return false }
      return !next.isFirst || journal.ends(entry, rest.last ?? first)
    }
    guard entry.change.command == command else { return false }
    // Earlier builds recorded no jobs.
    return command.contains(" node replace ") || journal.ends(entry, rest.last ?? first)
  }

  /// The entries, the oldest first.
  package var entries: [JournalEntry] { [first] + rest }

  /// The step that the first entry has made; nil if it is no step of a series.
  private var step: Change.Step? { first.change.seriesStep }

  /// The command, without the number of a step.
  package var command: String { step?.purpose ?? first.change.command }

  /// True if the change was made in steps.
  package var isInSteps: Bool { step != nil }

  /// True if the first steps are missing, because they were made on another node or are too old.
  package var lacksFirstStep: Bool { step?.isFirst == false }

  /// The last entry whose content got into place and stayed; nil if there is none.
  package var last: JournalEntry? {
    entries.last { $0.stage == .verified || $0.stage == .completed }
  }

  /// The stage of the change as a whole; nil if it has stopped between two steps.
  package var stage: Stage? {
    let own = entries.filter { $0.change.undoes == nil }
    let end = own.last ?? first
    guard !end.isOpen,
      let reached = own.last(where: { $0.stage == .verified || $0.stage == .completed }),
      let step = reached.change.seriesStep
    else { return end.stage }
    if step.isUndone { return step.number == 1 ? .rolledBack : nil }
    return step.number == step.count ? reached.stage : nil
  }

  /// True if the change has replaced the key, which is not in the file and is not kept.
  package func renewsKey(in journal: Journal) -> Bool {
    guard let last, let old = try? journal.oldBytes(of: last.id) else { return false }
    return Configuration(Document(old)).namesNewKeyFile
  }

  /// True if something of the change was left in place when its command ended.
  package func stands(in journal: Journal) -> Bool {
    guard let last else { return false }
    guard !rest.isEmpty, !renewsKey(in: journal), let old = try? journal.oldBytes(of: first.id),
      let new = try? journal.newBytes(of: last.id)
    else { return true }
    return Document(old).unversionedBytes != Document(new).unversionedBytes
  }
}
