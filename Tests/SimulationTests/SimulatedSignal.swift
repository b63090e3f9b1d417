import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// A program's place in the process group of a change, which ends with it or with its corosync.
struct GroupMember {
  let kind: RollbackSignalKind
  let change: EntryID
  let program: Int

  /// The number of the start of the corosync that has taken the request to join.
  let start: Int

  /// True once totem has delivered that request.
  var hasJoined = false
  var hasLeft = false
}

/// The process group of a change, as one program sees it.
struct SimulatedSignal: RollbackSignal {
  let program: SimulatedProgram
  let kind: RollbackSignalKind
  let change: EntryID

  func raise(within limit: Duration) throws(RuntimeError) {
    let start = try program.corosync(.cfgInitialize, within: limit).start
    program.world.state.withLock { state in
      if state.groupMembers.contains(where: { isOwn($0) && $0.start == start }) { return }
      state.groupMembers.append(
        GroupMember(kind: kind, change: change, program: program.number, start: start))
      let delay = state.random.number(500...20_000)
      state.schedule(.joinGroup(member: state.groupMembers.count - 1), after: delay)
    }
  }

  func withdraw(within limit: Duration) {
    program.world.state.withLock { state in
      for index in state.groupMembers.indices where isOwn(state.groupMembers[index]) {
        state.groupMembers[index].hasLeft = true
        state.tell("node \(program.node + 1) withdraws its \(kind.rawValue) signal")
        state.noteChange()
      }
    }
  }

  func signalingNodes(within limit: Duration) throws(RuntimeError) -> Set<NodeID> {
    let members = try program.corosync(.cfgInitialize, within: limit).members
    return program.world.state.withLock { state in
      let joined = state.groupMembers.filter { member in
        isInGroup(member) && member.hasJoined && state.isConnected(member)
      }
      let nodes = members.intersection(joined.map { state.programs[$0.program].node })
      return Set(nodes.map { NodeID(rawValue: UInt32(state.place(of: $0) + 1)) })
    }
  }

  private func isInGroup(_ member: GroupMember) -> Bool {
    member.kind == kind && member.change == change && !member.hasLeft
  }

  private func isOwn(_ member: GroupMember) -> Bool {
    isInGroup(member) && member.program == program.number
  }
}

extension World.State {
  /// Delivers a request to join, or keeps it in the queue while the token does not go around.
  mutating func joinGroup(_ index: Int) {
    guard isConnected(groupMembers[index]) else { return }
    let node = programs[groupMembers[index].program].node
    guard isWhole(node) else {
      return schedule(.joinGroup(member: index), after: .milliseconds(300))
    }
    groupMembers[index].hasJoined = true
    tell("node \(node + 1) signals its \(groupMembers[index].kind.rawValue)")
  }

  fileprivate func isConnected(_ member: GroupMember) -> Bool {
    let program = programs[member.program]
    let corosync = nodes[program.node].corosync
    return !member.hasLeft && !program.isDead && !program.hasEnded && corosync.isRunning
      && corosync.start == member.start
  }
}
