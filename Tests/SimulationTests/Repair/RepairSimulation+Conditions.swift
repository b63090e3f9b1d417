import FoundationEssentials
import MemoryFiles
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// What must hold before, during and after a repair.
extension RepairSimulation {
  /// The faults that change the membership by themselves.
  private static let daemonLosses: Set<Fault> = [.powerLoss, .blackout, .deadDaemon]

  // MARK: Before

  /// Checks that nodes which reach the same machines make the same plan, and change nothing for it.
  ///
  /// Mostly two nodes are compared, because each survey takes time.
  func comparePlans(from desk: Int) {
    let informed = informedPeers(of: desk)
    guard informed.count > 1 else { return }
    let desks = world.state.withLock { state in
      informed.shuffled(using: &state.random).prefix(state.random.chance(20) ? informed.count : 2)
    }
    let before = RepairInventory(state)
    let plans = desks.map { run(Command(desk: $0, isDryRun: true)).plan }
    if let change = RepairInventory(state).change(since: before) {
      fail("a dry run changed something", change)
    }
    guard Set(plans).count > 1 else { return }
    let lines = zip(desks, plans).map { desk, plan in "\(Site.name(of: desk)): \(plan)" }
    fail("plans differ between nodes", lines.joined(separator: "\n"))
  }

  /// The machines that reach the same ones as a machine, and know the cluster.
  private func informedPeers(of desk: Int) -> [Int] {
    let state = state
    return RepairProspects(state, from: desk).own.filter(state.knowsCluster)
  }

  // MARK: During

  /// Judges what has happened during a command; `partitions` had quorum when it began.
  func judgeCourse(
    of command: Command, partitions: [Set<Int>], warnedOfQuorum: Bool, faults: [Fault]
  ) {
    guard let witness = state.site?.witness else { return }
    if witness.mostPartitions > max(partitions.count, 1) {
      fail("a second partition got quorum")
    }
    if !Set(faults).isDisjoint(with: Self.daemonLosses) { return }
    if let lost = witness.lost.first, !warnedOfQuorum {
      fail("quorum was lost without a warning", names(lost))
    }
    // In a split brain the user has chosen the partition that keeps working.
    let chosen = partitions.first { $0.contains { Site.name(of: $0) == command.source } }
    let disrupted = chosen.map(witness.disrupted.intersection) ?? witness.disrupted
    if !disrupted.isEmpty, !command.forced.contains("resources-disrupted") {
      fail("Pacemaker was stopped on a working member", names(disrupted))
    }
  }

  // MARK: After

  /// Judges the cluster after the last command, and what that command has said about it.
  func judgeEnd(_ ending: Ending, from desk: Int, promised: Set<Int>) {
    let state = state
    let prospects = RepairProspects(state, from: desk)
    let isWhole = state.quoratePartitions == [Set(state.nodes.indices)]
    result.withLock { $0.isWhole = isWhole }
    if let flaw = state.flaw(of: promised) {
      return fail("not repaired: \(flaw.kind)", "\(flaw.details); \(ending)")
    }
    switch ending {
    case .silent: fail("the command did not end")
    case .refused(let objections):
      if !objections.allSatisfy(\.isForcible) { fail("the repair was refused", "\(ending)") }
    case .outcome(let outcome) where outcome.result == .incomplete:
      let first = outcome.remaining.first
      let node = state.nodes.indices.first { Site.name(of: $0) == first?.node }
      guard !prospects.isOutsideCause(first?.id ?? "", on: node) else { return }
      fail("the first cause is no true outside one: \(first?.id ?? "none")", "\(ending)")
    case .outcome(let outcome) where [.healthy, .repaired].contains(outcome.result):
      let flaw = isWhole ? state.flaw(of: prospects.reached) : Failure(kind: "a node is no member")
      if let flaw { fail("success was reported, but \(flaw.kind)", "\(flaw.details); \(ending)") }
    case .outcome: fail("the answer was not accepted", "\(ending)")
    }
  }

