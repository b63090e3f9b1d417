import CorosyncConf
import CorosyncStore
import FoundationEssentials
import Glibc

extension SafeEditor {
  /// The command of the move of renumbered nodes that is on record here; nil if there is none.
  package var unfinishedMove: String? { recordOfMove?.record.command }

  /// Finishes the ``unfinishedMove`` without a question; returns nil if there is none.
  package func finishMove() throws(SafeEditError) -> FileOutcome? {
    guard let (record, move) = recordOfMove else { return nil }
    var options = options
    options.forced.formUnion(record.forced)
    let context = context.with(options: options, observer: ConfirmedObserver(base: observer))
    let request = EditRequest(
      .candidate(Array(move.wanted), base: nil), command: record.command, user: geteuid())
    // Without a member, the user has agreed to a restart of all nodes.
    let methods: ChangeMethods = move.member == nil ? [.steps, .restart] : .steps
    let reader = RenumberingReader(context: context, request: request, methods: methods)
    guard let renumbering = try reader.read() else {
      throw .impossible(
        "\"\(escaped(record.command))\" can't be finished, because the cluster runs another file",
        instead: "give it up: \(here: Cause.repair)")
    }
    return try PlanRunner(request, allowing: methods, context).run(renumbering).file
  }

  private var recordOfMove: (record: JobRecord, move: RepairRecord.Move)? {
    guard isOfDaemon,
      let record = try? jobFolder.record(), let move = record.repair?.move
    else { return nil }
    return (record, move)
  }
}

/// The observer of a change to which the user has agreed in an earlier command.
private struct ConfirmedObserver: EditObserver {
  let base: any EditObserver

  var interruption: String? { base.interruption }

  func confirm(_ edit: PreparedEdit) -> Bool { true }
  func confirm(_ migration: PreparedMigration) -> Bool { true }
  func goOn(with step: SeriesStep) -> Bool { base.goOn(with: step) }
  func willWrite() { base.willWrite() }
  func report(_ event: EditEvent) { base.report(event) }
}
