import CorosyncConf

/// What the network configuration says about an address that a machine lacks.
extension AddressCheck {
  /// Adds the reason why the address did not come up, and corrects the advice of the cause.
  static func explainingBoot(
    _ cause: Cause, withoutAddress address: IPAddress, _ machine: MachineCheckInput
  ) -> Cause {
    var cause = cause
    switch machine.diagnostics?.originsOfMissingAddresses?[address.description] {
    case .configured:
      cause.details = []
      return cause
    case .notConfigured(_, let obstacle?):
      var explained = Cause(
        kind: cause.kind, message: "\(cause.message): \(obstacle.text)", commands: cause.commands,
        advice: "\(obstacle.advice), and bring the interface up", cure: cause.cure)
      if case .noAutoLine(let name) = obstacle.reason, machine.isUnused(name, for: address) {
        explained.commands = ["ifup \(name)"]
        explained.cure = .byHand
      }
      if !explained.commands.isEmpty {
        explained.details = ["\(obstacle.advice) too, or a reboot removes the address"]
      }
      return explained
    default: return cause
    }
  }
}

extension MachineCheckInput {
  /// False if an interface has got another address, so that its stanza may be outdated.
  fileprivate func isUnused(_ name: String, for address: IPAddress) -> Bool {
    let others = diagnostics?.interfaces.first { $0.name == name }?.addresses ?? []
    return others.compactMap(\.address).allSatisfy { $0.isLinkLocal || $0.family != address.family }
  }
}
