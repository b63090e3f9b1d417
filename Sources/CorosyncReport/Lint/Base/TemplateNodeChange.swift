import CorosyncConf

/// Finds the nodeids and addresses that differ in the literal text of two versions of a template.
struct TemplateNodeChange {
  /// The value of a key, as far as the template shows it.
  private struct Value {
    /// The value, with the expressions of its placeholders in double braces.
    let text: String
    /// The text before the first placeholder.
    let literalPrefix: String
    let range: Range<Int>

    var isLiteral: Bool { text == literalPrefix }

    /// Returns true if no variables can make the two values equal.
    func certainlyDiffers(from other: Value) -> Bool {
      let own = literalPrefix.lowercased()
      let others = other.literalPrefix.lowercased()
      guard isLiteral, other.isLiteral else {
        // A placeholder can continue a text in any way, so only the beginnings can tell.
        return !own.hasPrefix(others) && !others.hasPrefix(own)
      }
      if let address = IPAddress(own) { return address != IPAddress(others) }
      if let number = Int(own) { return number != Int(others) }
      return own != others
    }
  }

  /// One key of one node, such as "the `ring0_addr` of the node with `name: uno`".
  ///
  /// Any key of a node may change. So each key has a slot under every other line that can identify
  /// its node.
  private struct Slot: Hashable {
    /// The identifying line, such as `name: uno`.
    let node: String
    /// Tells the iterations of a loop apart.
    let occurrence: Int
    let key: String
  }

  /// The values of each slot in the variants of the template.
  private let old: [Slot: [Value]]
  private let new: [Slot: [Value]]

  init(from old: Template, to new: Template) {
    self.old = Self.values(in: old)
    self.new = Self.values(in: new)
  }

  var findings: [Diagnostic] {
    let slots = new.keys.sorted { first, second in
      (first.occurrence, first.node) < (second.occurrence, second.node)
    }
    let formerValues = Set(old.values.joined().map(\.text))
    var findings: [Diagnostic] = []
    for slot in slots {
      guard let (removed, added) = replacement(in: slot) else { continue }
      // If a nodeid now has an address that the old template has too, the address has not changed:
      // its node has taken over that nodeid.
      let isIdentifiedByNodeID = slot.node.hasPrefix("nodeid")
      if isIdentifiedByNodeID, formerValues.contains(added.text) { continue }
      findings.append(Self.finding(about: slot.key, from: removed, to: added))
    }
    return findings.uniqued(on: \.range)
  }

  /// Returns a value that only the old template has in a slot, and one that only the new one has.
  ///
  /// A value that is only added does not count: it belongs to a new branch, and may be for another
  /// cluster.
  private func replacement(in slot: Slot) -> (removed: Value, added: Value)? {
    guard let before = old[slot], let after = new[slot],
      let removed = before.first(where: { after.allSatisfy($0.certainlyDiffers) }),
      let added = after.first(where: { before.allSatisfy($0.certainlyDiffers) })
    else { return nil }
    return (removed, added)
  }

  private static func finding(about key: String, from old: Value, to new: Value) -> Diagnostic {
    let change = "\(key) changes from \"\(redacted(old.text))\" to \"\(redacted(new.text))\""
    if key == "nodeid" {
      return Diagnostic(
        .nodeIDChanged, .error, at: new.range,
        "\(change), but running daemons keep the old one and lose the node; keep the nodeid")
    }
    return Diagnostic(
      .linkAddressChanged, .error, at: new.range,
      "\(change), which a reload refuses; deploy the rendered file with "
        + "\"corosync-edit apply FILE --owned --in-steps\"")
  }

  private static let comparedKeys =
    ["nodeid"] + (0...LinkNumber.highest.rawValue).map { "ring\($0)_addr" }

  private static func values(in template: Template) -> [Slot: [Value]] {
    var values: [Slot: [Value]] = [:]
    for number in 0..<template.root.variantCount {
      let variant = TemplateVariant(number, of: template, mode: .twoIterations)
      addValues(in: variant, to: &values)
    }
    return values
  }

  private static func addValues(in variant: TemplateVariant, to values: inout [Slot: [Value]]) {
    var occurrences: [String: Int] = [:]
    for node in nodes(in: variant) {
      for identifyingKey in ["name", "nodeid", "ring0_addr"] {
        guard let identity = node[identifyingKey] else { continue }
        let line = "\(identifyingKey): \(identity.text)"
        let occurrence = occurrences[line, default: 0]
        occurrences[line] = occurrence + 1
        for (key, value) in node where key != identifyingKey && comparedKeys.contains(key) {
          values[Slot(node: line, occurrence: occurrence, key: key), default: []].append(value)
        }
      }
    }
  }

  /// The values of each node, by the names of their keys.
  private static func nodes(in variant: TemplateVariant) -> [[String: Value]] {
    let document = Document(variant.bytes)
    var nodes: [Int: [String: Value]] = [:]
    for line in document.lines where line.kind == .pair {
      let facts = variant.facts(of: line)
      let literalPrefix = facts.value.prefix { $0.byte != nil }
      let hasPlaceholder = literalPrefix.count < facts.value.count
      // A value that is unknown without a placeholder was put together from several branches.
      let isFromSeveralBranches = facts.unknown == .value && !hasPlaceholder
      let hasUnknownKey = facts.unknown == .linkNumber
      let isInNode = document[document.sections[line.section].name].equals("node")
      guard isInNode, !hasUnknownKey, !isFromSeveralBranches else { continue }
      nodes[line.section, default: [:]][document.text(line.name)] = Value(
        text: text(of: facts.value[...]), literalPrefix: text(of: literalPrefix),
        range: variant.origin(of: line.value))
    }
    return nodes.sorted { $0.key < $1.key }.map(\.value)
  }

  private static func text(of value: ArraySlice<TemplateCell.Content>) -> String {
    let bytes = value.flatMap { content -> [UInt8] in
      switch content {
      case .byte(let byte): [byte]
      case .unknown(let expression, _): Array("{{ \(expression) }}".utf8)
      }
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
