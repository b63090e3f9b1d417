public import Testing

extension Trait where Self == ConditionTrait {
  /// Skips a test, with the reason, if no real cluster can run on this machine.
  public static var needsLab: ConditionTrait {
    .enabled(if: LabCluster.isPossible, Comment(rawValue: LabCluster.obstacle ?? ""))
  }
}
