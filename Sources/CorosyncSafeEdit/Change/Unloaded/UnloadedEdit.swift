package import CorosyncConf
import CorosyncStore

/// A content that is on the disk of one or more members, and that the cluster does not run.
package struct UnloadedEdit: Sendable {
  /// The way to bring an edit into effect, or the reason why there is none.
  package enum Verdict: Sendable {
    /// This command applies the edit; `methods` are those that it allows.
    case applicable(ShellCommand, methods: ChangeMethods)

    /// The edit itself is refused, for this reason; `correction` opens it in an editor.
    case wrong(String, correction: ShellCommand?)

    /// The state of the cluster prevents any change, for this reason.
    case blocked(String)
  }

  /// What becomes of the edit if a change that it obstructs is made with `--force version`.
  package enum EffectOfForce: Sendable { case applies, discards }

  /// The relation of a content to the file that the cluster runs.
  enum Role {
    /// Somebody has written it, and it has never been in effect.
    case work

    /// It is an earlier state of the file, which some nodes have not caught up with.
    case outdated

    /// It is the shared file of Proxmox VE, after the local copies were edited and loaded.
    case leftBehind
  }

  let file: Configuration

  /// The file with the content, for messages: `corosync.conf on uno and dos`.
  package let place: String

  /// The names of the members whose daemons would load the content.
  let nodes: [String]

  /// True if the file that this node changes has the content; on Proxmox VE that is the shared one.
  package let isOwn: Bool

  /// True if every member has the content.
  let isEverywhere: Bool

  let role: Role

  /// The content of the file that the cluster runs.
  var running: [UInt8]

  /// True if a change replaces the edit without including all of it.
  package internal(set) var isDiscarded = false

  /// The way to apply the edit; nil until ``UnloadedEditAdvisor`` has found it.
  package internal(set) var verdict: Verdict?

  /// The command that discards the edit; nil until ``UnloadedEditAdvisor`` has found it.
  package internal(set) var discard: ShellCommand?

  /// True if that command is a repair, because no node has the running file.
  var isDiscardedByRepair = false

  /// The effect of overriding the edit as an obstacle; nil if the change would still be refused.
  package internal(set) var effectOfForce: EffectOfForce?

  var bytes: [UInt8] { file.document.bytes }

  /// True if nothing is lost when the running file replaces the content.
  var isOutdated: Bool { role != .work }

  /// The `config_version` that corosync or Proxmox VE finds in the content, whichever is higher.
  var version: UInt64 { max(file.version, ProxmoxVersion(firstIn: bytes)?.value ?? 0) }

  /// The lines that the edit has changed in the running file.
  package var difference: [String] { LineDifference(from: running, to: bytes).lines }

  /// The lines that change if the running file replaces the edit.
  package var loss: ShownPlan.Difference? {
    ShownPlan.Difference("lines that the edit of \(place) loses", from: bytes, to: running)
  }

  /// True if a node that starts with the edit may not be able to join those that run without it.
  var maySplitCluster: Bool {
    switch verdict {
    case .applicable(_, let methods): methods.contains(.steps)
    case .wrong: true
    case .blocked, nil: false
    }
  }

  /// The problem, as one clause.
  package var summary: String {
    switch role {
    case .work: "\(place) has an edit that the cluster has not loaded"
    case .outdated: "\(place) is older than the configuration that the cluster runs"
    case .leftBehind: Self.summary(ofLeftBehind: place)
    }
  }

  static func summary(ofLeftBehind place: String) -> String {
    "the local copies of corosync.conf were edited and loaded, so \(place) is outdated"
  }

  /// The ways to apply and to discard the edit, one clause each.
  package var advice: [String] {
    var clauses: [String] = []
    switch verdict {
    case .applicable(let command, _): clauses = ["to apply it: \(command: command)"]
    case .wrong(let reason, let correction):
      clauses = ["it can't be applied: \(reason)"]
      if let correction { clauses.append("to correct it: \(command: correction)") }
    case .blocked(let reason): clauses = ["it can't be applied now: \(reason)"]
    case nil: break
    }
    if let discard { clauses.append("to discard it: \(command: discard)") }
    return clauses
  }

  /// The objection to changes that neither include the edit nor may replace it.
  var finding: Preflight.Finding {
    Preflight.Finding(
      check: .version, message: summary,
      risk: effectOfForce == .discards
        ? "the edit is saved and replaced" : "the edit takes effect along with this change",
      advice: advice.joined(separator: "; "), isForcible: effectOfForce != nil,
      referral: isDiscardedByRepair ? .repair : nil)
  }
}
