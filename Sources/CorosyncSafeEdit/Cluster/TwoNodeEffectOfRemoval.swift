package import CorosyncConf

/// The effect on quorum if only two votes are left after nodes or the device are removed.
package enum TwoNodeEffectOfRemoval: Equatable {
  /// The removal switches `two_node` on.
  case getTwoNode
  /// Neither node has quorum alone.
  case needThirdVote

  package static let meaning =
    "note: either node stays quorate alone, which requires fencing; at startup, each waits for "
    + "the other (wait_for_all)"

  /// Predicts the effect; nil if more or fewer votes are left, or if the removals fail.
  package init?(after removals: [any EditOperation], from old: Configuration, isOfProxmox: Bool) {
    var document = old.document
    document.isOfProxmox = isOfProxmox
    guard let new = try? QuorumSettings(Configuration(document.applying(removals))) else {
      return nil
    }
    let getsTwoNode = new.twoNode && !QuorumSettings(old).twoNode
    guard getsTwoNode || new.needsTwoNode else { return nil }
    self = getsTwoNode ? .getTwoNode : .needThirdVote
  }

  /// The notes for the user before the change.
  package var notes: [String] {
    guard self == .needThirdVote else {
      return ["note: two_node will be enabled, because only two votes remain", Self.meaning]
    }
    return [
      "note: neither of the two remaining nodes is quorate alone; to add a third vote: "
        + "\(here: "corosync-edit qdevice setup HOST")"
    ]
  }
}
