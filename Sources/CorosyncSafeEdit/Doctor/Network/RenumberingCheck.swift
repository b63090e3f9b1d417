import CorosyncConf

/// The check for machines that have got new addresses before the file has.
struct RenumberingCheck {
  /// A link that has to move.
  private struct Move {
    let link: LinkNumber

    /// The labels of the machines that have lost their address on it.
    let labels: [String]

    /// Where these machines are now, as one clause.
    let state: String

    /// The options of `link move`; nil if the user has to choose a network.
    let options: [String]?
  }

  typealias Machine = (label: String, input: MachineCheckInput)

  /// The machines that could be asked, first the one on which the user will run the command.
  let machines: [Machine]
  let survey: Survey

  /// Returns the cause, with the machines whose other faults follow from it; nil if there is none.
  func result() -> (cause: Cause, labels: [String])? {
    guard machines.count > 1, let here = machines.first else { return nil }
    let files = machines.filter { !$0.input.hasOtherVersion }.compactMap(\.input.configuration)
    for file in files.uniqued(on: \.document.bytes) {
      let moves = file.links.compactMap { move(of: $0, in: file) }
      if moves.isEmpty { continue }
      return (cause(for: moves, in: file, here: here), moves.flatMap(\.labels))
    }
    return nil
  }

  private func cause(for moves: [Move], in file: Configuration, here: Machine) -> Cause {
    let choice = PartitionChoice(in: survey, preferring: here.label)
    var extra = choice.rivals.isEmpty ? [] : ["--force", Preflight.Check.quorum.rawValue]
    // Only knet can change a link while the members keep running.
    if !choice.candidates.isEmpty, file.totem.transport != .knet { extra.append("--restart") }
    let commands = moves.map { move in
      let command: ShellCommand = "corosync-edit link move \(move.link)"
      let options = move.options ?? ["--network", "NETWORK"]
      return here.input.state.line(command.appending(options + extra))
    }
    var problems = moves.map { move in
      "the link \(move.link) addresses in corosync.conf are outdated: \(move.state)"
    }
    if !choice.rivals.isEmpty, choice.candidates.count < 2 {
      let rivals = list(choice.rivals.map { escaped($0) })
      problems.append("corosync has to restart on \(rivals), and what was changed there may be lost")
    }
    var cause = Cause(kind: .networkRenumbered, message: problems.joined(separator: "; "))
    let line = ShellCommand(inOrder: commands)
    if choice.candidates.count > 1 {
      cause.advice =
        "\(choice.candidates.count) partitions are quorate, and all but one have to restart; run on "
        + "a node that should keep running: \(line)"
    } else if moves.contains(where: { $0.options == nil }) {
      cause.advice = "choose one of these: \(line)"
    } else {
      cause.commands = commands
    }
    return cause
  }

  // MARK: One link

  private func move(of link: LinkNumber, in file: Configuration) -> Move? {
    let moved = machines.filter { label, machine in
      address(of: label, on: link, in: file).map(machine.state.ipAddresses.contains) == false
    }
    if moved.isEmpty { return nil }
    if let move = moveWithinNetwork(of: moved, on: link, in: file) { return move }
    let labels = moved.map(\.label)
    var networks = Self.newNetworks(for: link, in: file, machines.map(\.input))
    if moved.count < machines.count {
      networks.removeAll { !hasReplacedAddresses(of: moved, on: link, in: file, $0) }
    }
    guard let first = networks.first else { return nil }
    let subject = moved.count < machines.count ? list(labels.map { escaped($0) }) : "all nodes"
    return Move(
      link: link, labels: labels,
      state: "\(subject) \(moved.count == 1 ? "is" : "are") now in "
        + list(networks.map(\.description)),
      options: networks.count == 1 ? ["--network", "\(first)"] : nil)
  }

  private func address(of label: String, on link: LinkNumber, in file: Configuration) -> IPAddress?
  {
    file.nodes.first { $0.label == label }?.addresses[link].flatMap { IPAddress($0.value) }
  }

  /// Returns nil unless each machine has exactly one other address in the network of its old one.
  private func moveWithinNetwork(of moved: [Machine], on link: LinkNumber, in file: Configuration)
    -> Move?
  {
    var taken = Set(file.nodes.flatMap(\.addresses.texts).compactMap { IPAddress($0) })
    taken.subtract(moved.compactMap { address(of: $0.label, on: link, in: file) })
    // Pacemaker moves these from node to node.
    taken.formUnion(machines.flatMap { $0.input.state.pacemaker?.floatingAddresses ?? [] })
    var options: [String] = []
    var states: [String] = []
    for (label, machine) in moved {
      guard let old = address(of: label, on: link, in: file),
        let name = file.nodes.first(where: { $0.label == label })?.nameOrID
      else { return nil }
      let candidates = (machine.diagnostics?.interfaces ?? []).flatMap(\.addresses)
        .filter { $0.network?.contains(old) == true }.compactMap(\.address)
        .filter { !taken.contains($0) }
      guard candidates.count == 1, let new = candidates.first else { return nil }
      taken.insert(new)
      options += ["--addr", "\(name)=\(new)"]
      states.append("\(escaped(label)) now has \(new) in place of \(old)")
    }
    return Move(link: link, labels: moved.map(\.label), state: list(states), options: options)
  }

  /// True if the machines are in another network on the interface that the others use for the link.
  ///
  /// A network on another interface may have been there all along, such as that for management.
  private func hasReplacedAddresses(
    of moved: [Machine], on link: LinkNumber, in file: Configuration, _ network: IPNetwork
  ) -> Bool {
    var usualNames: Set<String> = []
    for (label, machine) in machines {
      guard let own = address(of: label, on: link, in: file) else { continue }
      if network.contains(own) { return false }
      if let interface = machine.diagnostics?.interfaces.first(with: own) {
        usualNames.insert(interface.name)
      }
    }
    return moved.allSatisfy { _, machine in
      (machine.diagnostics?.interfaces ?? []).contains { interface in
        usualNames.contains(interface.name)
          && interface.addresses.contains { $0.network == network }
      }
    }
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
