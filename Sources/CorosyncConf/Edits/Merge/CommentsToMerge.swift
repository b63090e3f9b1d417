/// The comments that `mine` added and removed, in a three-way merge into `theirs`.
///
/// `base` is the file from which both were made. A section's path is nil for the top level.
struct CommentsToMerge {
  /// The position of a comment in a file.
  enum Position: Hashable {
    case before(ConfigurationPath)
    case end(of: ConfigurationPath?)
  }

  /// A comment in a section, at any position.
  private struct Comment: Hashable {
    let section: ConfigurationPath?
    let text: ArraySlice<UInt8>

    init(_ line: Line, in table: DocumentIndexForMerge) {
      section = table.paths[line.section]
      text = table.document[line.content].drop(while: \.isBlank)
    }
  }

  /// The lines to add, without their line ends, by their position.
  private(set) var added: [Position: [[UInt8]]] = [:]

  /// The positions in ``added``, in the order of the file.
  private(set) var places: [Position] = []

  /// The comment lines to remove from `theirs`.
  private(set) var removed: [Line] = []

  /// Compares the comments outside of the sections in `settled`, which are added, removed or kept
  /// as a whole.
  init(
    base: DocumentIndexForMerge, theirs: DocumentIndexForMerge, mine: DocumentIndexForMerge,
    without settled: Set<ConfigurationPath>
  ) {
    let inBase = Self.commentCounts(base)
    let inTheirs = Self.commentCounts(theirs)
    let inBaseOrTheirs = inBase.merging(inTheirs) { max($0, $1) }
    findAdded(in: mine, known: inBaseOrTheirs, without: settled)

    // If `mine` has removed copies of a comment, `theirs` keeps at most as many as `mine` has.
    let inMine = Self.commentCounts(mine)
    var leftInTheirs = inTheirs
    for line in theirs.document.lines where Self.isCompared(line, in: theirs, without: settled) {
      let comment = Comment(line, in: theirs)
      let copiesInMine = inMine[comment, default: 0]
      let isRemovedByMine = copiesInMine < inBase[comment, default: 0]
      if isRemovedByMine, leftInTheirs[comment, default: 0] > copiesInMine {
        leftInTheirs[comment, default: 0] -= 1
        removed.append(line)
      }
    }
  }

  /// True for a comment outside of the `settled` sections.
  private static func isCompared(
    _ line: Line, in table: DocumentIndexForMerge, without settled: Set<ConfigurationPath>
  ) -> Bool {
    guard line.kind == .comment else { return false }
    guard let section = table.paths[line.section] else { return true }
    return !settled.contains(section)
  }

  /// Records the comments that only `mine` has; `known` counts those of the other two files.
  private mutating func findAdded(
    in mine: DocumentIndexForMerge, known: [Comment: Int], without settled: Set<ConfigurationPath>
  ) {
    var unmatched = known
    // New comments wait for the next key or brace of their section, which gives their position.
    var waiting: [ConfigurationPath?: [[UInt8]]] = [:]
    for line in mine.document.lines {
      let section = mine.paths[line.section]
      switch line.kind {
      case .comment:
        guard Self.isCompared(line, in: mine, without: settled) else { continue }
        let comment = Comment(line, in: mine)
        if let count = unmatched[comment], count > 0 {
          unmatched[comment] = count - 1
        } else {
          waiting[section, default: []].append(Array(mine.document[line.content]))
        }
      case .pair:
        let key = ConfigurationPath(mine.document.text(line.name), in: section)
        add(waiting.removeValue(forKey: section), at: .before(key))
      case .open:
        // `section` is the one that this line opens, so the comments above it wait in its parent.
        guard let section else { continue }
        add(waiting.removeValue(forKey: mine.parent(of: line.section)), at: .before(section))
      case .close: add(waiting.removeValue(forKey: section), at: .end(of: section))
      case .blank, .invalid: break
      }
    }
    add(waiting.removeValue(forKey: nil), at: .end(of: nil))
  }

  private mutating func add(_ lines: [[UInt8]]?, at place: Position) {
    guard let lines else { return }
    if added[place] == nil { places.append(place) }
    added[place, default: []] += lines
  }

  private static func commentCounts(_ table: DocumentIndexForMerge) -> [Comment: Int] {
    let lines = table.document.lines.filter { $0.kind == .comment }
    return Dictionary(lines.map { (Comment($0, in: table), 1) }, uniquingKeysWith: +)
  }
}
