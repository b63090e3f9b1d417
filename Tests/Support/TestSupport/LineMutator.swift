/// Makes the mistakes of copying and merging by hand, the same ones for the same seed.
///
/// A line is lost, doubled, joined with the next one or swapped with another.
public struct LineMutator {
  private var random: SplitMix64

  public init(seed: UInt64) { random = SplitMix64(seed: seed) }

  /// Makes one to three mistakes.
  public mutating func mutate(_ text: String) -> String {
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    for _ in 0..<random.pick([1, 1, 2, 3]) where lines.count > 1 {
      let place = random.number(0...lines.count - 2)
      switch random.number(0...3) {
      case 0: lines.remove(at: place)
      case 1: lines.insert(lines[place], at: place)
      case 2:
        lines[place] += " " + lines[place + 1]
        lines.remove(at: place + 1)
      default: lines.swapAt(place, random.number(0...lines.count - 1))
      }
    }
    return lines.joined(separator: "\n")
  }
}
