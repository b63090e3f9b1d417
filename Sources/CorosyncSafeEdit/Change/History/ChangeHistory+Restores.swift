import CorosyncConf
import CorosyncStore

/// What a restore has undone; the journal does not record that, so the contents have to show it.
extension ChangeHistory {
  /// A change that a restore has undone.
  struct Undone {
    let change: ChangesOfOneCommand

    /// True if the restore has undone the changes after it too.
    let includesLater: Bool
  }

  /// Returns nil unless the change is a restore, and the history has what it has undone.
  func undone(by restore: ChangesOfOneCommand) -> Undone? {
    undone(by: restore, among: standingChanges(before: restore))
  }

  /// Returns the warning that undoing a restore redoes a change; nil if it does not.
  package func warningOfRedo(byUndoing restore: ChangesOfOneCommand) -> ShownPlan.Warning? {
    let originals = standingChanges(before: restore).filter { !$0.isRestore }
    guard let redone = undone(by: restore, among: originals) else { return nil }
    let subject =
      "change \(name(of: redone.change))\(redone.includesLater ? " and later ones" : "")"
    let message = "this redoes \(subject), which change \(name(of: restore)) has undone"
    guard let before = change(before: redone.change, among: originals) else {
      let hint = "  to see how far back the history goes: \(here: "corosync-edit history")"
      return ShownPlan.Warning(message, details: [hint])
    }
    let command: ShellCommand = "corosync-edit restore \(name(of: before))"
    return ShownPlan.Warning(message, details: ["  to go further back instead: \(here: command)"])
  }

  /// Returns the change that has made the content from which another one started.
  ///
  /// Nil if there is none that can be undone.
  private func change(before next: ChangesOfOneCommand, among all: [ChangesOfOneCommand])
    -> ChangesOfOneCommand?
  {
    let earlier = all.filter { $0.first.id < next.first.id }
    let start = next.contents(in: journal)?.old.unversionedBytes
    // After an edit by hand, no change has made exactly that content.
    let maker = earlier.first { $0.contents(in: journal)?.new.unversionedBytes == start }
    guard let change = maker ?? earlier.first else { return nil }
    return change.lacksFirstStep || change.renewsKey(in: journal) ? nil : change
  }

  /// Returns the changes before another one that were left in place, the newest first.
  private func standingChanges(before change: ChangesOfOneCommand) -> [ChangesOfOneCommand] {
    changes.filter { earlier in
      let isRollback = earlier.first.change.undoes != nil
      return earlier.first.id < change.first.id && !isRollback && earlier.stands(in: journal)
    }
  }

  private func undone(by restore: ChangesOfOneCommand, among earlier: [ChangesOfOneCommand])
    -> Undone?
  {
    guard restore.isRestore, let (replaced, restored) = restore.contents(in: journal) else {
      return nil
    }
    let words = restore.command.split(separator: " ").map { String($0) }
    let isOfOneChange = words.contains("--only-this")
    // Several changes can have started from the same content; one that the user has named counts.
    let named = earlier.filter { words.contains(name(of: $0)) || words.contains("\($0.first.id)") }
    let undoneKeys = Self.newValues(from: restored, to: replaced)
    let restoredBytes = restored.unversionedBytes
    for change in named + earlier {
      guard let (old, new) = change.contents(in: journal) else { continue }
      if isOfOneChange {
        guard !undoneKeys.isEmpty, Self.newValues(from: old, to: new) == undoneKeys else {
          continue
        }
        return Undone(change: change, includesLater: false)
      }
      guard old.unversionedBytes == restoredBytes else { continue }
      return Undone(
        change: change, includesLater: new.unversionedBytes != replaced.unversionedBytes)
    }
    return nil
  }

  /// Returns the new value of each changed key; nil for a key that was removed.
  private static func newValues(from old: Document, to new: Document) -> [String: CmapValue?] {
    let changes = Configuration(old).changes(to: Configuration(new))
    return Dictionary(changes.map { ($0.name, $0.new) }) { first, _ in first }
  }
}
