import CorosyncConf

/// The check that a machine's interfaces and paths carry packets of the size `knet_mtu`.
enum FixedMTUCheck: MachineCheck {
  static let subject = "knet_mtu"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let size = machine.configuration?.knetMTU, let node = machine.node,
      let diagnostics = machine.diagnostics
    else { return .skipped }
    var limits: [(mtu: Int, text: String)] = []
    for address in node.addresses.texts.compactMap(machine.address) {
      guard let interface = diagnostics.interfaces.first(with: address), interface.mtu < size
      else { continue }
      limits.append((interface.mtu, "\(escaped(interface.name)) has MTU \(interface.mtu)"))
    }
    for path in diagnostics.watch?.paths ?? [] {
      guard let echo = path.echo, let lost = echo.lostSize, lost <= size else { continue }
      limits.append((echo.passedSize, "link \(path.link) carries only \(echo.passedSize) bytes"))
    }
    guard let lowest = limits.min(by: { $0.mtu < $1.mtu }) else { return .sound }
    return .problem(
      .knetMTUTooHigh,
      "knet_mtu is \(size), but \(lowest.text), so large messages are lost and nodes can't join",
      advice: "raise the MTU, or remove knet_mtu from the file on every node",
      cure: .byHandOr(.restart(.withoutKnetMTU, on: machine.place)))
  }
}
