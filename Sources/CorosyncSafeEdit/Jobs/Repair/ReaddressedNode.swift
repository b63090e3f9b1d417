import CorosyncConf

/// A node whose machine was found after the network of a link has got other addresses.
struct ReaddressedNode {
  let node: Node
  let id: NodeID
  let state: MachineState

  /// The file with which its corosync starts.
  let file: Configuration

  /// Its new address on the link.
  let address: String

  /// True if its file has an address on a link that the machine does not have any more.
  func hasDeadAddress(on link: LinkNumber) -> Bool {
    file.node(id)?.addresses[link].flatMap { IPAddress($0.value) }
      .map { !state.ipAddresses.contains($0) } ?? false
  }
}

extension Survey {
  /// Returns the nodes that were found, `own` first, and an objection for each of the others.
  ///
  /// `here` is the label of the machine whose key all must have.
  func nodes(at addresses: NewLinkAddresses, from own: Node, here: String)
    -> (found: [ReaddressedNode], missing: [Objection])
  {
    let live = addresses.live
    let proposal = addresses.proposal
    let key = self[here]?.key(for: live)?.checksum
    var found: [ReaddressedNode] = []
    var missing: [Objection] = []
    for node in [own] + live.nodes.filter({ $0.id?.value != own.id?.value }) {
      // The label of a node without a name changes with its address.
      let label = proposal.node(node.id?.value)?.label ?? node.label
      guard let machine = self[label] ?? self[node.label] else {
        let failure = unreachable.first { $0.label == label }
        missing.append(
          failure.map { Objection(unreachable: $0) }
            ?? Objection(node: node.label, message: "its machine was not found"))
        continue
      }
      do {
        found.append(try ReaddressedNode(node, on: machine, key: key, addresses))
      } catch {
        missing.append(error.on(node.label))
      }
    }
    return (found, missing)
  }
}

extension ReaddressedNode {
  /// Throws unless a machine has the files of the node, because it will be restarted with ours.
  fileprivate init(
    _ node: Node, on machine: SurveyedMachine, key: String?, _ addresses: NewLinkAddresses
  ) throws(Objection) {
    let state = machine.state
    let live = addresses.live
    if let unreadable = state.unreadableFile { throw unreadable }
    let advice = "give its address: \(command: "--addr \(node.label + "=ADDRESS")")"
    guard let id = node.id?.value, let file = machine.file, file.node(id) != nil,
      file.totem.clusterName?.value == live.totem.clusterName?.value,
      machine.key(for: live)?.checksum == key, state.nodeID ?? id == id
    else {
      throw Objection(
        message: "the machine that answers lacks the file, the key or the nodeid of this node",
        advice: advice)
    }
    guard let address = addresses.address(of: node, among: state.ipAddresses) else {
      throw Objection(
        message: "it does not have its new address on link \(addresses.link)", advice: advice)
    }
    self.init(node: node, id: id, state: state, file: file, address: address)
  }
}
