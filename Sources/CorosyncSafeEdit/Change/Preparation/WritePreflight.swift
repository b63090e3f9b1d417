import CorosyncConf

/// The checks of this node before any content is written: by a command, a job or a series.
///
/// Add a check that must hold for all of them to ``check(_:)``. ``Commit`` calls that before it
/// hands out the files to write.
struct WritePreflight {
  private let leavesOthers: Bool

  /// True if `/etc/pve` stays read-only on this node although corosync has quorum.
  private let isPmxcfsStuck: Bool

  /// Waits until this node's file is up to date, so an attempt calls this before it reads the file.
  static func awaitingFile(in context: EditContext) -> WritePreflight {
    WritePreflight(
      leavesOthers: context.options.leavesOthers, isPmxcfsStuck: !context.awaitOwnPmxcfs())
  }

  /// Throws if the change must not be written now.
  func check(_ edit: PreparedEdit) throws(SafeEditError) {
    try Self.refuseToCutOff(edit, leavingOthers: leavesOthers)
    // The write would fail too, but the store can't tell this fault from a loss of quorum.
    if isPmxcfsStuck { throw .objected([.pmxcfsNotJoined]) }
  }

  /// Throws if a change removes a running node that no nodelist can keep out.
  ///
  /// With multicast it stays a member with the old file, so neither the change nor its rollback could
  /// be verified.
  static func refuseToDropMulticastMember(_ edit: PreparedEdit) throws(SafeEditError) {
    let dropsMember = edit.plan.hazards.contains { $0.id == .memberRemoved }
    guard dropsMember, edit.live.totem.transport == .udp, let state = edit.state else { return }
    let dropped = edit.live.nodes(in: state.joinedIDs.subtracting(edit.candidate.nodeIDs))
    throw .impossible(
      "corosync is still running on \(list(dropped.map { escaped($0.label) })); with transport udp, "
        + "a removed node stays a member",
      instead: "stop corosync there first, then remove it; \"node remove --stop\" does both")
  }

  /// Throws if only this node would make a change that all nodes must make at the same time.
  static func refuseToCutOff(_ edit: PreparedEdit, leavingOthers: Bool) throws(SafeEditError) {
    if leavingOthers, edit.changesEncryptionOfMembers {
      throw .impossible(
        "encryption can't be changed on one node alone: it would be cut off from the others",
        instead: "change it on all nodes at once, without --here")
    }
  }
}
