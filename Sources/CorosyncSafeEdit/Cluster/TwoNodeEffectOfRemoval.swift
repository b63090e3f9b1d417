package import CorosyncConf

/// The effect on quorum if only two votes are left after nodes or the device are removed.
package enum TwoNodeEffectOfRemoval: Equatable {
  /// The removal switches `two_node` on.
  case getTwoNode
  /// Neither node has quorum alone.
  case needThirdVote(isOfProxmox: Bool)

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
    let usesPvecm = isOfProxmox || document.profile == .proxmox
    self = getsTwoNode ? .getTwoNode : .needThirdVote(isOfProxmox: usesPvecm)
  }

  /// The notes for the user before the change.
  package var notes: [String] {
    guard case .needThirdVote(let isOfProxmox) = self else {
      return ["note: two_node will be enabled, because only two votes remain", Self.meaning]
    }
    let program = isOfProxmox ? "pvecm" : "corosync-edit"
    return [
      "note: neither of the two remaining nodes is quorate alone; to add a third vote: "
        + "\(program) qdevice setup ADDRESS"
    ]
  }
}
