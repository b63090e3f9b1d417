import TestSupport

/// Generates configurations for the host `uno` that `corosync -t` accepts.
///
/// They have many combinations of quorum options and numbers of the protocol. The same seed gives
/// the same files.
struct QuorumGenerator {
  private var random: SplitMix64

  init(seed: UInt64) { random = SplitMix64(seed: seed) }

  /// The next configuration.
  mutating func next() -> [UInt8] {
    var quorum =
      random.chance(90) ? [StartProbes.on] : random.pick([[], ["provider: corosync_ykd"]])
    for (key, values) in Self.options where random.chance(30) {
      quorum.append("\(key): \(random.pick(values))")
    }
    var device: [String] = []
    if random.chance(50) {
      if random.chance(85) { device.append("model: \(random.pick(["net", "disk", "x"]))") }
      if random.chance(50) { device.append("votes: \(random.pick(["0", "1", "2", "4294967295"]))") }
    }
    let votes = random.chance(50) ? ["1"] : [random.pick(["0", "1", "2", "3"])]
    let tail =
      random.chance(10)
      ? ["system {", "priority: \(random.pick(["max", "x", "2147483648", "-5", "1.5"]))", "}"] : []
    return StartProbes.file(
      totem: totem(), quorum: quorum, votes: votes, device: device, tail: tail,
      nodes: random.number(1...4))
  }

  /// The next configuration, in which only votes, quorum options and the device vary.
  mutating func nextCount() -> [UInt8] {
    let nodes = random.number(1...9)
    var quorum = [StartProbes.on]
    for (key, values) in Self.countingOptions where random.chance(20) {
      quorum.append("\(key): \(random.pick(values))")
    }
    if random.chance(20) { quorum.append("expected_votes: \(random.number(1...(2 * nodes)))") }
    let votes = random.chance(60) ? 1...1 : 0...3
    var device: [String] = []
    if random.chance(30) {
      let algorithm = random.pick(["ffsplit", "lms", "2nodelms", "test"])
      device = ["model: net", "net {", "host: 10.10.0.99", "algorithm: \(algorithm)", "}"]
      if random.chance(60) { device.append("votes: \(random.number(0...nodes))") }
    }
    return StartProbes.file(
      quorum: quorum, votes: (0..<nodes).map { _ in "\(random.number(votes))" }, device: device,
      nodes: nodes)
  }

  private static let countingOptions = [
    ("two_node", ["0", "1", "1"]), ("wait_for_all", ["0", "1"]),
    ("auto_tie_breaker", ["0", "1", "1"]),
    ("auto_tie_breaker_node", ["lowest", "highest", "2 1", "9", "1,2", "x"]),
    ("last_man_standing", ["0", "1"]), ("expected_votes", ["300", "512", "600"]),
  ]

  private static let options = [
    ("expected_votes", ["0", "1", "2", "3", "5", "4294967295"]), ("two_node", ["0", "1"]),
    ("wait_for_all", ["0", "1"]), ("auto_tie_breaker", ["0", "1", "7"]),
    ("auto_tie_breaker_node", ["lowest", "highest", "1", "0", "1,2", "x", "-1"]),
    ("last_man_standing", ["0", "1"]), ("allow_downscale", ["0", "1"]),
  ]

  /// Numbers that `corosync -t` does not check, most of them close to those at which the daemon
  /// dies.
  private mutating func totem() -> [String] {
    guard random.chance(30) else { return [] }
    return [
      "\(random.pick(["netmtu", "window_size", "max_messages", "miss_count_const"])): "
        + random.pick([
          "0", "1", "89", "90", "91", "576", "16350", "16367", "16368", "65536", "1048576",
          "2097243", "2147483648", "2147500031", "2147500032", "4294967295",
        ])
    ]
  }
}
