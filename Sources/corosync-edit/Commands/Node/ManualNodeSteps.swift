import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore

/// The steps for the user around a change of the node list: on the machine itself, and in other
/// programs.
///
/// The plan has the steps that are known beforehand, and the result those that are left in the end.
struct ManualNodeSteps {
  typealias Tasks = ShownPlan.Tasks

  private let target: TargetFile

  /// True if Proxmox VE manages the file, or if the file is edited elsewhere for such a cluster.
  private var isForProxmox: Bool { target.store.isOfProxmox || target.profile == .proxmox }

  private var isManagedByPcs: Bool { target.cluster != nil && Invocation.machine.runsPcsd }

  /// The tasks for other tools' lists of hosts; nil if the file is not that of this machine's
  /// cluster.
  private var hostLists: HostListTasks? {
    target.cluster == nil ? nil : HostListTasks(for: configuration, at: target.path)
  }

  init(_ target: TargetFile) { self.target = target }

  /// The current file; empty if it can't be read.
  var configuration: Configuration {
    (try? target.configuration()) ?? Configuration(Document([], release: target.release))
  }

  func id(of node: String) -> NodeID? { try? configuration.nodeID(of: node) }

  /// The label of the node with this name or id.
  func label(of node: String) -> String { configuration.node(id(of: node))?.label ?? node }

  // MARK: Adding

  /// Returns the steps after a node was added.
  ///
  /// `machine` is the report of the node's machine; nil if the machine was not asked. `hasFile` is
  /// true if the machine has got the configuration file, and `getsKey` if it gets the key file with
  /// the change.
  func afterAdding(
    _ node: AddNode, _ machine: MachineState?, hasFile: Bool, getsKey: Bool
  ) -> [Tasks] {
    let configuration = configuration
    let firewall =
      "open \(Self.ports(of: node.addresses.keys.sorted(), configuration)) "
      + "between all nodes in any firewall"
    if isForProxmox {
      let installation = "install Proxmox VE with this host name, and create no guests"
      return [Tasks([installation, firewall, joinWithPvecm(node)], " on \(escaped(node.name))")]
    }
    var steps = [preparation(of: node, machine), firewall].compactMap(\.self)
    steps += stepsToCopyFiles(to: machine, configuration, hasFile: hasFile, getsKey: getsKey)
    steps += stepsForPacemaker(hasFile: hasFile)
    steps.append("start it: \(startCommand)")
    return [
      Tasks(steps, " on \(escaped(node.name))"),
      Tasks(tasksInOtherTools(afterAdding: node.name), " for \(escaped(node.name))"),
    ]
  }

  /// Returns the steps that bring the file and the key to a machine; empty if it has both.
  private func stepsToCopyFiles(
    to machine: MachineState?, _ configuration: Configuration, hasFile: Bool, getsKey: Bool
  ) -> [String] {
    var missing = hasFile ? [] : [escaped(target.path)]
    if !getsKey, let key = configuration.keyPath, !hasKey(machine, at: key) {
      missing.append("\(redacted(key)) (mode 0400)")
    }
    if missing.isEmpty { return [] }
    let byHand = "copy \(list(missing)) from this node"
    guard target.cluster != nil else { return [byHand] }
    let peer = configuration.nodes.first?.addressInAdvice ?? "NODE"
    let sync: ShellCommand = "corosync-edit sync --from \(peer) --with-key"
    guard let machine else {
      return [byHand, "  or install corosync-edit there, and with ssh: \(sync)"]
    }
    return [byHand, "  or there, with ssh: \(machine.line(sync))"]
  }

  /// Returns the steps that Pacemaker and SBD need on a new node; empty if neither is in use.
  private func stepsForPacemaker(hasFile: Bool) -> [String] {
    var steps: [String] = []
    if !hasFile, PacemakerFacts.here() != nil {
      steps.append(
        "if Pacemaker ever ran there, its configuration could replace the cluster's; put it aside: "
          + "systemctl stop pacemaker && \(PacemakerFacts.commandToPutAside)")
    }
    if PacemakerFacts.mayBeRunning { steps.append("copy /etc/pacemaker/authkey from this node") }
    if target.cluster != nil, Invocation.machine.workloads().hasSBD {
      steps.append(Workloads.sbdSetup)
    }
    return steps
  }

