import CorosyncConf
import CorosyncStore

/// The time in which a command is the only one in the cluster that takes steps or restarts nodes.
///
/// A command takes the ``TurnLock`` of its machine, and goes on when it then sees no other machine
/// with that lock. Of two that see each other, the one with the higher nodeid lets go. This is the
/// one-bit algorithm of Burns and Lamport.
///
/// The turn only makes commands wait instead of failing. Safety comes from the records of changes,
/// series and jobs, so a machine that can't be asked is left out.
final class CommandTurn {
  /// The longest wait, which has room for a rolling restart of a large cluster.
  private static let limit = Duration.seconds(3600)

  /// Another machine on which a command may want the turn.
  private struct Rival {
    let connection: NodeConnection

    /// True if its nodeid is lower than this node's.
    let hasPriority: Bool
  }

  private let state: StateDirectory
  private var lock: TurnLock?

  /// Waits for the turn; returns nil if the editor changes no cluster.
  init?(for editor: SafeEditor) throws(SafeEditError) {
    let setup = editor.localNode.setup
    let isLiveFile = editor.cluster != nil || setup.isFileOfStoppedDaemon
    guard isLiveFile, !setup.lacksProgram, let reach = editor.options.reach else { return nil }
    state = editor.store.journal.directory
    reach.logins.recallOnce(from: editor.store)
    let (members, outsiders) = try Self.rivals(of: editor, by: reach)
    let hasWaited = try wait(for: members + outsiders, editor.clock, editor.observer)
    // The change can reuse these connections, unless another command has run meanwhile, which may
    // have restarted the daemons.
    if !hasWaited { reach.keep(members.map(\.connection)) }
  }

  func end() { lock = nil }

  /// Connects to the other members, and to the machines of a job, which may have stopped some.
  private static func rivals(of editor: SafeEditor, by reach: NodeReach) throws(SafeEditError)
    -> (members: [Rival], outsiders: [Rival])
  {
    // Errors are ignored here, because the checks of the change repeat these reads and report them.
    let cluster = try? editor.clusterState()
    let job = try? editor.jobFolder.record()
    let live = try editor.liveConfiguration()
    guard let own = editor.context.members.thisMachine(in: cluster).node(in: live)?.id?.value
    else { return ([], []) }
    let joined = cluster?.joinedIDs ?? []
    let ofJob = Set(job?.machines.map { NodeID(rawValue: $0.id) } ?? [])
    var outsiders = live.nodes(in: ofJob.subtracting(joined).subtracting([own]))
    var members: [Rival] = []
    let others = live.nodes(in: joined.subtracting([own]))
    for (node, result) in zip(others, reach.connectWithoutPassword(to: others)) {
      switch result {
      case .success(let connection):
        members.append(Rival(connection: connection, hasPriority: connection.node < own))
      case .failure(let failure):
        // If ssh works, its corosync may have been stopped just now; it is tried as an outsider.
        if failure.isReached { outsiders.append(node) }
      }
    }
    return (members, rivals(onMachinesOf: outsiders, besides: own, by: reach))
  }

  /// Connects to nodes on which corosync may not be running.
  private static func rivals(onMachinesOf nodes: [Node], besides own: NodeID, by reach: NodeReach)
    -> [Rival]
  {
    // With an address that leads back to this machine, the command would wait for itself.
    let destinations = nodes.map { reach.destination(of: $0).elsewhere }
    var rivals: [Rival] = []
    let results = reach.machinesWithoutPassword(at: destinations)
    for case (let destination, .success(let machine)) in zip(destinations, results) {
      guard let id = destination.id else { continue }
      rivals.append(Rival(connection: machine.connection, hasPriority: id < own))
    }
    return rivals
  }

  /// Takes the turn; returns true if another command had it or wanted it.
  private func wait(
    for rivals: [Rival], _ clock: any StoreClock, _ observer: any EditObserver
  ) throws(SafeEditError) -> Bool {
    let deadline = clock.uptime() + Self.limit
    var attempts = 0
    while let machine = attempt(against: rivals) {
      if let reason = observer.interruption { throw .interrupted(reason) }
      guard clock.uptime() < deadline else {
        throw .nodeRefused(machine, reason: "another command has been running there for an hour")
      }
      attempts += 1
      // In the first attempts, the other command may just be about to let go.
      if attempts == 3 { observer.report(.waitingForCommand(on: machine)) }
      clock.sleep(for: .milliseconds(500))
    }
    return attempts > 0
  }

  /// Returns the name of a machine for whose command this one has to wait; nil if it has the turn.
  private func attempt(against rivals: [Rival]) -> String? {
    if lock == nil {
      // The lock is not even taken while a rival with priority has its own.
      if let rival = contenders(among: rivals.filter(\.hasPriority)).first {
        return rival.connection.label
      }
      do {
        lock = try TurnLock(in: state)
      } catch {
        // The command goes on without the turn. Its change needs the same directory, and will say
        // what is wrong with it.
        return nil
      }
      let isHeldByLocalCommand = lock == nil
      if isHeldByLocalCommand { return "this node" }
    }
    // With the lock held, this command lets go for a rival with priority. Any other rival has to
    // let go or finish first.
    let contenders = contenders(among: rivals)
    if contenders.contains(where: \.hasPriority) { lock = nil }
    return contenders.first?.connection.label
  }

  /// Returns the rivals on which a command holds the ``TurnLock``.
  private func contenders(among rivals: [Rival]) -> [Rival] {
    let replies = rivals.map(\.connection).ask(Read(.hasTurn))
    return zip(rivals, replies).filter { $1.answer[\.hasTurn].reply == true }.map(\.0)
  }
}
