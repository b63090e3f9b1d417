import Synchronization

/// The conditions of a ``FailureScenario``, besides those of the ``LossJudge``.
extension FailureSimulation {
  private func require(_ condition: Bool, else failure: @autoclosure () -> String) {
    if condition { return }
    let failure = failure()
    world.state.withLock { $0.tell("VIOLATED: \(failure)") }
    course.withLock { $0.failures.append(failure) }
  }

  private var isConfirmed: Bool { course.withLock { $0.confirmStatus == 0 } }

  /// The nodes that belong to the cluster with and without the change.
  private var lastingMembers: Range<Int> {
    scenario.formerMembers.clamped(to: scenario.laterMembers)
  }

  private func runsChange(_ node: Int, in state: World.State) -> Bool {
    let corosync = state.nodes[node].corosync
    return corosync.isRunning && corosync.loaded.map(scenario.isMade) == true
  }

  /// Long after its deadline, an unconfirmed change runs only where its rollback would do harm.
  func checkDuringFailure() {
    let state = state
    course.withLock { $0.duringFailure = state }
    guard scenario.needsConfirmation, !isConfirmed, scenario.duration >= 200,
      let former = state.load(scenario.formerFile)
    else { return }
    var rolledBack = state
    for node in lastingMembers where state.nodes[node].corosync.isRunning {
      rolledBack = rolledBack.running(former, inPartitionOf: node)
    }
    require(
      state.quoratePartitions.count < 2 || rolledBack.quoratePartitions.count != 1,
      else: "a held change keeps two partitions quorate")
    // A step on the way back may do harm that the former file does not.
    guard scenario.work != .moveLink, scenario.work != .addTwoVotes else { return }
    for node in lastingMembers where runsChange(node, in: state) {
      let members = rolledBack.nodes[node].corosync.members
      let keepsLinks = members.allSatisfy { first in
        members.allSatisfy { rolledBack.hearEachOther(first, $0) }
      }
      let isHarmful = state.hasQuorum(node) && !(rolledBack.hasQuorum(node) && keepsLinks)
      require(isHarmful, else: "node \(node + 1) holds a rollback that would do no harm")
    }
  }

  /// Once all works again, an unconfirmed change ends without any help.
  func checkAfterRepair() {
    let state = state
    course.withLock { $0.afterRepair = state }
    guard scenario.needsConfirmation, !isConfirmed else { return }
    for node in lastingMembers where state.hasQuorum(node) {
      require(!runsChange(node, in: state), else: "node \(node + 1) keeps the unconfirmed change")
    }
  }

  func checkEnd() {
    for difference in differences() { require(false, else: difference) }
    let state = state
    for node in state.nodes[lastingMembers] {
      require(!node.hasUnfinishedWork, else: "node \(node.number + 1) has unfinished work")
    }
    let isMade = runsChange(0, in: state)
    let isUndone =
      state.nodes[0].corosync.loaded?.unversionedMap
      == state.load(scenario.formerFile)?.unversionedMap
    // A killed change of the encryption can leave its short timers, until it is repeated.
    let hasTimers = state.nodes[0].corosync.loaded?.hasShortTimers == true
    require(isMade || isUndone || hasTimers, else: "the change is neither complete nor undone")
    let course = course.withLock { $0 }
    if isConfirmed || course.told == .verified {
      require(isMade, else: "the user was told that the change is final, and it is gone")
    } else if scenario.needsConfirmation || course.told == .rolledBack {
      require(!isMade, else: "the change stays, although it was not confirmed or was rolled back")
    }
    let hadTwoNode = state.nodes.contains { $0.contentsRun.contains(where: \.hasTwoNode) }
    require(
      hadTwoNode || state.site?.witness.mostPartitions ?? 0 < 2,
      else: "two partitions had quorum at the same time")
    for reload in state.networks?.badReloads ?? [] { require(false, else: reload) }
  }

  /// Returns the ways in which the nodes are not members of one cluster that runs one file.
  func differences() -> [String] {
    let state = state
    let file = state.nodes[desk].content
    return lastingMembers.compactMap { number in
      let node = state.nodes[number]
      guard node.corosync.isRunning, node.corosync.members.isSuperset(of: lastingMembers) else {
        return "node \(number + 1) is not a member together with all others"
      }
      let files = [node.content, node.corosync.loaded?.bytes, node.pmxcfs?.content ?? node.content]
      return files.allSatisfy { $0 == file } ? nil : "node \(number + 1) has or runs another file"
    }
  }
}
