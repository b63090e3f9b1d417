import CorosyncSafeEdit

/// Finds the steps of a plan that had nothing to do, and so are never announced.
struct SkippedSteps {
  private var remaining: [ShownPlan.Steps.Step] = []

  init() {}

  /// A rollback announces all of its steps.
  init(of steps: ShownPlan.Steps) { remaining = steps.fate == .rolledBack ? [] : steps.list }

  /// Returns the steps that were passed over on the way to one that begins.
  mutating func steps(before next: StepHeading) -> [StepHeading] {
    let index = remaining.firstIndex { $0.number == next.number && $0.title == next.title }
    guard let index, !next.isUndone else { return [] }
    defer { remaining.removeFirst(index + 1) }
    return headings(of: remaining[..<index], count: next.count)
  }

  /// Returns the steps that follow the last one that began; `count` is the number of all steps.
  mutating func remainingSteps(of count: Int) -> [StepHeading] {
    defer { remaining = [] }
    return headings(of: remaining[...], count: count)
  }

  private func headings(of steps: ArraySlice<ShownPlan.Steps.Step>, count: Int) -> [StepHeading] {
    steps.map { StepHeading(number: $0.number, count: count, title: $0.title) }
  }
}
