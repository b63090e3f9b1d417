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
    let oldestFirst = try store.entries().reversed().filter { $0.change.undoes == nil }
    return grouping(oldestFirst) { change, entry in
      change.isContinued(by: entry, in: store.journal)
    }
  }

  /// Returns the changes of entries as the history lists them, the newest first.
  ///
  /// A rollback is a change of its own, unless it is a part of a series or a job.
  package static func history(of newestFirst: [JournalEntry], in journal: Journal) -> [Self] {
    let changes = grouping(newestFirst.reversed()) { change, entry in
      change.isListed(with: entry, in: journal)
    }
    return changes.reversed()
  }

  /// Adds each entry to the change before it if it belongs there, and otherwise begins a new change.
  private static func grouping(
    _ oldestFirst: [JournalEntry], where belongs: (Self, JournalEntry) -> Bool
  ) -> [Self] {
    var changes: [ChangesOfOneCommand] = []
    for entry in oldestFirst {
      if let latest = changes.last, belongs(latest, entry) {
        changes[changes.count - 1].rest.append(entry)
      } else {
        changes.append(ChangesOfOneCommand(entry))
      }
    }
    return changes
  }

  /// True if the history shows an entry as a part of this change.
  private func isListed(with entry: JournalEntry, in journal: Journal) -> Bool {
    guard let undone = entry.change.undoes else { return isContinued(by: entry, in: journal) }
    let isSeriesOrJob = isInSteps || first.change.job != nil
    return isSeriesOrJob && entries.contains { $0.id == undone }
  }

  /// Creates a change that has one entry.
  package init(_ entry: JournalEntry) { first = entry }

  /// True if the command that made this change has also made the next entry.
  private func isContinued(by entry: JournalEntry, in journal: Journal) -> Bool {
    if entry.change.job != nil || first.change.job != nil {
      return entry.change.job == first.change.job
    }
    // This is computed only where it is needed, because it reads two contents of the journal.
    var removesShortTimers: Bool { journal.ends(entry, rest.last ?? first) }
    if let next = entry.change.seriesStep {
      guard step?.purpose == next.purpose else { return false }
      // A first step begins a new run of the command, unless it only removes the short timers.
      return !next.isFirst || removesShortTimers
    }
    guard entry.change.command == command else { return false }
    // `node replace` is a job, but earlier builds did not record that in its entries.
    return command.contains(" node replace ") || removesShortTimers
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
  package var last: JournalEntry? { entries.last(where: \.hasSucceeded) }

  /// The stage of the change as a whole; nil if it has stopped between two steps.
  package var stage: Stage? {
    let withoutRollbacks = entries.filter { $0.change.undoes == nil }
    let latest = withoutRollbacks.last ?? first
    if latest.isOpen { return latest.stage }
    guard let reached = withoutRollbacks.last(where: \.hasSucceeded),
      let step = reached.change.seriesStep
    else { return latest.stage }
    // A series ends with its last step, or when its first step has been undone.
    let isFirstStep = step.number == 1
    let isLastStep = step.number == step.count
    if step.isUndone { return isFirstStep ? .rolledBack : nil }
    return isLastStep ? reached.stage : nil
  }

  /// True if the change has replaced the key, which is not in the file and is not kept.
  package func renewsKey(in journal: Journal) -> Bool {
    guard let last, let old = try? journal.oldBytes(of: last.id) else { return false }
    // The last step of a renewal starts from a content that names the temporary new key file.
    return Configuration(Document(old)).namesNewKeyFile
  }

  /// True if something of the change was left in place when its command ended.
  package func stands(in journal: Journal) -> Bool {
    guard let last else { return false }
    if rest.isEmpty || renewsKey(in: journal) { return true }
    // Later entries may have undone the earlier ones.
    guard let old = try? journal.oldBytes(of: first.id),
      let new = try? journal.newBytes(of: last.id)
    else { return true }
    return Document(old).unversionedBytes != Document(new).unversionedBytes
  }
}

extension JournalEntry {
  fileprivate var hasSucceeded: Bool { stage == .verified || stage == .completed }
}
