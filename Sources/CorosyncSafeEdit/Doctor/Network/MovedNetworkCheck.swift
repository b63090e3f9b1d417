import CorosyncConf

/// The check for a cluster whose machines have all moved to another network, without the file.
enum MovedNetworkCheck {
  /// Returns the cause if one of the files has a link on which no machine has its address.
  ///
  /// `machines` are those that could be asked, first the one on which the user will run the command.
  static func cause(_ machines: [(label: String, input: MachineCheckInput)]) -> Cause? {
    guard machines.count > 1, let here = machines.first?.input else { return nil }
    let files = machines.filter { !$0.input.hasOtherVersion }.compactMap(\.input.configuration)
    for file in files.uniqued(on: \.document.bytes) {
      for link in file.links {
        let isDead = machines.allSatisfy { label, machine in
          let text = file.nodes.first { $0.label == label }?.addresses[link]?.value
          return text.flatMap { IPAddress($0) }.map(machine.state.ipAddresses.contains) == false
        }
        let networks = isDead ? newNetworks(for: link, in: file, machines.map(\.input)) : []
        guard let first = networks.first else { continue }
        let command: ShellCommand = "corosync-edit link move \(link) --network"
        return Cause(
          kind: .networkRenumbered,
          message:
            "the link \(link) addresses in corosync.conf are outdated: all nodes are now in "
            + list(networks.map(\.description)),
          commands: networks.count == 1 ? [here.state.line("\(command) \(first)")] : [],
          advice: "choose one of these: \(here.state.line("\(command) NETWORK"))")
      }
    }
    return nil
  }

  /// Returns the networks in which all machines have an address, and that no other link uses.
  private static func newNetworks(
    for link: LinkNumber, in file: Configuration, _ machines: [MachineCheckInput]
  ) -> [IPNetwork] {
    func addresses(in file: Configuration?, where isWanted: (LinkNumber) -> Bool) -> [IPAddress] {
      (file?.nodes ?? []).flatMap { $0.addresses.filter { isWanted($0.key) }.map(\.value) }
        .compactMap { IPAddress($0.value) }
    }
    let own = machines.map { machine in
      (machine.diagnostics?.interfaces ?? []).filter { !$0.isLoopback }.flatMap(\.addresses)
        .filter { $0.address?.isLinkLocal == false }
    }
    let taken = addresses(in: file) { $0 != link }
    let shared = Set(own.joined().compactMap(\.network)).filter { network in
      let hosts = own.compactMap { $0.first { $0.network == network }?.address }
      // A bridge for containers has the same address on every machine.
      return Set(hosts).count == machines.count && !taken.contains(where: network.contains)
    }.sorted { $0.description < $1.description }
    // A file that was corrected by hand shows which network is meant.
    let written = machines.flatMap { addresses(in: $0.state.configuration) { $0 == link } }
    let meant = shared.filter { written.contains(where: $0.contains) }
    return meant.isEmpty ? shared : meant
  }
}
