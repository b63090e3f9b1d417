import CorosyncConf
import CorosyncStore
import SystemPackage

/// The records of series of changes, on this node and on the others.
struct SeriesRecordKeeper: ReadsLocalNode {
  let localNode: LocalNode
  let members: OtherMemberReader
  let observer: any EditObserver
  let lockLimit: Duration
  let isDryRun: Bool

  /// Returns the unfinished series of the file; closes those that are over, and moves damaged ones away.
  func open() throws(SafeEditError) -> [ChangeSeries] {
    if !isDryRun { try rethrowing(setDamagedSeriesAside()) }
    var open: [ChangeSeries] = []
    for series in try rethrowing(store.journal.openSeries(of: store.file.realPath)) {
      if try !isOver(series) {
        open.append(series)
      } else if !isDryRun {
        try rethrowing(forget(series))
      }
    }
    return open
  }

  /// True if nothing of a series is left to do, even if this node was not told that it ended.
  ///
  /// A series that another node started matters here only if some of its steps are in this node's
  /// file.
  private func isOver(_ series: ChangeSeries) throws(SafeEditError) -> Bool {
    if try keepsTemporaryPings(series) {
      return try !rethrowing(store.journal.isHeldByLivingProcess(series))
    }
    let position = try position(in: series)
    let hasAllSteps = position == series.plan.titles.count
    // On Proxmox VE all nodes share the record, so only a verified last step ends a series.
    if store.backend.distributes {
      guard hasAllSteps, hasVerified(series) else { return false }
    }
    if hasAllSteps {
      // The last step must be closed, and the program of the series must have ended.
      guard try rethrowing(store.openEntries()).isEmpty else { return false }
      return try !rethrowing(store.journal.isHeldByLivingProcess(series))
    }
    guard let starter = series.process.node else { return false }
    let startedElsewhere = starter != store.journal.process.node
    let hasNoStepHere = position == nil || position == 0
    return startedElsewhere && hasNoStepHere
  }

  /// True if a series was confirmed without offline nodes, and so does without its last step.
  ///
  /// After another change, those nodes could not rejoin with the confirmed file.
  func keepsTemporaryPings(_ series: ChangeSeries) throws(SafeEditError) -> Bool {
    let lastStep = try rethrowing(store.entries()).first { entry in
      entry.change.seriesStep?.purpose == series.plan.purpose && entry.id.time >= series.id.time
    }
    guard let lastStep, store.journal.wasConfirmedByForce(lastStep.id) else { return false }
    return series.plan.stepToConfirm < series.plan.titles.count
  }

  /// True if this node's last change is the last step of a series, and all nodes have verified it.
  ///
  /// A shared file alone does not show that, because another node may still roll the step back.
  private func hasVerified(_ series: ChangeSeries) -> Bool {
    guard let entry = try? store.entries().first, entry.isOfAllNodes, entry.stage == .verified,
      let bytes = try? store.journal.newBytes(of: entry.id)
    else { return false }
    let position = ContentPosition(of: document(bytes), in: series.plan.contents)
    return position?.index == series.plan.titles.count
  }

  /// Closes the record of a series, unless a program is working on the series or the file.
  private func forget(_ series: ChangeSeries) throws(StoreError) {
    let lock = try store.lock(waiting: lockLimit)
    defer { lock.release() }
    guard try store.openEntries().isEmpty, let held = try store.journal.hold(series) else { return }
    try store.journal.end(held, under: lock)
  }

  private func setDamagedSeriesAside() throws(StoreError) {
    guard try !store.journal.damagedSeries().isEmpty else { return }
    let lock = try store.lock(waiting: lockLimit)
    defer { lock.release() }
    for damaged in try store.journal.damagedSeries() {
      guard let place = try store.journal.setAside(damaged, under: lock) else { continue }
      observer.report(.setAside(damaged, at: place.string))
    }
  }

  /// Returns the number of steps that the file contains; nil if it has none of the series' contents.
  func position(in series: ChangeSeries) throws(SafeEditError) -> Int? {
    let live = document(try rethrowing(store.read()).bytes)
    return ContentPosition(of: live, in: series.plan.contents)?.index
  }

  /// Records a new series; throws if the file no longer has the content of `snapshot`.
  func begin(
    _ plan: ChangeSeries.Plan, from snapshot: Snapshot
  ) throws(SafeEditError) -> HeldSeries {
    let lock = try rethrowing(store.lock(waiting: lockLimit))
    defer { lock.release() }
    let now = try rethrowing(store.read())
    guard now.bytes == snapshot.bytes else { throw .store(.changedMeanwhile(now: now)) }
    return try rethrowing(store.journal.begin(plan, of: store.file.realPath, under: lock))
  }

  /// Closes the record of a series; a failure is only a warning, because the steps are done.
  func close(_ held: HeldSeries) -> [String] {
    do {
      try removeRecord(held)
      endOnOtherNodes(held.series)
      return []
    } catch {
      return ["the record of the steps could not be removed: \(error)"]
    }
  }

  /// Closes the record of a series that does not go on.
  func end(
    _ held: HeldSeries, at position: Int, _ ending: SeriesOutcome.Ending
  ) throws(SafeEditError) -> SeriesOutcome {
    try rethrowing(removeRecord(held))
    let unreached = endOnOtherNodes(held.series)
    return SeriesOutcome(
      held.series.plan, at: position, ending, of: localNode,
      warnings: unreached.map {
        "\($0) may still have a record of the steps; when ssh reaches it again, "
          + CommandPlace(name: $0, shell: nil).advice(toRun: "corosync-edit recover --keep")
      })
  }

