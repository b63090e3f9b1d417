import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import Glibc

/// A change of the votes that the running cluster expects.
struct ExpectedVotesChange {

  private static let limit = Duration.seconds(10)

  /// The number to set: the one that the user gave, or more if the daemon would raise it anyway.
  let votes: UInt32
  let before: QuorumStatus
  let check: ExpectedVotesCheck
  private let runtime: any QuorumRuntime

  init(
    to votes: UInt32, configuration: Configuration, runtime: any QuorumRuntime,
    cluster: any ClusterRuntime
  ) throws {
    self.runtime = runtime
    guard let status = try runtime.quorumStatus(within: Self.limit) else {
      throw Failure(
        .refused, "corosync runs without a quorum provider: there are no expected votes to set")
    }
    before = status
    self.votes = votes < status.totalVotes ? votes : max(votes, status.rescue.leastExpected)
    let members = try cluster.state(within: Self.limit).joined.map(\.id)
    check = ExpectedVotesCheck(
      self.votes, status: status, members: Set(members), settings: QuorumSettings(configuration))
  }

  var isDone: Bool {
    before.isQuorate && before.highestExpectedVotes == votes && before.expectedVotes == votes
  }

  /// Sets the number; returns this node's status once it uses the number, or nil if that was not
  /// seen.
  func carryOut() throws -> QuorumStatus? {
    do throws(RuntimeError) {
      if try runtime.setExpectedVotes(votes, within: Self.limit) { return try waitUntilSeen() }
    } catch {
      throw Failure(error.outcomeIsUnknown ? .uncertain : .daemon, error.description)
    }
    throw Failure(
      .refused,
      "corosync refused \(counted(votes, "expected vote")); \"corosync-edit quorum show\" tells what is there "
        + "now")
  }

  /// Waits until this node has the new expected votes, and the quorum that follows from them.
  ///
  /// The quorum changes a moment later, on all nodes together. If the time is up before that, the
  /// result is the last status with the new expected votes, or nil if there was none.
  private func waitUntilSeen() throws(RuntimeError) -> QuorumStatus? {
    let deadline = ContinuousClock.now + Self.limit
    var seen: QuorumStatus?
    while ContinuousClock.now < deadline {
      if let status = try runtime.quorumStatus(within: Self.limit),
        status.expectedVotes == votes, status.highestExpectedVotes == votes
      {
        if status.quorum == check.shownQuorum, status.isQuorate { return status }
        seen = status
      }
      usleep(50_000)
    }
    return seen
  }
}

struct ExpectedVotesCheck {
  static let otherPartition = "other-partition"

  let objections: [Objection]

  /// The steps that have to come first, one line each; empty if none help.
  let advice: [String]

  /// The number of needed votes afterwards, as votequorum stores it in 8 bits.
  let shownQuorum: UInt32

  /// The consequences that the change has even if there are no objections, one clause each.
  let risks: [String]

  init(
    _ votes: UInt32, status: QuorumStatus, members: Set<NodeID>, settings: QuorumSettings
  ) {
    let names = QuorumNames(settings)
    let away = settings.ids.subtracting(members).sorted()
    var objections: [Objection] = []
    let isTwoNode = status.flags.contains(.twoNode) && members.count <= 2
    let needed = isTwoNode ? 1 : QuorumCount.majority(of: max(votes, status.totalVotes))
    shownQuorum = UInt32(UInt8(truncatingIfNeeded: needed))
    let isWaiting = !status.isQuorate && status.flags.contains(.waitForAll)
    let isBlocked = !status.isQuorate && status.rescue.isBlockedByDevice(isWaiting: isWaiting)
    advice = isBlocked ? Self.adviceOnDevice(status.rescue, names.list(members.sorted())) : []
    if isBlocked {
      objections.append(
        Objection(
          message:
            "corosync always expects the \(counted(status.deviceVotes, "vote")) of the quorum "
            + "device, which does not vote, so no number gives quorum"))
    } else if isWaiting, votes > status.totalVotes {
      objections.append(
        Objection(
          message: "wait_for_all withholds quorum until all expected votes are present, and the "
            + "running members have \(status.totalVotes)"))
    } else if votes < status.totalVotes {
      objections.append(
        Objection(
          message:
            "the running members have \(counted(status.totalVotes, "vote")); expect at least as many"
        ))
    } else if needed > status.totalVotes {
      objections.append(
        Objection(
          message: "\(counted(needed, "vote")) would be needed, and the running members have "
            + "\(status.totalVotes): "
            + (status.isQuorate ? "quorum would be lost" : "that changes nothing")))
    }
    if let competingPartition = Self.competingPartition(of: members, away: away, settings) {
      objections.append(
        Objection(
          id: Self.otherPartition,
          message: "\(names.list(away)) can be quorate without this part: they have "
            + "\(counted(competingPartition.votes, "vote")) and need \(competingPartition.quorum); if they still run, both parts act",
          isForcible: true))
    }
    self.objections = objections
    risks = Self.risks(votes, needed: needed, away: away.map { names.name($0) }, status)
  }

  private static func adviceOnDevice(_ rescue: QuorumRescue, _ members: String) -> [String] {
    [
      "first take the device's votes away, on \(members): \(QuorumRescue.silencingDevice)",
      "then, on one node: \(rescue.command)",
      "when the others and the device are back, on one node: corosync-cfgtool -R",
      "and then on every node: systemctl restart corosync-qdevice",
    ]
  }

  /// The verdict for a partition of only the absent nodes; nil if that partition can't be quorate.
  private static func competingPartition(
    of members: Set<NodeID>, away: [NodeID], _ settings: QuorumSettings
  ) -> QuorumVerdict? {
    guard !away.isEmpty, settings.isVoting else { return nil }
    let rest = Set(away)
    let here = settings.ids.intersection(members)
    let split = settings.verdicts(of: [rest, here], device: rest)
    let alone = settings.verdicts(of: [rest], after: .coldStart)
    return (split.prefix(1) + alone.prefix(1)).first { !$0.quorate.isEmpty }
  }

  private static func risks(
    _ votes: UInt32, needed: UInt32, away: [String], _ status: QuorumStatus
  ) -> [String] {
    var risks = [
      "expected votes: \(status.highestExpectedVotes) -> \(votes); needed: \(status.quorum) -> \(needed)"
    ]
    if !status.isQuorate && needed <= status.totalVotes {
      risks.append("this part becomes quorate, and services that wait for quorum start at once")
    }
    if !away.isEmpty {
      risks.append(
        "\(away.joined(separator: ", ")) must be switched off: if they still run, both parts write to "
          + "the same data and destroy it")
    }
    risks.append(
      "this holds until the next reload or restart of corosync; the file stays as it is"
    )
    return risks
  }
}

extension QuorumStatus {
  fileprivate var rescue: QuorumRescue {
    QuorumRescue(votes: totalVotes, uncastVotes: flags.contains(.deviceCastsVote) ? 0 : deviceVotes)
  }
}
