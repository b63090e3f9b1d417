import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

/// The file and the running cluster, as text and as JSON.
struct StatusReport {
  private let view: ClusterView

  /// Nil if no running daemon uses the file.
  private let running: Running?
  private let keptCopies: [KeptCopy]

  /// The reports of the other nodes; nil if they were not asked.
  private let nodes: [ReportedNode]?

  /// The reason why no corosync runs here; nil if one does, or if that was not checked.
  private let joinCheck: JoinCheck?

  init(
    _ inspection: Inspection, _ keptCopies: [KeptCopy], nodes: [ReportedNode]? = nil,
    joinCheck: JoinCheck? = nil
  ) throws {
    let view = try inspection.view()
    self.view = view
    let removed = RemovedNodes(missingIn: view, inspection.workspace)
    running = view.state.map { Running($0, view, removed) }
    (self.keptCopies, self.nodes, self.joinCheck) = (keptCopies, nodes, joinCheck)
  }

  private var totem: Totem { view.configuration.totem }

  private var transport: String { totem.transportName?.value ?? "knet" }

  var json: JSONObject {
    [
      "file": view.path, "clusterName": totem.clusterName?.value, "transport": transport,
      "cipher": totem.crypto.effectiveCipher, "hash": totem.crypto.effectiveHash,
      "fileVersion": totem.configVersion?.value, "running": running?.json,
      "reason": view.reason, "keptCopies": keptCopies, "nodes": nodes,
      "taskBeforeUpgrade": view.configuration.taskBeforeUpgrade, "problems": joinCheck?.problems,
      "commands": joinCheck?.commands,
    ]
  }

  /// The report as text, with the most important lines at its end.
  ///
  /// `limit` shortens the lists: see ``Console/fitted(_:)``.
  func lines(_ limit: Int?) -> [String] {
    func name(_ version: UInt64?) -> String { version.map { "\($0)" } ?? "none" }
    let crypto = totem.crypto
    let head = [
      "file:      \(view.path)",
      "cluster:   \(totem.clusterName.map { redacted($0.value) } ?? "without a name")",
      "transport: \(redacted(transport)), cipher \(redacted(crypto.effectiveCipher)), "
        + "hash \(redacted(crypto.effectiveHash))",
      "version:   \(name(totem.configVersion?.value)) in the file"
        + (running.map { ", \(name($0.state.loadedVersion)) running" } ?? ""),
    ]
    let views = nodes.map { FoldedList($0.map(\.cells), limit: limit) { $0[2] } }
    return head + (running?.lists(limit) ?? [])
      + (views.map {
        $0.shown.isEmpty
          ? [] : ["as each node sees it:"] + TextTable($0.shown).lines + $0.rest.map { "  \($0)" }
      } ?? [])
      + (running?.sums ?? ["running:   unknown: \(view.reason ?? "no cluster")"])
      + (joinCheck.map { check in
        check.problems.map { "error: \($0)" } + JoinText(check, on: nil).steps
      } ?? [])
      + keptCopies.flatMap(\.lines)
      + (view.configuration.taskBeforeUpgrade.map { ["warning: \($0)"] } ?? [])
  }
}

extension StatusReport {
  /// The cluster as this node sees it.
  struct Running {
    let state: ClusterState

    /// The nodes that corosync reports, and the others in the file.
    let members: [MemberJSON]

    /// The links that corosync reports, and those to nodes that are away.
    let links: [Link]

    /// The links on which this node has an address that no interface of this machine has.
    private let linksWithoutAddress: [LinkNumber]

    /// The command that tells why nodes are away or links are down; nil if no node is away and no
    /// link is down.
    private let doctorCommand: ShellCommand?

    /// The vote of the file's quorum device for this node; nil if there is no device.
    let device: ClusterState.DeviceVote?

    /// The ids of the nodes in the file.
    private let listed: Set<UInt32>
    private let removed: RemovedNodes

    init(_ state: ClusterState, _ view: ClusterView, _ removed: RemovedNodes = RemovedNodes()) {
      self.removed = removed
      self.state = state
      let configuration = view.configuration
      listed = Set(configuration.nodes.compactMap(\.id?.value.rawValue))
      let seen = Set(state.members.map(\.id))
      let absent = configuration.nodes.compactMap(\.id?.value).filter { !seen.contains($0) }
        .map { ClusterState.Member(id: $0, isJoined: false, configVersion: nil) }
      members = (state.members + absent).map { MemberJSON($0, in: configuration) }
      links = Self.links(state, configuration).map { Link($0, state, configuration) }
      linksWithoutAddress = view.linksWithoutAddress
      doctorCommand = configuration.doctorCommand(for: state)
      device = configuration.quorum.device.flatMap { _ in state.quorum?.device }
    }

    private static func links(
      _ state: ClusterState, _ configuration: Configuration
    ) -> [ClusterState.Link] {
      guard configuration.totem.transport == .knet else { return state.links }
      let known = Set(state.links.map(\.peer)).union([state.localNode])
      let others = configuration.nodes.flatMap { node -> [ClusterState.Link] in
        guard let id = node.id?.value, !known.contains(id) else { return [] }
        return node.addresses.keys.map {
          ClusterState.Link(peer: id, number: $0, isConnected: false)
        }
      }
      return (state.links + others).sorted { ($0.peer, $0.number) < ($1.peer, $1.number) }
    }

