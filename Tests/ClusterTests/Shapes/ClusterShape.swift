import TestSupport

/// One of the many ways in which people configure a cluster that corosync runs.
struct ClusterShape: Sendable, CustomStringConvertible {
  enum Dimension: CaseIterable {
    case transport, addresses, nodeIDs, names, version, encryption, links, votes, nodes, style

    var values: [String] {
      switch self {
      case .transport: ["knet", "udpu", "udp"]
      case .addresses: ["ipv4", "ipv6", "host-names"]
      case .nodeIDs: ["from-1", "scattered", "none"]
      case .names: ["host", "qualified", "other", "none"]
      case .version: ["present", "none"]
      case .encryption: ["none", "cipher", "secauth"]
      case .links: ["0", "0,2", "3"]
      case .votes: ["default", "weighted", "expected", "tie-breaker"]
      case .nodes: ["1", "2", "3", "4", "5"]
      case .style: ["plain", "corosync-2", "tuned"]
      }
    }
  }

  private let values: [Dimension: String]

  subscript(dimension: Dimension) -> String { values[dimension] ?? "" }

  var description: String { settings.joined(separator: " ") }

  private var settings: [String] { Dimension.allCases.map { "\($0)=\(self[$0])" } }

  /// All pairs of its values.
  var pairs: Set<String> {
    let settings = settings
    return Set(
      settings.indices.flatMap { index in settings[..<index].map { "\($0) \(settings[index])" } })
  }

  /// Makes a random shape, and corrects what corosync would not run.
  private init(using random: inout SplitMix64) {
    var values: [Dimension: String] = [:]
    for dimension in Dimension.allCases { values[dimension] = random.pick(dimension.values) }
    let isKnet = values[.transport] == "knet"
    if !isKnet {
      values[.encryption] = "none"
      values[.links] = "0"
    }
    if values[.nodeIDs] == "none", isKnet || values[.addresses] == "ipv6" {
      values[.nodeIDs] = "from-1"
    }
    // Several links need names, and without link 0 only its name tells a daemon which node it is.
    if values[.names] == "none" || values[.names] == "other" && values[.links] == "3" {
      values[.links] = "0"
    }
    self.values = values
  }

  /// Returns enough random shapes to contain every possible pair of values.
  static func candidates(seed: UInt64) -> [ClusterShape] {
    var random = SplitMix64(seed: seed)
    return (1...1000).map { _ in ClusterShape(using: &random) }
  }

  /// Picks shapes one by one, each with the most pairs of values that the earlier ones lack.
  static func covering(_ count: Int, seed: UInt64) -> [ClusterShape] {
    var rest = candidates(seed: seed).map { (shape: $0, new: $0.pairs) }
    return (0..<count).map { _ in
      let index = rest.indices.max { rest[$0].new.count < rest[$1].new.count } ?? 0
      let best = rest.remove(at: index)
      for index in rest.indices { rest[index].new.subtract(best.new) }
      return best.shape
    }
  }
}
