/// The place and the advice for a finding about a node that has no address for a link.
struct MissingAddress {
  /// The key that was probably meant as the address; if there is none, the node's section.
  let place: Range<Int>

  /// The correction as an imperative.
  let advice: String

  /// The link that exists only because the address has its number; nil if there is none.
  private(set) var mistakenLink: UInt32?

  init(of node: Node, on link: UInt32, _ subject: RuleSubject) {
    let wanted = "ring\(link)_addr"
    if let misspelt = Self.misspelling(of: wanted, in: node, subject) {
      place = misspelt.range
      advice = "rename \"\(subject.secrets.redacted(misspelt.name))\" to \"\(wanted)\""
    } else if let line = Self.line(below: node, subject), subject.document.text(line.name) == wanted
    {
      place = line.name
      advice = "move this line above the \"}\""
    } else if let address = Self.address(of: node, meantFor: link, subject) {
      place = address.range
      advice = "rename \"ring\(address.link)_addr\" to \"\(wanted)\""
      mistakenLink = address.link
    } else {
      place = subject.place(of: node)
      advice = "add \"\(wanted)\""
    }
  }

  private static func misspelling(of wanted: String, in node: Node, _ subject: RuleSubject)
    -> (name: String, range: Range<Int>)?
  {
    let section = subject.place(of: node)
    let earlierCount = subject.unknownKeys.prefixCount {
      $0.nameRange.lowerBound < section.lowerBound
    }
    let keysOfNode = subject.unknownKeys[earlierCount...].prefix { key in
      subject.document.sections[key.section].name == section
    }
    return keysOfNode.first { Catalogue.areClose($0.name, wanted) }.map { ($0.name, $0.nameRange) }
  }

  /// Returns the line after the node's closing brace, if it has a key.
  private static func line(below node: Node, _ subject: RuleSubject) -> Line? {
    guard let section = subject.configuration.nodeSections[node.position]?.first,
      let close = subject.document.sections[section].closeLine,
      let line = subject.document.lines[close...].dropFirst().first
    else { return nil }
    return line.kind == .pair ? line : nil
  }

  /// Returns the node's address on a link that it has alone, if all other nodes have `link`.
  private static func address(of node: Node, meantFor link: UInt32, _ subject: RuleSubject)
    -> NodeAddress?
  {
    let others = subject.nodes.count - 1
    // Of two nodes, either could be the one with the wrong number.
    guard others > 1, subject.links.addressCount(on: link) == others else { return nil }
    return node.linkAddresses.first { subject.links.addressCount(on: $0.link) == 1 }
  }
}
