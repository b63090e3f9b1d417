import CorosyncConf

/// The check of host names that the file has in place of addresses.
enum HostNameCheck: MachineCheck {
  static let subject = "host names"

  /// The rules of `lint` for addresses, whose findings this check replaces.
  static let rules: Set<RuleID> = ["address-invalid", "interface-address-invalid"]

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let known = machine.names, let file = machine.configuration else {
      return .skipped
    }
    let written = file.nodes.flatMap { node in
      node.addresses.texts.map { (name: $0, isOwn: node === machine.node) }
    }.filter { IPAddress($0.name) == nil }
    if written.isEmpty { return .skipped }
    let causes: [Cause] = written.compactMap { name, isOwn in
      let quoted = "\"\(redacted(name))\""
      let elsewhere = machine.others.lazy.compactMap { $0.names?.address(of: name) }
        .first { !$0.isLoopback }
      guard let address = known.address(of: name) else {
        return Cause(
          kind: .nameUnknown, message: "the host name \(quoted) does not resolve",
          commands: elsewhere.map { ["echo \($0) \(name) >>/etc/hosts"] } ?? [],
          advice: "add it to /etc/hosts")
      }
      guard isOwn, address.isLoopback, machine.others.count + file.nodes.count > 1 else {
        return difference(of: name, known[name] ?? [], machine)
      }
      // Debian's installer writes this line.
      let isUsual = address == IPAddress("127.0.1.1")
      var commands: [ShellCommand] = []
      if isUsual, let elsewhere {
        let script = "s/^127.0.1.1[[:space:]]/\(elsewhere) /"
        commands.append("sed -i \(script) /etc/hosts")
      }
      return Cause(
        kind: .nameIsLoopback,
        message: "the host name \(quoted) resolves to the loopback address \(address)",
        commands: commands,
        advice: "map it to the node's real address in /etc/hosts")
    }
    return .found(causes)
  }

  /// Returns the cause if a name has other addresses here than on the other machines.
  ///
  /// The machine that has the address is right; if none was asked, the majority is.
  private static func difference(
    of name: String, _ own: [String], _ machine: MachineCheckInput
  ) -> Cause? {
    let states = [machine.state] + machine.others.map(\.state)
    func isNonLoopback(_ text: String) -> Bool {
      guard let address = IPAddress(text) else { return false }
      return !address.isLoopback
    }
    func isInUse(_ address: String) -> Bool {
      isNonLoopback(address) && states.contains { $0.addresses.contains(address) }
    }
    var answers: [(other: SurveyedMachine, address: String)] = []
    for other in machine.others {
      guard let address = other.names?[name]?.first, isNonLoopback(address) else { continue }
      answers.append((other, address))
    }
    let differing = answers.filter { !own.contains($0.address) }
    let byOwner = differing.first { $0.other.state.addresses.contains($0.address) }
    let isOwner =
      own.contains(where: machine.state.addresses.contains) && own.contains(where: isInUse)
    let isOutvoted = !own.contains(where: isInUse) && differing.count * 2 > answers.count
    let isOwnerDisputed = differing.count > 1 && byOwner != nil
    if isOwner, !isOwnerDisputed { return nil }
    let byMajority = isOutvoted ? differing.first : nil
    guard let right = byOwner ?? byMajority, let wrong = own.first else { return nil }
    let place = machine.isHere ? "this machine" : "that node"
    return Cause(
      kind: .nameDiffers,
      message: "the host name \"\(redacted(name))\" resolves to \(escaped(wrong)) on \(place), "
        + "but to \(escaped(right.address)) on \(escaped(right.other.label))",
      advice: "correct /etc/hosts or DNS")
  }
}
