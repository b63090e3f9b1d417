extension Configuration {
  /// The command that restarts corosync and sbd on all nodes, without a reset by diskless SBD.
  ///
  /// sbd resets the nodes that lose quorum, or their `two_node` peer, during a rolling restart.
  var commandToRestartUnderSBD: ShellCommand {
    let losers = RollingRestartQuorum(from: self, to: self, reloadsFirst: false, seen: nil)
      .losers(in: nodes.map(QuorumSettings.id))
    let isRollingSafe = losers.isEmpty && quorum.twoNode?.value != true
    return isRollingSafe ? "corosync-edit restart" : "corosync-edit restart --all"
  }
}
