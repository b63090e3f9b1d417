import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// The rollback of a change on this node, and the reloads, which must not overtake one.
extension ChangeMember {
  /// The reason for which an agent rolls its change back.
  enum RollbackCause {
    /// The program that makes the change has asked for it.
    case request
    /// Another node has begun it, and the program that makes the change does not know that yet.
    case signal
  }

  static let rollbackHasBegun = "another node has begun to roll the change back"

  /// The time that a reload gets even if the wait before it has used up the time limit.
  private static let shortestReloadLimit = Duration.seconds(5)

  /// Starts corosync-qdevice again once this node runs the rollback content; returns a warning.
  func restartDevice(_ staged: RecordedChange, in state: ClusterState?) -> [String] {
    guard let state, state.loadedVersion == staged.rollback.configVersion else { return [] }
    do {
      try live.machine.restartDevice(afterRollbackOf: staged.held.entry, in: state, store.journal)
      return []
    } catch {
      return ["\(error)"]
    }
  }

  /// Writes the rollback content, and tells the members; returns warnings.
  func rollBack(_ staged: RecordedChange, for cause: RollbackCause) throws -> [String] {
    rollbackCause = cause
    // The content is written even if the journal can't record that.
    try? staged.held.advance(to: .prepared, note: "rolling back")
    let warnings = try place(.rollback)
    staged.barrier.arrive(as: staged.before.localNode)
    return warnings
  }

  /// Writes the rollback content if another node has done so.
  ///
  /// The request for it may never come, because the connection can be lost without notice.
  func followRollback(_ staged: RecordedChange) {
    let barrier = staged.barrier
    if barrier.hasArrived { return barrier.arrive(as: staged.before.localNode) }
    guard barrier.isSignaled else { return }
    // A failed write is repeated at the next look.
    _ = try? rollBack(staged, for: rollbackCause ?? .signal)
  }

  /// Makes all members load their files; `written` are the nodes known to have the rollback content.
  func reload(_ staged: RecordedChange, written: Set<NodeID>) throws {
    let deadline = clock.uptime() + staged.options.verificationLimit
    try staged.held.advance(to: .reloaded)
    if rollbackCause == .request {
      awaitRollbackFiles(staged, written: written)
    } else if try staged.barrier.isSignaled(within: staged.options.verificationLimit) {
      followRollback(staged)
      throw NodeRefusal(Self.rollbackHasBegun)
    }
    let limit = max(Self.shortestReloadLimit, clock.remaining(until: deadline))
    guard try cluster.reload(within: limit) == .accepted else {
      throw NodeRefusal("corosync on this node refused the reload; see its log for the reason")
    }
  }

  private func awaitRollbackFiles(_ staged: RecordedChange, written: Set<NodeID>) {
    let limit = max(RollbackBarrier.limit, staged.options.verificationLimit)
    _ = clock.poll(every: RollbackBarrier.interval, within: limit) { () -> Bool? in
      followRollback(staged)
      do throws(RuntimeError) {
        let state = try cluster.state(within: .seconds(2))
        noteQuorum(in: state)
        return staged.barrier.isOpen(in: state, written: written) ? true : nil
      } catch {
        // A daemon that synchronizes answers later. Any other failure is that of the reload too.
        if case .deadlinePassed = error { return nil }
        return true
      }
    }
  }
}
