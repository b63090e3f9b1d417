extension Configuration {
  /// The command that restarts corosync and sbd on all nodes, without a reset by diskless SBD.
  var commandToRestartUnderSBD: ShellCommand {
    isRollingRestartSafeUnderSBD ? "corosync-edit restart" : "corosync-edit restart --all"
  }

  /// Returns a command that changes the tie breaker, with the restart that brings it into effect.
  func restartingUnderSBD(_ change: ShellCommand) -> ShellCommand {
    if isRollingRestartSafeUnderSBD { return change.appending(["--restart"]) }
    let withoutRestart = change.forcing([Hazard.ID.tieBreakerPending])
    return ShellCommand(inOrder: [withoutRestart, commandToRestartUnderSBD])
  }

  /// sbd resets the nodes that lose quorum, or their `two_node` peer, during a rolling restart.
  private var isRollingRestartSafeUnderSBD: Bool {
    let losers = RollingRestartQuorum(from: self, to: self, reloadsFirst: false, seen: nil)
      .losers(in: nodes.map(QuorumSettings.id))
    return losers.isEmpty && quorum.twoNode?.value != true
  }
}
