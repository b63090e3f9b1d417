import CorosyncConf

/// The check that interfaces in one network have the same MTU, because large packets are lost
/// otherwise.
enum MTUCheck: MachineCheck {
  static let subject = "MTU"

  static func causes(_ machine: MachineCheckInput) -> [Cause]? {
    guard let node = machine.node, let state = machine.state,
      machine.others.contains(where: { $0.state != nil })
    else { return nil }
    return node.addresses.sorted { $0.key < $1.key }.compactMap { link, text in
      guard let address = machine.address(text.value),
        let own = state.interface(with: address), let network = own.network
      else { return nil }
      let others = machine.others.compactMap { other in
        other.state?.interfaces.first { $0.addresses.contains { $0.network == network } }?.mtu
      }
      let isSame = others.count { $0 == own.interface.mtu }
      let counts = Dictionary(grouping: others, by: \.self).mapValues(\.count)
      guard let usual = counts.max(by: { ($0.value, ~$0.key) < ($1.value, ~$1.key) }),
        usual.key != own.interface.mtu,
        // If both MTUs are equally common, the machines with the larger one have to change.
        usual.value > isSame + 1 || (usual.value == isSame + 1 && own.interface.mtu > usual.key)
      else { return nil }
      let name = own.interface.name
      return Cause(
        kind: .mtuDiffers,
        message:
          "\(escaped(name)) has MTU \(own.interface.mtu), and other nodes have \(usual.key) on "
          + "link \(link)",
        commands: ["ip link set \(name) mtu \(usual.key)"])
    }
  }
}

extension MachineState {
  fileprivate func interface(
    with address: IPAddress
  ) -> (interface: NetworkInterface, network: IPNetwork?)? {
    for interface in interfaces {
      if let own = interface.addresses.first(where: { $0.address == address }) {
        return (interface, own.network)
      }
    }
    return nil
  }
}
