import CorosyncConf
import CorosyncReport

/// Clusters to draw.
struct Sample {
  var nodes = 3
  var links = 2

  /// Additional lines in `totem`, in each node and in `quorum`.
  var totem: [String] = []
  var node: [String] = []
  var quorum: [String] = []

  /// Names for some nodes, by their numbers; the others are `node1` and so on.
  var names: [Int: String] = [:]

  /// The address of a node on a link.
  var address: @Sendable (_ node: Int, _ link: Int) -> String = { "10.\($1).0.\($0)" }

  var text: String {
    var lines = [
      "totem {", "version: 2", "cluster_name: demo", "crypto_cipher: aes256", "crypto_hash: sha256",
    ]
    lines += totem + ["}", "nodelist {"]
    for number in 1...nodes {
      lines += ["node {", "name: \(names[number] ?? "node\(number)")", "nodeid: \(number)"]
      for link in 0..<links { lines.append("ring\(link)_addr: \(address(number, link))") }
      lines += node + ["}"]
    }
    lines += ["}", "quorum {", "provider: corosync_votequorum"] + quorum + ["}"]
    return lines.map { "\($0)\n" }.joined()
  }

  var configuration: Configuration { Configuration(Document(Array(text.utf8))) }

  func drawing(_ state: ClusterState? = nil) -> Drawing { Drawing(configuration, state: state) }

  /// The lines of a link's section.
  static func interface(_ link: Int, _ lines: String...) -> [String] {
    ["interface {", "linknumber: \(link)"] + lines + ["}"]
  }

  static let device = [
    "device {", "model: net", "votes: 1", "net {", "host: 10.9.9.9", "algorithm: ffsplit", "}", "}",
  ]
}

extension ClusterState {
  /// The cluster as node 1 of three sees it: link 1 to node 2 is lost, and node 3 is away.
  static let troubled = ClusterState(
    links: [true, false],
    quorum: QuorumState(isQuorate: true, totalVotes: 2, expectedVotes: 3, quorum: 2))

  /// The cluster as node 1 sees it; `links` is true for each connected link to node 2.
  init(links: [Bool], quorum: QuorumState? = nil) {
    self.init(
      localNode: NodeID(rawValue: 1), loadedVersion: 1,
      members: (1...3).map {
        Member(id: NodeID(rawValue: $0), isJoined: $0 < 3, configVersion: 1)
      },
      links: links.enumerated().map {
        Link(
          peer: NodeID(rawValue: 2), number: LinkNumber(rawValue: UInt8($0.offset)),
          isConnected: $0.element)
      }, quorum: quorum)
  }
}

/// The texts of a drawing and the space that they take.
///
/// The widths are those of DejaVu, the widest of the fonts that the drawing asks for.
struct SVGTexts {
  struct Box {
    let text: Substring
    let x: Double
    let y: Double
    let width: Double
    let height: Double

    func overlaps(_ other: Box) -> Bool {
      x < other.x + other.width && other.x < x + width && y < other.y + other.height
        && other.y < y + height
    }
  }

  let texts: [Box]
  private let width: Double

  init(_ svg: String) {
    let pattern =
      /<text class="(\w+)" x="([\d.]+)" y="([\d.]+)">(?:<title>[^<]*<\/title>)?([^<]*)<\/text>/
    texts = svg.matches(of: pattern).compactMap { match in
      guard let x = Double(match.2), let y = Double(match.3) else { return nil }
      let (advance, size): (Double, Double) =
        switch match.1 {
        case "title": (12.5, 20)
        case "name": (8.7, 14)
        case "head": (8.1, 13)
        case "mono": (7.85, 13)
        default: (6.6, 12)
        }
      return Box(
        text: match.4, x: x, y: y - size * 0.75, width: Double(match.4.count) * advance,
        height: size * 0.95)
    }
    width = svg.firstMatch(of: /<svg [^>]*width="([\d.]+)"/).flatMap { Double($0.1) } ?? 0
  }

  var overlaps: [String] {
    texts.indices.flatMap { index in
      texts[(index + 1)...].filter { $0.overlaps(texts[index]) }.map {
        "\(texts[index].text) | \($0.text)"
      }
    }
  }

  /// The texts that reach beyond the page.
  var outside: [Substring] { texts.filter { $0.x < 0 || $0.x + $0.width > width }.map(\.text) }
}
