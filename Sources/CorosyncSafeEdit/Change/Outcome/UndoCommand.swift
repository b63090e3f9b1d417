import CorosyncConf
import CorosyncStore

/// The command that undoes the latest change, which depends on how far that change has come.
package enum UndoCommand: Equatable, Sendable {
  /// The change is waiting for confirmation.
  case rollback
  /// A job or a change in steps is unfinished.
  case recoverBack
  /// A single change is unfinished, and has to be settled first.
  case recover
  /// The change is finished.
  case restore
  /// The change has made a node of Proxmox VE stand alone.
  case rejoin(SeparatedNode)

  /// The command with its purpose, as one clause.
  package var advice: String {
    switch self {
    case .rollback: "to roll back the unconfirmed change: \(here: "corosync-edit rollback")"
    case .recoverBack:
      "to roll back the unfinished change: \(here: "corosync-edit recover --back")"
    case .recover:
      "to complete or roll back the unfinished change: \(here: "corosync-edit recover")"
    case .restore: "to undo the last change: \(here: "corosync-edit restore last")"
    case .rejoin(let node): Self.text(of: node.objection(isForcible: false))
    }
  }

  private static func text(of objection: Objection) -> String {
    "\(objection); \(objection.advice)"
  }
}

extension SafeEditor {
  /// Returns the command that undoes the latest change; nil if there is nothing to undo.
  package func undoCommand() throws(SafeEditError) -> UndoCommand? {
    // A job confirms its own changes, and refuses "rollback".
    if try unfinishedJob() != nil { return .recoverBack }
    if try unconfirmedEntry() != nil { return .rollback }
    if try !openSeries().isEmpty { return .recoverBack }
    if try !rethrowing(store.openEntries()).isEmpty { return .recover }
    // "restore last" skips a change that was rolled back, and would undo the one before.
    let last = try rethrowing(ChangesOfOneCommand.all(in: store)).last
    guard let last, last.stands(in: store.journal) else { return nil }
    if let node = try rethrowing(SeparatedNode(by: last, in: store)) { return .rejoin(node) }
    return .restore
  }
}
