/// Counts the typing mistakes between two names.
enum EditDistance {
  /// The cost of a letter that is wrong, missing, extra or swapped; a wrong case costs half.
  static let unit = 2

  /// The cost of turning `left` into `right`; nil if it is above `limit`.
  static func between(_ left: [UInt8], _ right: [UInt8], limit: Int) -> Int? {
    guard abs(left.count - right.count) * unit <= limit else { return nil }
    // Each row has the costs of turning a prefix of `left` into every prefix of `right`.
    var beforeLast: [Int] = []
    var last = Array(stride(from: 0, through: right.count * unit, by: unit))
    for row in left.indices {
      var current = [(row + 1) * unit]
      for column in right.indices {
        var cost = min(last[column + 1], current[column]) + unit
        cost = min(cost, last[column] + substitution(left[row], right[column]))
        if row > 0, column > 0 {
          let areSwapped = left[row] == right[column - 1] && left[row - 1] == right[column]
          if areSwapped { cost = min(cost, beforeLast[column - 1] + unit) }
        }
        current.append(cost)
      }
      guard current.contains(where: { $0 <= limit }) else { return nil }
      beforeLast = last
      last = current
    }
    return last[right.count] <= limit ? last[right.count] : nil
  }

  private static func substitution(_ left: UInt8, _ right: UInt8) -> Int {
    if left == right { return 0 }
    return left.lowercased == right.lowercased ? unit / 2 : unit
  }
}
