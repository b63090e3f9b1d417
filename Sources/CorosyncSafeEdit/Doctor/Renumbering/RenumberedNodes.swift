import CorosyncConf

/// The machines of a survey, compared with the addresses that a request gives their nodes.
struct RenumberedNodes {
  /// The nodes that were found, this one first.
  private(set) var found: [RenumberedNode] = []

  /// The nodes whose machines don't answer, and that are no members.
  private(set) var absent: [(node: Node, objection: Objection)] = []

  /// An objection for each node that is alive, but whose machine can't be asked or is not the node.
  private(set) var unusable: [Objection] = []

  /// The links on which addresses change.
  let links: [LinkNumber]

  /// Where the files of all machines place the nodes on these links.
  ///
  /// All files count, because some may have missed the move or been corrected by hand.
  private let locations: [NodeLocation]

  private let wanted: WantedAddresses
  private let base: Configuration
  private let survey: Survey

  /// The checksum of this machine's key, which all must have.
  private let key: String?

  /// The addresses to which this machine has no route.
  private let unroutable: [String]

  /// `base` is the file that the request changes, and `here` the label of this machine.
  ///
  /// If `move` was interrupted, only its links count, even if a machine's own file has new addresses
  /// for other links too.
  init(
    _ wanted: WantedAddresses, over base: Configuration, resuming move: RepairRecord.Move?,
    in survey: Survey, here: String
  ) {
    self.wanted = wanted
    self.base = base
    self.survey = survey
    let files = ([base] + survey.possibleNodes.flatMap(\.configurations))
      .uniqued(on: \.document.bytes)
    let filesBeforeMove = if let move { [Configuration(ofClusterNode: move.former)] } else { files }
    let links = wanted.links(movedIn: filesBeforeMove.map { survey.pinningOutdatedNames(in: $0) })
    self.links = links
    locations = files.flatMap { survey.locations(in: $0) }.filter { links.contains($0.link) }
    key = survey[here]?.key(for: base)?.checksum
    unroutable = survey[here]?.facts.unroutable ?? []
    let proposal = wanted.proposal(over: base)
    for node in base.nodes {
      // The label of a node without a name changes with its address.
      let newLabel = proposal.node(node.id?.value)?.label ?? node.label
      // A node that the interrupted move has left out stays out, unless it has joined since.
      let staysLeftOut = (move?.absent ?? []).contains(node.label) && !survey.isMember(node)
      guard !staysLeftOut, let machine = survey[newLabel] ?? survey[node.label] else {
        addMissing(node, label: newLabel)
        continue
      }
      do {
        let identified = try identify(node, on: machine)
        found.insert(identified, at: machine.label == here ? 0 : found.count)
      } catch {
        unusable.append(error.on(node.label))
      }
    }
  }

  /// True if a machine no longer has an address that the request replaces, or a host name has moved.
  var haveMoved: Bool { locations.contains { $0.lostAddress != nil || $0.isOutdated } }

  /// True if addresses change, and each machine that answers runs a daemon that sees only itself.
  ///
  /// The old network is then dead, even if the machines still have their addresses in it.
  var areAllApart: Bool {
    unusable.isEmpty && !links.isEmpty && found.allSatisfy { $0.machine.memberIDs.count == 1 }
  }

  /// Returns an objection for each machine that lacks an address of the new file.
  func objections(to file: RenumberedFile) -> [Objection] {
    let byID = found.keyed(by: \.id)
    return survey.locations(in: file.configuration).compactMap { location in
      guard links.contains(location.link), let node = byID[location.node] else { return nil }
      if let objection = lossOfName(of: node, at: location) { return objection }
      let problem: String
      if location.resolved.count > 1 {
        problem = "\"\(redacted(location.written))\" does not resolve to one address on all nodes"
      } else if file.unplaced.contains(node.id) || !node.hasAddress(of: location) {
        problem = "it does not have its new address on link \(location.link)"
      } else {
        return nil
      }
      return Objection(node: node.label, message: problem, advice: advice(for: node.label))
    }
  }

