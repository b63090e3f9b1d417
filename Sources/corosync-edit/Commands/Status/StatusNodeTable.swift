import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

/// The table of `status`: a row for each node, with the links from this node to it.
struct StatusNodeTable {
  private struct Row {
    /// The cells before the links.
    let node: [String]
    let links: [LinkCell]

    /// What the node itself reports; empty if it was not asked.
    let report: String
    let color: ColoredLine.Color?

    /// The state in words; if the table is too long, rows of the same kind are counted, not shown.
    let kind: String
  }

  private struct LinkCell {
    let address: String

    /// Empty for this node, for offline nodes, and for transports whose links have no state.
    let state: String
  }

  private let cluster: FileWithClusterState

  /// What the nodes report about themselves, by their names.
  private let reports: [String: ClusterStatus.ClusterSeenByNode]

  /// The names of members that the file no longer has.
  private let removedNames: [NodeID: String]
  private let members: [MemberJSON]

  /// The links from this node, by the nodeids of their peers.
  private let links: [UInt32: [ClusterStatus.Link]]

  /// The links over which this node sends to each peer; a peer is missing if that is not known.
  private let active: [NodeID: Set<LinkNumber>]

  init(
    cluster: FileWithClusterState, running: ClusterStatus.RunningCluster,
    reports: [ClusterStatus.ClusterSeenByNode] = [], removedNames: [NodeID: String] = [:]
  ) {
    self.cluster = cluster
    self.reports = reports.keyed(by: \.name)
    self.removedNames = removedNames
    // corosync lists a removed node until it restarts.
    let inFile = Set(cluster.configuration.nodeIDs.map(\.rawValue))
    members = running.members.filter { $0.joined || inFile.contains($0.nodeid) }
      .sorted { $0.nodeid < $1.nodeid }
    links = Dictionary(grouping: running.links, by: \.nodeid)
    active = cluster.activeLinks
  }

  /// The table, without the addresses if it would be wider than `width` columns with them.
  func lines(_ limit: Int?, width: Int = TextTable.width) -> [ColoredLine] {
    let list = ShortenedList(members.map(row(of:)), limit: limit, kind: \.kind)
    var lines = text(of: list.shown, withAddresses: true)
    if lines.contains(where: { displayWidth($0) > width }) {
      lines = text(of: list.shown, withAddresses: false)
    }
    // The first line is the head, which has no color.
    let colors = [nil] + list.shown.map(\.color)
    return zip(lines, colors).map { ColoredLine($0, $1) }
      + list.rest.map { ColoredLine("  \($0)", nil) }
  }

  private func text(of rows: [Row], withAddresses: Bool) -> [String] {
    var head = ["", "id", "node", "state", "version"]
    head += cluster.links.map { "link \($0)" }
    head.append(reports.isEmpty ? "" : "reports")
    let body = rows.map { row -> [String] in
      let links = row.links.map { link -> String in
        guard withAddresses else { return link.state.isEmpty ? "-" : link.state }
        return link.state.isEmpty ? link.address : "\(link.address) \(link.state)"
      }
      return [""] + row.node + links + [row.report]
    }
    return TextTable(rows: [head] + body, rightAligned: [1]).unwrappedLines
  }

  private func row(of member: MemberJSON) -> Row {
    let id = NodeID(rawValue: member.nodeid)
    let node = cluster.configuration.node(id)
    let report = node.flatMap { reports[$0.label] }
    let name = (member.name ?? removedNames[id]).map { escaped($0) } ?? "-"
    let state = state(of: member, isInFile: node != nil)
    let version = (report?.configVersion ?? member.configVersion)?.description ?? "-"
    let cells = cluster.links.map { cell(of: node, on: $0, isOnline: member.joined) }
    let summary = report?.summary ?? ""
    let hasDownLink = cells.contains { $0.state == Self.down }

    let hasMessages = report.map { !$0.messages.isEmpty } ?? false
    let color: ColoredLine.Color? =
      if !member.joined {
        .red
      } else if hasDownLink || hasMessages {
        .yellow
      } else {
        nil
      }
    var kind = [state, "version \(version)"]
    if hasDownLink { kind.append("link down") }
    if !summary.isEmpty { kind.append(summary) }
    return Row(
      node: ["\(id)", name, state, version], links: cells, report: summary, color: color,
      kind: kind.joined(separator: ", "))
  }

  private func state(of member: MemberJSON, isInFile: Bool) -> String {
    guard isInFile else { return "online, removed" }
    if member.nodeid == cluster.state?.localNode.rawValue { return "this node" }
    return member.joined ? "online" : "OFFLINE"
  }

  private static let down = "DOWN"

  private func cell(of node: Node?, on number: LinkNumber, isOnline: Bool) -> LinkCell {
    guard let id = node?.id?.value else { return LinkCell(address: "-", state: "") }
    let written = cluster.configuration(of: number).node(id)?.addresses[number]?.value ?? "-"
    let runningIfDifferent = cluster.state?.address(of: id, on: number, besides: written)
    let address = runningIfDifferent?.description ?? redacted(written)
    // knet reports the links to a stopped node as up until their pings time out.
    guard isOnline, let link = links[id.rawValue]?.first(where: { $0.link == number.rawValue })
    else {
      return LinkCell(address: address, state: "")
    }
    guard link.connected else { return LinkCell(address: address, state: Self.down) }
    guard let isActive = active[id]?.contains(number) else {
      return LinkCell(address: address, state: "up")
    }
    return LinkCell(address: address, state: isActive ? "active" : "standby")
  }
}

extension ClusterStatus.ClusterSeenByNode {
  fileprivate var summary: String {
    guard let hasSameFile else { return "no answer" }
    var facts = [hasSameFile ? "same file" : "FILE DIFFERS"]
    if let quorate { facts.append(quorate ? "quorate" : "NOT quorate") }
    facts.append(counted(members?.count ?? 0, "member"))
    return facts.joined(separator: ", ")
  }
}
