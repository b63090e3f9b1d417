public import Testing

extension Trait where Self == ConditionTrait {
  /// Leaves a test that takes many seconds out of `make quick` and plain `swift test`.
  public static var slow: ConditionTrait {
    .disabled(if: TestRun.level == .quick, "takes many seconds; \"make test\" runs it")
  }
}
