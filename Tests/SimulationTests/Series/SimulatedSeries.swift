import CorosyncConf
import CorosyncSafeEdit
import TestSupport

/// A change of links or of the encryption, with the contents before and after it.
///
/// Both contents are written here, so that the expected result does not come from the code under
/// test.
struct SimulatedSeries: Sendable {
  enum Kind: String, CaseIterable {
    case addLink = "link add"
    case moveLink = "link move"
    case apply = "apply --in-steps"
    case encryption
  }

  /// The settings in which the contents differ.
  struct Content {
    /// The network of each link.
    var links: [LinkNumber: Int]
    var cipher = "none"
    var token = 3000

    /// True if the file has its own value for one of the short timers, which must come back.
    var setsMissCount = false
  }

  /// A failure of a network that lasts until the operator comes, and must not harm the cluster.
  enum Trouble {
    /// The network is down from the start.
    case deadNetwork(Networks.Outage)
    /// The new network fails while the change waits to be confirmed, and nobody confirms it.
    case failureWhileWaiting
  }

  static let comment = "# Ask before you change this file."

  let kind: Kind
  let nodes: Int

  /// The node on which the user runs the command.
  let desk: Int
  let confirmWithin: Int?
  private(set) var trouble: Trouble?
  private(set) var before: Content
  private(set) var after: Content

  /// The link that gets the new network.
  private var link: LinkNumber = 0

  init(_ kind: Kind, _ random: inout SplitMix64) {
    self.kind = kind
    // The steps are the same for any number of nodes, and each node costs time.
    nodes = random.chance(5) ? random.pick([4, 5]) : random.pick([2, 3])
    desk = random.number(0...(nodes - 1))
    confirmWithin = random.chance(35) ? random.pick([10, 30]) : nil
    before = Content(links: random.chance(50) ? [0: 0] : [0: 0, 1: 1])
    after = before
    switch kind {
    case .addLink: link = before.links.count == 1 ? 1 : 2
    case .moveLink: link = random.pick(before.links.keys.sorted())
    case .apply:
      after.token = 4000
      after.links = random.pick([[:], [1: 0], before.links])
    case .encryption:
      chooseEncryption(&random)
      return
    }
    after.links[link] = Networks.new
    chooseTrouble(&random)
  }

  private mutating func chooseEncryption(_ random: inout SplitMix64) {
    let ciphers = ["none", "aes128", "aes256"].shuffled(using: &random)
    before.cipher = ciphers[0]
    before.setsMissCount = random.chance(30)
    after = before
    after.cipher = ciphers[1]
  }

  private mutating func chooseTrouble(_ random: inout SplitMix64) {
    if confirmWithin != nil, random.chance(25) {
      trouble = .failureWhileWaiting
    } else if random.chance(20) {
      let network = before.links.count == 1 ? Networks.new : random.pick(Networks.all)
      let node = random.chance(50) ? random.number(0...(nodes - 1)) : nil
      trouble = .deadNetwork(Networks.Outage(network: network, node: node))
    }
  }

  var isInSteps: Bool { kind == .moveLink || kind == .apply }

  /// The checks that the user overrides.
  var forced: Set<String> {
    kind == .encryption && after.cipher == "none" ? ["encryption-switched-off"] : []
  }

  /// A line that the file has after the change, and not before.
  var line: String {
    kind == .encryption
      ? "crypto_cipher: \(after.cipher)"
      : "ring\(link)_addr: \(Networks.address(of: 0, in: Networks.new))"
  }

  /// The approximate number of calls of the change, and of its rollback if nobody confirms it.
  var calls: Int {
    let steps =
      switch kind {
      case .addLink: 1
      case .encryption: confirmWithin == nil ? 2 : 1
      case .moveLink: before.links.count == 1 ? 4 : 2
      case .apply: 4
      }
    return steps * nodes * (confirmWithin == nil ? 450 : 800)
  }

  var request: EditRequest {
    var addresses: [NodeID: String] = [:]
    for node in 0..<nodes {
      addresses[NodeID(rawValue: UInt32(node + 1))] = Networks.address(of: node, in: Networks.new)
    }
    let content: EditRequest.Content =
      switch kind {
      case .addLink: .operations([AddLink(link, addresses: addresses)])
      case .moveLink: .operations([ReaddressLink(link, addresses: addresses)])
      case .apply: .candidate(bytes(of: after), base: bytes(of: before))
      case .encryption:
        .operations([
          SetKey("totem.crypto_cipher", to: after.cipher),
          SetKey("totem.crypto_hash", to: after.hash),
        ])
      }
    return EditRequest(content, command: kind.rawValue, user: 0)
  }

  func bytes(of content: Content) -> [UInt8] {
    var lines = [
      Self.comment, "totem {", "  version: 2", "  cluster_name: demo", "  transport: knet",
      "  config_version: 7", "  token: \(content.token)", "  crypto_cipher: \(content.cipher)",
      "  crypto_hash: \(content.hash)",
    ]
    if content.setsMissCount { lines.append("  miss_count_const: 7") }
    lines += ["}", "quorum {", "  provider: corosync_votequorum", "}", "nodelist {"]
    for node in 0..<nodes {
      lines += ["  node {", "    name: node\(node + 1)", "    nodeid: \(node + 1)"]
      for (link, network) in content.links.sorted(by: { $0.key < $1.key }) {
        lines.append("    ring\(link)_addr: \(Networks.address(of: node, in: network))")
      }
      lines.append("  }")
    }
    return Array((lines + ["}", ""]).joined(separator: "\n").utf8)
  }
}

extension SimulatedSeries.Content {
  fileprivate var hash: String { cipher == "none" ? "none" : "sha256" }
}