  private var startCommand: ShellCommand {
    let withPacemaker = PacemakerFacts.mayBeRunning
    if target.cluster == nil { return ServicesAtBoot.commandToStart(withPacemaker: withPacemaker) }
    return Invocation.machine.commandToStartNewNode(withPacemaker: withPacemaker)
  }

  /// Returns the step after which the cluster has the same entry for the node as the file.
  private func joinWithPvecm(_ node: AddNode) -> String {
    var file = configuration
    // Before the change, the file does not have the node yet.
    if let added = try? node.apply(to: file.document) { file = Configuration(added) }
    let join = PvecmCommand.add(
      through: nil, links: file.links, addresses: node.addresses,
      id: try? file.nodeID(of: node.name), votes: node.votes)
    return "join before you deploy this file, because pvecm adds the node itself: \(join)"
  }

  /// The first step on the machine; nil if the machine was asked and already has the right host
  /// name.
  private func preparation(of node: AddNode, _ machine: MachineState?) -> String? {
    let command: ShellCommand = "hostnamectl set-hostname \(node.name)"
    guard let machine else { return "install corosync, and set the host name: \(command)" }
    if isName(node.name, of: machine.hostName) { return nil }
    return "set the host name, which is \(escaped(machine.hostName)): \(command)"
  }

  /// True if the machine already had the key file of the cluster.
  private func hasKey(_ machine: MachineState?, at path: String) -> Bool {
    let ours = KeyFileReport(path)
    guard let checksum = ours.checksum, let theirs = machine?.keyFile else { return false }
    return theirs.path == ours.path && theirs.checksum == checksum
  }

  /// The ports of links by their protocol: `UDP 5405, 5406 and SCTP 5500`.
  private static func ports(of links: [LinkNumber], _ configuration: Configuration) -> String {
    func clause(_ protocolName: String, _ links: [LinkNumber]) -> String? {
      let ports = links.map { "\(configuration.port(of: $0))" }
      return ports.isEmpty ? nil : "\(protocolName) \(ports.joined(separator: ", "))"
    }
    let udp = clause("UDP", links.filter { !configuration.usesSCTP(on: $0) })
    let sctp = clause("SCTP", links.filter { configuration.usesSCTP(on: $0) })
    return [udp, sctp].compactMap(\.self).joined(separator: " and ")
  }

  /// Returns the steps in other programs after a node has joined.
  func afterJoining(_ name: String) -> [Tasks] {
    let device = configuration.quorum.device?.net.host.map {
      "set up the quorum device for it, on this node: \(here: "corosync-edit qdevice setup \($0.value)")"
    }
    let steps = [device].compactMap(\.self) + tasksInOtherTools(afterAdding: name)
    return [Tasks(steps, " for \(escaped(name))")]
  }

  private func tasksInOtherTools(afterAdding name: String) -> [String] {
    let pcs = "authenticate it to pcsd, on this node: \(here: PcsCommand.authenticate(name))"
    var tasks = isManagedByPcs ? [pcs] : []
    if let hostLists { tasks += hostLists.afterAdding(name) }
    return tasks
  }

  // MARK: Removing

  /// Returns the steps in pcs, crmsh and csync2 after nodes were removed; `reach` leads to them.
  func afterRemoving(_ nodes: [Node], reachedBy reach: NodeReach) -> [Tasks] {
    let steps = (hostLists?.afterRemoving(nodes) ?? []) + cleanupsForPcs(on: nodes, reach)
    return [Tasks(steps, " in other tools")]
  }

  /// Returns the steps after which pcs accepts the machines again; none for one that is a member.
  private func cleanupsForPcs(on nodes: [Node], _ reach: NodeReach) -> [String] {
    guard isManagedByPcs, let members = try? target.clusterState()?.joinedIDs else { return [] }
    return nodes.compactMap { node in
      guard let id = node.id?.value, !members.contains(id),
        let command = reach.line(toRun: PcsCommand.destroy, on: node)
      else { return nil }
      return "\(escaped(node.label)) keeps its CIB and Pacemaker's authkey, so pcs won't add it "
        + "again; to delete them, run: \(command)"
    }
  }

