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
