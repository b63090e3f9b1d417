import CorosyncConf

/// The change from a former content of a file to the present one, and its dangers for the cluster.
///
/// Only the two files are known. So all nodes of the old file count as members, and no other does.
struct ChangeFromLintBase {
  private let name: String
  private let subject: HazardSubject

  private var old: Configuration { subject.old }
  private var new: Configuration { subject.new }

  /// The content above whose `config_version` the new one must be.
  let versionBase: Configuration

  /// Nil if the source has no former content, or if only the layout has changed, as it does by `fmt`.
  init?(_ source: LintSource, as new: Configuration, _ options: RuleOptions) {
    guard let base = source.base, base != source.bytes else { return nil }
    let read = { (bytes: [UInt8]) in Configuration(Document(bytes, release: new.document.release)) }
    let old = read(base)
    if let formatted = old.document.formattedBytes, formatted == new.document.formattedBytes {
      return nil
    }
    name = source.name
    subject = HazardSubject(from: old, to: new, options: options)
    // git merges two changes that raise the version to the same number without a conflict.
    let target = source.target.map(read)
    let targetVersion = target?.totem.configVersion?.value ?? 0
    let isRaised = targetVersion > (old.totem.configVersion?.value ?? 0)
    versionBase = isRaised ? target ?? old : old
  }

  /// Returns the findings of the rules in ``LintHazardDescription/all``, without the suppressed
  /// ones.
  ///
  /// `faults` are the findings about the new file; a wrong value gets no second one.
  func findings(besides faults: [Diagnostic]) -> [Diagnostic] {
    withoutAccepted(allFindings(besides: faults))
  }

  /// Like ``findings(besides:)``, for a file that is a template.
  func findings(asTemplate check: TemplateCheck, besides faults: [Diagnostic]) -> [Diagnostic] {
    withoutAccepted(check.findings(from: old, to: new, named: name, besides: faults))
  }

  private func withoutAccepted(_ found: [Diagnostic]) -> [Diagnostic] {
    if found.isEmpty { return [] }
    // A comment accepts only the change that brings it, and not every later one at its line.
    var current = SuppressionList(new.document, addedSince: old.document)
    var all = SuppressionList(new.document)
    return found.filter { !current.suppress($0, in: new.document) }.map { finding in
      guard all.suppress(finding, in: new.document) else { return finding }
      let note =
        "the comment above this line has no reason, or the reason of an earlier change; give a new "
        + "reason"
      return Diagnostic(
        finding.rule, finding.severity, at: finding.range, finding.message,
        notes: [Diagnostic.Note(at: finding.range, note)] + finding.notes)
    }
  }

  private func allFindings(besides faults: [Diagnostic]) -> [Diagnostic] {
    guard old.document.objection(to: .rewrite) == nil else { return [] }
    guard Self.hasClearNodes(old) else {
      let message =
        "the change can't be checked, because the previous file has invalid syntax, nodeids or "
        + "addresses; check it on a node: \(command: "corosync-edit apply \(name) --dry-run")"
      return [Diagnostic("change-not-judged", .warning, at: new.place(ofSection: "totem"), message)]
    }
    guard Self.hasClearNodes(new) else { return [] }
    let wrongValues = Set(faults.filter { $0.severity == .error }.map(\.range))
    var hazards = HazardRuleSet.standard.hazards(of: subject)
    hazards += renamedAndRenumbered(besides: hazards)
    if !hazards.contains(where: { $0.id == "never-quorate" }) { hazards += lossOfQuorum }
    hazards = hazards.filter {
      LintHazardDescription[$0.id] != nil && $0.range.map(wrongValues.contains) != true
    }
    let advice = SafeChangeCommands(file: name, subject, hazards)
    let links = linksByAddress
    var findings: [Diagnostic] = []
    var moves: [LinkNumber: [Hazard]] = [:]
    for hazard in hazards {
      if hazard.id == "link-address-changed", let link = hazard.range.flatMap({ links[$0] }) {
        moves[link, default: []].append(hazard)
      } else {
        findings += finding(about: [hazard], advice)
      }
    }
    return findings + moves.values.flatMap { finding(about: $0, advice) }
  }

