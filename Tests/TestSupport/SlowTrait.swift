public import Testing

extension Trait where Self == ConditionTrait {
  /// Leaves a test that takes many seconds out of "make check".
  public static var slow: ConditionTrait {
    .disabled(if: TestRun.isQuick, "takes many seconds; \"make test\" runs it")
  }
}