  /// Returns the steps after a node was removed; `hasFiles` is false if its files were put aside.
  func afterRemoving(_ label: String, hasFiles: Bool) -> Tasks {
    // A node without a name has the label "nodeid N", and the command takes the number alone.
    let removal = PacemakerCommand.forget(String(label.trimmingPrefix("nodeid ")))
    let steps: [String]
    if isForProxmox {
      steps = [
        "never power it on in this network with its old configuration: reinstall it, or to make it "
          + "stand alone, "
          + CommandPlace(name: label, shell: nil).advice(
            toRun: "corosync-edit node remove \(label) --stop --with-files"),
        "after migrating its guests: remove /etc/pve/nodes/\(escaped(label))",
      ]
    } else {
      var disabling = "run on \(escaped(label)): systemctl disable corosync"
      // An enabled Pacemaker starts corosync even if that is disabled.
      if PacemakerFacts.mayBeRunning { disabling += " pacemaker" }
      if hasFiles { disabling += ", and remove its \(escaped(target.path)) and key" }
      steps = [disabling, "with Pacemaker: \(removal), on a node that stays"]
    }
    return Tasks(steps, ", for \(escaped(label))")
  }

  // MARK: Renaming

  /// The host name of a node's machine; nil if the machine can't be asked.
  func hostName(of id: NodeID?, by nodes: HereOrSSHOptions) -> String? {
    // A file that no daemon here uses may have the addresses of another network.
    guard target.cluster != nil, let node = configuration.node(id) else {
      return nil
    }
    let options = EditOptions(reach: nodes.reach(for: target.console))
    let report = target.editor(options).reports(of: [node]).first
    return try? report?.get().hostName
  }

  /// Returns the steps after a node was renamed.
  ///
  /// `found` is the host name of its machine, and nil if that is not known.
  func afterRenaming(_ old: String, to name: String, hostName found: String?) -> [Tasks] {
    // The steps would tell the user to remove a name that the node still has.
    if old == name { return [] }
    let hasNewHostName = found.map { isName(name, of: $0) } ?? false
    let naming =
      hasNewHostName
      ? nil : "set the host name of the machine: \(command: "hostnamectl set-hostname \(name)")"
    if isForProxmox {
      let rename = ProxmoxRename(
        from: old, to: name, in: configuration, isOnCluster: target.store.isOfProxmox)
      // Before the change, the file still has the old name.
      let node = id(of: name) ?? id(of: old)
      let tasks = rename.tasks(hostNameTask: naming, canReboot: isSafeToReboot(node))
      return [Tasks(tasks, " on \(escaped(name)), in this order")]
    }
    var steps = [naming].compactMap(\.self)
    let references = referenceFinder?.tasks(afterRenaming: old, to: name, in: configuration) ?? []
    let listTasks = hostLists?.afterRenaming(old, to: name) ?? []
    if PacemakerFacts.here() != nil {
      steps.append(
        "with Pacemaker: start it on all nodes, and update the references to \(escaped(old)) "
          + "in the CIB")
    }
    return [Tasks(steps + references + listTasks, " for \(escaped(name))")]
  }

  /// True if the others stay quorate while the node reboots; false if the members are unknown.
  private func isSafeToReboot(_ node: NodeID?) -> Bool {
    guard let node, let state = try? target.clusterState() else { return false }
    return ProxmoxRename.canReboot(node, of: configuration, in: state)
  }

  /// Returns what else has the addresses from which a finished change has moved links away.
  func afterMoves(of outcome: FileOutcome) -> [Tasks] {
    guard let referenceFinder, let (old, new) = outcome.finishedChange else { return [] }
    let tasks = referenceFinder.tasks(afterChanging: old, to: new)
    return [Tasks(tasks, ", if the old addresses go away")]
  }

  /// The finder of old names and addresses in other files; nil if no cluster here uses the file.
  private var referenceFinder: StaleReferenceFinder? {
    target.cluster == nil ? nil : StaleReferenceFinder()
  }
}

extension Node {
  /// The address by which a command in advice reaches the node from another machine.
  var addressInAdvice: String { addresses[.lowest]?.withoutSecret ?? label }
}