  /// The rules whose faults make it unclear which nodes a file has.
  static let rulesAboutNodes = RuleSet.standard.only([
    "duplicate-node-id", "duplicate-node-id-unseen", "duplicate-address", "address-invalid",
    "sections-grown-together", "node-list-missing",
  ])

  /// Returns false for a file whose mistake, or its repair, would look like a change of the nodes.
  private static func hasClearNodes(_ file: Configuration) -> Bool {
    file.document.isWellFormed && file.document.objection(to: .rewrite) == nil
      && !rulesAboutNodes.check(file).contains { $0.severity == .error }
  }

  /// Returns one finding about the first hazard, with notes about the others, so that one comment
  /// suppresses the move of a link.
  private func finding(about hazards: [Hazard], _ advice: SafeChangeCommands) -> [Diagnostic] {
    guard let first = hazards.first, let rule = LintHazardDescription[first.id] else { return [] }
    let notes = hazards.dropFirst().compactMap { other in
      other.range.map { Diagnostic.Note(at: $0, other.message) }
    }
    return [
      Diagnostic(
        rule.id, rule.severity, at: first.range ?? new.place(ofSection: rule.section),
        "\(first.message); \(advice.text(for: first))", notes: notes)
    ]
  }

  /// The link of each address in the new file, by the range of the address.
  private var linksByAddress: [Range<Int>: LinkNumber] {
    Dictionary(keepingFirst: new.nodes.flatMap { $0.addresses.map { ($0.value.range, $0.key) } })
  }

  /// Returns the hazards of nodes that get both another name and another nodeid at their address.
  private func renamedAndRenumbered(besides known: [Hazard]) -> [Hazard] {
    let places = Set(known.map(\.range))
    let staying = Set(new.nodes.map(\.id?.value))
    var removed: [String: Node] = [:]
    for node in old.nodes where !staying.contains(node.id?.value) {
      for address in node.addresses { removed[address.value.value] = node }
    }
    return new.nodes.compactMap { node -> Hazard? in
      let formers = node.addresses.compactMap { removed[$0.value.value] }
      guard let id = node.id, !places.contains(id.range), let former = formers.first else {
        return nil
      }
      return Hazard(
        "node-id-changed", .accepted,
        "the address of node '\(escaped(former.label))' gets a new name and nodeid \(id.value), "
          + "but running daemons keep the old nodeid and lose the node",
        advice: "keep the nodeid", at: id.range)
    }
  }

  /// The hazard that the old nodes have too few votes after the reload; empty if they have enough.
  private var lossOfQuorum: [Hazard] {
    guard QuorumCluster(loading: old, over: old, seen: nil).hasQuorum,
      // A node that only gets another nodeid has a finding of its own.
      new.nodes.count != old.nodes.count
        || Set(new.nodes.map(\.label)) != Set(old.nodes.map(\.label))
    else { return [] }
    guard let verdict = QuorumCluster(loading: new, over: old, seen: nil).verdicts.first else {
      let advice = "replace one node at a time, with \"corosync-edit node add\" and \"node remove\""
      return [
        Hazard(
          "quorum-lost", .accepted,
          "the change replaces every running node", advice: advice)
      ]
    }
    if verdict.isQuorate { return [] }
    let needed = verdict.waitsForAll ? verdict.expectedVotes : verdict.quorum
    let known = Set(old.nodes.map(\.id?.value))
    return [
      Hazard(
        "quorum-lost", .accepted,
        "the cluster loses quorum: the running nodes have \(counted(verdict.votes, "vote")), and "
          + "\(needed) are needed after the change",
        advice: "change fewer votes at a time",
        at: new.nodes.first { !known.contains($0.id?.value) }?.id?.range)
    ]
  }
}

extension Document {
  /// The content in the standard layout, with plain line ends; nil if it can't be formatted.
  fileprivate var formattedBytes: [UInt8]? {
    (try? FormatDocument().apply(to: self))?.bytes.filter { $0 != .carriageReturn }
  }
}
