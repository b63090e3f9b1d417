import CorosyncConf
import CorosyncStore

/// The part of a ``ChangeReview`` that is about the nodes that a change adds.
struct AddedNodeReview {
  private typealias Tasks = ShownPlan.Tasks

  private let change: ReviewedChange
  private let machines: AddedMachines
  private var file: Configuration { change.new }

  init(_ change: ReviewedChange, _ machines: AddedMachines) {
    self.change = change
    self.machines = machines
  }

  var review: ChangeReview {
    var review = ChangeReview()
    guard change.work.startedNodes.isEmpty else {
      review.shown.afterwards = change.work.startedNodes.map(tasksAfterStart)
      return review
    }
    let nodes = change.addedNodes
    if nodes.isEmpty { return review }
    if change.store.isOfProxmox, change.isLoaded { return reviewOnProxmox(nodes) }
    if change.isForProxmox {
      review.shown.afterwards = nodes.map(tasksBeforeDeployment)
      return review
    }
    let pacemaker = change.pacemaker()
    let hasForeignCIBRisk = pacemaker != nil && change.work.newcomer?.getsFile != true
    if hasForeignCIBRisk, change.isOfRunningCluster { review = reviewOfCIBs(on: nodes) }
    let lastSteps = stepsToStart(pacemaker, puttingCIBAside: hasForeignCIBRisk)
    let otherTools = tasksInOtherTools()
    let blank = blankMachines(among: nodes)
    review.shown.afterwards = nodes.flatMap { node in
      let name = escaped(node.label)
      if blank.contains(node.label) {
        let replacement: ShellCommand = "corosync-edit node replace \(node.label)"
        let task = "give it the file and the key, and start it, on this node: \(here: replacement)"
        return [Tasks([task], " for \(name)")]
      }
      let firstSteps = [preparation(of: node), firewallStep(for: node)].compactMap(\.self)
      return [
        Tasks(firstSteps + stepsToCopyFiles + lastSteps, " on \(name)"),
        Tasks(otherTools(node.label), " for \(name)"),
      ]
    }
    return review
  }
}

// MARK: The CIB of a used machine

extension AddedNodeReview {
  /// Objects to each machine whose CIB is seen to be newer than the cluster's, and warns of others.
  ///
  /// A machine may not exist yet, and the package of Pacemaker makes a CIB too.
  private func reviewOfCIBs(on nodes: [Node]) -> ChangeReview {
    var review = ChangeReview()
    if change.isLoaded, let own = change.pacemakerOfCluster()?.version {
      review.objections = nodes.compactMap { node in
        machines.state(of: node).flatMap { objection(toCIBOn: $0, of: node, besides: own) }
      }
    }
    let others = nodes.map(\.label).filter { !review.objections.map(\.node).contains($0) }
    if others.isEmpty { return review }
    review.shown.warn([
      "if \(list(others.map { escaped($0) }, "or")) has a CIB of its own, that can replace "
        + "the cluster's with all resources; put it aside before Pacemaker starts there"
    ])
    return review
  }

  private func objection(toCIBOn machine: MachineState, of node: Node, besides own: CIBVersion)
    -> Objection?
  {
    guard let version = machine.pacemaker?.version, version > own else { return nil }
    let commands = ShellCommand(inOrder: [
      "systemctl stop pacemaker", PacemakerFacts.commandToPutAside,
    ])
    let place = CommandPlace(name: node.label, shell: machine.shell)
    return Objection(
      forcedBy: CheckName.foreignCIB,
      "its own CIB (\(version)) would replace the cluster's (\(own)), with all resources, when "
        + "Pacemaker starts there",
      advice: "to put it aside, \(place.advice(toRun: commands))"
    ).on(node.label)
  }
}

// MARK: A machine with corosync

