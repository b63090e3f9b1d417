import CorosyncConf

/// The origins of an incident that nothing on a node explains.
extension IncidentAnalyzer {
  /// The origin if only the network has shown trouble.
  var networkFault: Beginning {
    if let lossOfLargePackets { return lossOfLargePackets }
    if let overload { return overload }
    if let linkFailure { return linkFailure }
    if let first = signs.first, first.kind == .fenced, let text = text(ofFencing: first) {
      return Beginning(.fence, at: start, text)
    }
    if departure == nil, let lossOfQuorum {
      return Beginning(
        .unknown, at: start,
        "\(lossOfQuorum.text) although no member left; possible causes: a lost vote of the quorum "
          + "device, or more expected votes")
    }
    if let isolatedNode {
      return Beginning(
        .unknown, on: isolatedNode, at: start,
        "\(name(isolatedNode)) dropped out while running, and the logs show no cause")
    }
    return Beginning(
      .unknown, at: start,
      "the token was late, and the logs show no cause: a node was slow, or packets were lost")
  }

  private var lossOfLargePackets: Beginning? {
    guard let sender = signs.first(where: { $0.kind == .bigFramesLost })?.node else { return nil }
    return Beginning(
      .bigFrames, on: isolatedNode ?? sender, at: start,
      "large packets from \(name(sender)) were lost, and knet reported a possible MTU mismatch")
  }

  private var overload: Beginning? {
    guard let faultyLinks, signs.showManyRetransmits else { return nil }
    // After a cut, messages are sent again only for a moment. So if links were lost, the
    // retransmits show an overload only if they have lasted.
    let times = signs.filter { $0.kind == .retransmits }.map(\.time)
    let duration = (times.last ?? 0) - (times.first ?? 0)
    guard linkLosses.isEmpty || duration >= 5 else { return nil }
    return Beginning(
      .overload, on: isolatedNode ?? missingNode, at: start,
      "\(faultyLinks) was saturated or lost packets: \(signs.retransmits) retransmits")
  }

  private var linkFailure: Beginning? {
    guard let faultyLinks, !linkLosses.isEmpty else { return nil }
    // These nodes have left, and have logged no sign of the trouble themselves.
    let silent = Set(departure?.event.nodes ?? []).subtracting(signs.map(\.node))
    guard silent.isEmpty else {
      return Beginning(
        .linkDown, on: isolatedNode, at: start,
        "\(faultyLinks) went down, and no log of \(names(silent)) shows that time; possible causes: "
          + "a crash, a reset or the network")
    }
    return Beginning(
      .linkDown, on: isolatedNode, at: start,
      "\(faultyLinks) went down while the nodes were running; possible causes: \(causesOfLinkLoss)")
  }

  /// The possible reasons why a link between running nodes went down.
  var causesOfLinkLoss: String {
    let last = beginsWithChange ? "the change of the configuration" : "a changed address or key"
    return "cable, NIC, switch, firewall, overload, or \(last)"
  }

  /// The node that the lost paths have in common; nil if there is no single one.
  private var isolatedNode: UInt32? {
    if case .node(let id) = scope { id } else { nil }
  }

  /// The subject of a message, such as "link 1 of tres"; nil if nothing shows where the fault was.
  private var faultyLinks: String? {
    let numbers = Set(linkLosses.compactMap(\.event.link)).sorted().map { "\($0)" }
    let link =
      switch numbers.count {
      case 0: "the link"
      case 1: "link \(list(numbers))"
      default: "links \(list(numbers))"
      }
    return switch scope {
    case .node(let id): "\(link) of \(name(id))"
    case .between(let near, let far): "\(link) between \(names(near)) and \(names(far))"
    case .everywhere: "\(link) between all nodes"
    case nil: missingNode.map { "\(link) to \(name($0))" }
    }
  }

  /// The node that probably missed the messages which were sent again; nil if none were.
  ///
  /// A node writes the numbers of missing messages into the token, and the next node in the order of
  /// the ids logs them. So the suspect is the node after which the logged count rises most.
  var missingNode: UInt32? {
    let logged = Dictionary(grouping: signs, by: \.node).mapValues(\.retransmits)
    let ring = names.keys.sorted()
    var suspect: UInt32?
    var highestRise = 0
    for (index, node) in ring.enumerated() where asked.contains(node) {
      let successor = ring[(index + 1) % ring.count]
      let rise = logged[successor, default: 0] - logged[node, default: 0]
      if rise > highestRise {
        suspect = node
        highestRise = rise
      }
    }
    return suspect
  }
}
