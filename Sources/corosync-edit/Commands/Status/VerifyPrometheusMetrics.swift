import CorosyncConf
import CorosyncSafeEdit

/// The result of `verify` as metrics in the text format of Prometheus.
struct VerifyPrometheusMetrics {
  private typealias Sample = (labels: [String: String], value: UInt64)

  private(set) var lines: [String] = []

  init(failure: String) {
    lines = ["# \(failure.replacing("\n", with: " "))"]
    add("up", "Whether the corosync of this node could be asked.", 0)
  }

  init(_ result: VerifyReport) {
    let state = result.running.state.addingLinks(of: result.linkCounters)
    let running = ClusterStatus.RunningCluster(state, result.running.configuration)
    add("up", "Whether the corosync of this node could be asked.", 1)
    add(
      "problems", "How much keeps the cluster from running what the file says.",
      UInt64(result.problems.count))
    add(
      "file_config_version", "The config_version of the file.", result.running.verification.version)
    if let quorum = state.quorum {
      add("quorate", "Whether the cluster is quorate.", quorum.isQuorate ? 1 : 0)
      add("votes", "The votes that are there.", UInt64(quorum.totalVotes))
      add("votes_expected", "The votes that there can be.", UInt64(quorum.expectedVotes))
      add("votes_needed", "The votes that a quorate cluster needs.", UInt64(quorum.quorum))
    }
    if let device = running.device {
      add(
        "device_votes", "Whether the quorum device votes for this node.", device == .cast ? 1 : 0)
    }
    addNodes(of: result, running)
    add(
      "link_connected", "Whether the link from this node is connected.",
      running.links.map { link in
        let labels = ["link": "\(link.link)", "node": link.name ?? "", "nodeid": "\(link.nodeid)"]
        return (labels, link.connected ? 1 : 0)
      })
    addLinkCounters(result.linkCounters, of: result.running.configuration)
  }

  private mutating func addNodes(of result: VerifyReport, _ running: ClusterStatus.RunningCluster) {
    // corosync still reports a removed node until corosync is restarted; such nodes are left out.
    let known = Set(result.running.configuration.nodes.compactMap(\.id?.value.rawValue))
    var memberships: [Sample] = []
    var versions: [Sample] = []
    for member in running.members where member.joined || known.contains(member.nodeid) {
      let labels = ["node": member.name ?? "", "nodeid": "\(member.nodeid)"]
      memberships.append((labels, member.joined ? 1 : 0))
      if member.joined { versions.append((labels, member.configVersion ?? 0)) }
    }
    let sameFiles = result.others.map { other -> Sample in
      (["node": other.label, "nodeid": "\(other.id)"], other.file == result.file ? 1 : 0)
    }
    add("node_joined", "Whether the node is a member.", memberships)
    add("node_config_version", "The config_version that the node runs, 0 for none.", versions)
    add("node_same_file", "Whether the node has the same file as this one.", sameFiles)
  }

  private mutating func addLinkCounters(_ counters: [LinkCounters], of configuration: Configuration)
  {
    /// Returns a sample for each link that has the value.
    func samples(_ value: (LinkCounters) -> UInt64?) -> [Sample] {
      counters.compactMap { ofLink in
        let link = ofLink.link.number
        let peer = ofLink.link.peer
        let name = configuration.node(peer)?.name?.value ?? ""
        guard let number = value(ofLink) else { return nil }
        return (["link": "\(link)", "node": name, "nodeid": "\(peer)"], number)
      }
    }
    add(
      "link_latency_seconds", "The average time until a ping over the link is answered.",
      samples(\.latency), text: { microseconds in "\(Double(microseconds) / 1e6)" })
    add("link_mtu_bytes", "The largest message that fits into one packet.", samples(\.mtu))
    add("link_pings_total", "The pings that were sent over the link.", samples { $0.pingsSent })
    add(
      "link_pings_lost_total", "The pings without an answer so far; can fall, so use delta().",
      samples { $0.pingsLost })
    add("link_down_total", "How often the link went down.", samples { $0.timesDown })
  }

  /// Adds a metric that has one value and no labels.
  private mutating func add(_ name: String, _ help: String, _ value: UInt64) {
    add(name, help, [([:], value)])
  }

  /// Adds a metric with its samples, whose values `text` formats; nothing if there are none.
  private mutating func add(
    _ name: String, _ help: String, _ samples: [Sample],
    text: (UInt64) -> String = { "\($0)" }
  ) {
    if samples.isEmpty { return }
    let name = "corosync_\(name)"
    let type = name.hasSuffix("_total") ? "counter" : "gauge"
    lines += ["# HELP \(name) \(help)", "# TYPE \(name) \(type)"]
    lines += samples.map { labels, value in
      let pairs = labels.sorted { $0.key < $1.key }.map { label in
        "\(label.key)=\"\(Self.escape(label.value))\""
      }
      return name + (pairs.isEmpty ? "" : "{\(pairs.joined(separator: ","))}") + " \(text(value))"
    }
  }

  /// Escapes a text for use in double quotes, including characters that control a terminal.
  private static func escape(_ text: String) -> String {
    escaped(text).replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
  }
}