  /// Returns an objection if writing an address would rename a node in Pacemaker.
  ///
  /// Pacemaker knows a node without `name` by the host name in its `ring0_addr`.
  private func lossOfName(of node: RenumberedNode, at new: NodeLocation) -> Objection? {
    let machine = node.machine.state
    guard machine.pacemaker != nil, let entry = base.node(node.id), entry.name == nil else {
      return nil
    }
    let writesAddressToRing0 = new.link == .lowest && !new.isName
    guard writesAddressToRing0, let old = entry.addresses[.lowest]?.value else { return nil }
    // With an address there, Pacemaker takes the machine's host name.
    let isOtherHostName = IPAddress(old) == nil && old != machine.hostName
    guard isOtherHostName else { return nil }
    return Objection(
      node: node.label,
      message:
        "it has no name, so an address in place of its host name would rename it in Pacemaker",
      advice: "first make \"\(redacted(old))\" resolve to \(new.written) on all nodes")
  }

  /// Adds a node without a machine to ``unusable`` if it shows signs of life, else to ``absent``.
  private mutating func addMissing(_ node: Node, label: String) {
    let failure = survey.unreachable.first { $0.label == label }
    var objection =
      failure.map { Objection(unreachable: $0) }
      ?? Objection(node: node.label, message: "its machine was not found")
    let isAlive = survey.isMember(node) || failure?.isReached == true
    if isAlive {
      unusable.append(objection)
      return
    }
    // If sshd has refused the login, the address is right, and the objection has its own advice.
    if case .move = wanted, failure?.refusedLogin == nil {
      objection = Objection(
        node: objection.node, id: objection.id, message: objection.message,
        advice: adviceToReach(node))
    }
    absent.append((node, objection))
  }

  private func adviceToReach(_ node: Node) -> String {
    let name = node.nameOrID ?? node.label
    let move = "give its new address with \(command: "--addr \(name + "=ADDRESS")")"
    let unrouted = survey.addresses(of: node).map(\.description).filter(unroutable.contains)
    if unrouted.isEmpty {
      return "\(move), or another one for ssh with \(command: "--ssh \(name + "=HOST")")"
    }
    return "add the missing route to \(list(unrouted)); if that node has moved too, \(move)"
  }

  private func advice(for label: String) -> String {
    switch wanted {
    case .move: "give its address: \(command: "--addr \(label + "=ADDRESS")")"
    case .file: "correct its address in the file, or on the machine"
    }
  }

  /// Throws unless a machine's file, key and nodeid prove that it is the node.
  ///
  /// The move may replace its file and restart it, which must not happen to another machine.
  private func identify(_ node: Node, on machine: SurveyedMachine) throws(Objection)
    -> RenumberedNode
  {
    let state = machine.state
    if let unreadable = state.unreadableFile { throw unreadable }
    if machine.kinship == .own, machine.key(for: base)?.checksum != key {
      let canBeRepaired = !machine.links(in: base).isEmpty
      throw Objection(
        message: "its key file is missing, or differs from this node's",
        referral: Referral("to correct that", to: canBeRepaired ? .repair : .diagnosis))
    }
    guard let id = node.id?.value, let file = machine.file,
      machine.hasFiles(of: id, in: base, key: key)
    else {
      throw Objection(
        message: "the machine that answers lacks the file, the key or the nodeid of this node",
        advice: "if it is the node, copy corosync.conf and the key file to it; otherwise "
          + advice(for: node.label))
    }
    return RenumberedNode(id: id, machine: machine, file: file)
  }
}

extension RenumberedNode {
  /// True if the machine has every address to which the location resolves.
  ///
  /// A host name that no machine has looked up passes; corosync checks it when it starts.
  fileprivate func hasAddress(of location: NodeLocation) -> Bool {
    location.resolved.allSatisfy { address in
      guard let address else { return false }
      return machine.state.ipAddresses.contains(address)
    }
  }
}
