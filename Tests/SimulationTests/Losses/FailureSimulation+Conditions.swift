import Synchronization

/// The conditions of a ``FailureScenario``, besides those of the ``LossJudge``.
///
/// After `recover` and `doctor --fix`, all nodes are members, run one file and have no record. The
/// file has the change, or not, as the user was told.
///
/// With a second event, a rollback must not leave fewer members, less quorum or more quorate
/// partitions than a change that was confirmed in time.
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

  /// True if a node that the change has added is a member.
  var hasAddedMember: Bool {
    !state.nodes[desk].corosync.members.isSubset(of: scenario.formerMembers)
  }

  /// Long after its deadline, an unconfirmed change runs only where its rollback is not due.
  func checkDuringFailure() {
    let state = state
    course.withLock { $0.duringFailure = state }
    guard scenario.needsConfirmation, !isConfirmed, scenario.duration >= 200 else { return }
    for node in lastingMembers where runsChange(node, in: state) {
      require(
        DueRollback(of: scenario, on: node, in: state)?.isDue != true,
        else: "node \(node + 1) holds a rollback that is safe and has a purpose")
    }
  }

  /// Returns what the automatic rollback of a run with two events has cost.
  ///
  /// The measure is the same run with a change that the user has confirmed, at the end of the failure.
  func lossesAgainstKeptChange(seed: UInt64, results: KnownResults) -> [String] {
    let course = course.withLock { $0 }
    guard scenario.secondEvent != nil, scenario.needsConfirmation,
      let rolledBack = course.duringFailure,
      rolledBack.hasRolledBack
    else { return [] }
    var twin = scenario
    twin.isKept = true
    if !course.hadSecondEvent { twin.secondEvent = nil }
    let keptCourse = Self.run(twin, seed: seed, results: results).course
    guard keptCourse.confirmStatus == 0, let kept = keptCourse.duringFailure else {
      return ["the change can't be confirmed before the failure"]
    }
    let checks = [
      (rolledBack.mostMembers < kept.mostMembers, "fewer members"),
      (rolledBack.mostQuorateMembers < kept.mostQuorateMembers, "less quorum"),
      (
        rolledBack.quoratePartitions.count > max(1, kept.quoratePartitions.count),
        "more quorate partitions"
      ),
    ]
    return checks.filter(\.0).map { "the rollback leaves \($1) than the kept change" }
  }

  /// Once all works again, an unconfirmed change ends without any help, unless it has added a member.
  func checkAfterRepair() {
    let state = state
    course.withLock { $0.afterRepair = state }
    guard scenario.needsConfirmation, !isConfirmed, !hasAddedMember else { return }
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
      let wasRestarted =
        scenario.work == .restart && state.nodes.allSatisfy { $0.corosync.start > 1 }
      require(
        isMade || wasRestarted, else: "the user was told that the change is final, and it is gone")
    } else if scenario.needsConfirmation || course.told == .rolledBack {
      require(!isMade, else: "the change stays, although it was not confirmed or was rolled back")
    } else if course.told == .notWritten {
      require(!isMade, else: "the change was refused, and is made")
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

extension World.State {
  var hasRolledBack: Bool { losses.writes.contains(where: \.isRollback) }

  fileprivate var mostMembers: Int {
    nodes.indices.filter(runsCluster).map { nodes[$0].corosync.members.count }.max() ?? 0
  }

  fileprivate var mostQuorateMembers: Int { quoratePartitions.map(\.count).max() ?? 0 }
}
