import CorosyncConf

/// Finds what a template writes twice although it must be unique.
///
/// The usual rules compare values. This check compares expressions, so it needs no values.
struct TemplateRepetitionCheck {
  let template: Template
  let variant: TemplateVariant
  let document: Document

  /// A kind of value that identifies a node or a link.
  private enum Identifier: String {
    case nodeID = "nodeid"
    case name
    case address
    case linkNumber = "link number"

    init?(key: String, section: String) {
      switch (section, key) {
      case ("node", "nodeid"): self = .nodeID
      case ("node", "name"): self = .name
      case ("node", _) where key.hasPrefix("ring") && key.hasSuffix("_addr"): self = .address
      case ("interface", "linknumber"), ("interface", "ringnumber"): self = .linkNumber
      default: return nil
      }
    }

    var rule: RuleID {
      switch self {
      case .nodeID: "duplicate-node-id"
      case .name: "duplicate-node-name"
      case .address: "duplicate-address"
      case .linkNumber: "interface-repeated"
      }
    }
  }

  // In these keys, lines with the same `condition` are certain to be written together; 0 stands for
  // no condition.

  private struct WrittenValue: Hashable {
    let identifier: Identifier
    let value: [TemplateCell.Content]
    let condition: Int
  }

  private struct WrittenKey: Hashable {
    let name: ArraySlice<UInt8>
    let section: Int
    let condition: Int
  }

  /// A line of the template, written into a section of the variant.
  private struct WrittenLine: Hashable {
    let origin: Range<Int>
    let section: Int
    let condition: Int
  }

  /// The findings, at their places in the template.
  var findings: [Diagnostic] { repeatedValues + overwrittenValues + misplacedLoops }

  /// The nodeids, names, addresses and link numbers for which the same expression is written twice.
  private var repeatedValues: [Diagnostic] {
    var firstLines: [WrittenValue: Line] = [:]
    return document.lines.compactMap { line in
      guard let identifier = identifier(of: line), !line.value.isEmpty else { return nil }
      let written = WrittenValue(
        identifier: identifier, value: variant.facts(of: line).value, condition: condition(of: line)
      )
      guard let first = firstLines[written] else {
        firstLines[written] = line
        return nil
      }
      return finding(about: identifier, in: line, repeating: first)
    }
  }

  private func finding(about identifier: Identifier, in line: Line, repeating first: Line)
    -> Diagnostic?
  {
    let place = variant.origin(of: line.value)
    let firstPlace = variant.origin(of: first.value)
    let isRepeatedByLoop = place == firstPlace
    let notes = isRepeatedByLoop ? [] : [Diagnostic.Note(at: firstPlace, "first used here")]
    if line.section == first.section {
      // Within one section, only the same address under two keys is a mistake of this kind.
      guard identifier == .address, document[line.name] != document[first.name] else { return nil }
      return finding(
        "address-on-two-links", at: place,
        "two links of the node get the same address; give each link its own", notes: notes)
    }
    let owner = sectionName(of: line)
    let noun = identifier.rawValue
    let message =
      if isRepeatedByLoop {
        "the loop gives more than one \(owner) the same \(noun); \(loopAdvice(at: place))"
      } else {
        "another \(owner) gets the same \(noun); give each \(owner) its own"
      }
    return finding(identifier.rule, at: place, message, notes: notes)
  }

  private func loopAdvice(at place: Range<Int>) -> String {
    let words = TemplateCode(template.bytes[place]).lexemes
    guard words.contains(where: template.lostCounters.contains) else {
      return "derive it from the loop variable"
    }
    return "Jinja forgets a \"set\" after each iteration, so count with loop.index"
  }

  /// The keys that two lines of a section set to different expressions.
  private var overwrittenValues: [Diagnostic] {
    guard variant.mode == .onePass else { return [] }
    var previousLines: [WrittenKey: Line] = [:]
    return document.lines.compactMap { line in
      let facts = variant.facts(of: line)
      guard identifier(of: line) != nil, facts.unknown == .value else { return nil }
      let key = WrittenKey(
        name: document[line.name], section: line.section, condition: facts.condition)
      guard let previous = previousLines.updateValue(line, forKey: key),
        variant.facts(of: previous).value != facts.value
      else { return nil }
      return finding(
        "duplicate-key", at: variant.origin(of: previous.value),
        "this value is overridden by a later line with the same key",
        notes: [Diagnostic.Note(at: variant.origin(of: line.value), "this value takes effect")])
    }
  }

  /// The loops that are one level too deep or too high; one finding for each section.
  private var misplacedLoops: [Diagnostic] {
    var seen: Set<WrittenLine> = []
    let repeated = document.lines.filter { line in
      let facts = variant.facts(of: line)
      let opensList = line.kind == .open && sectionName(of: line) == "nodelist"
      guard opensList || identifier(of: line) != nil else { return false }
      // `ring{{ n }}_addr` is meant to be repeated within a node.
      if facts.unknown == .linkNumber { return false }
      // A line that opens a section has the index of that section, which differs each time. So a
      // `nodelist` counts as written into the top level.
      let section = opensList ? 0 : line.section
      let written = WrittenLine(
        origin: variant.origin(of: line.name), section: section, condition: facts.condition)
      let isFirstTime = seen.insert(written).inserted
      return !isFirstTime
    }
    return repeated.uniqued(on: \.section).map { line in
      let place = variant.origin(of: line.name)
      if line.kind == .open {
        return finding(
          "node-list-repeated", at: place,
          "the loop repeats \"nodelist\", and corosync merges the nodes; move the loop into the section"
        )
      }
      let section = sectionName(of: line)
      let alternative = identifier(of: line) == .address ? ", or number the links" : ""
      return finding(
        "sections-grown-together", at: place,
        "the loop repeats this key within one \(section), so only its last value takes effect; "
          + "move \"\(section) {\" and \"}\" into the loop\(alternative)")
    }
  }

  private func finding(
    _ rule: RuleID, at place: Range<Int>, _ message: String, notes: [Diagnostic.Note] = []
  ) -> Diagnostic {
    Diagnostic(rule, RuleSet.rule(rule)?.severity ?? .error, at: place, message, notes: notes)
  }

  /// The number of the condition under which a line is written; 0 for none.
  ///
  /// If the template has only one section `node`, a condition around that whole section holds for
  /// every node of the cluster, and so counts as none.
  private func condition(of line: Line) -> Int {
    let own = variant.facts(of: line).condition
    guard template.nodeSectionCount == 1, sectionName(of: line) == "node",
      let opening = document.sections[line.section].openLine
    else { return own }
    let conditionOfSection = variant.facts(of: document.lines[opening]).condition
    return own == conditionOfSection ? 0 : own
  }

  private func identifier(of line: Line) -> Identifier? {
    guard line.kind == .pair else { return nil }
    return Identifier(key: document.text(line.name), section: sectionName(of: line))
  }

  private func sectionName(of line: Line) -> String {
    document.text(document.sections[line.section].name.prefix(40))
  }
}
