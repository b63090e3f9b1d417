/// The lines in which two contents of a file differ, as text without secrets.
package struct LineDifference {
  /// A line of one of the contents, or of both.
  struct Row {
    /// The fate of a line; the raw value is its sign in a diff.
    enum Kind: String {
      case removed = "-"
      case added = "+"
      case kept = " "
    }

    let kind: Kind

    /// The numbers of the line in the old and the new content, from 1.
    ///
    /// For the content that lacks the line, this is the number of its next line.
    let old: Int
    let new: Int
    let line: ArraySlice<UInt8>
  }

  /// The highest number of possibly different lines that are compared one by one.
  ///
  /// If there are more, all of these lines are shown as replaced, because the search for the
  /// shortest difference takes quadratic time.
  private static let searchLimit = 2000
  let rows: [Row]
  private let secrets: (old: Secrets, new: Secrets)

  package init(from old: [UInt8], to new: [UInt8]) {
    self.init(from: old, to: new, keepingLineFeeds: false)
  }

  /// With `keepingLineFeeds`, a last line without a line feed differs from one that has it.
  init(from old: [UInt8], to new: [UInt8], keepingLineFeeds: Bool) {
    secrets = (Secrets(in: old), Secrets(in: new))
    let old = Self.lines(of: old, keepingLineFeeds)
    let new = Self.lines(of: new, keepingLineFeeds)
    let (removed, added) = Self.changes(old, new)
    var rows: [Row] = []
    var oldIndex = 0
    var newIndex = 0
    while oldIndex < old.count || newIndex < new.count {
      let kind: Row.Kind =
        if removed.contains(oldIndex) {
          .removed
        } else if added.contains(newIndex) {
          .added
        } else {
          .kept
        }
      let line = kind == .added ? new[newIndex] : old[oldIndex]
      rows.append(Row(kind: kind, old: oldIndex + 1, new: newIndex + 1, line: line))
      if kind != .added { oldIndex += 1 }
      if kind != .removed { newIndex += 1 }
    }
    self.rows = rows
  }

  /// The lines of a content; a line end at the end of the file adds no empty line.
  private static func lines(of bytes: [UInt8], _ keepsLineFeeds: Bool) -> [ArraySlice<UInt8>] {
    var lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    if lines.last?.isEmpty == true { lines.removeLast() }
    guard keepsLineFeeds else { return lines }
    // Each line is extended by its line feed, if it has one.
    return lines.map { bytes[$0.startIndex...].prefix($0.count + 1) }
  }

  /// The indices of the removed lines and of the new ones.
  private static func changes(
    _ old: [ArraySlice<UInt8>], _ new: [ArraySlice<UInt8>]
  ) -> (removed: Set<Int>, added: Set<Int>) {
    // Only the lines between the common start and the common end have to be compared.
    let commonStart = zip(old, new).prefix { $0 == $1 }.count
    let oldRest = old.dropFirst(commonStart)
    let newRest = new.dropFirst(commonStart)
    let commonEnd = zip(oldRest.reversed(), newRest.reversed()).prefix { $0 == $1 }.count
    let before = oldRest.dropLast(commonEnd)
    let after = newRest.dropLast(commonEnd)
    guard max(before.count, after.count) <= searchLimit else {
      return (Set(before.indices), Set(after.indices))
    }
    var removed: Set<Int> = []
    var added: Set<Int> = []
    for change in after.difference(from: before) {
      switch change {
      case .remove(let offset, _, _): removed.insert(commonStart + offset)
      case .insert(let offset, _, _): added.insert(commonStart + offset)
      }
    }
    return (removed, added)
  }

  /// The number of lines that were removed, or of those that were added if that is higher.
  package var changedLineCount: Int {
    max(rows.count { $0.kind == .removed }, rows.count { $0.kind == .added })
  }

  /// The lines that differ, with their numbers: `+ 12:     token: 5000`; empty for equal contents.
  package var lines: [String] {
    rows.filter { $0.kind != .kept }.map { row in
      let number = row.kind == .removed ? row.old : row.new
      return "\(row.kind.rawValue) \(number): \(text(of: row))"
    }
  }

  /// The bytes of a line without its line feed, and without secrets.
  func content(of row: Row) -> ArraySlice<UInt8> {
    let line = row.line.last == .lineFeed ? row.line.dropLast() : row.line
    return (row.kind == .added ? secrets.new : secrets.old).hidden(inLine: line)
  }

  /// The text of a line for a terminal, without secrets.
  ///
  /// Tabs stay, because many files are indented with them.
  func text(of row: Row) -> String {
    content(of: row).split(separator: .init(ascii: "\t"), omittingEmptySubsequences: false)
      .map { escaped($0) }.joined(separator: "\t")
  }
}
