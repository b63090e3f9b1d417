/// A mistake that happens to the lines of a file in an editor.
///
/// A line is lost, doubled, joined with the next one, or swapped with the next one or another one.
public enum LineMutation: CaseIterable, Sendable {
  case lost
  case doubled
  case joined
  case swapped
  case moved

  /// Returns the content with the mistake at a line, which must exist.
  public func apply(to bytes: [UInt8], line: Int, other: Int) -> [UInt8] {
    var lines = bytes.split(separator: 0x0A, omittingEmptySubsequences: false).map { Array($0) }
    switch self {
    case .lost: lines.remove(at: line)
    case .doubled: lines.insert(lines[line], at: line)
    case .joined where line + 1 < lines.count: lines[line] += lines.remove(at: line + 1)
    case .joined: break
    case .swapped: lines.swapAt(line, min(line + 1, lines.count - 1))
    case .moved: lines.swapAt(line, other)
    }
    return Array(lines.joined(separator: [0x0A]))
  }

  /// Returns contents with one to three such mistakes each, the same ones for the same seed.
  public static func some(_ count: Int, of files: [[UInt8]], seed: UInt64) -> [[UInt8]] {
    var random = SplitMix64(seed: seed)
    return (0..<count).map { _ in
      var bytes = random.pick(files)
      for _ in 0..<random.pick([1, 1, 2, 3]) {
        let last = bytes.count { $0 == 0x0A }
        bytes = random.pick(allCases).apply(
          to: bytes, line: random.number(0...last), other: random.number(0...last))
      }
      return bytes
    }
  }
}
