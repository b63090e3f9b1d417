import CorosyncConf
import CorosyncStore

/// The judges of the changes and series that are on record.
extension ReadsLocalNode {
  /// Returns the judge of a change of all nodes.
  ///
  /// If it is a step that waits for `confirm`, the earlier steps of its series are rolled back too.
  func rollbackJudge(of entry: JournalEntry) throws(StoreError) -> RollbackJudge {
    var contents = [try store.journal.content(.rollback, of: entry)]
    if entry.hasWaitedForConfirmation, let step = entry.change.seriesStep, !step.isUndone {
      let open = try store.journal.openSeries(of: store.file.realPath)
      if let series = open.first(where: { $0.plan.purpose == step.purpose }) {
        contents += series.plan.contents(before: step.number - 1)
      }
    }
    return RollbackJudge(
      localNode: localNode, live: configuration(try store.journal.content(.new, of: entry)),
      contents: contents.map(configuration), formerMembers: entry.nodes,
      isVerified: entry.hasWaitedForConfirmation)
  }

  /// Returns the harm of undoing the steps that the file has of a series.
  func harm(ofUndoing series: ChangeSeries) throws(SafeEditError) -> RollbackHarm {
    let live = try liveConfiguration()
    guard let state = try clusterState(),
      let position = ContentPosition(of: live.document, in: series.plan.contents)?.index
    else { return RollbackHarm() }
    let contents = series.plan.contents(before: position).map(configuration)
    return RollbackJudge(localNode: localNode, live: live, contents: contents).harm(in: state)
  }
}

extension ChangeSeries.Plan {
  /// Returns the contents that undoing some steps loads, in that order.
  fileprivate func contents(before position: Int) -> [[UInt8]] {
    contents.prefix(max(position, 0)).reversed()
  }
}

extension UsesEditContext {
  /// Throws if one of the contents on the way back from a series would do harm.
  ///
  /// All of them are judged at once, because a rollback that is refused halfway has already given up
  /// links or votes.
  func refuseHarm(ofUndoing series: ChangeSeries) throws(SafeEditError) {
    var harm = try harm(ofUndoing: series)
    let state = try clusterState()
    if let (others, _) = try context.members.connect(in: state, besides: state?.localNode) {
      harm = RollbackHarm(merging: [harm, others.rollbackHarm(timedBy: clock)])
      options.reach?.keep(others)
    }
    try harm.refuse(unlessForced: perChange.forced)
  }
}
