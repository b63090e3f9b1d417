import CorosyncConf

/// The check that interfaces in one network have the same MTU, because large packets are lost
/// otherwise.
enum MTUCheck: MachineCheck {
  static let subject = "MTU"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let node = machine.node, let diagnostics = machine.diagnostics,
      machine.others.contains(where: { $0.diagnostics != nil })
    else { return .skipped }
    let causes: [Cause] = node.addresses.compactMap { link, text in
      guard let address = machine.address(text.value),
        let own = diagnostics.interfaces.first(with: address),
        let network = own.addresses.first(where: { $0.address == address })?.network
      else { return nil }
      let others = machine.others.compactMap { other in
        other.diagnostics?.interfaces.first { $0.addresses.contains { $0.network == network } }?.mtu
      }
      let isSame = others.count { $0 == own.mtu }
      let counts = Dictionary(grouping: others, by: \.self).mapValues(\.count)
      guard let usual = counts.max(by: { ($0.value, ~$0.key) < ($1.value, ~$1.key) }),
        usual.key != own.mtu,
        // If both MTUs are equally common, the machines with the larger one have to change.
        usual.value > isSame + 1 || (usual.value == isSame + 1 && own.mtu > usual.key)
      else { return nil }
      return Cause(
        kind: .mtuDiffers,
        message:
          "\(escaped(own.name)) has MTU \(own.mtu), but the other nodes have \(usual.key) on "
          + "link \(link)",
        commands: ["ip link set \(own.name) mtu \(usual.key)"])
    }
    return .found(causes)
  }
}
