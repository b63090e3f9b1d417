import CorosyncConf
public import CorosyncStore
import SystemPackage

/// The way to continue an interrupted series of changes.
public enum SeriesDirection: Sendable {
  /// Make the remaining steps.
  case onward
  /// Undo the steps that were made, starting with the last one.
  case back
  /// Close the record of the series and leave the file as it is.
  case stay
}

extension SafeEditor {
  /// Returns the unfinished series of this file; usually there is at most one.
  ///
  /// There can be several if programs use different state folders. Damaged records are moved away,
  /// so that they don't block other changes. If each node has its own file, all nodes have the
  /// record.
  public func openSeries() throws(SafeEditError) -> [ChangeSeries] {
    if !options.isDryRun { try rethrowing(setDamagedSeriesAside()) }
    var open: [ChangeSeries] = []
    for series in try rethrowing(store.journal.openSeries(of: store.file.realPath)) {
      if try !isOver(series) {
        open.append(series)
      } else if !options.isDryRun {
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
    if store.backend.distributes { return false }
    let position = try position(in: series)
    if position == series.plan.titles.count {
      guard try rethrowing(openEntries()).isEmpty else { return false }
      return try !rethrowing(store.journal.isHeldByLivingProcess(series))
    }
    let own = store.journal.process.node
    return series.process.node ?? own != own && (position ?? 0) == 0
  }

  /// Closes the record of a series, unless a program is working on the series or the file.
  private func forget(_ series: ChangeSeries) throws(StoreError) {
    let lock = try store.lock(waiting: options.lockLimit)
    defer { lock.release() }
    guard try openEntries().isEmpty, let held = try store.journal.hold(series) else { return }
    try store.journal.end(held, under: lock)
  }

  private func setDamagedSeriesAside() throws(StoreError) {
    guard try !store.journal.damagedSeries().isEmpty else { return }
    let lock = try store.lock(waiting: options.lockLimit)
    defer { lock.release() }
    for damaged in try store.journal.damagedSeries() {
      guard let place = try store.journal.setAside(damaged, under: lock) else { continue }
      observer.report(.setAside(damaged, at: place.string))
    }
  }

  /// Returns the number of steps that the file contains; nil if it has none of the series'
  /// contents.
  public func position(in series: ChangeSeries) throws(SafeEditError) -> Int? {
    let live = unversioned(try rethrowing(store.read()).bytes)
    return series.plan.contents.lastIndex { unversioned($0) == live }
  }

  /// True if the file has the content after this number of steps.
  func stands(_ position: Int, of plan: ChangeSeries.Plan) throws(SafeEditError) -> Bool {
    let live = try rethrowing(store.read())
    return unversioned(live.bytes) == unversioned(plan.contents[position])
  }

  /// Continues a series, undoes it, or closes its record.
  ///
  /// Throws ``SafeEditError/seriesBusy(_:)`` if a running program is working on it,
  /// ``SafeEditError/seriesElsewhere(_:node:)`` if that program may be on another node, and
  /// ``SafeEditError/seriesNeedsCluster(_:)`` if no running daemon uses the file.
  public func resume(
    _ series: ChangeSeries, _ direction: SeriesDirection
  ) throws(SafeEditError) -> SeriesOutcome {
    if let node = try nodeAtWork(on: series) { throw .seriesElsewhere(series, node: node) }
    guard let held = try rethrowing(store.journal.hold(series)) else { throw .seriesBusy(series) }
    defer { held.release() }
    guard let position = try position(in: series) else { return try end(held, at: 0, .overtaken) }
    if direction == .stay { return try end(held, at: position, .dropped) }
    guard cluster != nil else { throw .seriesNeedsCluster(series) }
    return walk(held, from: position, direction)
  }

  private func end(
    _ held: HeldSeries, at position: Int, _ ending: SeriesOutcome.Ending
  ) throws(SafeEditError) -> SeriesOutcome {
    try rethrowing(takeOffRecord(held))
    let unreached = endOnOtherNodes(held.series)
    return SeriesOutcome(
      series: held.series.plan, position: position, steps: [], ending: ending,
      warnings: unreached.map {
        "\($0) may still have the steps on record; if so, run there: corosync-edit recover --keep "
          + "(without the package, the program is in \(ProgramCopy.folders[0]))"
      })
  }

  /// Makes the other nodes close the record of a series; returns the names of those that did not.
  @discardableResult
  func endOnOtherNodes(_ series: ChangeSeries) -> [String] {
    guard let state = try? clusterState(),
      let (group, missing) = try? reachMembers(in: state, besides: state.localNode)
    else { return [] }
    let answers = group.ask(.endSeries(series.id.description), within: .seconds(20))
    let unreached = answers.filter { if case .done = $0.answer { false } else { true } }
    return (unreached.map(\.node.label) + missing.map(\.label)).map { escaped($0) }
  }

  func takeOffRecord(_ held: HeldSeries) throws(StoreError) {
    let lock = try store.lock(waiting: options.lockLimit)
    defer { lock.release() }
    try store.journal.end(held, under: lock)
  }

  /// Throws if a series of changes is unfinished.
  ///
  /// The error is ``SafeEditError/unfinishedSeries(_:_:)``, ``SafeEditError/seriesBusy(_:)`` or
  /// ``SafeEditError/seriesElsewhere(_:node:)``.
  public func refuseDuringSeries() throws(SafeEditError) {
    if let series = try openSeries().first { throw try refusal(for: series) }
  }

  /// Throws if another node has recorded a series to which this change does not belong.
  ///
  /// That happens if this node was not a member when the series started.
  func refuseDuringSeries(
    of views: some Sequence<(NodeConnection, NodeView)>
  ) throws(SafeEditError) {
    if options.unifiesFiles { return }
    for (node, view) in views {
      guard let open = view.series, open.id != series?.id.description else { continue }
      let advice =
        open.isHeld
        ? "it is under way there"
        : "to finish it, run there: \(node.shell.line("corosync-edit recover"))"
      throw .nodeRefused(
        node.label, reason: "\"\(escaped(open.purpose))\" is not finished; \(advice)")
    }
  }

  func refusal(for series: ChangeSeries) throws(SafeEditError) -> SafeEditError {
    let isHeld = try rethrowing(store.journal.isHeldByLivingProcess(series))
    if isHeld { return .seriesBusy(series) }
    if let node = try nodeAtWork(on: series) { return .seriesElsewhere(series, node: node) }
    return .unfinishedSeries(series, try position(in: series))
  }

  /// Returns the name of the other member on which a program is working on a series; nil if there
  /// is none.
  ///
  /// If not all members can be asked, this is the node on which the series started. Nodes that are
  /// not members can't change the others' files.
  private func nodeAtWork(on series: ChangeSeries) throws(SafeEditError) -> String? {
    guard let state = try clusterState() else { return nil }
    if let (group, missing) = try reachMembers(in: state, besides: state.localNode),
      missing.isEmpty
    {
      let views = group.ask(.look, within: .seconds(30))
      options.reach?.keep(group)
      return views.first { _, answer in
        if case .view(let view) = answer { view.series?.isHeld == true } else { false }
      }?.node.label
    }
    guard let name = series.process.node, name != store.journal.process.node else { return nil }
    let live = try rethrowing(store.read())
    let node = configuration(live.bytes).nodes.first { $0.name?.value == name }
    return node?.id.map { state.joinedIDs.contains($0.value) } == true ? name : nil
  }

  /// True if the request, applied to the series' first content, gives the series' last content.
  func leads(_ series: ChangeSeries, where request: EditRequest) throws(SafeEditError) -> Bool {
    guard let first = series.plan.contents.first, let last = series.plan.contents.last else {
      return false
    }
    let end: [UInt8]
    switch request.content {
    case .operations(let operations):
      guard let document = try? document(first).applying(operations) else { return false }
      end = document.bytes
    case .candidate(let bytes, _), .copy(let bytes): end = bytes
    case .restore(let id): end = try rethrowing(store.journal.oldBytes(of: id))
    }
    return unversioned(end) == unversioned(last)
  }

  private func unversioned(_ bytes: [UInt8]) -> [UInt8] { document(bytes).unversionedBytes }
}