  /// Makes the other nodes close the record of a series; returns the names of those that did not.
  @discardableResult
  private func endOnOtherNodes(_ series: ChangeSeries) -> [String] {
    // On Proxmox VE all nodes see one record.
    guard !store.backend.distributes, let state = try? clusterState(),
      let (group, missing) = try? members.connect(in: state, besides: state.localNode)
    else { return [] }
    let answers = group.ask(EndSeries(id: series.id.description), within: .seconds(20))
    let unreached = answers.filter { !$0.answer.isDone }
    return (unreached.map(\.node.label) + missing.map(\.label)).map { escaped($0) }
  }

  private func removeRecord(_ held: HeldSeries) throws(StoreError) {
    let lock = try store.lock(waiting: lockLimit)
    defer { lock.release() }
    try store.journal.end(held, under: lock)
  }

  /// Throws if a series of changes is unfinished.
  func refuseDuringSeries() throws(SafeEditError) {
    if let series = try open().first { throw try refusal(for: series) }
  }

  /// Throws if a node has an unfinished series other than `own`, to which the change belongs.
  ///
  /// Such a series may have begun since ``refuseDuringSeries()``, or while this node was not a
  /// member. On Proxmox VE all nodes see one record; otherwise each of the `nodes` reports its own.
  func refuseDuringOtherSeries(
    than own: ChangeSeries?, on nodes: [(NodeConnection, NodeFileAndOpenChanges)]
  ) throws(SafeEditError) {
    if store.backend.distributes {
      // A change that is a step of a series can only find its own record there.
      if own == nil { try refuseDuringSeries() }
      return
    }
    for (node, view) in nodes {
      guard let open = view.series, open.id != own?.id.description else { continue }
      let recover = CommandPlace(name: node.label, shell: node.shell).advice(
        toRun: "corosync-edit recover")
      let advice = open.isHeld ? "it is in progress there" : "to finish it, \(recover)"
      throw .nodeRefused(
        node.label, reason: "\"\(escaped(open.purpose))\" is not finished; \(advice)")
    }
  }

  /// Returns the error with which an unfinished series blocks other changes.
  func refusal(for series: ChangeSeries) throws(SafeEditError) -> SafeEditError {
    if try rethrowing(store.journal.isHeldByLivingProcess(series)) { return .seriesBusy(series) }
    // For the user, a change with temporary ping timers is a single one, which has not stopped.
    if let entry = try rethrowing(store.openEntries()).first,
      let seconds = entry.secondsToConfirm(at: clock.now()), seconds > 0,
      series.plan.isWithinTemporaryPings
    {
      return .awaitsConfirmation(entry.id.description, secondsLeft: seconds)
    }
    if let node = try nodeAtWork(on: series) { return .seriesElsewhere(series, node: node) }
    return .unfinishedSeries(series, try position(in: series))
  }

  /// Returns the name of the other member on which a program is working on a series; nil if there
  /// is none.
  ///
  /// If not all members can be asked, this is the node on which the series started. Nodes that are
  /// not members can't change the others' files.
  func nodeAtWork(on series: ChangeSeries) throws(SafeEditError) -> String? {
    try workplace(of: series)?.node
  }

  /// Returns ``nodeAtWork(on:)``, and whether that node has confirmed its work.
  func workplace(of series: ChangeSeries) throws(SafeEditError) -> (node: String, isCertain: Bool)?
  {
    guard let state = try clusterState() else { return nil }
    if let (group, missing) = try members.connect(in: state, besides: state.localNode),
      missing.isEmpty
    {
      let views = group.readFiles(within: .seconds(30))
      members.reach?.keep(group)
      let holder = views.first { $0.answer.reply?.series?.isHeld == true }
      if let holder { return (node: holder.node.label, isCertain: true) }
      let haveAllAnswered = views.allSatisfy { $0.answer.reply != nil }
      if haveAllAnswered { return nil }
    }
    // Without an answer of every member, the one that started the series may still be at work.
    guard let name = series.process.node, name != store.journal.process.node else { return nil }
    let node = try liveConfiguration().nodes.first { $0.name?.value == name }
    guard let id = node?.id?.value, state.joinedIDs.contains(id) else { return nil }
    return (node: name, isCertain: false)
  }

  /// True if the request, applied to the series' first content, gives the series' last content.
  func series(
    _ series: ChangeSeries, leadsToResultOf request: EditRequest
  ) throws(SafeEditError) -> Bool {
    guard let first = series.plan.contents.first, let last = series.plan.contents.last,
      let end = try rethrowing(request.bytes(over: document(first), store.journal))
    else { return false }
    return unversioned(end) == unversioned(last)
  }

  private func unversioned(_ bytes: [UInt8]) -> [UInt8] { document(bytes).unversionedBytes }
}

extension StoreAndDaemon {
  /// Closes the records of series of which nothing is left to do; otherwise the next change does.
  ///
  /// On Proxmox VE all nodes see one record, so none of them can miss its end.
  func closeEndedSeries() {
    if !store.backend.distributes { _ = try? editor().openSeries() }
  }
}
