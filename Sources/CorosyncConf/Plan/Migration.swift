/// A change split into steps, because one reload of a running cluster is refused or dangerous.
///
/// After each step the file is valid and every node is still a member, if the links of the file are
/// connected before the next step. An interrupted migration can be continued, or undone by the same
/// steps.
public struct Migration: Sendable, Hashable {
  /// One change of the file.
  public struct Step: Sendable, Hashable {
    /// The title of the step, in the imperative: `remove link 0`.
    public let title: String

    /// The bytes of the file after the step; the caller that writes them must raise
    /// `config_version`.
    public let bytes: [UInt8]
  }

  /// The steps, at least one; the last one leads to the new content.
  public let steps: [Step]

  /// Finds the steps from one configuration to another, using only the two files.
  ///
  /// There is a single step if the change has no hazard that steps avoid. Throws ``MigrationError``
  /// if the change is impossible without stopping corosync.
  public init(
    from old: Configuration, to new: Configuration, rules: HazardRuleSet = .standard
  ) throws(MigrationError) {
    try self.init(HazardSubject(from: old, to: new), rules: rules)
  }

  /// Finds the steps of a change of a running cluster.
  ///
  /// Compares the addresses that the daemons use and those that host names resolve to, as far as
  /// the subject knows them. Throws ``MigrationError`` if the change is impossible without stopping
  /// corosync.
  package init(_ subject: HazardSubject, rules: HazardRuleSet = .standard) throws(MigrationError) {
    let hazards = rules.hazards(of: subject)
    let unavoidableRefusal = hazards.first { $0.kind == .refusedByReload && !$0.isRemovedBySteps }
    if let unavoidableRefusal { throw .notInSteps(unavoidableRefusal) }
    var mainSteps = [Step(title: "apply the new configuration", bytes: subject.new.document.bytes)]
    if hazards.contains(where: \.isRemovedBySteps) {
      mainSteps = try Self.linkSteps(of: subject, rules)
    }
    let needsVoteSteps = hazards.contains { $0.id == .votesJump }
    var steps: [Step] = []
    var before = subject.old
    for mainStep in mainSteps {
      let after = Configuration(before.document.withContent(mainStep.bytes))
      // If the votes change by too much at once, smaller changes of the votes come first.
      if needsVoteSteps {
        steps += try VoteMigration(from: before, to: after, cluster: subject.cluster).steps()
      }
      steps.append(mainStep)
      before = after
    }
    self.steps = Self.protectingPings(in: steps, of: subject)
  }

  /// Adds ``TemporaryPingTimers`` to the steps that need them.
  ///
  /// Steps for links can need them too: `token_coefficient` only counts while link 0 exists.
  private static func protectingPings(in steps: [Step], of subject: HazardSubject) -> [Step] {
    // No file can be loaded before the step that removes disputed nodes.
    guard !subject.disputedNodes.isEmpty, let first = steps.first else {
      return TemporaryPingTimers.protecting(steps, from: subject.old)
    }
    let afterFirst = Configuration(subject.old.document.withContent(first.bytes))
    return [first] + TemporaryPingTimers.protecting(Array(steps.dropFirst()), from: afterFirst)
  }

  /// Returns the steps that replace links.
  ///
  /// A daemon refuses to reload a file with a host name that no longer resolves to the address in
  /// use. Such names are *pinned* first: replaced with the addresses in use.
  private static func linkSteps(of subject: HazardSubject, _ rules: HazardRuleSet)
    throws(MigrationError) -> [Step]
  {
    let unpinnedSteps = try LinkMigration(subject).steps()
    let names = namesToPin(in: subject, firstStep: unpinnedSteps.first)
    let pinned = subject.withoutHost(from: subject.old.pinning(names))
    let steps = names.isEmpty ? unpinnedSteps : try LinkMigration(pinned).steps()
    try check(steps, of: pinned, rules)

    // No file can be loaded before the step that removes disputed nodes, so if there are any, that
    // step also pins the names.
    let needsPinningStep = !names.isEmpty && subject.disputedNodes.isEmpty
    guard needsPinningStep else { return steps }
    let quoted = list(names.map { "\"\(redacted($0.written))\"" }.uniqued())
    let title = "replace \(quoted) with the \(names.count == 1 ? "address" : "addresses") in use"
    return [Step(title: title, bytes: pinned.old.document.bytes)] + steps
  }

  /// Returns the host names of the old file for which a daemon may refuse one of the steps.
  private static func namesToPin(in subject: HazardSubject, firstStep: Step?) -> [NodeLocation] {
    let old = subject.old
    let afterFirstStep = Configuration(old.document.withContent(firstStep?.bytes ?? []))
    // Temporary ping timers are set in the old file, with all of its names.
    let reloadsOldFile = !PingTimerJump.links(from: old, to: afterFirstStep).isEmpty
    return old.unreliableNames(in: subject.cluster, subject.options.resolver).filter { name in
      guard name.isOutdated || subject.replaces(name.link) else { return false }
      // A name that the first step removes is never resolved again.
      return reloadsOldFile || afterFirstStep.node(name.node)?.addresses[name.link] != nil
    }
  }

  /// Throws if one of the steps has a hazard that the steps should avoid.
  ///
  /// Only the files are compared: the present state of the cluster says nothing about later steps.
  private static func check(
    _ steps: [Step], of subject: HazardSubject, _ rules: HazardRuleSet
  ) throws(MigrationError) {
    var before = subject.old
    for step in steps {
      let after = Configuration(before.document.withContent(step.bytes))
      let hazards = rules.hazards(
        of: HazardSubject(from: before, to: after, options: subject.options))
      if let hazard = hazards.first(where: { $0.isRemovedBySteps || $0.kind == .refusedByReload }) {
        throw .notInSteps(hazard)
      }
      before = after
    }
  }
}

/// An error that says why a change can't be made in steps while the cluster runs.
@nonexhaustive
public enum MigrationError: Error, Sendable, Hashable {
  /// The transport is not knet, the only one with links that a reload can add and remove.
  case notKnet
  /// All link numbers are in use, and the change needs a free one.
  case noSpareLink
  /// No node is in both configurations.
  case noCommonNode
  /// A step can't be made.
  case edit(EditError)
  /// The change takes more steps than can be recorded.
  case tooManySteps(Int, limit: Int)
  /// A hazard remains that steps don't avoid.
  case notInSteps(Hazard)
}

extension MigrationError: CustomStringConvertible {
  /// The reason, in one clause.
  public var description: String {
    switch self {
    case .notKnet:
      "links can be changed in steps only with the knet transport; stop corosync on all nodes for "
        + "the change"
    case .noSpareLink:
      "the change needs a temporary link, but all \(LinkNumber.highest.rawValue + 1) are in use; "
        + "remove a link first"
    case .noCommonNode: "the change replaces every node; stop corosync on all nodes for the change"
    case .edit(let error): error.description
    case .tooManySteps(let count, let limit):
      "the change needs \(counted(count, "step")), but the limit is \(limit); add or remove some "
        + "of the nodes first"
    case .notInSteps(let hazard): hazard.message
    }
  }
}
