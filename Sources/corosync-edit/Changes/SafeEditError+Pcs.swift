import CorosyncConf
import CorosyncSafeEdit

extension SafeEditError {
  /// The way to make a change with pcsd in place of ssh; empty if there is none.
  var adviceWithPcs: [String] {
    guard case .unreachable(let nodes, let edit) = self, !nodes.contains(where: \.isReached),
      edit.suitsPcsSync, Invocation.machine.runsPcsd
    else { return [] }
    let distribution = ShellCommand(inOrder: [PcsCommand.sync, "corosync-edit reload"])
    return [
      hintLine(
        "or go through pcsd, which has no rollback: repeat this with --no-reload, then run: "
          + "\(here: distribution)")
    ]
  }
}
