import CorosyncConf
package import CorosyncStore

/// The plans for work that has begun, as `recover` and `rollback` show them.
extension ReadsLocalNode {
  /// `position` is the number of steps that the file has; nil if somebody else has changed it.
  func planToResume(_ series: ChangeSeries, at position: Int?, going direction: SeriesDirection)
    -> ShownPlan
  {
    let cause = "\"\(escaped(series.plan.purpose))\" was left unfinished"
    var plan = ShownPlan()
    if let position { plan = stepsPlan(of: series.plan, from: position, going: direction) }
    plan.causes = [plan.steps.list.isEmpty ? "\(cause); only its record is closed" : cause]
    return plan
  }

  /// Returns the plan for single changes that were interrupted.
  func planToRecover(_ changes: [JournalEntry], going direction: SeriesDirection) -> ShownPlan {
    let otherwise = direction == .stay ? "closed" : "rolled back"
    var plan = ShownPlan()
    plan.causes = changes.map {
      "change \($0.id) is not finished; it is verified, or else \(otherwise)"
    }
    return plan
  }

  /// Returns the plan to roll back a change that waits for a confirmation.
  ///
  /// Records that can't be read only leave their part out, since nothing must stop a rollback.
  func planToRollBack(_ entry: JournalEntry) -> ShownPlan {
    var plan = ShownPlan()
    let step = entry.change.seriesStep
    let open = (try? store.journal.openSeries(of: store.file.realPath)) ?? []
    if let series = open.first(where: { $0.plan.purpose == step?.purpose }) {
      plan = stepsPlan(of: series.plan, from: series.plan.stepToConfirm, going: .back)
    } else if let new = try? store.journal.newBytes(of: entry.id),
      let old = try? store.journal.oldBytes(of: entry.id)
    {
      plan = reloadPlan(from: new, to: old, in: stateNow())
      plan.configVersion = entry.change.rollbackVersion.flatMap { UInt64($0) }
    }
    let command = step?.purpose ?? entry.change.command
    let name = store.name(ofChange: entry.id)
    plan.causes = ["change \(name) is waiting for confirmation: \(escaped(command))"]
    return plan
  }

  private func stepsPlan(
    of series: ChangeSeries.Plan, from position: Int, going direction: SeriesDirection
  ) -> ShownPlan {
    let goal =
      switch direction {
      case .onward: series.titles.count
      case .back: 0
      case .stay: position
      }
    var plan = ShownPlan()
    if goal != position {
      let state = stateNow()
      plan = reloadPlan(from: series.contents[position], to: series.contents[goal], in: state)
      // Members may have left since the steps were planned.
      let way = stride(from: position, through: goal, by: goal < position ? -1 : 1)
      plan.warn(
        QuorumDip.warnings(through: way.map { configuration(series.contents[$0]) }, in: state))
    }
    if direction == .onward, let first = series.contents.first, let last = series.contents.last {
      plan.afterwards = tasks(afterChanging: configuration(first), to: configuration(last))
    }
    plan.steps = ShownPlan.Steps(
      series.titles, .verified, doneIndices: Set(0..<position), going: direction)
    return plan
  }

  /// Returns the daemon's state; nil if it does not answer at once.
  private func stateNow() -> ClusterState? { try? cluster?.state(within: .seconds(1)) }

  private func reloadPlan(from old: [UInt8], to new: [UInt8], in state: ClusterState?) -> ShownPlan
  {
    let current = configuration(old)
    let nodes = current.labels(of: state?.joinedIDs ?? current.nodeIDs)
    var plan = ShownPlan()
    plan.heading = ShownPlan.heading(on: nodes)
    plan.changes = current.describedChanges(to: configuration(new))
    plan.daemons = SystemService.corosync.effects(.reload, on: nodes)
    return plan
  }
}

extension SafeEditor {
  /// Returns the plan of ``decide(_:)`` with `back`, for the change that waits.
  package func rollbackPlan(for entry: JournalEntry) -> ShownPlan { planToRollBack(entry) }
}
