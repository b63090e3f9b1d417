import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The steps and the result of a series as lines for the user.
struct SeriesText {
  /// The lines that offer to make a refused change in steps; `option` is the option that asks for
  /// steps.
  static func offer(_ titles: [String], option: String? = nil) -> [String] {
    let way = option.map { "add \($0) to make this change" } ?? "possible"
    return ["\(way) in \(counted(titles.count, "step")), each verified on all nodes:"]
      + numbered(titles)
  }

  static func numbered(_ titles: [String]) -> [String] {
    titles.enumerated().map { index, title in "  \(index + 1). \(title)" }
  }

  let outcome: SeriesOutcome
  let path: String

  /// The checks that the user has overridden.
  var forced: Set<String> = []

  /// What `recover` would do now; nil if that is not known.
  var forecast: RecoveryForecast?

  /// The network to which the user has moved a link; nil if none was given.
  var network: IPNetwork?

  private var count: Int { outcome.series.titles.count }

  /// True if the file contains all steps; `position` is the number of those that it contains.
  private var areAllStepsApplied: Bool { outcome.position == count }
  private var isAnyStepApplied: Bool { outcome.position > 0 }

  var pendingRestart: PendingRestartText {
    guard case .completed = outcome.ending, areAllStepsApplied,
      let edit = outcome.checkedEdit
    else { return PendingRestartText() }
    return PendingRestartText(after: edit)
  }

  var summary: String {
    switch outcome.ending {
    case .completed where areAllStepsApplied:
      "\(pendingRestart.state): \(Self.result(of: outcome.series.contents, network: network))"
        + nodesAndVersion
    case .completed: "done: all steps are rolled back\(nodesAndVersion)"
    case .rolledBackUnconfirmed where outcome.wasInterrupted:
      "rolled back: \(Self.unchanged(in: outcome.series.contents))\(nodesAndVersion)"
    case .rolledBackUnconfirmed: "rolled back: \(outcome.rollbackCause.clause)"
    case .dropped: "\(positionText); the remaining steps are cancelled"
    case .dryRun: "dry run: nothing was written"
    case .paused, .stopped: "stopped: \(positionText)"
    case .failed(let step): summary(afterFailureOf: step)
    case .overtaken:
      "someone else changed \(path) meanwhile; their content, config_version "
        + "\(versionText(outcome.version)), is kept, and the remaining steps are cancelled"
    }
  }

  private func summary(afterFailureOf step: EditOutcome) -> String {
    if step.isRollbackHeld { return OutcomeText(outcome: step, path: path).summary }
    let isRolledBack = step.exitStatus == .rolledBack
    if isRolledBack, !isAnyStepApplied {
      let unchanged = Self.unchanged(in: outcome.series.contents)
      return "rolled back: \(restoredQuorum)\(unchanged)\(nodesAndVersion)"
    }
    if outcome.wasInterrupted {
      return "stopped: \(restoredQuorum)\(positionText)\(nodesAndVersion)"
    }
    if isRolledBack {
      return "the step was rolled back: \(restoredQuorum)\(positionText)\(nodesAndVersion)"
    }
    let version = versionText(outcome.version)
    if step.quorumChange == .lostAfterwards {
      return "quorum is lost: \(stepsText), config_version \(version)"
    }
    return "the outcome is uncertain: \(restoredQuorum)\(outcome.position) of \(count) steps "
      + "verified; \(path) has config_version \(version)"
  }

  /// The reasons for a failure, except those that were printed when a rollback began.
  var failureLines: [String] {
    guard let reasons = advisor.reasonsWithoutOverrides else { return usualFailureLines }
    return reasons.flatMap(\.linesWithoutOverride) + ["error: the next step is refused"]
  }

  private var usualFailureLines: [String] {
    switch outcome.ending {
    case .failed where outcome.wasInterrupted: []
    case .stopped(.interrupted) where isAnyStepApplied: []
    case .stopped(let error): error.linesOfLaterStep(for: path)
    case .failed(let step) where step.exitStatus != .done:
      OutcomeText(outcome: step, path: path).failureLines
    default: outcome.reasons.map { "error: \($0)" }
    }
  }

  /// The summary and the states of the members, the more urgent first.
  func result(withHealthyMembers: Bool) -> [String] {
    let members = lastStep?.memberLines(evenIfHealthy: withHealthyMembers) ?? []
    return hasRestoredQuorum ? [summary] + members : members + [summary]
  }

  private var lastStep: OutcomeText? {
    outcome.lastStep.map { OutcomeText(outcome: $0, path: path) }
  }

  /// The first clause of a summary if a rollback has restored quorum; otherwise empty.
  private var restoredQuorum: String { lastStep?.restoredQuorum ?? "" }
  private var hasRestoredQuorum: Bool { !restoredQuorum.isEmpty }

  private var stepsText: String {
    isAnyStepApplied ? "all \(count) steps are applied" : "all steps are rolled back"
  }

  /// What is still true if a series with these contents was rolled back.
  static func unchanged(in contents: [[UInt8]]) -> String {
    let old = Configuration(Document(contents.first ?? []))
    let new = Configuration(Document(contents.last ?? []))
    let moved = movedLinks(from: old, to: new).filter(old.links.contains)
    if moved.isEmpty { return "the previous settings are in effect" }
    return "\(moved.phrase) still \(moved.count == 1 ? "uses" : "use") the old addresses"
  }

  private static func movedLinks(from old: Configuration, to new: Configuration) -> [LinkNumber] {
    new.links.filter { link in new.nodes.contains { $0.hasMoved(on: link, since: old) } }
  }

