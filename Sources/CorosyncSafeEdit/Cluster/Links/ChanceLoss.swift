import Glibc

/// Tells the packet loss of a poor network from that which a sound one has by chance.
///
/// The more paths are watched, the likelier it is that one of them loses a few pings. So each path
/// needs stronger evidence in a larger cluster.
struct ChanceLoss {
  /// The share of pings that a sound network may lose: one packet in 1,000 in each direction.
  private static let soundRate = 0.002

  /// The accepted probability that one of all samples of a sound network looks poor.
  private static let falseAlarmRate = 0.001

  /// The number of samples that are judged in the whole cluster.
  let sampleCount: Int

  /// Returns true if a sound network may well lose that many pings in one of the samples.
  func explains(lost: Int, of sent: Int) -> Bool {
    let expected = Self.soundRate * Double(sent)
    return Self.probability(ofAtLeast: lost, expecting: expected) * Double(max(1, sampleCount))
      > Self.falseAlarmRate
  }

  /// Returns the upper tail of the Poisson distribution.
  private static func probability(ofAtLeast count: Int, expecting mean: Double) -> Double {
    var ofFewer = 0.0
    var ofExactly = exp(-mean)
    for next in stride(from: 1, through: count, by: 1) {
      ofFewer += ofExactly
      ofExactly *= mean / Double(next)
    }
    return 1 - ofFewer
  }
}