extension AddedNodeReview {
  /// Returns the labels of the nodes whose machines are seen to have corosync, but no cluster's file.
  ///
  /// `node add` has an option of its own that starts a machine.
  private func blankMachines(among nodes: [Node]) -> [String] {
    guard change.isLoaded, change.work.newcomer == nil else { return [] }
    return nodes.compactMap { node in
      guard let machine = machines.state(of: node), machine.hasCorosync, machine.fileFault == nil,
        machine.configuration?.describesCluster != true, isName(node.label, of: machine.hostName)
      else { return nil }
      return node.label
    }
  }

  /// The first step on the machine; nil if a login has shown that it has the right host name.
  private func preparation(of node: Node) -> String? {
    guard let name = node.name?.value else { return "install corosync" }
    let command: ShellCommand = "hostnamectl set-hostname \(name)"
    guard let machine = change.work.newcomer?.report else {
      return "install corosync, and set the host name: \(command)"
    }
    if isName(name, of: machine.hostName) { return nil }
    return "set the host name, which is \(escaped(machine.hostName)): \(command)"
  }

  /// Returns the step that opens the ports of a node, such as `UDP 5405, 5406 and SCTP 5500`.
  private func firewallStep(for node: Node) -> String {
    func clause(_ protocolName: String, _ links: [LinkNumber]) -> String? {
      let ports = links.map { "\(file.port(of: $0))" }
      return ports.isEmpty ? nil : "\(protocolName) \(ports.joined(separator: ", "))"
    }
    let links = node.addresses.keys.sorted()
    let udp = clause("UDP", links.filter { !file.usesSCTP(on: $0) })
    let sctp = clause("SCTP", links.filter { file.usesSCTP(on: $0) })
    let ports = [udp, sctp].compactMap(\.self).joined(separator: " and ")
    return "open \(ports) between all nodes in any firewall"
  }

  /// The steps that bring the file and the key to the machine; empty if it has both.
  private var stepsToCopyFiles: [String] {
    let newcomer = change.work.newcomer
    var missing = newcomer?.getsFile == true ? [] : [escaped(change.path)]
    if newcomer?.getsKey != true, let key = file.keyPath, !hasKey(newcomer?.report, at: key) {
      missing.append("\(redacted(key)) (mode 0400)")
    }
    if missing.isEmpty { return [] }
    let byHand = "copy \(list(missing)) from this node"
    guard change.isOfRunningCluster else { return [byHand] }
    let peer = change.old.node(change.state?.localNode) ?? change.old.nodes.first
    let source = peer.map { $0.addresses[.lowest]?.value ?? $0.label } ?? "NODE"
    let sync: ShellCommand = "corosync-edit sync --from \(source) --with-key"
    guard let machine = newcomer?.report else {
      return [byHand, "  or install corosync-edit there, and with ssh: \(sync)"]
    }
    return [byHand, "  or there, with ssh: \(machine.line(sync))"]
  }

  /// True if the machine already has the key file of the cluster.
  private func hasKey(_ machine: MachineState?, at path: String) -> Bool {
    guard let theirs = machine?.keyFile else { return false }
    let ours = KeyFileReport(path)
    return ours.checksum != nil && theirs.path == ours.path && theirs.checksum == ours.checksum
  }

  /// Returns the steps that Pacemaker and SBD need on a new node, and the one that starts it.
  private func stepsToStart(_ pacemaker: PacemakerFacts?, puttingCIBAside: Bool) -> [String] {
    var steps: [String] = []
    if puttingCIBAside {
      steps.append(
        "if Pacemaker ever ran there, its configuration could replace the cluster's; put it aside: "
          + "systemctl stop pacemaker && \(PacemakerFacts.commandToPutAside)")
    }
    let runsPacemaker = pacemaker?.isRunning == true
    if runsPacemaker { steps.append("copy /etc/pacemaker/authkey from this node") }
    let member = change.machineOfCluster
    if member?.workloads().hasSBD == true { steps.append(Workloads.sbdSetup) }
    let start = ServicesAtBoot.commandToStart(
      withPacemaker: runsPacemaker, enabledOnMembers: member?.servicesEnabledAtBoot)
    return steps + ["start it: \(start)"]
  }

