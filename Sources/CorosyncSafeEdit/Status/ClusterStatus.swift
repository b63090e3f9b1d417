package import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// The file and the running cluster side by side; the result of `corosync-edit status`.
package struct ClusterStatus {
  package private(set) var cluster: FileWithClusterState

  /// Nil if no running daemon uses the file.
  package let running: RunningCluster?

  /// The reports of the other nodes; nil if they were not asked.
  package private(set) var nodes: [ClusterSeenByNode]?

  /// The reason why no corosync runs here; nil if one does, or if that was not checked.
  package private(set) var joinCheck: JoinFailureReasons?

  /// The members that were asked, and whose daemons need a restart to use the file.
  package private(set) var restartNeeded: [String] = []

  /// The keys that wait for a restart on those members.
  package private(set) var pendingRestarts: [(node: String, keys: PendingKeys)] = []

  /// The members that may need a restart too, but were not asked or did not answer.
  package private(set) var unknownRestarts: [String] = []

  /// The programs that run on top of this node's corosync, in a few words each.
  package let workloads: [String]

  /// The names of members that the file no longer has.
  package let removedNames: [NodeID: String]

  /// The encryption that corosync uses, such as `cipher aes256, hash sha256`; nil if it is the file's.
  package private(set) var otherEncryption: String?

  /// The quorum settings in which the file differs from what corosync has loaded, by name.
  package private(set) var unloadedQuorumSettings: [String] = []

  /// The reason not to restart corosync with the file, as one clause; nil if none is known.
  package private(set) var restartWarning: String?

  /// The work to do before an upgrade to corosync 3.2; nil on Proxmox VE, whose build needs none.
  package private(set) var taskBeforeUpgrade: String?

  /// What earlier changes have left for the user to observe or to do.
  package private(set) var missedChanges: [MissedChange.Reminder] = []
  package private(set) var forcedQuorum: ForcedQuorumWarning?
  package private(set) var strandedGuests: [StrandedGuests] = []

  private let unfinishedWork: UnfinishedWork?

  private init(
    of cluster: FileWithClusterState, removedNames: [NodeID: String], workloads: [String],
    unfinishedWork: UnfinishedWork?
  ) {
    self.cluster = cluster
    self.removedNames = removedNames
    self.workloads = workloads
    self.unfinishedWork = unfinishedWork
    running = cluster.state.map { RunningCluster($0, cluster.configuration) }
  }

  /// Collects the status with the editor of the cluster's file.
  ///
  /// `asksMembers` asks the other members for their states. `investigates` looks for the reason
  /// why no corosync runs here, and for the members that need a restart like this one.
  package static func collect(
    of cluster: FileWithClusterState, by editor: SafeEditor, workloads: () -> Workloads,
    unfinishedWork: UnfinishedWork? = nil, asksMembers: Bool, investigates: Bool
  ) throws(SafeEditError) -> ClusterStatus {
    let isRunning = cluster.state != nil
    let workloads = isRunning ? workloads() : Workloads()
    var status = ClusterStatus(
      of: cluster, removedNames: editor.removedNames(in: cluster),
      workloads: workloads.descriptions, unfinishedWork: unfinishedWork)
    if let state = cluster.state {
      status.cluster.offlineInPacemaker = workloads.membersOfflineInPacemaker(in: state) {
        editor.localNode.setup.machine?.shouldRunPacemaker(with: cluster.configuration) == true
      }
    }
    if !editor.store.isOfProxmox {
      status.taskBeforeUpgrade = cluster.configuration.taskBeforeUpgrade
    }
    let ownKeys = try editor.pendingRestarts().keys
    if let own = cluster.configuration.node(cluster.state?.localNode), !ownKeys.isEmpty {
      status.pendingRestarts = [(own.label, ownKeys)]
    }
    // The rest of the status stands even if the running file can't be established.
    let loaded = isRunning ? try? editor.silentFinder.ownContent() : nil
    if let loaded { status.compareFile(with: loaded, pendingKeys: ownKeys) }
    try status.addVotes(of: loaded?.file ?? cluster.configuration, by: editor)
    status.addReminders(running: loaded?.file ?? cluster.configuration, by: editor)

    let reportedRestarts = asksMembers ? try status.askOtherNodes(by: editor) : []
    status.restartNeeded = status.pendingRestarts.map(\.node) + reportedRestarts
    // Asking the members for their pending keys takes time, so it is done only if there is a sign
    // of some.
    let othersLikelyNeedRestart = investigates && !ownKeys.isEmpty
    if let state = cluster.state, othersLikelyNeedRestart || !reportedRestarts.isEmpty {
      status.addPendingRestarts(ofOthersIn: state, editor.context.members)
    }
    if investigates, !isRunning { status.joinCheck = try editor.joinCheck() }
    return status
  }

  /// Notes the differences between the file and what corosync runs that matter for a restart.
  private mutating func compareFile(with loaded: RunningContents.Content, pendingKeys: PendingKeys)
  {
    let file = cluster.configuration
    if loaded.encryption != file.encryptionText() { otherEncryption = loaded.encryption }
    // No warning is needed if a change of this program waits for the restart. Such a change never
    // has other addresses, so those come from an edit by hand.
    let keepsAddresses = loaded.file.links(movedIn: file).isEmpty
    let isRestartIntended = !pendingKeys.corosync.isEmpty && keepsAddresses
    if !isRestartIntended { restartWarning = RestartWarning.text(for: file, running: loaded.file) }
  }

  private mutating func addVotes(of loaded: Configuration, by editor: SafeEditor)
    throws(SafeEditError)
  {
    guard let state = cluster.state, state.quorum != nil else { return }
    var votes = RunningVotes(of: loaded, in: state)
    try rethrowing(votes.addVotes(from: editor.cluster), as: SafeEditError.cluster)
    unloadedQuorumSettings = votes.settings.changesAtReload(
      of: QuorumSettings(cluster.configuration))
    cluster.runningVotes = votes
  }

  private mutating func addReminders(running file: Configuration, by editor: SafeEditor) {
    guard let state = cluster.state else { return }
    missedChanges = MissedChange.reminders(running: file, in: state, editor.store)
    forcedQuorum = ForcedQuorumWarning(running: file, in: state)
    if editor.store.isOfProxmox, state.quorum?.isQuorate == true,
      let files = editor.localNode.host?.workloadFiles()
    {
      strandedGuests = StrandedGuests.all(besides: file, in: files)
    }
  }

  /// Adds the reports of the other nodes; returns the labels of those that need a restart.
  private mutating func askOtherNodes(by editor: SafeEditor) throws(SafeEditError) -> [String] {
    let (others, missing) = try editor.otherNodes()
    // `two_node` counts only if every member runs with it.
    if others.contains(where: { $0.comparison?.cluster.quorum?.hasTwoNode == false }) {
      cluster.runningVotes?.disregardTwoNode()
    }
    let file = try rethrowing(editor.store.read()).bytes
    nodes =
      others.map { ClusterSeenByNode($0, besides: file) } + missing.map { ClusterSeenByNode($0) }
    for (label, change) in editor.unattendedChanges(on: others.map(\.label)) {
      guard let index = others.firstIndex(where: { $0.label == label }) else { continue }
      nodes?[index].messages.append(change.message(on: label))
    }
    return others.filter { $0.comparison?.needsRestart == true }.map(\.label)
  }

  /// Asks the other members which keys wait for their restart, and notes those that don't tell.
  private mutating func addPendingRestarts(
    ofOthersIn state: ClusterState, _ members: OtherMemberReader
  ) {
    for (node, restarts) in members.pendingRestartsOfOthers(in: state, of: cluster.configuration) {
      guard let keys = restarts?.keys else {
        unknownRestarts.append(node)
        continue
      }
      if !keys.isEmpty { pendingRestarts.append((node, keys)) }
    }
    restartNeeded = (pendingRestarts.map(\.node) + restartNeeded).uniqued()
  }

  package var transport: String { cluster.configuration.totem.transportName?.value ?? "knet" }

  package var json: JSONObject {
    let totem = cluster.configuration.totem
    let links = cluster.linksWithoutAddress.map(\.rawValue)
    return [
      "file": cluster.path, "clusterName": totem.clusterName?.value, "transport": transport,
      "cipher": totem.crypto.effectiveCipher, "hash": totem.crypto.effectiveHash,
      "fileVersion": totem.configVersion?.value,
      "running": running?.json.adding(["linksWithoutAddress": links]), "reason": cluster.reason,
      "nodes": nodes, "taskBeforeUpgrade": taskBeforeUpgrade,
      "problems": joinCheck?.problems, "commands": joinCheck?.commands,
      "restartNeeded": restartNeeded, "workloads": workloads,
      "offlineInPacemaker": cluster.offlineInPacemaker.sorted().map(\.rawValue),
      "unfinished": unfinishedWork.map { UnfinishedWorkAdvisor($0).json },
    ]
  }
}

