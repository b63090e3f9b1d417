import CorosyncConf

/// Advice that sends the user to `doctor`.
///
/// An objection remembers such advice, because `doctor` shows the objections of other commands and
/// must not point to itself.
struct Referral: Hashable, Sendable {
  /// What `doctor` is to do.
  enum Target: String, Codable, Sendable {
    case diagnosis, repair

    var command: ShellCommand {
      self == .repair ? "corosync-edit doctor --fix" : "corosync-edit doctor"
    }
  }

  let target: Target

  /// The advice, as one clause.
  var text: String

  /// The advice for a problem whose cause is unknown.
  static var cause: Referral { cause(on: nil) }

  /// Returns the advice for a problem of one node, or of all nodes if `node` is nil.
  static func cause(on node: String?) -> Referral {
    Referral(target: .diagnosis, text: "to find the cause: \(here: diagnosis(of: node))")
  }

  /// Returns the command that examines one node, or all nodes if `node` is nil.
  static func diagnosis(of node: String?) -> ShellCommand {
    Target.diagnosis.command.appending(node.map { [$0] } ?? [])
  }

  /// Returns this advice after other text, which brings its own punctuation.
  func after(_ other: String) -> Referral { Referral(target: target, text: other + text) }
}

extension Referral {
  init(_ purpose: String, to target: Target = .diagnosis) {
    self.init(target: target, text: "\(purpose): \(here: target.command)")
  }
}