    var json: JSONObject {
      let quorum = state.quorum.map { quorum -> JSONObject in
        [
          "quorate": quorum.isQuorate, "totalVotes": quorum.totalVotes,
          "expectedVotes": quorum.expectedVotes, "needed": quorum.quorum,
          "device": device?.rawValue,
        ]
      }
      return [
        "configVersion": state.loadedVersion, "localNode": state.localNode.rawValue,
        "quorum": quorum, "members": members, "links": links,
        "linksWithoutAddress": linksWithoutAddress.map(\.rawValue),
      ]
    }

    fileprivate func lists(_ limit: Int?) -> [String] {
      let members = FoldedList(members, limit: limit, kind: Self.state(of:))
      let links = FoldedList(links, limit: limit, kind: \.status)
      return ["members:"] + (members.shown.map(line) + members.rest).map { "  \($0)" }
        + (links.shown.isEmpty ? [] : ["links from this node:"])
        + (links.shown.map(\.line) + links.rest).map { "  \($0)" }
    }

    fileprivate var sums: [String] {
      let quorum =
        state.quorum.map {
          "\($0.isQuorate ? "quorate" : "NOT quorate"), \($0.totalVotes) of "
            + "\(counted($0.expectedVotes, "vote")), \($0.quorum) needed"
        } ?? "no provider; every partition acts as quorate"
      return ["quorum:    \(quorum)"]
        + (device.map { ["device:    \($0 == .cast ? "votes" : "does NOT vote") for this node"] }
          ?? [])
        + linksWithoutAddress.map {
          "warning: no interface of this machine has its address on link \($0) in the file"
        } + (doctorCommand.map { ["to find out what is wrong: \($0)"] } ?? [])
    }

    private static func state(of member: MemberJSON) -> String {
      let version = member.configVersion.map { ", config_version \($0)" }
      return member.joined ? "joined\(version ?? ", no config_version")" : "away\(version ?? "")"
    }

    private func line(_ member: MemberJSON) -> String {
      let name = member.name ?? removed[member.nodeid]
      return "\(member.nodeid)  \(name.map { escaped($0) } ?? "-")  \(Self.state(of: member))"
        + (listed.contains(member.nodeid) ? "" : ", no longer in the file")
        + (member.nodeid == state.localNode.rawValue ? " (this node)" : "")
    }
  }

  /// A link from this node to another one.
  struct Link: Encodable {
    let link: UInt8
    let nodeid: UInt32
    let name: String?
    let connected: Bool

    /// The address that corosync uses, or else the one in the file.
    let address: String?

    /// The address in the file if corosync uses another one; otherwise nil.
    let addressInFile: String?
    let port: Int

    fileprivate init(
      _ link: ClusterState.Link, _ state: ClusterState, _ configuration: Configuration
    ) {
      let node = configuration.node(link.peer)
      self.link = link.number.rawValue
      nodeid = link.peer.rawValue
      name = node?.name?.value
      connected = link.isConnected
      let written = node?.addresses[link.number]?.value
      let running = written.flatMap {
        state.address(of: link.peer, on: link.number, besides: $0)
      }
      address = running.map { "\($0)" } ?? written
      addressInFile = running == nil ? nil : written
      port = configuration.port(of: link.number)
    }

    fileprivate var status: String { connected ? "connected" : "NOT connected" }

    fileprivate var line: String {
      let name = name.map { escaped($0) } ?? "nodeid \(nodeid)"
      let address = address.map { " \(escaped($0)) port \(port)" } ?? ""
      return "link \(link) to \(name)\(address): \(status)"
        + (addressInFile.map { "; the file has \(escaped($0)), which does not run" } ?? "")
    }
  }

  /// The state of the cluster as one node sees it.
  struct ReportedNode: Encodable {
    let name: String

    /// True if the reported node has the same file as the local node.
    ///
    /// This and the other facts are nil if the node can't be asked.
    var hasSameFile: Bool?
    var configVersion: UInt64?
    var quorate: Bool?
    var members: [UInt32]?

    /// The differences between the node's file and its running configuration, or the reason why the
    /// node can't be asked.
    let messages: [String]

    init(_ node: OtherNode, besides file: [UInt8]) {
      name = node.label
      hasSameFile = node.file == file
      configVersion = node.sight?.version
      quorate = node.sight?.isQuorate
      members = node.sight?.members
      messages = node.sight?.messages ?? ["its corosync gives no answer"]
    }

    init(_ node: UnreachableNode) {
      name = node.label
      messages = ["can't be asked: \(node.reason)"]
    }

    fileprivate var cells: [String] {
      guard let hasSameFile else { return ["", redacted(name), messages.joined()] }
      let facts = [
        hasSameFile ? "the same file" : "ANOTHER FILE",
        "runs config_version \(configVersion.map { String($0) } ?? "none")",
        quorate.map { $0 ? "quorate" : "NOT quorate" } ?? "no quorum provider",
        "sees \(counted(members?.count ?? 0, "member"))",
      ]
      return ["", redacted(name), (facts + messages.map { escaped($0) }).joined(separator: ", ")]
    }
  }
}