extension Configuration {
  /// Returns the encryption for people; `cipher` takes the place of the one in the file.
  package func encryptionText(cipher: String? = nil) -> String {
    "cipher \(cipher ?? redacted(totem.crypto.effectiveCipher)), "
      + "hash \(redacted(totem.crypto.effectiveHash))"
  }
}

extension RunningContents.Content {
  fileprivate var encryption: String {
    let missing = reconstruction?.missing ?? []
    if missing.contains(.encryption) { return "unknown encryption" }
    return file.encryptionText(cipher: missing.contains(.cipher) ? "unknown" : nil)
  }
}

extension ClusterStatus {
  /// The cluster as this node sees it.
  package struct RunningCluster {
    package let state: ClusterState

    /// The nodes that corosync reports, and the others in the file.
    package let members: [MemberJSON]

    /// The links that corosync reports, and those to nodes that are offline.
    package let links: [Link]

    /// The vote of the file's quorum device for this node; nil if there is no device.
    package let device: ClusterState.DeviceVote?

    package init(_ state: ClusterState, _ configuration: Configuration) {
      self.state = state
      let seen = Set(state.members.map(\.id))
      let absent = configuration.nodes.compactMap(\.id?.value).filter { !seen.contains($0) }
        .map { ClusterState.Member(id: $0, isJoined: false, configVersion: nil) }
      members = (state.members + absent).map { MemberJSON($0, in: configuration) }
      links = Self.links(state, configuration).map { Link($0, state, configuration) }
      device = configuration.quorum.device == nil ? nil : state.quorum?.device
    }

    private static func links(
      _ state: ClusterState, _ configuration: Configuration
    ) -> [ClusterState.Link] {
      guard configuration.totem.transport == .knet else { return state.links }
      let known = Set(state.links.map(\.peer)).union([state.localNode])
      let others = configuration.nodes.flatMap { node -> [ClusterState.Link] in
        guard let id = node.id?.value, !known.contains(id) else { return [] }
        return node.addresses.keys.map { .init(peer: id, number: $0, isConnected: false) }
      }
      return (state.links + others).sorted { ($0.peer, $0.number) < ($1.peer, $1.number) }
    }

    package var json: JSONObject {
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
      ]
    }
  }

  /// A link from this node to another one.
  package struct Link: Encodable {
    package let link: UInt8
    package let nodeid: UInt32
    package let name: String?
    package let connected: Bool

    /// The address that corosync uses, or else the one in the file.
    package let address: String?

    /// The address in the file if corosync uses another one; otherwise nil.
    package let addressInFile: String?
    package let port: Int

    fileprivate init(
      _ link: ClusterState.Link, _ state: ClusterState, _ configuration: Configuration
    ) {
      let node = configuration.node(link.peer)
      self.link = link.number.rawValue
      nodeid = link.peer.rawValue
      name = node?.name?.value
      connected = link.isConnected
      let written = node?.addresses[link.number]?.value
      // This is nil unless corosync is known to use another address than the file has.
      let otherInUse = written.flatMap {
        state.address(of: link.peer, on: link.number, besides: $0)
      }
      address = otherInUse.map { "\($0)" } ?? written
      addressInFile = otherInUse == nil ? nil : written
      port = configuration.port(of: link.number)
    }
  }

  /// The state of the cluster as one node sees it.
  package struct ClusterSeenByNode: Encodable {
    package let name: String

    /// True if the reported node has the same file as the local node.
    ///
    /// This and the other facts are nil if the node can't be asked.
    package var hasSameFile: Bool?
    package var configVersion: UInt64?
    package var quorate: Bool?
    package var members: [UInt32]?

    /// The differences between the node's file and its running configuration, or the reason why the
    /// node can't be asked.
    package var messages: [String]

    init(_ node: OtherNode, besides file: [UInt8]) {
      name = node.label
      hasSameFile = node.file == file
      configVersion = node.comparison?.cluster.loadedVersion
      quorate = node.comparison?.cluster.quorum?.isQuorate
      members = node.comparison?.cluster.joined.map(\.id.rawValue)
      messages = node.comparison?.messages ?? ["its corosync does not respond"]
    }

    init(_ node: UnreachableNode) {
      name = node.label
      messages = ["can't be queried: \(node.reason)"]
    }
  }
}

extension SafeEditor {
  /// Searches for the names of removed nodes in the running configuration, then in the former
  /// contents of the file, the newest first.
  fileprivate func removedNames(in current: FileWithClusterState) -> [NodeID: String] {
    var names: [NodeID: String] = [:]
    var missing = Set(current.state?.joinedIDs ?? [])
      .subtracting(current.configuration.nodeIDs)
    func search(_ configuration: Configuration) {
      for node in configuration.nodes {
        guard let id = node.id?.value, let name = node.name?.value, missing.remove(id) != nil
        else { continue }
        names[id] = name
      }
    }
    if missing.isEmpty { return names }
    if let map = try? cluster?.configuration(within: LocalDaemonProcess.askLimit) {
      search(Configuration(cmap: map, release: options.release))
    }
    for entry in (try? store.entries()) ?? [] where !missing.isEmpty {
      if let bytes = try? store.journal.oldBytes(of: entry.id) { search(configuration(bytes)) }
    }
    return names
  }
}
