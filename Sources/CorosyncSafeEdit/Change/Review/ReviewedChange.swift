import CorosyncConf
import CorosyncStore
import SystemPackage

/// The two files of a change, with what a ``ChangeReview`` may read about this machine.
struct ReviewedChange: ReadsLocalNode {
  let localNode: LocalNode

  /// The configurations before and after the change, without their secrets.
  let old: Configuration
  let new: Configuration
  let difference: ConfigurationDifference

  /// The running cluster before the change; nil if it was not asked.
  var state: ClusterState?
  var work = WorkOfCaller()

  /// The way to the other nodes; nil without ssh.
  var reach: NodeReach?

  /// True if the running cluster loads the new file.
  var isLoaded: Bool

  /// True if the command restarts corosync where that is needed.
  var restartsCorosync = false

  /// True if the command starts a new quorum device where it can.
  var mayStartDevice = false

  /// True if the change is final on all nodes when its command ends.
  var endsOnAllNodes = true

  /// True if the file has the change already, and the command does nothing but reload.
  var isOnlyReloaded = false

  /// The hazards that have been found in the change, and need not be named again.
  var hazardIDs: Set<Hazard.ID> = []

  /// True if the new file is one that the cluster has run before.
  var isRestoring = false

  init(from old: Configuration, to new: Configuration, on localNode: LocalNode) {
    self.localNode = localNode
    self.old = old.withoutSecrets
    self.new = new.withoutSecrets
    difference = ConfigurationDifference(from: old, to: new, in: ["nodelist", "quorum"])
    isLoaded = localNode.cluster != nil
  }

  /// `running` is the file that the cluster runs, if the edit does not start from that.
  init(
    _ edit: PreparedEdit, over running: Configuration? = nil, besides work: WorkOfCaller,
    _ context: EditContext
  ) {
    self.init(from: running ?? edit.live, to: edit.candidate, on: context.localNode)
    hazardIDs = Set(edit.plan.hazards.map(\.id))
    state = edit.state
    self.work = work
    reach = context.options.reach
    endsOnAllNodes = !context.options.leavesOthers && context.perChange.confirmWithin == nil
    if context.perChange.role.isPreview { isLoaded = false }
  }

  /// The change as the calculation of ``Resilience`` takes it.
  var subject: HazardSubject { HazardSubject(from: old, to: new, cluster: state) }
}

// MARK: The nodes

extension ReviewedChange {
  /// The added nodes; empty if the file gets its first nodelist, whose machines are members already.
  var addedNodes: [Node] {
    if old.nodes.isEmpty { return [] }
    let added: [Node] = difference.items.compactMap { item in
      if case .nodeAdded(let node) = item.kind { new.node(node.id?.value) } else { nil }
    }
    return added + new.nodes(in: replacedIDs)
  }

  var removedNodes: [Node] {
    let removed: [Node] = difference.items.compactMap { item in
      if case .nodeRemoved(let node) = item.kind { old.node(node.id?.value) } else { nil }
    }
    return removed + old.nodes(in: replacedIDs)
  }

  /// The nodeids that pass to another machine, which counts as a removed and an added node.
  ///
  /// Such an entry has a new name and only new addresses. A member can get both, and stays the same
  /// machine.
  var replacedIDs: Set<NodeID> {
    let before = old.nodesByID
    let renamed = new.nodesByID.filter { id, node in
      guard let former = before[id]?.name?.value, let name = node.name?.value else { return false }
      return name != former
    }
    if renamed.isEmpty { return [] }
    var members: Set<NodeID> = []
    if let daemon = localNode.daemon {
      guard let state = state ?? (try? daemon.state(within: localNode.timeLimit)) else { return [] }
      members = state.joinedIDs
    }
    let absent = renamed.filter { id, _ in !members.contains(id) }
    if absent.isEmpty { return [] }
    func location(_ text: String) -> String { address(of: text)?.description ?? text }
    let known = Set(old.nodes.flatMap(\.addresses.texts).map(location))
    let strangers = absent.filter { _, node in
      known.isDisjoint(with: node.addresses.texts.map(location))
    }
    return Set(strangers.keys)
  }

  /// Returns an address or a host name of the files as an address; nil if it does not resolve here.
  func address(of text: String) -> IPAddress? { new.address(of: text, localNode.host?.resolver) }
}

// MARK: This machine

extension ReviewedChange {
  var path: String { store.file.path.string }

  /// True if the corosync of this machine uses the file.
  var isOfRunningCluster: Bool { localNode.daemon != nil }

  /// True if Proxmox VE manages the file, or if the file is edited elsewhere for such a cluster.
  var isForProxmox: Bool { store.isOfProxmox || localNode.setup.profile == .proxmox }

  /// The services of this machine; nil if the file is not that of its cluster.
  var machineOfCluster: (any MachineEnvironment)? {
    isOfRunningCluster ? localNode.setup.machine : nil
  }

  /// Returns a new reader of the files of other programs; nil if the editor reads none.
  func files() -> WorkloadFileReader? { localNode.host?.workloadFiles() }

  /// Returns ``files()`` if the file is that of this machine's cluster; otherwise nil.
  func filesOfCluster() -> WorkloadFileReader? { isOfRunningCluster ? files() : nil }

  /// Returns the state of Pacemaker here; nil if it neither runs nor has a configuration.
  func pacemaker() -> PacemakerFacts? { files().flatMap(PacemakerFacts.read) }

  /// Returns the state of Pacemaker here; nil unless the running cluster uses it.
  func pacemakerOfCluster() -> PacemakerFacts? {
    isOfRunningCluster ? localNode.host?.pacemaker(usedWith: old) : nil
  }

  /// Returns the tasks for other tools' lists of hosts; nil if the file is not the cluster's.
  func hostLists() -> HostListTasks? {
    filesOfCluster().map { HostListTasks(for: old, at: path, in: $0) }
  }
}
