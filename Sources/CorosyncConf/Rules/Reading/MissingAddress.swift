/// The place of the mistake if a node has no address on a link, and the way to correct it.
struct MissingAddress {
  /// A key that is a misspelling of the address's key; if there is none, the node's section.
  let place: Range<Int>

  /// The correction as an imperative.
  let advice: String

  init(of node: Node, on link: UInt32, _ subject: RuleSubject) {
    let wanted = "ring\(link)_addr"
    let section = subject.place(of: node)
    let earlierCount = subject.unknownKeys.prefixCount {
      $0.nameRange.lowerBound < section.lowerBound
    }
    let keysOfNode = subject.unknownKeys[earlierCount...].prefix { key in
      subject.document.sections[key.section].name == section
    }
    if let misspelt = keysOfNode.first(where: { Catalogue.areClose($0.name, wanted) }) {
      place = misspelt.nameRange
      advice = "rename \"\(subject.secrets.redacted(misspelt.name))\" to \"\(wanted)\""
    } else {
      place = section
      advice = "add \"\(wanted)\""
    }
  }
}
