import CorosyncConf
import CorosyncStore

/// The members, links and votes as each member of a job sees them at one moment.
struct MemberViews: Equatable {
  /// A member whose corosync does not answer has no entry.
  private var states: [Participant: ClusterState] = [:]

  /// Asks the members, except those that this node has lost; these would only keep it waiting.
  init(askingMembersOf context: JobContext) {
    let joined = try? context.cluster().state.joinedIDs
    let asked = context.members.filter { joined?.contains($0.nodeID) ?? true }
    for (machine, answer) in zip(asked, context.look(at: asked, for: Read(.machine))) {
      states[machine] = try? answer.get().cluster?.state
    }
  }

  /// Returns an objection for each member, link and vote of the device that `earlier` views had.
  ///
  /// The votes of the `stopping` machines don't count, since their services may be going down.
  func losses(since earlier: MemberViews, stopping: [Participant], _ context: JobContext)
    -> [Objection]
  {
    let members = context.members.filter { earlier.states[$0] != nil }
    let lost = members.filter { member in
      guard states[member] != nil else { return true }
      return states.contains { viewer, state in
        state.hasLost(member, since: earlier.states[viewer])
      }
    }
    // Missing links and votes follow from a missing member.
    guard lost.isEmpty else {
      return [Self.objection(.members, notMembers(lost.map { escaped($0.name) }))]
    }
    var losses: [Objection] = []
    for member in members {
      guard let before = earlier.states[member], let now = states[member] else { continue }
      if !context.isForced(Preflight.Check.links) {
        losses += now.links(lostSince: before, to: members).map { $0.on(member.name) }
      }
      if now.hasLostVoteOfDevice(since: before), !stopping.contains(member) {
        losses.append(Self.objection(.quorum, "the device is no longer voting").on(member.name))
      }
    }
    return losses
  }

  /// Returns an objection if some view lacks one of these machines as a member; otherwise nil.
  func objection(toAbsenceOf machines: [Participant]) -> Objection? {
    let absent = machines.filter { machine in
      states.values.contains { !$0.joinedIDs.contains(machine.nodeID) }
    }
    if absent.isEmpty { return nil }
    return Self.objection(.members, notMembers(absent.map { escaped($0.name) }))
  }

  /// The user has overridden checks for what the plan showed, so that does not cover a later loss.
  fileprivate static func objection(_ check: Preflight.Check, _ message: String) -> Objection {
    Objection(
      id: check.rawValue, message: message,
      referral: .cause)
  }
}

extension ClusterState {
  fileprivate func hasLost(_ member: Participant, since before: ClusterState?) -> Bool {
    before?.joinedIDs.contains(member.nodeID) == true && !joinedIDs.contains(member.nodeID)
  }

  fileprivate func hasLostVoteOfDevice(since before: ClusterState) -> Bool {
    guard before.quorum?.device == .cast, let vote = quorum?.device else { return false }
    return vote != .cast
  }

  fileprivate func links(lostSince before: ClusterState, to peers: [Participant]) -> [Objection] {
    peers.flatMap { peer in
      let connections = connections(to: peer.nodeID)
      let lost = before.connectedLinks[peer.nodeID, default: []].filter { connections[$0] == false }
      return lost.sorted().map { link in
        MemberViews.objection(.links, "link \(link) to \(escaped(peer.name)) is not connected")
      }
    }
  }
}
