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
      guard let usual = usualMTU(among: others + [own.mtu]), usual != own.mtu else { return nil }
      return Cause(
        kind: .mtuDiffers,
        message:
          "\(escaped(own.name)) has MTU \(own.mtu), but the other nodes have \(usual) on "
          + "link \(link)",
        commands: ["ip link set \(own.name) mtu \(usual)"])
    }
    return .found(causes)
  }

  /// Returns the most common MTU; in a tie, the machines with the larger one have to change.
  private static func usualMTU(among mtus: [Int]) -> Int? {
    let counts = Dictionary(grouping: mtus, by: \.self).mapValues(\.count)
    let highestCount = counts.values.max()
    return counts.filter { $0.value == highestCount }.keys.min()
  }
}
