import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage

/// The conditions that must hold at the end of every run.
extension Simulation {
  /// Returns the violated conditions.
  func failures() -> [String] {
    let state = world.state.withLock { $0 }
    var failures = untrueAnswers() + state.losses.failures
    if state.hadTwoMajorities { failures.append("two parts had quorum at the same time") }
    if state.hadTwoOpenChanges { failures.append("a node had two open changes at the same time") }
    if let time = state.watchdog?.longest, time >= Watchdog.limit {
      failures.append("a node had no quorum for \(time / .seconds(1)) s")
    }
    let versions = state.nodes.map { state.load($0.content)?.version ?? 0 }
    let first = state.nodes[0].content
    if !state.nodes.allSatisfy({ $0.content == first }) {
      failures.append("the nodes have different files, of the versions \(versions)")
    }
    for (node, version) in zip(state.nodes, versions) {
      let name = "node \(node.number + 1)"
      if !node.corosync.isRunning {
        failures.append("\(name): corosync does not run")
      } else if node.corosync.version != version {
        failures.append("\(name): runs \(node.corosync.version), and its file has \(version)")
      } else if node.corosync.members.count != state.nodes.count {
        failures.append("\(name): sees \(node.corosync.members.count) members")
      }
      if let shared = node.pmxcfs?.content, shared != node.content {
        failures.append("\(name): the shared file has \(state.load(shared)?.version ?? 0)")
      }
      failures += leftovers(on: node).map { "\(name): \($0)" }
    }
    for program in state.programs.dropFirst() where !program.hasEnded {
      failures.append("\(program.name) still runs")
    }
    let lines = state.load(first)?.lines ?? []
    let votes = lines.filter { $0.hasPrefix("quorum_votes") }
    if let step = votes.first(where: { $0 != wantedVotes.withLock { $0 } }) {
      failures.append("the file has \"\(step)\" from a step")
    }
    return failures
  }

  /// Returns the results that were printed and are not true.
  func untrueAnswers() -> [String] {
    let state = world.state.withLock { $0 }
    let lines = state.nodes.first { !$0.isGone }.flatMap { state.load($0.content) }?.lines ?? []
    let answers = answers.withLock { $0 }
    var failures = untruths.withLock { $0 }
    // Votes leave the file together with their node.
    let hasLostNode = state.nodes.contains(where: \.isGone)
    for answer in answers where !(hasLostNode && answer.line.hasPrefix("quorum_votes")) {
      let stands = lines.contains(answer.line)
      let isDecided = answers.contains {
        $0.line == answer.line && [.verified, .uncertain].contains($0.kind)
      }
      switch answer.kind {
      case .verified where !stands, .rolledBack where stands, .notWritten where stands,
        .waiting where stands && !isDecided:
        failures.append(
          "a person was told \"\(answer.kind.rawValue)\" of \"\(answer.line)\", and the file "
            + (stands ? "has it" : "does not have it"))
      default: break
      }
    }
    return failures
  }

  private func leftovers(on node: Node) -> [String] {
    var found = node.files.list(Node.file.removingLastComponent())
      .filter { $0 != "corosync.conf" && $0 != "authkey" }.map { "\($0) is left" }
    found += (node.pmxcfs?.files.list(SimulatedPmxcfs.root) ?? []).filter { $0.hasPrefix(".") }
      .map { "\($0) is left" }
    do {
      let journal = try node.journal
      let listing = try journal.list()
      found += listing.openEntries.map { "change \($0.id) is open at \($0.stage)" }
      found += listing.damaged.map { "\($0.error)" }
      if try journal.hasPartialEntries() { found.append("a half record is left") }
    } catch {
      found.append("\(error)")
    }
    return found
  }
}