  /// What is true after the last step of a series with these contents.
  static func result(of contents: [[UInt8]], network: IPNetwork?) -> String {
    let old = Configuration(Document(contents.first ?? []))
    let new = Configuration(Document(contents.last ?? []))
    let moved = movedLinks(from: old, to: new)
    guard let link = moved.first else { return "the new settings are in effect" }
    guard moved.count == 1 else { return "\(moved.phrase) now use the new addresses" }
    let addresses = new.nodes.map { IPAddress($0.addresses[link]?.value ?? "") }
    if let network, addresses.allSatisfy({ $0.map(network.contains) ?? false }) {
      return "link \(link) now uses \(network)"
    }
    let movedNodes = new.nodes.filter { $0.hasMoved(on: link, since: old) }
    if movedNodes.count == new.nodes.count { return "link \(link) now uses the new addresses" }
    let names = list(movedNodes.map { escaped($0.label) })
    let what = movedNodes.count == 1 ? "a new address" : "new addresses"
    return "link \(link) has \(what) for \(names), verified"
  }

  /// The nodes that run the last step, and its version; empty if this command has made no step.
  private var nodesAndVersion: String {
    guard let last = outcome.lastStep, let state = last.state else { return "" }
    let online = state.joined.count
    let all = last.edit.candidate.nodes.count
    let nodes = online < all ? "\(online) of \(all) nodes" : "all \(counted(online, "node"))"
    return " on \(all == 1 ? "this node" : nodes), config_version \(versionText(last.version))"
  }

  private var positionText: String { Self.positionText(outcome.position, of: count, path) }

  private static func positionText(_ position: Int, of count: Int, _ path: String) -> String {
    switch position {
    case 0: "no step is applied, and \(path) has the previous settings"
    default: "\(position) of \(count) steps applied"
    }
  }

  /// True if the series has come to rest before its end, in a state that was verified.
  var hasStoppedHalfway: Bool {
    switch outcome.ending {
    case .paused, .stopped, .dropped: isAnyStepApplied
    case .failed(let step) where step.exitStatus == .rolledBack:
      isAnyStepApplied || outcome.wasInterrupted
    case .failed, .completed, .dryRun, .rolledBackUnconfirmed, .overtaken: false
    }
  }

  /// Returns the line about the cluster after a series that has stopped halfway.
  func clusterLines(isQuorate: Bool?) -> [String] {
    // After a rollback has restored quorum, the summary says so already.
    let wouldRepeatSummary = hasRestoredQuorum && (isQuorate ?? false)
    return Self.clusterLines(
      isQuorate: wouldRepeatSummary ? nil : isQuorate,
      temporaryLinks: outcome.series.temporaryLinks(at: outcome.position))
  }

  /// Returns one line with the quorum and the links; none if there is nothing to say of either.
  static func clusterLines(isQuorate: Bool?, temporaryLinks links: [LinkNumber]) -> [String] {
    var clauses: [String] = []
    if let isQuorate {
      clauses.append(isQuorate ? "the cluster is quorate" : "this node is NOT quorate")
    }
    if !links.isEmpty {
      clauses.append("temporary \(text(of: links)) \(links.count == 1 ? "remains" : "remain")")
    }
    return clauses.isEmpty ? [] : [clauses.joined(separator: "; ")]
  }

  /// The message if the program ends before a step.
  static func finalLines(before step: SeriesStep, _ path: String, isQuorate: Bool?) -> [String] {
    // The number of applied steps: one that is about to be undone still counts.
    let position = step.isUndone ? step.number : step.number - 1
    let ways =
      step.isReversible ? UnfinishedWorkAdvisor(stopped: .series).lines : WayOut(.resume).lines
    return ["stopped: \(positionText(position, of: step.count, path))"]
      + clusterLines(isQuorate: isQuorate, temporaryLinks: step.temporaryLinks) + ways
  }

  /// The commands to type next; empty if nothing is left to do.
  var advice: [String] {
    if outcome.leavesStepsToRecover { return advisor.lines }
    guard case .failed(let step) = outcome.ending else { return [] }
    return advice(startingWith: step)
  }

  /// Returns the advice about a failed step, and then how to continue if steps are left.
  private func advice(startingWith step: EditOutcome) -> [String] {
    let first = OutcomeText(outcome: step, path: path).nextStep
    let hasStepsLeft = !outcome.wasDiscarded && step.quorumChange != .lostAfterwards
    guard hasStepsLeft, !step.isRollbackHeld else { return first }
    return first + advisor.wayForLater.lines
  }

  private var advisor: UnfinishedWorkAdvisor {
    UnfinishedWorkAdvisor(after: outcome, forecast: forecast, forced: forced)
  }
}

extension Node {
  fileprivate func hasMoved(on link: LinkNumber, since old: Configuration) -> Bool {
    addresses[link]?.value != old.node(id?.value)?.addresses[link]?.value
  }
}

extension SeriesOutcome {
  /// True if the series has stopped on record, and `recover` is the next thing to run.
  var leavesStepsToRecover: Bool {
    if wasDiscarded { return false }
    return switch ending {
    case .completed, .rolledBackUnconfirmed, .dryRun, .dropped, .overtaken: false
    case .paused, .stopped: true
    case .failed(let step): !step.needsAttentionFirst
    }
  }
}

extension EditOutcome {
  /// True for an uncertain step or a lost member, beside which a series can't go on or back.
  fileprivate var needsAttentionFirst: Bool { failureAccount != nil || hasLostMembers }
}
