import CorosyncConf
import CorosyncStore

/// The choice of the files through which a change reaches the nodes of Proxmox VE.
///
/// Usually these are their own copies, as ``FilesOfAllNodes``: no node gets its file late, and each
/// can go back without quorum. ``SharedFileUpdate`` follows. If that is not possible, the shared
/// file is replaced as ``OneFile``, and pmxcfs copies it.
struct ProxmoxFileChoice: UsesEditContext {
  let context: EditContext
  let mode: PerChangeOptions

  /// The overridden checks after which the shared file could not follow the copies.
  private static let needSharedFile: Set = ["quorum-lost", "config-version-shadowed"]

  /// Returns the context for the change, and the promise that it can't keep if it lacks the copies.
  ///
  /// Throws if the change needs that promise. Other kinds of clusters keep their context.
  func choose() throws(SafeEditError) -> (context: EditContext, caveats: [String]) {
    guard store.backend.distributes, !options.isDryRun, let obstacle = try obstacle() else {
      return (context, [])
    }
    // A job overrides checks because it changes all nodes at the same time.
    guard mode.confirmWithin == nil, options.job == nil, !mode.needsOwnCopies else {
      throw .impossible(
        "the nodes could not undo this change by themselves: \(obstacle)",
        instead: "correct that first; to see all nodes: \(here: "corosync-edit verify")")
    }
    // The copies also differ from the shared file during a step of somebody's series.
    try SeriesRecordKeeper(context: context).refuseDuringOtherSeries(than: mode.series, on: [])
    var options = options
    options.changesOwnCopies = false
    let caveat = "if this change costs the quorum, it can't be rolled back: \(obstacle)"
    return (context.with(options: options), [caveat])
  }

  /// Returns the reason why the copies can't be changed, as one clause; nil if nothing is in the way.
  private func obstacle() throws(SafeEditError) -> String? {
    let state = try clusterState()
    guard let (group, missing) = try OtherMemberReader(context: context).connect(in: state)
    else { return nil }
    if let node = missing.first {
      // A node whose corosync has just died counts as a member for some more seconds. After these,
      // the checks of the change name it.
      let hasLeft = node.isReached && hasLostMember(since: state)
      return hasLeft ? nil : node.description
    }
    let views = try OpenChangeWait(context: context).states(of: group)
    options.reach?.keep(group)
    if let name = mode.forced.intersection(Self.needSharedFile).min() {
      return "the check \(name) is overridden"
    }
    let live = try liveConfiguration()
    guard ProxmoxVersion(firstIn: live.document.bytes)?.value == live.configVersion else {
      return "Proxmox VE reads another config_version in the file than corosync"
    }
    return zip(group, views).first { !$1.file.elementsEqual(live.document.bytes) }
      .map { node, _ in "the own copy of \(escaped(node.label)) is not the shared file" }
  }

  /// Waits for at most ten seconds until a member has left; returns true if one has.
  private func hasLostMember(since state: ClusterState?) -> Bool {
    let members = state?.joinedIDs ?? []
    return (try? cluster?.wait(within: .seconds(10)) { !members.isSubset(of: $0.joinedIDs) })
      == true
  }
}
