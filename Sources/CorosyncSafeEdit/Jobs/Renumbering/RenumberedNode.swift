import CorosyncConf

/// A node whose machine was found, and has the addresses that a change gives it.
struct RenumberedNode {
  let id: NodeID
  let machine: SurveyedMachine

  /// The file with which its corosync starts.
  let file: Configuration

  /// Its addresses on the links that move.
  let addresses: [LinkNumber: String]

  var label: String { machine.label }
}

/// The machines of a survey, compared with the addresses that a request gives their nodes.
struct RenumberedNodes {
  /// The nodes that were found, this one first.
  private(set) var found: [RenumberedNode] = []

  /// An objection for each of the other nodes.
  private(set) var missing: [Objection] = []

  /// True if a machine no longer has an address that the request replaces.
  private(set) var hasLostAddress = false

  private let wanted: WantedAddresses
  private let base: Configuration
  private let links: [LinkNumber]

  /// The checksum of this machine's key, which all must have.
  private let key: String?

  /// `base` is the file that the request changes, and `here` the label of this machine.
  ///
  /// `former` is the file from before an interrupted move. Only the links of that move count then,
  /// even if a machine's own file has new addresses for other links too.
  init(
    _ wanted: WantedAddresses, over base: Configuration, resumingFrom former: Configuration?,
    in survey: Survey, here: String
  ) {
    self.wanted = wanted
    self.base = base
    let files = [base] + survey.possibleNodes.flatMap(\.configurations)
    links = wanted.links(movedIn: former.map { [$0] } ?? files)
    key = survey[here]?.key(for: base)?.checksum
    let proposal = wanted.proposal(over: base)
    for node in base.nodes {
      // The label of a node without a name changes with its address.
      let label = proposal.node(node.id?.value)?.label ?? node.label
      guard let machine = survey[label] ?? survey[node.label] else {
        let failure = survey.unreachable.first { $0.label == label }
        missing.append(
          failure.map { Objection(unreachable: $0) }
            ?? Objection(node: node.label, message: "its machine was not found"))
        continue
      }
      if lacksAddress(of: node, in: files, machine) { hasLostAddress = true }
      do {
        found.insert(try identify(node, on: machine), at: machine.label == here ? 0 : found.count)
      } catch {
        missing.append(error.on(node.label))
      }
    }
  }

  /// True if all daemons run, and none sees another; that shows a dead network too.
  var areAllApart: Bool {
    missing.isEmpty && !links.isEmpty && found.allSatisfy { $0.machine.memberIDs.count == 1 }
  }

  /// True if one of the files gives a node an address that its machine does not have.
  ///
  /// The files of all machines count, because some may have missed the move or been corrected by hand.
  private func lacksAddress(of node: Node, in files: [Configuration], _ machine: SurveyedMachine)
    -> Bool
  {
    let entries = files.compactMap { $0.node(node.id?.value) }
    let addresses = entries.flatMap { entry in links.compactMap { entry.addresses[$0]?.value } }
    return !addresses.compactMap { IPAddress($0) }.allSatisfy(machine.state.ipAddresses.contains)
  }

  /// Throws unless a machine has the files of the node, because it may be restarted with ours.
  private func identify(_ node: Node, on machine: SurveyedMachine) throws(Objection)
    -> RenumberedNode
  {
    let state = machine.state
    if let unreadable = state.unreadableFile { throw unreadable }
    let advice =
      switch wanted {
      case .move: "give its address: \(command: "--addr \(node.label + "=ADDRESS")")"
      case .file: "correct its address in the file, or on the machine"
      }
    guard let id = node.id?.value, let file = machine.file, file.node(id) != nil,
      file.totem.clusterName?.value == base.totem.clusterName?.value,
      machine.key(for: base)?.checksum == key, state.nodeID ?? id == id
    else {
      throw Objection(
        message: "the machine that answers lacks the file, the key or the nodeid of this node",
        advice: advice)
    }
    var addresses: [LinkNumber: String] = [:]
    for link in links {
      addresses[link] = wanted.address(of: node, on: link, in: base, among: state.ipAddresses)
      guard addresses[link] != nil else {
        throw Objection(message: "it does not have its new address on link \(link)", advice: advice)
      }
    }
    return RenumberedNode(id: id, machine: machine, file: file, addresses: addresses)
  }
}
