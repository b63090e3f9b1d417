import CorosyncConf

/// A set of repairs that can be made together.
struct CompatibleFixes {
  private(set) var edits: [SourceEdit] = []

  /// The ranges that the chosen repairs change, in order.
  private var taken: [Range<Int>] = []

  /// Adds a repair as a whole, unless one of its edits conflicts with an earlier repair; returns
  /// true if it was added.
  mutating func take(_ fix: Diagnostic.FixIt) -> Bool {
    guard !fix.edits.isEmpty, fix.edits.allSatisfy({ isFree($0.range) }) else { return false }
    edits += fix.edits
    for edit in fix.edits { taken.insert(edit.range, at: place(of: edit.range)) }
    return true
  }

  /// Returns the index at which a range belongs in ``taken``.
  private func place(of range: Range<Int>) -> Int {
    taken.prefixCount { $0.upperBound < range.lowerBound }
  }

  /// Returns true if a range neither overlaps nor touches one in ``taken``.
  ///
  /// Texts that two repairs write at the same place may not fit together.
  private func isFree(_ range: Range<Int>) -> Bool {
    let next = place(of: range)
    guard next < taken.count else { return true }
    return range.upperBound < taken[next].lowerBound
  }
}
