import CorosyncConf
import CorosyncStore
import FoundationEssentials
import Glibc

extension SafeEditor {
  /// The command of the move of renumbered nodes that is on record here; nil if there is none.
  package var unfinishedMove: String? { recordOfMove?.record.command }

  /// Finishes the ``unfinishedMove`` without a question; returns nil if there is none.
  package func finishMove() throws(SafeEditError) -> FileOutcome? {
    // A member may still be making a step for the command that was killed.
    try inTurn { editor throws(SafeEditError) in try editor.finishMoveNow() }
  }

  private func finishMoveNow() throws(SafeEditError) -> FileOutcome? {
    guard let (record, move) = recordOfMove else { return nil }
    var options = options
    options.checks.add(encodedNames: record.forced)
    options.checks.alreadyChecked = .all
    // The user has agreed to the move in the command that was interrupted.
    let confirmed = ConfirmedObserver(base: observer, showsPlans: true) { observer.goOn(with: $0) }
    let context = context.forNewChange(as: .command, options: options).with(observer: confirmed)
    let request = EditRequest(
      .candidate(Array(move.wanted), base: nil), command: record.command, user: geteuid())
    // Without a member, the user has agreed to a restart of all nodes.
    let methods: ChangeMethods = move.member == nil ? [.steps, .restart] : .steps
    let reader = RenumberingReader(context: context, request: request, methods: methods)
    guard let machines = try reader.read() else {
      throw .impossible(
        "\"\(escaped(record.command))\" can't be finished, because the cluster runs another file",
        instead: "give it up: \(here: Cause.repair)")
    }
    return try RenumberingRoute(machines: machines, methods: methods).run().file
  }

  private var recordOfMove: (record: JobRecord, move: RepairRecord.Move)? {
    guard isOfDaemon,
      let record = try? jobFolder.record(), let move = record.repair?.move
    else { return nil }
    return (record, move)
  }
}
