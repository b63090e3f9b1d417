/// The source of a request, which says how much of its way is behind it already.
enum ChangeOrigin {
  /// A command or a program: the change is reviewed, and the observer is asked.
  case user

  /// Work to which the user has agreed, such as a job; the change may still take steps.
  case agreedWork

  /// A series, which was planned and checked as a whole; the change is one write.
  case step
}

/// What earlier attempts at a change have shown.
struct ChangeAttempt {
  /// The places in which to look for the file that the cluster runs.
  enum Scope {
    /// The file on disk is taken as it is.
    case file

    /// This node's daemon; the others are asked only if something suggests an edit by hand.
    case thisNode
    case allMembers
  }

  /// The number of times that a change is made again because others changed the file meanwhile.
  static let limit = 20

  let origin: ChangeOrigin
  var scope: Scope

  /// True if another program was faster than an earlier attempt.
  private(set) var isRepeated = false

  /// True if the observer should be told which nodes were reached.
  var announcesNodes: Bool { origin == .user && !isRepeated }

  init(origin: ChangeOrigin, scope: Scope) {
    self.origin = origin
    self.scope = scope
  }

  /// Prepares the next attempt, after another program has changed what a situation had.
  ///
  /// What that program has written is taken as it is, unless the files had edits by hand before.
  mutating func startOver(after situation: Situation) {
    scope = situation.transition == nil ? .file : .allMembers
    isRepeated = true
  }
}
