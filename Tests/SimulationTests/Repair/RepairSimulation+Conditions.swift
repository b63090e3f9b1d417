import FoundationEssentials
import MemoryFiles
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// What must hold before, during and after a repair.
///
/// - Before: Nodes that reach the same machines print the same plan, and a dry run changes nothing.
///   A twin cluster, whose names and nodelist are in the opposite order, gets the same file, key
///   and steps.
/// - At a question: The repair asks for a choice only if the machines really differ in what they
///   run, in their best files, votes or keys, or if a verified change could be undone. It asks for
///   `--force` only if the risk exists.
/// - During: No partition loses quorum, and no resource stops, without that `--force`; `--from`
///   gives up the other side of a split brain. No second partition becomes quorate. No disabled
///   service starts.
/// - After each command: Every quorate node is still quorate. Without `--from`, a member runs what
///   it or most members ran, it changes its key only for one that more members had on disk, and no
///   verified change is undone. No started daemon stays outside, and none was restarted only for
///   the network. A loss of quorum is reported.
/// - In the end: The promised machines run the file and key on their disks, with the device. If all
///   nodes are members, Pacemaker runs wherever the repair started corosync, and no record is left.
/// - The result: Success is true. Otherwise the first remaining cause is true, and is nothing that
///   a repair could correct. A network fault comes first.
/// - Afterwards: Every former file and key is still on its machine. A machine of another cluster is
///   unchanged, and was sent no key. A further run changes nothing.
///
/// Two exceptions are explained here, and the others where they are made:
///
/// - The conditions after a command are not checked if a fault has struck it, nor are quorum and
///   resources if a daemon died. The fault itself does that harm. The next command is judged in
///   full.
/// - `--force members` accepts a loss of quorum, and other settings or keys. Members without ssh
///   reload whatever they have, as the objection says.
extension RepairSimulation {
  /// The faults that change the membership by themselves.
  private static let daemonLosses: Set<Fault> = [.powerLoss, .blackout, .deadDaemon]

  // MARK: Before

  /// Checks that nodes which reach the same machines make the same plan, and change nothing for it.
  ///
  /// Mostly two nodes are compared, because each survey takes time.
  func comparePlans(from desk: Int) {
    let informed = informedPeers(of: desk)
    let desks = world.state.withLock { state in
      informed.shuffled(using: &state.random).prefix(state.random.chance(20) ? informed.count : 2)
    }
    let before = RepairInventory(state)
    let endings = desks.map { run(Command(desk: $0, isDryRun: true)) }
    let plans = endings.map(\.plan)
    if let desk = desks.first, let ending = endings.first {
      let decision = Decision(ending, from: desk, in: state)
      result.withLock { $0.decision = decision }
    }
    if let change = RepairInventory(state).change(since: before) {
      fail("a dry run changed something", change)
    }
    guard Set(plans).count > 1 else { return }
    let lines = zip(desks, plans).map { desk, plan in "\(Site.name(of: desk)): \(plan)" }
    fail("plans differ between nodes", lines.joined(separator: "\n"))
  }

  /// The machines that reach the same ones as a machine, and know the cluster.
  func informedPeers(of desk: Int) -> [Int] {
    let state = state
    return RepairProspects(state, from: desk).own.filter { node in
      state.knowsCluster(node) && state.site?.machines[node].isRemoved == false
    }
  }

  // MARK: During

  /// Judges what a command has done to the cluster, and that it has admitted a loss of quorum.
  func judgeCourse(_ judge: HarmJudge, _ ending: Ending, faults: [Fault]) {
    guard let witness = judge.after.site?.witness else { return }
    var harm: [Failure] = []
    let hasLostDaemon = !Set(faults).isDisjoint(with: Self.daemonLosses)
    if witness.mostPartitions > max(judge.before.quoratePartitions.count, 1) {
      harm.append(Failure(kind: "a second partition got quorum"))
    }
    if !hasLostDaemon { harm += judge.harmAtAnyMoment }
    if faults.isEmpty { harm += judge.harmInTheEnd }
    for failure in harm { fail("harm: \(failure.kind)", failure.details) }

    guard faults.isEmpty, case .outcome(let outcome) = ending, outcome.losses.isEmpty else {
      return
    }
    let losers = judge.after.nodes.indices.filter { node in
      judge.hasLostQuorum(node)
        && outcome.machines.contains { $0.isReached && $0.name == Site.name(of: node) }
    }
    if !losers.isEmpty { fail("a loss of quorum was not reported", "\(ending)") }
  }

