public import Testing

extension Trait where Self == ConditionTrait {
  /// Skips a test, with the reason, if no real cluster can run on this machine.
  public static var needsLab: ConditionTrait {
    .enabled(if: LabCluster.isPossible, Comment(rawValue: LabCluster.obstacle ?? ""))
  }

  /// Skips a test unless a lab with the real pmxcfs can run here.
  public static var needsPmxcfs: Self {
    .enabled(if: LabCluster.pmxcfsObstacle == nil, "\(LabCluster.reasonWithoutPmxcfs)")
  }
}
