import CorosyncConf
import FoundationEssentials

/// The check for machines that have got new addresses before the file has.
struct RenumberingCheck {
  /// A link that has to move.
  private struct Move {
    let link: LinkNumber

    /// The labels of the machines that have lost their address on it.
    let labels: [String]

    /// Where these machines are now, as one clause.
    let state: String

    /// The new addresses; nil if the user has to choose a network.
    let addresses: LinkAddresses?

    var problem: String { "the link \(link) addresses in corosync.conf are outdated: \(state)" }

    /// The command, without the options that it needs besides the addresses.
    var command: ShellCommand {
      let command: ShellCommand = "corosync-edit link move \(link)"
      guard let addresses, addresses.network == nil else {
        return command.appending(["--network", addresses?.network?.description ?? "NETWORK"])
      }
      let pairs = addresses.given.map { "\($0.key)=\($0.value)" }.sorted()
      return command.appending(pairs.flatMap { ["--addr", $0] })
    }
  }

  typealias Machine = (label: String, input: MachineCheckInput)

  /// The machines that could be asked, first the one on which the user will run the command.
  let machines: [Machine]
  let survey: Survey

  /// Returns the cause, with the machines whose other faults follow from it; nil if there is none.
  func result() -> (cause: Cause, labels: [String])? {
    guard let here = machines.first else { return nil }
    let files = machines.filter { !$0.input.hasOtherVersion }.compactMap(\.input.configuration)
    for file in files.uniqued(on: \.document.bytes) {
      let moves = file.links.compactMap { move(of: $0, in: file) }
      if moves.isEmpty { continue }
      return (cause(for: moves, in: file, here: here), moves.flatMap(\.labels))
    }
    return nil
  }

  /// Returns the cause if a move is on record, with the moves of other links that have to follow it.
  func interruptedMove() -> Cause? {
    let holders = survey.machines.filter { $0.repairRecord?.move != nil }
    guard let record = holders.first?.state.record, let recorded = record.repair?.move else {
      return nil
    }
    let isRunning = survey.machines.contains(where: \.state.hasRunner)
    let file = Configuration(Document(Array(recorded.wanted)))
    let later = file.links.compactMap { move(of: $0, in: file) }.filter { $0.addresses != nil }
    let problems = ["\(UnfinishedJob(record, isRunning: isRunning))"] + later.map(\.problem)
    let commands = ["corosync-edit recover"] + later.map(\.command)
    return Cause(
      kind: .changeUnfinished, message: problems.joined(separator: "; "),
      commands: isRunning ? [] : commands.map { ShellCommandPrefix.here.line($0) },
      advice: "try again when it has finished",
      place: holders.count < survey.machines.count ? holders.first?.label : nil)
  }

  private func cause(for moves: [Move], in file: Configuration, here: Machine) -> Cause {
    let problems = moves.map(\.problem).joined(separator: "; ")
    var cause = Cause(kind: .networkRenumbered, message: problems)
    let choice = PartitionChoice(in: survey, preferring: here.label)
    let question =
      "\(choice.candidates.count) partitions are quorate, and only one can keep running"
    guard choice.objection == nil else {
      cause.advice = "\(question); run doctor on a node of that one"
      return cause
    }
    // Only knet can change a link while the members keep running.
    let needsRestart = choice.kept != nil && file.totem.transport != .knet
    let objections = objections(to: moves[0], in: file, choice, keepsMembers: !needsRestart)
    let options = objections.map(\.id).uniqued().flatMap { ["--force", $0] }
    // After the first move all nodes are members again.
    let commands = moves.enumerated().map { index, move in
      let extra = (index == 0 ? options : []) + (needsRestart ? ["--restart"] : [])
      return here.input.state.line(move.command.appending(extra))
    }
    cause.risks = objections.map { "risk of --force \($0.id): \($0)" }
    let line = ShellCommand(inOrder: commands)
    if choice.candidates.count > 1 {
      cause.advice = "\(question); to keep another one, run doctor there; to keep this one: \(line)"
    } else if moves.contains(where: { $0.addresses == nil }) {
      cause.advice = "choose one of these: \(line)"
    } else {
      cause.commands = commands
    }
    return cause
  }

  /// Returns the objections that the user has to override, because of the nodes that a move restarts.
  private func objections(
    to move: Move, in file: Configuration, _ choice: PartitionChoice, keepsMembers: Bool
  ) -> [Objection] {
    var objections: [Objection] = []
    if !choice.rivals.isEmpty {
      let rivals = list(choice.rivals.map { escaped($0) })
      let message = "corosync restarts on \(rivals), and what was changed there may be lost"
      objections.append(Objection(forcedBy: Preflight.Check.quorum, message, advice: ""))
    }
    let operation = move.addresses.map {
      MoveLink(move.link, to: $0, allowsHostNames: true, knownNetworks: [])
    }
    guard let moved = try? operation?.apply(to: file.document) else { return objections }
    let member = keepsMembers ? choice.member : nil
    let goal = RepairGoal(
      choice: member, file: Configuration(moved), member: member, awaitsMembers: true,
      forced: Set(objections.map(\.id)))
    return objections + RepairPlanner.plan(for: survey, goal).objections.filter(\.isForcible)
  }

  // MARK: One link

  private func move(of link: LinkNumber, in file: Configuration) -> Move? {
    let moved = machines.filter { label, machine in
      address(of: label, on: link, in: file).map(machine.state.ipAddresses.contains) == false
    }
    // One machine alone does not show where the cluster's network is now.
    guard machines.count > 1, !moved.isEmpty else { return nil }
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
      addresses: networks.count == 1 ? LinkAddresses(network: first) : nil)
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
    var given: [String: String] = [:]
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
      given[name] = "\(new)"
      states.append("\(escaped(label)) now has \(new) in place of \(old)")
    }
    return Move(
      link: link, labels: moved.map(\.label), state: list(states),
      addresses: LinkAddresses(given: given))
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
