import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

/// The nodes of a file and their states, as text and as JSON.
struct NodeListReport {
  private let view: FileWithClusterState
  private let members: [NodeID: ClusterState.Member]

  init(_ view: FileWithClusterState) {
    self.view = view
    members = view.state?.members.keyed(by: \.id) ?? [:]
  }

  var json: JSONObject {
    let nodes = view.configuration.nodes.map { node -> JSONObject in
      let member = node.id.flatMap { members[$0.value] }
      return JSONObject(listing: node).adding([
        "joined": view.state.map { _ in member?.isJoined ?? false },
        "local": view.state.map { $0.localNode == node.id?.value },
        "configVersion": member?.configVersion,
      ])
    }
    return ["file": view.path, "nodes": nodes, "reason": view.reason]
  }

  /// The report as text; `limit` shortens the list: see ``Console/fitted(_:)``.
  func lines(_ limit: Int?) -> [String] {
    if view.configuration.nodes.isEmpty { return ["the file has no nodelist"] }
    var head = ["nodeid", "name", "votes"]
    if view.reason == nil { head.append("state") }
    head.append("addresses")
    let list = ShortenedList(view.configuration.nodes, limit: limit) { state(of: $0) }
    let table = TextTable(rows: [head] + list.shown.map { row(of: $0) }, rightAligned: [0, 2])
    var lines = table.lines + list.rest
    if let reason = view.reason { lines.append("states: unknown: \(reason)") }
    return lines
  }

  /// The state of a node in words; empty if no daemon can be asked.
  private func state(of node: Node) -> String {
    guard let local = view.state?.localNode else { return "" }
    guard let id = node.id?.value, members[id]?.isJoined == true else { return "offline" }
    return id == local ? "this node" : "online"
  }

  private func row(of node: Node) -> [String] {
    let addresses = node.addresses.map { "\($0.key)=\(redacted($0.value.value))" }
    var row = [node.id?.value.description ?? "-", node.name.map { redacted($0.value) } ?? "-"]
    row.append("\(node.voteCount)")
    if view.reason == nil { row.append(state(of: node)) }
    row.append(addresses.joined(separator: " "))
    return row
  }
}
