/// The ``LossJudge``'s verdicts on lost members.
extension World.State {
  /// Judges the members that a node is about to lose, because a membership of `group` is formed.
  mutating func judgeMembers(of node: Int, becoming group: Set<Int>) {
    for other in nodes[node].corosync.members.subtracting(group).sorted() {
      let pair: LossJudge.Pair = [node, other]
      switch losses.causes[pair] {
      // The stop itself was judged.
      case .excused(.announced): break
      case .excused(let excuse):
        record(excuse, "\(names(pair)) are split")
        losses.lastFailure = now
      case .reload(let number): record(excuse(for: number, pair), "\(names(pair)) are split")
      // They hear each other, so one of them can't hear a third node, and that pair is judged.
      case nil: break
      }
    }
  }

  /// Returns the excuse for a split that a reload has begun; nil if there is none.
  private func excuse(for number: Int, _ pair: LossJudge.Pair) -> Excuse? {
    let reload = losses.reloads[number]
    guard reload.files == .equal, reload.unlisted.isDisjoint(with: pair) else {
      return excuseForContent(of: number, pair)
    }
    let loaded = pair.compactMap { reload.loaded[$0] }
    if loaded.count < pair.count { return .refusedOrLate }
    guard Set(loaded).count > 1 else { return excuseForContent(of: number, pair) }
    return reload.isForeign ? .foreignReload : .reloadInFlight
  }

  /// Returns the excuse for the files of a reload, which disconnect two nodes; nil if there is none.
  func excuseForContent(of number: Int, _ pair: LossJudge.Pair) -> Excuse? {
    let reload = losses.reloads[number]
    if reload.isForced { return .announced }
    switch reload.files {
    case .different(let excuse): return excuse
    case .differentWithoutExcuse:
      // The node has come back while the reload was on its way, so its absence goes on.
      guard reload.reunited.contains(pair) else { return nil }
      return pair.contains { nodes[$0].corosync.start > 1 } ? .failedMachine : .noLink
    case .equal: break
    }
    let removed = reload.unlisted.intersection(pair)
    if !removed.isEmpty {
      if removed.isSubset(of: reload.announcedRemovals) { return .announced }
      return reload.write.flatMap { $0.isRollback && !$0.isOfVerifiedChange ? .addedNode : nil }
    }
    let lines = reload.loaded.values.compactMap { load($0.file)?.lines }
    if let harm, lines.contains(where: { $0.contains(harm.line) }) { return .harmfulContent }
    return excuseForWriting(reload)
  }
}
