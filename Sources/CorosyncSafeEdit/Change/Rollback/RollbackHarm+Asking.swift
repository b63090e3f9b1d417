import CorosyncConf
import CorosyncStore

extension [NodeConnection] {
  /// Asks the nodes what the rollback of their unfinished change would cost.
  ///
  /// Each node sees only its own links. One that does not answer in time reports no harm, and its
  /// connection stays open for the rollback.
  func rollbackHarm(timedBy clock: any StoreClock) -> RollbackHarm {
    RollbackHarm(merging: currentRollbackHarms(timedBy: clock).map(\.harm))
  }

  /// Returns the same for each node that answers in time.
  ///
  /// A silent node may have just failed, which corosync notices only during the wait for it. So after
  /// such a wait, the others are asked again.
  func currentRollbackHarms(
    _ request: JudgeRollback = JudgeRollback(), timedBy clock: any StoreClock
  )
    -> [(node: NodeConnection, harm: RollbackHarm)]
  {
    let patience = RollbackHarm.timeToJudge
    let start = clock.uptime()
    let harms = rollbackHarms(request, within: patience, of: clock)
    guard clock.uptime() - start > patience else { return harms }
    return harms.map(\.node).rollbackHarms(request, within: patience, of: clock)
  }

  /// Asks the nodes once, and returns the answers that come in time.
  func rollbackHarms(_ request: JudgeRollback, within patience: Duration, of clock: any StoreClock)
    -> [(node: NodeConnection, harm: RollbackHarm)]
  {
    ask(request, patience: patience, of: clock).compactMap { node, answer in
      answer.reply.map { (node, $0) }
    }
  }

  /// Returns the nodes that answer in time that their corosync runs a `config_version`.
  func nodesRunning(_ version: UInt64, within patience: Duration, of clock: any StoreClock)
    -> Set<NodeID>
  {
    let running = ask(Read(.cluster), patience: patience, of: clock).filter { _, answer in
      answer[\.cluster].reply?.loadedVersion == version
    }
    return Set(running.map(\.node.node))
  }

  /// Asks the nodes without closing the connection of one that answers late.
  private func ask<Request: NodeRequest>(
    _ request: Request, patience: Duration, of clock: any StoreClock
  ) -> Answers<Request.Reply> {
    let start = clock.uptime()
    return ask(request, within: patience + RollbackHarm.timeToJudge) { _ in
      clock.uptime() - start > patience
    }
  }
}

extension RollbackHarm {
  /// The time for a node's answer; it needs up to three seconds to find out that a network is dead.
  static let timeToJudge = Duration.seconds(6)

  /// Throws unless the user has overridden all of the harm.
  func refuse(unlessForced forced: Set<CheckName>) throws(SafeEditError) {
    let objections = losses.filter { !forced.overrides($0) }
    if objections.isEmpty { return }
    throw .objected(objections.map { $0.prefixed("a rollback would do harm now") })
  }
}