  /// Checks that one more command, on any node that reaches the same machines, changes nothing.
  func judgeFurtherRun(after last: Ending, from desk: Int) {
    guard case .outcome = last, result.withLock({ $0.failures.isEmpty }),
      let other = pick(informedPeers(of: desk))
    else { return }
    let before = RepairInventory(state)
    let ending = run(Command(desk: other))
    if let change = RepairInventory(state).change(since: before) {
      fail("a further run changed something", "\(change); \(ending)")
    }
  }

  /// Checks that no file or key is lost, and that machines of other clusters were left alone.
  func judgeLosses(since before: RepairInventory, reached: Set<Int>) {
    let state = state
    guard let witness = state.site?.witness else { return }
    let after = RepairInventory(state)
    let hasLostDaemon = result.withLock { !Set($0.faults).isDisjoint(with: Self.daemonLosses) }
    for (node, former) in zip(state.nodes, before.machines) {
      let name = Site.name(of: node.number)
      // pmxcfs overwrites the local copy by itself, where no repair could save it first.
      let isExposed = node.pmxcfs != nil && (hasLostDaemon || !reached.contains(node.number))
      if let file = former.file, !isExposed, !node.has(file) { fail("a file is lost", name) }
      if let key = former.key, !node.has(key) { fail("a key is lost", name) }
      if let shared = former.sharedFile, !state.nodes.contains(where: { $0.has(shared) }) {
        fail("a shared file is lost", name)
      }
      guard witness.strangers.contains(node.number) else { continue }
      if witness.leaks.contains(node.number) { fail("a key was sent to a stranger", name) }
      if after.machines[node.number] != former || witness.served.contains(node.number) {
        fail("a stranger was changed", name)
      }
      if let key = former.key, state.nodes.count(where: { $0.has(key) }) > 1 {
        fail("the key of a stranger was taken", name)
      }
    }
  }

  private func names(_ nodes: Set<Int>) -> String {
    nodes.sorted().map(Site.name).joined(separator: ", ")
  }
}

extension RepairSimulation.Ending {
  /// The parts of a dry run that must not depend on the node on which it is made.
  fileprivate var plan: String {
    guard case .outcome(let outcome) = self else { return description }
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    let json = (try? encoder.encode(outcome.plan)) ?? Data()
    return "\(self) \(String(decoding: json, as: UTF8.self))"
  }
}

extension World.State {
  /// Returns the first reason why machines are not a working cluster; nil if they are.
  fileprivate func flaw(of group: Set<Int>) -> RepairSimulation.Failure? {
    let members = group.sorted().map { nodes[$0] }
    guard let first = members.first else { return nil }
    let isEveryone = first.corosync.members.count == nodes.count
    let started = site?.witness.started ?? []
    let conditions: [(flaw: String, holds: (Node) -> Bool)] = [
      ("corosync is not running", { runsCluster($0.number) }),
      ("a node is no member", { $0.corosync.members.isSuperset(of: group) }),
      ("a node has no quorum", { hasQuorum($0.number) }),
      ("a daemon does not run its files", \.runsItsFiles),
      ("the files differ", { $0.content == first.content }),
      ("the shared file differs", { $0.pmxcfs == nil || $0.pmxcfs?.content == first.content }),
      ("corosync-qdevice is stopped", { $0.device.isRunning || !$0.device.isEnabled }),
      ("Pacemaker is in maintenance mode", { $0.pacemaker?.isInMaintenance != true }),
      // Pacemaker would fence an absent node, and one that somebody else has stopped is not ours.
      (
        "Pacemaker is stopped",
        { !isEveryone || !started.contains($0.number) || $0.pacemaker?.isRunning != false }
      ),
      ("a record is left", { !isEveryone || !$0.hasJobRecord && !$0.hasOpenChange }),
    ]
    for (flaw, holds) in conditions {
      guard let node = members.first(where: { !holds($0) }) else { continue }
      return RepairSimulation.Failure(kind: flaw, details: Site.name(of: node.number))
    }
    return nil
  }
}
