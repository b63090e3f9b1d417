/// A model of corosync-qnetd, which remembers the nodes and decides which of them get the vote.
///
/// Source: corosync-qdevice's qnetd-algo-ffsplit.c, qnetd-algo-lms.c and qnetd-algo-2nodelms.c, and
/// the node's side in qdevice-model-net.c. Heuristics are assumed to be off.
///
/// A node is given by its *place*: its index among all nodes, which are sorted by id.
struct SimulatedQnetd: Sendable {
  /// The cluster after all connected nodes have reported their membership.
  struct ReportedMemberships {
    /// The partitions.
    let groups: [[Int]]
    /// The nodes that reach the server.
    let connected: Set<Int>
    /// The nodes with a new membership.
    let changed: Set<Int>
    let quorate: Set<Int>
    /// The ids of all nodes, by place.
    let ids: [NodeID]
    let waitsForAll: Bool
    let settings: QuorumDeviceSettings

    func group(of place: Int) -> [Int] { groups.first { $0.contains(place) } ?? [] }
  }

  /// The answer of lms or 2nodelms to one node.
  private enum Answer {
    case vote
    case noVote

    /// No vote either, and the node still counts as new to the server.
    case tooLate
  }

  /// The nodes that were connected at the last decision.
  private(set) var connected: Set<Int> = []

  /// The nodes that cast the device's votes.
  private var casting: Set<Int> = []

  /// lms and 2nodelms: the last answer to each node; missing for a node that is new to the server.
  private var answers: [Int: Answer] = [:]

  /// ffsplit: the nodes of the partition that had the vote last.
  private var lastWinners: Set<Int> = []

  mutating func disconnect(_ places: [Int]) {
    for place in places {
      connected.remove(place)
      casting.remove(place)
      answers[place] = nil
    }
  }

  /// Decides which nodes cast the device's votes now.
  mutating func votes(in view: ReportedMemberships) -> Set<Int> {
    loseConnections(in: view)
    let newlyConnected = view.connected.subtracting(connected)
    let asking = view.connected.intersection(view.changed).union(newlyConnected)
    connected = view.connected
    switch view.settings.algorithm {
    case .ffsplit:
      lastWinners = Set(ffsplitWinners(in: view))
      casting = view.connected.intersection(lastWinners)
    case .lms, .twoNodeLMS:
      // A node gets a new answer only if it has just connected or its membership has changed, even
      // if all others are gone.
      for place in asking.sorted() {
        let answer =
          if view.settings.algorithm == .lms {
            lmsAnswer(to: place, in: view)
          } else {
            twoNodeAnswer(to: place, in: view)
          }
        if answer == .vote { casting.insert(place) } else { casting.remove(place) }
        if answer != .tooLate { answers[place] = answer }
      }
    case .test: casting.formUnion(asking)
    case nil: casting = []
    }
    return casting
  }

  /// Updates the nodes that have lost their connection to the server.
  ///
  /// The algorithm decides if such a node keeps the device's votes. It loses them at the latest
  /// when its membership changes.
  private mutating func loseConnections(in view: ReportedMemberships) {
    for place in connected.subtracting(view.connected) {
      answers[place] = nil
      let keepsVote =
        switch view.settings.algorithm {
        case .lms: view.waitsForAll && view.quorate.contains(place)
        case .twoNodeLMS, .test: true
        case .ffsplit, nil: false
        }
      if !keepsVote { casting.remove(place) }
    }
    for place in view.changed.subtracting(view.connected) { casting.remove(place) }
  }

  // MARK: lms and 2nodelms

  /// True if a node is new to the server, and another partition has the vote.
  private func isLate(_ place: Int, in view: ReportedMemberships) -> Bool {
    guard answers[place] == nil else { return false }
    let group = Set(view.group(of: place))
    return answers.contains { other, answer in answer == .vote && !group.contains(other) }
  }

  /// Returns the answer of lms: the partition with the most connected nodes gets the vote.
  private func lmsAnswer(to place: Int, in view: ReportedMemberships) -> Answer {
    let parts = view.groups.map { $0.filter(view.connected.contains) }.filter { !$0.isEmpty }
    if parts.count == 1 { return .vote }
    if isLate(place, in: view) { return .tooLate }

    let largestSize = parts.map(\.count).max() ?? 0
    let largest = parts.filter { $0.count == largestSize }
    if largest.count == 1 { return largest[0].contains(place) ? .vote : .noVote }

    // Several partitions have the largest size, so the tie breaker decides.
    let ownPart = parts.first { $0.contains(place) } ?? []
    let winsTie =
      switch view.settings.tieBreaker {
      case .lowest: view.connected.min().map(ownPart.contains) ?? false
      case .highest: view.connected.max().map(ownPart.contains) ?? false
      // The server compares the id with that of the asking node, so only this node gets the vote.
      case .node(let id): view.ids[place] == id
      }
    return winsTie ? .vote : .noVote
  }

  private func twoNodeAnswer(to place: Int, in view: ReportedMemberships) -> Answer {
    if isLate(place, in: view) { return .tooLate }
    let seesOtherNode = view.group(of: place).count == 2
    let isOnlyClient = view.connected.count == 1
    if seesOtherNode || isOnlyClient { return .vote }
    let winsTie =
      switch view.settings.tieBreaker {
      case .lowest: place == view.connected.min()
      case .highest: place == view.connected.max()
      case .node(let id): view.ids[place] == id
      }
    return winsTie ? .vote : .noVote
  }

  // MARK: ffsplit

  /// The places of all nodes in the partition that gets the vote; empty if none does.
  ///
  /// Source: corosync-qdevice's qnetd-algo-ffsplit.c, `qnetd_algo_ffsplit_select_partition`.
  private func ffsplitWinners(in view: ReportedMemberships) -> [Int] {
    let candidates = view.groups.filter { group in
      let hasAtLeastHalf = 2 * group.count >= view.ids.count
      return hasAtLeastHalf && group.contains(where: view.connected.contains)
    }
    // Only halves are ever compared, because a majority has no rival.
    var best = candidates.first ?? []
    for group in candidates.dropFirst() where isPreferred(group, to: best, in: view) {
      best = group
    }
    return best
  }

  /// True if ffsplit gives the vote to one half of the cluster rather than to the other.
  private func isPreferred(_ half: [Int], to rival: [Int], in view: ReportedMemberships) -> Bool {
    let clients = half.filter(view.connected.contains)
    let rivalClients = rival.filter(view.connected.contains)
    if clients.count != rivalClients.count { return clients.count > rivalClients.count }

    if view.settings.keepsActivePartition {
      let hadVote = clients.contains(where: lastWinners.contains)
      let rivalHadVote = rivalClients.contains(where: lastWinners.contains)
      if hadVote != rivalHadVote { return hadVote }
    }
    return switch view.settings.tieBreaker {
    case .lowest: half.contains(0)
    case .highest: half.contains(view.ids.count - 1)
    case .node(let id): half.contains { view.ids[$0] == id }
    }
  }
}