  /// Returns the tasks for a node that a job has started.
  private func tasksAfterStart(of name: String) -> Tasks {
    Tasks(tasksForDevice + tasksInOtherTools()(name), " for \(escaped(name))")
  }

  /// The steps that the quorum device still needs after a job has started a new node.
  private var tasksForDevice: [String] {
    guard let net = file.quorum.device?.net, let host = net.host?.value else { return [] }
    guard change.work.startsDevice else {
      let setup: ShellCommand = "corosync-edit qdevice setup \(host)"
      return ["set up the quorum device for it, on this node: \(here: setup)"]
    }
    let hasBecomeOdd =
      !file.nodes.count.isMultiple(of: 2) && file.nodes.count != change.old.nodes.count
    guard net.effectiveAlgorithm == "ffsplit", hasBecomeOdd else { return [] }
    return [
      "optionally, remove the quorum device, which \(file.nodes.count) nodes don't need, on this "
        + "node: \(here: "corosync-edit qdevice remove --with-service")"
    ]
  }

  /// Reads the state of pcs, crmsh and csync2; returns their tasks for the name of a new node.
  private func tasksInOtherTools() -> (String) -> [String] {
    let runsPcsd = change.machineOfCluster?.runsPcsd == true
    let hostLists = change.hostLists()
    return { name in
      let pcs = "authenticate it to pcsd, on this node: \(here: PcsCommand.authenticate(name))"
      return (runsPcsd ? [pcs] : []) + (hostLists?.afterAdding(name) ?? [])
    }
  }
}

// MARK: Proxmox VE

extension AddedNodeReview {
  /// Returns the tasks for a node in a file that the cluster does not get yet.
  private func tasksBeforeDeployment(for node: Node) -> Tasks {
    let steps = [
      "install Proxmox VE with this host name, and create no guests", firewallStep(for: node),
      "join before you deploy this file, because pvecm adds the node itself: "
        + "\(joinCommand(for: node))",
    ]
    return Tasks(steps, " on \(escaped(node.label))")
  }

  /// Returns the command after which the cluster has the same entry for the node as the file.
  private func joinCommand(for node: Node) -> ShellCommand {
    PvecmCommand.add(
      through: nil, links: file.links, addresses: node.addresses.mapValues(\.value),
      id: node.id?.value, votes: node.votes?.value)
  }

  /// Reviews nodes that a running cluster gets without `pvecm`.
  ///
  /// That works for a former member, and for a machine that only votes, so it is not refused.
  private func reviewOnProxmox(_ nodes: [Node]) -> ChangeReview {
    var review = ChangeReview()
    // A journal that can't be read is no evidence of a separation.
    let separated = (try? SeparatedNode.all(in: change.store)) ?? []
    for node in nodes {
      if let former = separated.last(where: { $0.name == node.label }) {
        review.objections.append(former.objection(isForcible: true))
        continue
      }
      let name = escaped(node.label)
      let risk = survivesFailureOfMember ? "" : "; until it joins, no node can fail"
      review.shown.warn([
        "\(name) is only listed, which suits a former member; a new Proxmox VE node must join with "
          + "\"pvecm add\" instead\(risk)"
      ])
      let start =
        "if it is a former member, boot it; then give it the new file and start its corosync: "
        + "\(here: "corosync-edit doctor --fix")"
      review.shown.afterwards.append(Tasks([start], " for \(name)"))
    }
    return review
  }

  /// False if the present members, with the new file, lose quorum when any of them fails.
  private var survivesFailureOfMember: Bool {
    guard let state = change.state else { return true }
    return state.joinedIDs.contains { state.keepsQuorum(without: $0, running: file) }
  }
}
