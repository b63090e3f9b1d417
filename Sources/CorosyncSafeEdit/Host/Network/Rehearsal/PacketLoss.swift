/// The small requests of a rehearsal that got no answer on a path that works otherwise.
struct PacketLoss: Codable, Hashable, Sendable {
  var sent = 0
  var lost = 0

  /// The number of times that answers stopped and came again.
  var gaps = 0

  var percentage: Int { lost * 100 / max(1, sent) }

  /// True for a loss that keeps recurring; a slight one shows only in the trial after the reload.
  var isHeavy: Bool { gaps >= 4 && percentage >= 3 }

  static func + (first: Self, second: Self) -> Self {
    Self(
      sent: first.sent + second.sent, lost: first.lost + second.lost, gaps: first.gaps + second.gaps
    )
  }
}

extension PacketLoss {
  /// Counts from the first answered request to the last one.
  ///
  /// A stateful firewall drops the requests before these, and a busy node may still answer the
  /// later ones.
  init(answers: [Bool]) {
    self.init()
    guard let first = answers.firstIndex(of: true), let last = answers.lastIndex(of: true) else {
      return
    }
    let counted = answers[first...last]
    sent = counted.count
    lost = counted.count { !$0 }
    gaps = zip(counted, counted.dropFirst()).count { former, next in former && !next }
  }
}
