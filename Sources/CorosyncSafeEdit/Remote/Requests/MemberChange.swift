import FoundationEssentials

/// A change of a quorate partition, which one of its members makes step by step.
///
/// Only a member can make a change with guards and a rollback, so a node outside has to ask one.
struct MemberChange: NodeRequest {
  typealias Reply = Progress

  enum Task: Codable, Hashable, Sendable {
    /// Check the change, and write nothing.
    case dryRun

    /// Wait for the end of an interrupted step, and then check the change.
    case settleAndCheck

    /// Make the step with this number, and those before it that are missing.
    case step(Int)
  }

  /// The state of the change after a task.
  struct Progress: Codable, Sendable {
    /// The titles of all steps, and the number of those that are made.
    var titles: [String] = []
    var position = 0

    /// The member's file.
    var file = Data()

    /// The reasons why the task was refused or has failed.
    var failures: [Objection] = []
    var warnings: [String] = []
  }

  var task: Task

  /// The new file, and the one from which it was made.
  let content: Data
  let base: Data

  let command: String
  let user: UInt32
  let login: String?
  let forced: Set<String>

  /// The ssh targets that the user has given, by the names of their nodes.
  let targets: [String: String]
  let verificationSeconds: Int

  /// The nodeids of ``EditRequest/disputedNodes``; nil for none.
  var disputedNodes: [UInt32]?

  /// The time for an answer, which has room for waits, a verification and a rollback.
  var limit: Duration { .seconds(180) + .seconds(verificationSeconds) * 4 }

  var awaited: AwaitedReply { .work("the members to make the change") }
}
