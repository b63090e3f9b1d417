/// The nodes of a change as they were read, with the connections that check and carry out its plan.
protocol ObservedNodes {
  var situation: Situation { get }

  /// Lets every node check what a plan means for it, and returns the plan with their answers.
  ///
  /// Returns nil if the nodes have different files, so that all of them have to be observed.
  mutating func check(_ plan: ChangePlan) throws(SafeEditError) -> ChangePlan?

  /// Runs the phases of a checked plan, except those that a job runs afterwards.
  ///
  /// Returns nil, with nothing written, if another program was faster.
  func run(_ plan: ChangePlan) throws(SafeEditError) -> FileOutcome?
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

  var scope: Scope

  /// True if another program was faster than an earlier attempt.
  private(set) var isRepeated = false

  /// True to tell the observer which nodes were reached.
  private let announcesNodes: Bool

  /// True for the first attempt of a change whose nodes the observer should be told.
  var announces: Bool { announcesNodes && !isRepeated }

  init(scope: Scope = .thisNode, announcesNodes: Bool = false) {
    self.scope = scope
    self.announcesNodes = announcesNodes
  }

  /// Prepares the next attempt, after another program has changed what a situation had.
  ///
  /// What that program has written is taken as it is, unless the files had edits by hand before.
  mutating func startOver(after situation: Situation) {
    scope = situation.transition == nil ? .file : .allMembers
    isRepeated = true
  }
}