  // MARK: After

  /// Judges the cluster after the last command, and what that command has said about it.
  func judgeEnd(_ ending: Ending, from desk: Int, promised: Set<Int>, since before: RepairInventory)
  {
    let state = state
    let prospects = RepairProspects(state, from: desk)
    let members = state.quoratePartitions.first ?? []
    let isWhole = state.quoratePartitions.count == 1 && members.allSatisfy(state.seesAllNodes)
    result.withLock { $0.isWhole = isWhole }
    if let flaw = state.flaw(of: promised, since: before) {
      return fail("not repaired: \(flaw.kind)", "\(flaw.details); \(ending)")
    }
    switch ending {
    case .silent: fail("the command did not end")
    case .refused(let objections):
      if !objections.allSatisfy(\.isForcible) { fail("the repair was refused", "\(ending)") }
    case .outcome(let outcome) where outcome.result == .incomplete:
      let first = outcome.remaining.first
      let node = state.nodes.indices.first { Site.name(of: $0) == first?.node }
      let ofNetwork = [
        "port-filtered", "network-cut", "cable-out", "address-missing", "address-taken",
        "network-renumbered",
      ]
      if prospects.hasMeasurableNetworkFault, !ofNetwork.contains(first?.id ?? "") {
        fail("a network fault is not the first cause", "\(ending)")
      }
      guard !prospects.isOutsideCause(first?.id ?? "", on: node) else { return }
      fail("the first cause is no true outside one: \(first?.id ?? "none")", "\(ending)")
    case .outcome(let outcome) where [.healthy, .repaired].contains(outcome.result):
      let flaw =
        isWhole ? state.flaw(of: members, since: before) : Failure(kind: "a node is no member")
      if state.site?.isDeviceHostDown == true {
        fail("success was reported without the device's vote")
      }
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
  fileprivate func seesAllNodes(_ node: Int) -> Bool {
    nodes[node].corosync.members.count == nodes[node].corosync.loaded?.votes.count
  }

  /// Returns the first reason why machines are not a working cluster; nil if they are.
  fileprivate func flaw(of group: Set<Int>, since before: RepairInventory) -> RepairSimulation
    .Failure?
  {
    let members = group.sorted().map { nodes[$0] }
    guard let first = members.first else { return nil }
    let isEveryone = seesAllNodes(first.number)
    // If somebody has given all members a new key file, nothing shows that until a daemon starts.
    let hadOneKeyFile =
      Set(group.map { before.machines[$0].key }) == [first.files.bytes(at: Node.key) ?? []]
    let started = site?.witness.started ?? []
    let conditions: [(flaw: String, holds: (Node) -> Bool)] = [
      ("corosync is not running", { runsCluster($0.number) }),
      ("a node is no member", { $0.corosync.members.isSuperset(of: group) }),
      ("a node has no quorum", { hasQuorum($0.number) }),
      ("a daemon does not run its file", { runsItsFile($0.number) }),
      ("a daemon does not use its key file", { hadOneKeyFile || usesItsKeyFile($0.number) }),
      ("the files differ", { $0.content == first.content }),
      ("the shared file differs", { $0.pmxcfs == nil || $0.pmxcfs?.content == first.content }),
      ("corosync-qdevice is stopped", { $0.device.isRunning || !$0.device.isEnabled }),
      ("Pacemaker is in maintenance mode", { $0.pacemaker?.isInMaintenance != true }),
      // Pacemaker would fence an absent node, and one that somebody else has stopped is not ours.
      (
        "Pacemaker is stopped",
        {
          !isEveryone || !started.contains($0.number)
            || $0.pacemaker?.isRunning == $0.pacemaker?.isEnabled
        }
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
