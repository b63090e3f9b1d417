import CorosyncConf

/// The parts of a corosync.conf that decide what its cluster survives.
struct DrawnFile: Hashable {
  var version: UInt64 = 1

  /// The votes of each node, by the number of its machine.
  var votes: [Int: UInt32]

  /// The network of each link.
  var links: [Int: Int]

  /// The keys of the section `quorum`, except for the provider and the device.
  var options: [String: String] = [:]
  var device: Device?

  struct Device: Hashable {
    var host = Site.deviceHost
    var isLMS: Bool

    var algorithm: String { isLMS ? "lms" : "ffsplit" }
  }

  var nodes: [Int] { votes.keys.sorted() }

  /// The votes of all nodes and of the device.
  var totalVotes: UInt32 {
    votes.values.reduce(device.map { $0.isLMS ? UInt32(votes.count - 1) : 1 } ?? 0, +)
  }

  var text: String {
    let totem = [
      "version: 2", "cluster_name: \(Site.clusterName)", "transport: knet",
      "config_version: \(version)", "crypto_cipher: aes256", "crypto_hash: sha256",
    ]
    let quorum =
      ["provider: corosync_votequorum"] + options.map { "\($0.key): \($0.value)" }.sorted()
      + deviceSection
    let lines =
      section("totem", totem) + section("quorum", quorum)
      + section("nodelist", nodes.flatMap(nodeSection))
    return lines.joined(separator: "\n") + "\n"
  }

  var bytes: [UInt8] { Array(text.utf8) }

  private var deviceSection: [String] {
    guard let device else { return [] }
    let net = section("net", ["host: \(device.host)", "algorithm: \(device.algorithm)"])
    return section("device", ["model: net"] + (device.isLMS ? [] : ["votes: 1"]) + net)
  }

  private func nodeSection(_ node: Int) -> [String] {
    var lines = ["name: \(Site.name(of: node))", "nodeid: \(node + 1)"]
    if let count = votes[node], count != 1 { lines.append("quorum_votes: \(count)") }
    for (link, network) in links.sorted(by: { $0.key < $1.key }) {
      lines.append("ring\(link)_addr: \(Networks.address(of: node, in: network))")
    }
    return section("node", lines)
  }

  private func section(_ name: String, _ lines: [String]) -> [String] {
    ["\(name) {"] + lines.map { "  \($0)" } + ["}"]
  }
}

extension DrawnFile {
  private static let optionNames = [
    "two_node", "wait_for_all", "auto_tie_breaker", "auto_tie_breaker_node", "expected_votes",
    "expected_votes_tracking",
  ]

  init(plainWithNodes nodes: Int, links: Int) {
    self.init(
      votes: Dictionary(uniqueKeysWithValues: (0..<nodes).map { ($0, 1) }),
      links: Dictionary(uniqueKeysWithValues: (0..<links).map { ($0, $0) }))
  }

  /// Reads the content that a daemon runs.
  init(_ file: Loaded) {
    let links = file.links.map { (Int($0.key.rawValue), $0.value.network) }
    self.init(
      version: file.version, votes: file.votes, links: Dictionary(uniqueKeysWithValues: links))
    for name in Self.optionNames {
      guard let value = CmapKey("quorum." + name).flatMap({ file.map[$0] }) else { continue }
      options[name] = value.unsigned.map { "\($0)" } ?? value.text
    }
    if let host = file.map["quorum.device.net.host"]?.text {
      device = Device(host: host, isLMS: file.lines.contains("algorithm: lms"))
    }
  }

  /// The cluster that has the same nodes, links and device, with one vote each and no options.
  var plain: DrawnFile {
    var file = DrawnFile(plainWithNodes: votes.count, links: links.count)
    file.device = device.map { Device(isLMS: $0.isLMS) }
    return file
  }

  /// True if whoever changes `old` to this file asks for what a ``plain`` cluster loses.
  func asksForLoss(after old: DrawnFile) -> Bool {
    let growsFromOneNode = old.votes.count <= 1 && votes.count > old.votes.count
    let removesNode = old.nodes.contains { votes[$0] == nil }
    let removesDevice = old.device != nil && device == nil
    let removesTwoNode = old.options["two_node"] == "1" && options["two_node"] != "1"
    return growsFromOneNode || removesNode || links.count < old.links.count || removesDevice
      || removesTwoNode
  }
}
