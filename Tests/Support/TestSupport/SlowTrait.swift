public import Testing

extension Trait where Self == ConditionTrait {
  /// Leaves a test that takes many seconds out of `make quick` and plain `swift test`.
  public static var slow: ConditionTrait {
    .disabled(if: TestRun.level == .quick, "takes many seconds; \"make test\" runs it")
  }

  /// Leaves a test out of plain `swift test`, which runs one test at a time in a debug build.
  public static var slowInDebugBuild: ConditionTrait {
    .disabled(if: TestRun.isDebugBuild, TestRun.reasonForDebugBuild)
  }

  /// Leaves a test to `make test-all`; a quicker test of the same feature must remain.
  public static var verySlow: ConditionTrait {
    .enabled(if: TestRun.level == .all, "very slow; \"make test-all\" runs it")
  }
}
