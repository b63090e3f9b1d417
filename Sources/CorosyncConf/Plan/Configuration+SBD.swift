extension Configuration {
  /// The command that restarts corosync and sbd on all nodes, without a reset by diskless SBD.
  ///
  /// sbd resets the nodes that lose quorum, or their `two_node` peer, during a rolling restart.
  var commandToRestartUnderSBD: ShellCommand {
    let losers = Restart.losers(among: nodes, from: self, to: self, cluster: nil)
    let isRollingSafe = losers.isEmpty && quorum.twoNode?.value != true
    return isRollingSafe ? "corosync-edit restart" : "corosync-edit restart --all"
  }
}
