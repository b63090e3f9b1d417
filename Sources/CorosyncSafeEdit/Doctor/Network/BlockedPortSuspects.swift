import CorosyncConf

/// The firewalls that may block corosync's ports, on paths on which other packets pass.
///
/// A filter in a switch or a cloud looks the same from the nodes. So the advice names one too,
/// unless a node has a rule that drops the port.
struct BlockedPortSuspects {
  private typealias Node = NetworkMeasurements.Node

  private static let otherFilter = "look for a filter between the nodes"

  private let ports: [Int]

  /// The nodes at which the packets could be blocked.
  private let candidates: [Node]

  /// The candidates with a rule that drops a port, or else those whose firewall may not admit one.
  private let suspects: [Node]

  /// True if the ``suspects`` have rules that drop a port.
  private let isCertain: Bool

  init(of ports: [Int], among candidates: [NetworkMeasurements.Node]) {
    self.ports = ports
    self.candidates = candidates
    let closing = candidates.filter { ports.contains(where: $0.packetFilter.closes) }
    let doubtful = candidates.filter { $0.hasFirewall && !ports.allSatisfy($0.packetFilter.admits) }
    isCertain = !closing.isEmpty
    suspects = isCertain ? closing : doubtful
  }

  var isEmpty: Bool { suspects.isEmpty }

  /// The only suspect, if there are ``commands`` for it; otherwise nil.
  var nodeToOpen: NetworkMeasurements.Node? {
    suspects.count == 1 ? suspects.first { $0.firewall != nil } : nil
  }

  /// The commands that open the ports on the ``nodeToOpen``.
  var commands: [ShellCommand] {
    guard let node = nodeToOpen, let firewall = node.firewall else { return [] }
    return ports.filter { !node.packetFilter.admits($0) }.flatMap(firewall.opening)
  }

  /// The lines that go with the ``commands``, beside which no advice is shown.
  var details: [String] {
    guard let node = nodeToOpen, !isCertain else { return [] }
    return ["if the firewall of \(node.name) is open already, \(Self.otherFilter)"]
  }

  var advice: String {
    let ifOpen = "if it is open there already, \(Self.otherFilter)"
    if !suspects.isEmpty {
      let opening =
        "open it in the firewall of \(names(of: suspects)); see its rules with "
        + listing(of: suspects)
      return isCertain ? opening : "\(opening); \(ifOpen)"
    }
    if candidates.contains(where: { $0.watch == nil }) {
      return "open it in the firewalls; see their rules with \(listing(of: [])); \(ifOpen)"
    }
    let admitting = candidates.filter(\.hasFirewall)
    if admitting.isEmpty {
      return "no matching firewall rule was found on the nodes: look for a filter between them"
    }
    // The rule may be in a zone of firewalld that the link does not belong to.
    return "a firewall rule on \(names(of: admitting)) admits it: \(Self.otherFilter), such as in "
      + "a switch or a cloud's security group; otherwise check with \(listing(of: admitting)) that "
      + "the rule applies to the link's interface"
  }

  private func names(of nodes: [Node]) -> String { list(nodes.map(\.name)) }

  private func listing(of nodes: [Node]) -> String {
    PacketFilterEvidence.commandsToShowRules(of: nodes.map(\.packetFilter))
  }
}

extension NetworkMeasurements.Node {
  fileprivate var hasFirewall: Bool { firewall != nil || packetFilter.drops }
}
