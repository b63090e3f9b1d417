extension Change {
  /// The place of a change in a ``ChangeSeries``.
  package struct Step: Codable, Hashable, Sendable {
    /// The purpose of the series.
    package let purpose: String

    /// The number of the step, from 1.
    package let number: Int

    /// The number of steps in the series; nil in entries of earlier versions.
    package let count: Int?

    /// True if the change undoes the step.
    package let isUndone: Bool

    package init(purpose: String, number: Int, count: Int?, isUndone: Bool) {
      self.purpose = purpose
      self.number = number
      self.count = count
      self.isUndone = isUndone
    }

    /// True if the change begins its series.
    package var isFirst: Bool { number == 1 && !isUndone }
  }
}

extension Change.Step {
  /// Reads the step of an entry; returns nil if it has none.
  init?(_ text: KeyValueText) throws(EntryDamage) {
    guard let purpose = text.text("series") else { return nil }
    let number = try text.required("step") { Int($0) }
    let count = try text.optional("step-count") { Int($0) }
    let isUndone = text.text("step-undone") == "yes"
    self.init(purpose: purpose, number: number, count: count, isUndone: isUndone)
  }

  func append(to text: inout KeyValueText) {
    text.append("series", purpose.utf8)
    text.append("step", String(number).utf8)
    if let count { text.append("step-count", String(count).utf8) }
    if isUndone { text.append("step-undone", "yes".utf8) }
  }
}
