import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

/// The conditions of a change in steps, besides those of every change.
///
/// - At the question, every agent that began a rehearsal has lived to close its sockets.
/// - At a reload, no daemon refuses the links, or finds a port in a rehearsal. None loses its only
///   working link without an ``Excuse``.
/// - At a step, all nodes have run the step before, and no step of this command has failed.
/// - At "done", all nodes have run the result. Short timers are gone, or a warning names them.
/// - Without faults, the command needs no help and leaves no record. No link ends up on a network
///   that is down from the start.
/// - Before `recover`, an unconfirmed change is undone. So are its earlier steps, unless the
///   command has said that it stopped, or programs were killed on all nodes or twice on one.
/// - In the end, all nodes run exactly the settings from before or after the change, and no record
///   is left. No daemon has skipped a step. The encryption has changed with short timers, except
///   with `--confirm-within`.
extension SeriesSimulation {
  private typealias Settings = [CmapKey: CmapValue]

  func fail(_ failures: [String]) {
    for failure in failures { world.state.withLock { $0.tell("VIOLATED: \(failure)") } }
    knowledge.withLock { $0.failures += failures }
  }

  private func require(_ condition: Bool, else failure: @autoclosure () -> String) {
    if !condition { fail([failure()]) }
  }

  private func settings(in bytes: [UInt8]) -> Settings? {
    world.state.withLock { $0.load(bytes)?.settings }
  }

  private var before: Settings? { settings(in: series.bytes(of: series.before)) }
  private var after: Settings? { settings(in: series.bytes(of: series.after)) }

  /// The settings before the first step, and after each.
  private var route: [Settings?] { [before] + knowledge.withLock { $0.steps }.map(settings) }

  private func allRun(_ settings: Settings?) -> Bool {
    nodes.allSatisfy { $0.corosync.loaded?.settings == settings }
  }

  private func allHaveRun(_ settings: Settings?) -> Bool {
    nodes.allSatisfy { node in node.contentsRun.contains { $0.settings == settings } }
  }

  // MARK: While the command runs

  func checkStart(ofStep number: Int) {
    let route = route
    require(
      number < route.count && allHaveRun(route[number - 1]),
      else: "step \(number) began before all nodes had run the one before")
  }

  /// Compares a result with the daemons, at the moment when it is printed.
  func check(_ report: SeriesCommands.Report) {
    guard report.kind == .verified else { return }
    let admitsTimers = report.warnings.contains { $0.contains("short timers") }
    require(admitsTimers || allHaveRun(after), else: "success was told before all nodes had it")
  }

  // MARK: Before the operator comes

  /// Without faults, the command needs no help, unless a network is down from the start.
  func checkRunWithoutFaults() {
    let knowledge = knowledge.withLock { $0 }
    if knowledge.hasSecondUser { return }
    let told = knowledge.report?.words ?? "nothing"
    if case .deadNetwork(let outage) = series.trouble {
      let isNeeded = series.after.links.values.contains(outage.network)
      return require(!isNeeded || !allRun(after), else: "a dead network was accepted: \(told)")
    }
    if series.confirmWithin == nil {
      require(
        knowledge.report?.kind == .verified && allRun(after),
        else: "the change is incomplete without a fault: \(told)")
    } else {
      require(knowledge.wasAskedToConfirm, else: "nobody was asked to confirm: \(told)")
      require(allRun(before) || allRun(after), else: "the change stopped half-way: \(told)")
    }
    require(!nodes.contains(where: \.hasSeriesRecord), else: "the steps stay on record: \(told)")
  }

  /// A change that nobody has confirmed never stays, and all of its steps are undone.
  func checkUnconfirmedChange() {
    let mayBeConfirmed = simulation.hasConfirmation.withLock { $0 }
    // Two kills can hit a program and its guard.
    guard series.confirmWithin != nil, !mayBeConfirmed, nodes.allSatisfy({ $0.kills < 2 }) else {
      return
    }
    require(!allRun(after), else: "the change stays, although nobody has confirmed it")
    let knowledge = knowledge.withLock { $0 }
    // A command that has stopped names the commands that do the rest.
    guard knowledge.wasAskedToConfirm, knowledge.report?.kind != .uncertain else { return }
    // The guard that starts with a machine ends an open step, but resumes no rollback of steps.
    guard nodes.contains(where: { $0.kills == 0 }) else { return }
    require(allRun(before), else: "the unconfirmed steps were not undone")
  }

  // MARK: In the end

  func checkEnd(_ director: Int) {
    pause(director, seconds: 20)
    require(allRun(before) || allRun(after), else: "the change is neither complete nor undone")
    require(!nodes.contains(where: \.hasSeriesRecord), else: "the steps are still on record")
    let hasComment = nodes[0].corosync.loaded?.lines.contains(SimulatedSeries.comment)
    require(hasComment == true, else: "the comment is lost")
    for node in nodes { checkContents(of: node) }
    fail(world.state.withLock { $0.networks?.badReloads ?? [] })
    let isSynchronized = knowledge.withLock { $0.faults.isEmpty }
    fail(simulation.finalFailures(director, isSynchronized: isSynchronized))
  }

  /// Checks the order of the contents that a daemon has run.
  private func checkContents(of node: Node) {
    let name = "node \(node.number + 1)"
    if series.kind == .encryption, series.confirmWithin == nil {
      let first = node.contentsRun.first { $0.lines.contains(series.line) }
      require(first?.hasShortTimers != false, else: "\(name) had no short timers")
    }
    let route = route
    guard route.count > 1 else { return }
    let positions = node.contentsRun.compactMap { route.firstIndex(of: $0.settings) }
    require(positions.count == node.contentsRun.count, else: "\(name) ran a content of no step")
    // A daemon that was down may have missed steps of a rollback.
    let longestStepBack = node.corosync.start == 1 ? 1 : route.count
    for (former, next) in zip(positions, positions.dropFirst()) {
      require(
        (-longestStepBack...1).contains(next - former),
        else: "\(name) went from step \(former) to step \(next)")
    }
  }
}

extension Loaded {
  var hasShortTimers: Bool { lines.contains("miss_count_const: 1") }

  /// The map without the version, and without the key that a second user sets.
  fileprivate var settings: [CmapKey: CmapValue] {
    var settings = unversionedMap
    settings["totem.join"] = nil
    return settings
  }
}

extension Node {
  var hasSeriesRecord: Bool {
    let shared = pmxcfs?.files.list("/etc/pve/priv/corosync-edit") ?? []
    return (files.list(Self.state.appending("series")) + shared).contains { EntryID($0) != nil }
  }
}
