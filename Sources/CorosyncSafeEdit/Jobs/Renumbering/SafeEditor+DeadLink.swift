package import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Returns the move that brings the nodes back together, if a new link was refused because the
  /// only one is dead; nil if the move would be refused too.
  ///
  /// `move` returns the move of a link to the addresses that the new one was to get.
  package func move(insteadOfAddition edit: PreparedEdit, _ move: (LinkNumber) -> MoveLink)
    -> MoveLink?
  {
    let lacksMembers = edit.objections.preflight.contains { $0.check == .members }
    guard lacksMembers, edit.live.links.count == 1, let link = edit.live.links.first else {
      return nil
    }
    var options = options
    options.isDryRun = true
    options.checks.forcedByCaller = []
    options.confirmWithin = nil
    let trial = context.forNewChange(as: .command, options: options)
      .with(observer: SilentObserver())
    let move = move(link)
    let outcome = try? SafeEditor(trial).apply(move, allowing: .steps)
    return outcome?.isSuccess == true ? move : nil
  }
}
