import CorosyncConf

/// What has been seen of daemons that a repair has just started; it asks no machine.
struct JoinWatch {
  /// A time during which a daemon had links to the same members, but not to all.
  private struct PartialConnection {
    let missing: Set<UInt32>
    let start: Duration
    var end: Duration
  }

  /// The labels of the started machines, and of all that they should see as members.
  private(set) var started: [String]
  private(set) var expected: [String]

  /// The nodeids of the working partition, without those that restart; empty in a cold start.
  let members: Set<UInt32>

  private let file: Configuration
  private var progress: [String: JoinProgress] = [:]
  private var partial: [String: PartialConnection] = [:]

  init(of started: [String], with expected: [String], _ file: Configuration, _ plan: RepairPlan) {
    self.started = started
    self.expected = expected
    self.file = file
    let working = plan.target?.working
    let restarted = working?.machines.filter { plan[$0.label]?.daemon == .restart } ?? []
    members = Set(working?.ids.map(\.rawValue) ?? []).subtracting(
      restarted.compactMap(\.state.cluster?.node))
  }

  /// The time within which all working links come up, after the first one has.
  private var linkTime: Duration {
    let interval = file.timers.pings.values.map(\.interval.rawValue).max() ?? 0
    return .milliseconds(interval) * 2 + .seconds(1)
  }

  /// The time within which a daemon joins unless something is wrong.
  var usualTime: Duration { max(.seconds(5), linkTime * 2) }

  /// Stores the latest progress, and tracks for how long each daemon has lacked the same links.
  mutating func note(_ progress: [String: JoinProgress], at time: Duration) {
    self.progress = progress
    for (label, own) in progress {
      let reachesAnyMember = !own.connected.isDisjoint(with: members)
      guard reachesAnyMember else { continue }
      let missing = members.subtracting(own.connected)
      if missing.isEmpty {
        partial[label] = nil
      } else if partial[label]?.missing == missing {
        partial[label]?.end = time
      } else {
        partial[label] = PartialConnection(missing: missing, start: time, end: time)
      }
    }
  }

  /// Forgets machines whose daemons were stopped again.
  mutating func leaveOut(_ labels: [String]) {
    started.removeAll(where: labels.contains)
    expected.removeAll(where: labels.contains)
  }

  /// True if the daemon of a machine has these members.
  func sees(_ ids: Set<UInt32>, on label: String) -> Bool {
    ids.isSubset(of: progress[label]?.members ?? [])
  }

  /// True if all started daemons have all expected members.
  var isComplete: Bool {
    let nodes = file.nodes.filter { expected.contains($0.label) }
    let ids = members.union(nodes.compactMap(\.id?.value.rawValue))
    return started.allSatisfy { sees(ids, on: $0) }
  }

  /// True if a daemon gives no answer, or has links to only some members so far.
  var isNegotiating: Bool {
    started.contains { label in
      guard let own = progress[label], own.isRunning else { return false }
      let isSilent = own.members == nil
      let isPartlyConnected = partial[label] != nil
      return isSilent || isPartlyConnected
    }
  }

  /// The machines whose links to some members don't come up, though those to others have.
  var halfConnected: [String] {
    started.filter { label in
      guard let connection = partial[label] else { return false }
      return connection.end - connection.start >= linkTime
    }
  }

  /// Returns the finding about the members that a daemon did not reach; nil if none is known.
  func missingLinks(of label: String, in survey: Survey) -> DoctorReport.Finding? {
    guard let missing = partial[label]?.missing else { return nil }
    let peers = file.nodes(in: Set(missing.map { NodeID(rawValue: $0) })).map(\.label)
    let filtering = ([label] + peers).filter { survey[$0]?.diagnostics?.packetFilter.drops == true }
    let places =
      if filtering.isEmpty {
        "the switches and filters between them"
      } else {
        "the firewall of \(list(filtering.map { escaped($0) })), and any filter between the nodes,"
      }
    let cause = Cause(
      kind: .networkCut,
      message: "corosync on \(escaped(label)) reaches some members, but not "
        + list(peers.map { escaped($0) }, "or"),
      advice: "check \(places) for UDP port \(list(file.links.map { "\(file.port(of: $0))" }))")
    return DoctorReport.Finding(node: label, cause: cause, concerned: Set([label] + peers))
  }
}
