public import CorosyncConf
package import CorosyncStore

/// A change that is ready to be written, with its effect and the objections to it.
public struct PreparedEdit: Sendable {
  /// The path of the file as the user gave it.
  let path: String

  /// The file before the change; if it has an edit that the cluster has not loaded, the file that
  /// the cluster runs.
  package let snapshot: Snapshot

  /// The configuration before the change.
  public let live: Configuration

  /// The new configuration, with its new `config_version`.
  public let candidate: Configuration

  /// The number, from 1, of the `config_version` line that was added to the user's text; nil if no
  /// line was added.
  package let addedLine: Int?

  /// The findings of the rules in the candidate that the current file does not have.
  public internal(set) var newFindings: [Diagnostic]

  /// The findings of the rules that both files have.
  package let oldFindings: [Diagnostic]

  /// The effect of the change on the running cluster.
  public let plan: Plan

  /// The failed checks of the running cluster, including overridden ones; empty if no daemon uses
  /// the file.
  package internal(set) var preflight: [Preflight.Finding]

  /// The state of the running cluster; nil if no daemon uses the file.
  package let state: ClusterState?

  /// The objections to the change that were not overridden.
  package internal(set) var objections: Objections

  // MARK: What observing has found

  /// The nodes that are not members, if they were asked.
  var stoppedNodes = StoppedNodes()

  /// The edits on disk that the cluster has not loaded.
  package internal(set) var handEdits = HandEdits()

  /// True if corosync is stopped on this node and will start with the file, so that nothing reloads.
  var isForNextStart = false

  // MARK: What the plan has chosen

  /// The steps that the change takes; empty if it takes one reload.
  package internal(set) var steps: [Migration.Step] = []

  /// True if ``ShortTimers`` are in effect while the change is made.
  package internal(set) var usesShortTimers = false

  /// The way in which the content reaches the nodes.
  package internal(set) var delivery = Delivery.oneFile

  /// The method with which a refused change would be accepted; nil if none helps.
  package internal(set) var missingMethod: ChangeMethods?

  /// The seconds in which the user has to confirm the change; nil if it needs no confirmation.
  var secondsToConfirm: Int?

  // MARK: What the checks have found

  /// The answers of the nodes; empty before they were asked.
  package internal(set) var checks = NodeChecks()

  /// The keys that the daemons will use only after a restart; nil if they were not asked.
  package internal(set) var pendingKeys: PendingKeys?

  package internal(set) var restarts = Restarts()

  /// Nil if no plan is shown for the change.
  var presentation: Presentation?

  // MARK: What follows from that

  /// True if the ``steps`` are those that ``ChangeMethods/steps`` allows.
  package var takesLinkSteps: Bool { !steps.isEmpty && plan.isImpossibleInOneReload }

  /// True if the change gives a cluster with several members another encryption.
  var changesEncryptionOfMembers: Bool {
    let ids = Hazard.ID.harmlessTogether.union([.encryptionSwitchedOff])
    let memberCount = state?.joined.count ?? 0
    return memberCount > 1 && plan.hazards.contains { ids.contains($0.id) }
  }

  /// The warning that the ping timers need steps, if the change is made with one reload.
  var warningsOfSingleReload: [String] {
    guard steps.isEmpty, !delivery.stopsAllNodes else { return [] }
    return plan.hazards.filter { $0.id == .pingTimersJump }.map { "\($0.message) [\($0.id)]" }
  }

  /// The change without the objections that don't apply if it is made in steps.
  var inSteps: PreparedEdit {
    var edit = self
    edit.objections.hazards.removeAll(where: \.isRemovedBySteps)
    return edit
  }

  /// Returns the change as these steps make it.
  func inSteps(of migration: Migration) -> PreparedEdit {
    var edit = inSteps
    edit.steps = migration.steps
    return edit
  }

  /// The change without the objections that don't apply if all nodes are stopped for it.
  var whileStopped: PreparedEdit {
    var edit = self
    edit.objections.hazards.removeAll(where: isAvoidedByStopOfAll)
    edit.delivery = .whileStopped
    return edit
  }

  /// Returns true if a hazard does not arise if all nodes are stopped for the change.
  func isAvoidedByStopOfAll(_ hazard: Hazard) -> Bool {
    // The restart provides the key for encryption that it turns on.
    if hazard.id == .keyFileUnusable, candidate.keyPath(newAfter: live) != nil { return true }
    // A hazard without a remedy is in the new file itself; all others come from the reload.
    return hazard.remedy != nil
  }

  /// The change without a prediction of its reload, because all daemons start anew with it.
  var asColdStart: PreparedEdit {
    PreparedEdit(
      path: path, snapshot: snapshot, live: live, candidate: candidate, addedLine: addedLine,
      newFindings: newFindings, oldFindings: oldFindings,
      plan: Plan(from: candidate, to: candidate),
      preflight: [], state: nil, objections: whileStopped.objections)
  }

  /// The change with only the objections that remain whichever method is allowed.
  ///
  /// If a method would remove all objections, they are all kept, so that a refusal has a reason.
  var inBestWay: PreparedEdit {
    let withBestMethod = plan.needsFullStop ? whileStopped : inSteps
    return withBestMethod.objections.isEmpty ? self : withBestMethod
  }

  /// Returns the change as refused for edits on disk, and for nothing else.
  ///
  /// Other objections may no longer apply after the edits are dealt with.
  func obstructed(by edits: [UnloadedEdit]) -> PreparedEdit {
    var edit = self
    edit.handEdits.obstacles = edits
    edit.preflight += edits.map(\.finding)
    edit.objections = Objections(findings: [], hazards: [], preflight: edits.map(\.finding))
    return edit
  }

  /// The contents after each of the ``steps`` but the last.
  var intermediateContents: [[UInt8]] { steps.dropLast().map(\.bytes) }

  /// Removes the finding that `config_version` is not higher than that of the current file.
  ///
  /// The file of another node is copied with its `config_version` unchanged.
  mutating func acceptLowerVersion() {
    newFindings.removeAll { $0.rule == Self.versionNotRaised }
    objections.findings.removeAll { $0.rule == Self.versionNotRaised }
  }

  private static let versionNotRaised: RuleID = "config-version-not-raised"

  /// True if the change gives the cluster a quorum device.
  package var addsDevice: Bool { live.quorum.device == nil && candidate.quorum.device != nil }

  /// The bytes to write.
  public var bytes: [UInt8] { candidate.document.bytes }

  /// True if the file already has this content.
  public var isUnchanged: Bool { bytes == snapshot.bytes }
}
