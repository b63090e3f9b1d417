import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
package import SystemPackage

/// The program on a node that carries out the requests of the program that makes a change of all
/// nodes.
///
/// When that program is gone or sends no more requests, the ``ChangeGuard`` of the node takes over.
package final class NodeAgent {
  /// The agent's name in the journal.
  static let command = ChangeGuard.agentCommand

  /// The version of the protocol between the nodes.
  package static var protocolVersion: Int { NodeProtocol.version }

  /// The node's record of the change, with what is needed to carry it out.
  struct RecordedChange {
    let held: HeldEntry
    let loader: ContentLoader
    let options: EditOptions
    let watcher: any GuardProcessHandle
    let barrier: RollbackBarrier
    let old: Configuration
    let new: Configuration
    let rollback: Configuration

    /// The state of the cluster when the change was recorded.
    let before: ClusterState

    /// The node on which the program that makes the change runs.
    let starter: NodeID

    /// Lists the errors that the daemon has logged since the change was recorded.
    let log: @Sendable () -> [String]

    /// The problems of recording the change that don't stop it.
    let warnings: [String]
  }

  /// Returns the solution for an error message of corosync; nil if the message is unknown.
  package typealias MessageAdvice = @Sendable (_ message: String) -> String?

  let live: StoreAndDaemon

  /// The file that this node's daemon reads; on Proxmox VE its local copy.
  let store: ConfigurationStore
  let cluster: any ClusterRuntime
  let channel: JSONLineChannel
  var clock: any StoreClock { live.store.clock }
  let advice: MessageAdvice

  /// The file as it was last read, which the next change replaces.
  var snapshot: Snapshot?

  /// True if this agent has recorded a series of changes.
  ///
  /// The program that runs the series may be cut off before it asks to close that record. So before
  /// the agent exits, it closes the record itself if the series has ended.
  var hasKeptSeries = false

  /// The change in progress; nil before it is recorded, and after it is closed.
  var staged: RecordedChange?
  var rehearsal: (any RunningRehearsal)?

  /// Nil unless the change in progress is being rolled back.
  var rollbackCause: RollbackCause?

  /// True if this node was seen without quorum since the change was recorded.
  var hasLackedQuorum = false

  /// True once the guard has to take over, to wait for the user's confirmation.
  private var isLeftToGuard = false

  /// Answers requests on the standard input until it ends.
  ///
  /// - Parameters:
  ///   - state: The folder of the lock and the journal; nil for the default one.
  ///   - advice: Returns the solution for a message of corosync.
  package static func run(state: FilePath?, advice: @escaping MessageAdvice = { _ in nil }) {
    let channel = JSONLineChannel(reading: .standardInput, writing: .standardOutput)
    defer { ProgramToUpload.remove() }
    let isPmxcfsDead = PmxcfsState.isDeadHere
    do {
      let live = try StoreAndDaemon(path: nil, state: state, command: Self.command)
      try run(for: live, channel, advice, isPmxcfsDead: isPmxcfsDead)
    } catch {
      var greeting = NodeGreeting(version: NodeProtocol.version, node: nil, problem: "\(error)")
      if isPmxcfsDead { greeting.isPmxcfsDead = true }
      try? channel.send(greeting)
    }
  }

  /// Answers the requests of a channel until it ends; throws if no corosync runs or answers on this
  /// node.
  static func run(
    for live: StoreAndDaemon, _ channel: JSONLineChannel, _ advice: @escaping MessageAdvice,
    isPmxcfsDead: Bool = false
  ) throws {
    guard let cluster = live.cluster else {
      throw NodeRefusal(live.reasonForNoCluster ?? "no cluster")
    }
    let node = try cluster.state(within: LocalDaemonProcess.askLimit).localNode
    let agent = try NodeAgent(live, cluster, channel, advice)
    var greeting = NodeGreeting(version: NodeProtocol.version, node: node.rawValue, problem: nil)
    if isPmxcfsDead { greeting.isPmxcfsDead = true }
    try channel.send(greeting)
    agent.serve()
  }

  private init(
    _ live: StoreAndDaemon, _ cluster: any ClusterRuntime, _ channel: JSONLineChannel,
    _ advice: @escaping MessageAdvice
  ) throws {
    store = try live.store.ownCopy()
    self.live = live
    self.cluster = cluster
    self.channel = channel
    self.advice = advice
  }

  private func serve() {
    while !isLeftToGuard, let request = next() {
      let answer: NodeAnswer
      do {
        answer = try self.answer(to: request.task)
      } catch SafeEditError.busy, StoreError.changedMeanwhile, StoreError.locked {
        // Another program is working on the file, so a second attempt may succeed.
        answer = .busy
      } catch SafeEditError.unfinished(let entry, _) {
        answer = .refused(
          "change \(entry.id) could not be completed or rolled back; run there: "
            + "\(here: "corosync-edit recover")"
        )
      } catch {
        answer = .refused(SafeEditError.problem(of: error))
      }
      do {
        try channel.send(NodeAnswerEnvelope(number: request.number, answer: answer))
      } catch {
        break
      }
    }
    endRehearsal()
    if let staged { handOver(staged) }
    if hasKeptSeries { live.closeEndedSeries() }
  }

  /// Leaves the change to the guard, which is restarted until it has taken over.
  ///
  /// From then on the guard has a second guard of its own.
  private func handOver(_ staged: RecordedChange) {
    staged.held.release()
    // The poll ends as soon as the closure returns a value; its result is nil after the time limit.
    let takeover = clock.poll(every: .milliseconds(200), within: .seconds(5)) { () -> Bool? in
      guard let entry = try? live.store.journal.entry(staged.held.entry.id) else { return true }
      let isStillOurs = entry.isOpen && entry.process.command == Self.command
      return isStillOurs ? nil : true
    }
    staged.watcher.dismiss()
    // If the guard has not taken over, it may be suspended. Another guard is started then, because
    // a watchdog could reset the node before the first one continues.
    if takeover == nil { try? watch(over: staged.held.entry.id) }
  }

  /// Returns the next request; nil if the program that makes the change is gone or has been silent
  /// for longer than any step takes.
  ///
  /// During a change, it is also nil once this node has lost its quorum for too long.
  private func next() -> NodeTaskEnvelope? {
    let limit = (staged?.options.proofLimit ?? .seconds(3600)) + .seconds(15)
    let deadline = clock.uptime() + limit
    // After a split, the last vote of a quorum device still counts for a while. So the time without
    // quorum is counted from the last moment at which all members were there.
    var lastTimeWithAllMembers = clock.uptime()
    while clock.uptime() < deadline {
      do {
        // During a change, the state of the cluster is checked every second.
        if try channel.hasInput(within: .seconds(staged == nil ? 60 : 1)) {
          return try channel.message(NodeTaskEnvelope.self, within: .seconds(10))
        }
      } catch {
        return nil
      }
      guard let staged else { continue }
      followRollback(staged)
      guard let state = try? cluster.state(within: .seconds(2)) else { continue }
      noteQuorum(in: state)
      // A machine that loses power does not close its connections, and may be back before the time
      // limit is over. So check if the node that started the change has left or rejoined.
      guard state.joining(of: staged.starter) == staged.before.joining(of: staged.starter) else {
        return nil
      }
      let lackedQuorum = staged.before.quorum?.isQuorate == false
      let lacksQuorum = state.quorum?.isQuorate == false
      let hasLostQuorum = lacksQuorum && !lackedQuorum
      if hasLostQuorum {
        if clock.uptime() - lastTimeWithAllMembers >= TimeBudget.patienceWithoutQuorum {
          return nil
        }
      } else if staged.before.joinedIDs.isSubset(of: state.joinedIDs) {
        lastTimeWithAllMembers = clock.uptime()
      }
    }
    return nil
  }

  func noteQuorum(in state: ClusterState) {
    if state.quorum?.isQuorate == false { hasLackedQuorum = true }
  }

  private func answer(to task: NodeTask) throws -> NodeAnswer {
    try refuseAfterSignal(task)
    switch task {
    case .read: return .view(try read())
    case .settle:
      try settle()
      return .view(try read())
    case .judgeRollback: return .rollbackHarm(try rollbackHarm())
    case .sendKey:
      guard let path = editor().configuration(try store.read().bytes).keyPath else {
        throw NodeRefusal("its configuration uses no key file")
      }
      return .key(Data(try FileReader.read(path)))
    case .sendRunningKeys:
      let running = try RunningConfiguration.read(
        from: cluster, release: live.release(), within: LocalDaemonProcess.askLimit)
      return .runningKeys(
        Data(running.keys.document.bytes), isDamaged: running.isDamaged, observed: running.observed)
    case .sendPendingRestarts: return .output(try JSONEncoder().encode(editor().pendingRestarts()))
    case .recordSettingsInUse:
      try ReloadWithoutChange(context: editor().context).recordOwnSettingsInUse()
    case .replaceEdit(let edit, let bytes, let allowsHardLinks):
      let lock = try store.lock()
      defer { lock.release() }
      if let open = try live.store.openEntries().first { throw SafeEditError.busy(open) }
      try store.replaceEdit(
        Array(edit), with: Array(bytes), under: lock, allowingHardLinks: allowsHardLinks)
    case .verify:
      guard let running = try editor().runningProof() else {
        throw NodeRefusal("corosync is not running there")
      }
      var sight = NodeSight(running)
      sight.pmxcfsFault = editor().ownPmxcfsFault()
      sight.unattendedChange = try reader.unattendedChange()
      return .sight(sight)
    // This request only asks whether a command is at work on this machine.
    case .machine(.look(_, _, onlyTurn: true), _):
      if TurnLock.isHeld(in: store.journal.directory) { return .busy }
    case .machine(.readEndpoints(let requests), _):
      return .output(try JSONEncoder().encode(live.machine.network.endpoints(for: requests)))
    case .join, .leave, .machine: throw NodeRefusal("it was asked as a node, not as a machine")
    case .check(let candidate): return try check(candidate)
    case .probe(let ends): return .probed(live.machine.probe(ends))
    case .probeMTU(let ends, let size):
      return .probedMTU(live.machine.probeMTU(ends, size: size))
    case .rehearsal(let task): return .output(try JSONEncoder().encode(perform(task)))
    case .stage(let staging): try stage(staging)
    case .endSeries(let id): try endSeries(id)
    case .excuseOfflineNodes(let entry, let isFinal):
      guard let id = EntryID(entry) else { throw NodeRefusal("it received an unexpected request") }
      try store.journal.markClosedWithoutOfflineNodes(id)
      if isFinal == true { try store.journal.markConfirmedByForce(id) }
    case .word(let decision, let entry): try pass(decision, entry)
    case .place:
      let staged = try change()
      try staged.held.advance(to: .prepared)
      let warnings = try place(.new)
      try staged.held.advance(to: .written)
      return .done(doubts: staged.warnings + warnings)
    case .reload(let written):
      try reload(try change(), written: Set((written ?? []).map { NodeID(rawValue: $0) }))
    case .prove(let acceptsDeadLinks):
      return .proof(try verify(try change(), acceptingDeadLinks: acceptsDeadLinks == true))
    case .goBack(isPlaced: true): return .done(doubts: try rollBack(try change(), for: .request))
    case .goBack(isPlaced: false): return .done(doubts: try restoreExactContent(try change()))
    case .stand: try commit(try change())
    case .awaitWord(let seconds, let holdReasons):
      let deadline = clock.now().adding(seconds: seconds)
      if let holdReasons {
        try change().held.holdRollback(for: holdReasons, until: deadline)
      } else {
        try change().held.set(deadline: deadline)
      }
      isLeftToGuard = true
    case .close: return .done(doubts: try close(try change()))
    }
    return .done(doubts: [])
  }

  /// Returns the recorded change; throws if there is none.
  func change() throws -> RecordedChange {
    guard let staged else { throw NodeRefusal("no change is in progress there") }
    return staged
  }

  var reader: SafeEditor { live.editor().reader }

  func editor(forcing forced: [String] = [], timeLimit: Duration = LocalDaemonProcess.askLimit)
    -> SafeEditor
  {
    var options = EditOptions()
    options.encodedChecks = Set(forced)
    options.proofLimit = timeLimit
    return live.editor(options)
  }
}
