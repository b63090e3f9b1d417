/// The effect of a change on the settings of quorum.
struct NewQuorumDangerFinder {
  private let subject: HazardSubject
  private let old: QuorumSettings
  private let new: QuorumSettings

  init(_ subject: HazardSubject) {
    self.subject = subject
    old = QuorumSettings(subject.old)
    new = QuorumSettings(subject.new)
  }

  /// The split brain that the new settings allow; nil if they allow none, or the old ones do too.
  var newSplitBrain: QuorumDanger.Split? {
    guard isJudged, case .splitBrain(let split)? = new.danger else { return nil }
    if case .splitBrain? = old.danger { return nil }
    return split
  }

  /// The verdict on all nodes if the new settings never give them quorum, unlike the old ones.
  var newVerdictWithoutQuorum: QuorumVerdict? {
    guard isJudged, let verdict = new.verdictIfNeverQuorate else { return nil }
    return old.verdictIfNeverQuorate == nil ? verdict : nil
  }

  /// The rules that check files report settings that corosync can't read or refuses at its start.
  private var isJudged: Bool {
    old != new && subject.new.document.isWellFormed
      && (new.isVoting || subject.new.quorum.provider == nil)
  }

  /// The range of the value that most likely causes the danger.
  var place: Range<Int>? {
    let key = Remedy.all.first { $0.helps(new) }?.key
    return key.flatMap { subject.new.projection[$0]?.origin.range }
  }

  /// Advice to make one change that removes the danger; general advice if no single change does.
  var advice: String {
    Remedy.all.first { $0.helps(new) }?.advice
      ?? "keep the current quorum options and votes"
  }

  /// Returns the nodes that are not in `nodes`, in words.
  func others(than nodes: [NodeID]) -> String {
    let others = new.ids.subtracting(nodes)
    return others.count == 1 ? name(Array(others)) : "the others"
  }

  func name(_ nodes: [NodeID]) -> String {
    if nodes.count > 3 { return "\(nodes.count) of \(counted(new.members.count, "node"))" }
    return list(nodes.map { id in "'\(escaped(new.members.first { $0.id == id }?.label ?? ""))'" })
  }

  /// A change of the new settings that may remove their danger.
  private struct Remedy {
    let advice: String

    /// The key of the new file that causes the danger; nil if no single key does.
    let key: CmapKey?
    let change: (inout QuorumSettings) -> Void

    init(
      _ advice: String, _ key: CmapKey? = nil, _ change: @escaping (inout QuorumSettings) -> Void
    ) {
      self.advice = advice
      self.key = key
      self.change = change
    }

    func helps(_ settings: QuorumSettings) -> Bool {
      var changed = settings
      change(&changed)
      return changed != settings && changed.startFaults.isEmpty && changed.danger == nil
    }

    static var all: [Remedy] {
      [
        Remedy(
          "keep \"provider: corosync_votequorum\" in the quorum section"
        ) { $0.isVoting = true },
        Remedy("remove \"wait_for_all: 0\"", "quorum.wait_for_all") {
          if $0.waitForAll == false { $0.waitForAll = nil }
        },
        Remedy("remove expected_votes: corosync calculates it", "quorum.expected_votes") {
          $0.expectedVotes = nil
        },
        Remedy("remove two_node: it is for two nodes with one vote each", "quorum.two_node") {
          $0.twoNode = false
        },
        Remedy("set wait_for_all to 1 in the same change", "quorum.auto_tie_breaker") {
          $0.waitForAll = true
        },
        Remedy("remove auto_tie_breaker", "quorum.auto_tie_breaker") { $0.tieBreaker = .off },
        Remedy("give every node one vote") { settings in
          for place in settings.members.indices { settings.members[place].votes = 1 }
        },
        Remedy(
          "use the ffsplit or lms algorithm for the quorum device", "quorum.device.net.algorithm"
        ) { $0.device?.algorithm = .lms },
      ]
    }
  }
}
