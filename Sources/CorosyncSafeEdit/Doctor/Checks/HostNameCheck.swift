import CorosyncConf

/// The check of host names that the file has in place of addresses.
enum HostNameCheck: MachineCheck {
  static let subject = "host names"

  /// The rules of `lint` for addresses, whose findings this check replaces.
  static let rules: Set<RuleID> = ["address-invalid", "interface-address-invalid"]

  static func causes(_ machine: MachineCheckInput) -> [Cause]? {
    guard let known = machine.state?.names, let file = machine.configuration else { return nil }
    let written = file.nodes.flatMap { node in
      node.addresses.values.map { (name: $0.value, isOwn: node === machine.node) }
    }.filter { IPAddress($0.name) == nil }
    if written.isEmpty { return nil }
    return written.compactMap { name, isOwn in
      let quoted = "\"\(redacted(name))\""
      let elsewhere = machine.others.lazy.compactMap { $0.state?.names?[name]?.first }
        .compactMap { IPAddress($0) }.first { !$0.isLoopback }
      guard let address = known[name]?.first.flatMap({ IPAddress($0) }) else {
        return Cause(
          kind: .nameUnknown, message: "no address is known for the host name \(quoted)",
          commands: elsewhere.map { ["echo \($0) \(name) >>/etc/hosts"] } ?? [],
          advice: "give it one in /etc/hosts", needsRestart: true)
      }
      guard isOwn, address.isLoopback, machine.others.count + file.nodes.count > 1 else {
        return nil
      }
      // Debian's installer writes this line.
      let isUsual = address == IPAddress("127.0.1.1")
      return Cause(
        kind: .nameIsLoopback,
        message: "the host name \(quoted) stands for \(address), which no other node can reach",
        commands: isUsual
          ? elsewhere.map { ["sed -i \("s/^127.0.1.1[[:space:]]/\($0) /") /etc/hosts"] } ?? [] : [],
        advice: "give it the machine's own address in /etc/hosts", needsRestart: true)
    }
  }
}
