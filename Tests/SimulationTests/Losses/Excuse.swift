/// A reason for which a change or its rollback may cost a member or quorum.
///
/// A killed command, lost ssh, Ctrl-C and a deadline are none. Neither is an earlier failure that
/// the cluster has survived, or that showed before the user answered a question, even if it is a dead
/// path that the acting node can't see. The comment of each case says when the ``LossJudge`` accepts it.
enum Excuse: String, CaseIterable {
  /// One of the two nodes is down, or was not back yet when the reload was requested.
  ///
  /// It excuses the node's own absence and a quorum that needed its vote, but no split of the
  /// others, and no quorum that a later reload or stop ends.
  case failedMachine = "a machine or daemon failed"

  /// All files were equal at the reload, and one of the two nodes has not loaded its own; or the
  /// members ran different files when the rollback began.
  case refusedOrLate = "a daemon refused the file, or loaded it late"

  /// A fault has cut the nodes off, and no reload.
  case noLink = "none of the links that two nodes ran works"

  /// All files were equal at the reload, and the failure began after the nodes were asked to check
  /// that file.
  case lateNetworkFailure = "a network failed after the last check"

  /// All files were equal at the reload, and have the ``Harm``.
  case harmfulContent = "the new content itself disconnects nodes"

  /// The title of the current step stops, restarts or removes that node; a warning has named this
  /// loss of quorum; or the user has accepted it with `--force`.
  case announced = "the plan announced the loss"

  /// The first member wrote 10 seconds ago, or 2 without quorum. In the last 5 seconds, each member
  /// with an older file has had a failed or slow disk, no answer from corosync, or no running agent
  /// or guard.
  case slowWriter = "a member had not written when the barrier's time was over"

  /// The reload came from a fault or from pmxcfs.
  case foreignReload = "somebody else reloaded while the files differed"

  /// A file was replaced during the reload, or too shortly before it for the signal to arrive.
  case reloadInFlight = "a node rolled back while the forward reload was in flight"

  // The limits of holding a harmful rollback. They are judged at the moment when the first member
  // wrote the rollback file.

  /// corosync noticed the failure at most 5 seconds earlier, or while a disk or program was
  /// stalled. The rollback had another cause, such as the deadline.
  case lateFailure = "something failed in the last seconds before the rollback"

  // These hold only for a change that this member did not know to be verified.

  /// An absent node took part in the change, and has never run its file.
  case failureBeforeLoad = "a node failed before it had loaded the new file"

  /// The rollback began before all nodes were known to have loaded the file. Daemons that a job has
  /// stopped count as running.
  case lossWithoutChange = "quorum would have been lost without the change too"

  /// That node was not booting.
  case begunWithoutQuorum = "a node without quorum began the rollback"

  /// ssh led from that node to no quorate node.
  case isolatedBoot = "a booting node reached nobody"

  /// The absent nodes have a majority with the rollback file and the device, but not with the new
  /// file.
  case splitBrain = "the absent nodes could gain quorum by their own rollback"

  /// The other members' files were equal, and they keep their quorum.
  case addedNode = "the rollback removed a node that the change had added"
}
