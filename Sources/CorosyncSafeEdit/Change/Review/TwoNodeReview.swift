import CorosyncConf

/// The part of a ``ChangeReview`` that is about two nodes whose Pacemaker has fencing disabled.
struct TwoNodeReview {
  private static let risk = "if the two nodes lose contact, both run all resources"

  private let change: ReviewedChange

  init(_ change: ReviewedChange) { self.change = change }

  var review: ChangeReview {
    var review = ChangeReview()
    let (old, new) = (QuorumSettings(change.old), QuorumSettings(change.new))
    let enablesTwoNode = new.isTwoNodeInEffect && !old.isTwoNodeInEffect
    let losesThirdVote = new.needsTwoNode && (old.members.count > 2 || old.device != nil)
    guard enablesTwoNode || losesThirdVote, let pacemaker = change.pacemakerOfCluster() else {
      return review
    }
    if let failure = pacemaker.queryFailure, losesThirdVote {
      review.shown.notes = ["two_node stays off, because fencing may be disabled: \(failure)"]
      return review
    }
    guard let property = pacemaker.propertyDisablingFencing else { return review }
    let cause = "Pacemaker has fencing disabled (\(property))"
    if losesThirdVote {
      review.shown.notes = [
        "two_node stays off, because \(cause); if either node fails, the other stops all resources"
      ]
    } else if old.members.count < 2 {
      // Without two_node, the first node would lose its quorum until the second one has joined.
      review.shown.notes = ["\(cause), so \(Self.risk)"]
    } else {
      review.objections = [
        Objection(
          forcedBy: CheckName.twoNodeWithoutFencing,
          "two_node needs fencing, but \(cause): \(Self.risk)",
          advice: "leave two_node off and use a quorum device, or configure a fence device and "
            + "run: \(here: PacemakerCommand.enableFencing(property))")
      ]
    }
    return review
  }
}
