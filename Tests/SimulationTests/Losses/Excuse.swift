/// A reason for which a change or its rollback may cost a member or quorum.
///
/// A killed command, lost ssh, Ctrl-C and a deadline are none. Neither is an earlier failure that
/// the cluster has survived.
enum Excuse: String, CaseIterable {
  /// It excuses the node's own absence and a quorum that needed its vote, but no split of the others.
  case failedMachine = "a machine or daemon failed"
  case refusedOrLate = "a daemon refused the file, or loaded it late"
  case noLink = "none of the links that two nodes ran works"
  case lateNetworkFailure = "a network failed after the last check"
  case harmfulContent = "the new content itself disconnects nodes"
  case announced = "the plan announced the loss"
  case slowWriter = "a member had not written when the barrier's time was over"
  case foreignReload = "somebody else reloaded while the files differed"
  case reloadInFlight = "a node rolled back while the forward reload was in flight"

  // The limits of holding a harmful rollback.
  case lateFailure = "something failed in the last seconds before the rollback"

  // These hold only for a change that is not verified.
  case failureBeforeLoad = "a node failed before it had loaded the new file"
  case lossWithoutChange = "quorum would have been lost without the change too"
  case begunWithoutQuorum = "a node without quorum began the rollback"
  case isolatedBoot = "a booting node reached nobody"
  case splitBrain = "the absent nodes could gain quorum by their own rollback"
  case addedNode = "the rollback removed a node that the change had added"
}
