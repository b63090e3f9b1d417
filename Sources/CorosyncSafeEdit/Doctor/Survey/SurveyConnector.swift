import CorosyncConf
import CorosyncStore
import SystemPackage

/// Connects to the nodes that a ``SurveyRoster`` still lacks, and tries each address only once.
final class SurveyConnector {
  private let roster: SurveyRoster
  private let reach: NodeReach
  private let state: FilePath
  private let scope: Surveyor.Scope

  /// The ssh targets that have been tried, by the labels of their nodes.
  private var tried: [String: Set<SSHTarget>] = [:]

  /// The logins on machines that seem to be down, which time out while the others measure.
  private var pendingLogins: [NodeReach.PendingLogin] = []

  init(filling roster: SurveyRoster, reach: NodeReach, state: FilePath, _ scope: Surveyor.Scope) {
    self.roster = roster
    self.reach = reach
    self.state = state
    self.scope = scope
  }

  /// Tries the untried addresses of nodes that were not found; returns false if there are none.
  ///
  /// Unless `awaitingAll` is true, this may leave logins for ``finishPendingLogins()``.
  func connectToMoreMachines(awaitingAll: Bool = true) -> Bool {
    guard scope.asksOthers else { return false }
    let found = Set(roster.machines.map(\.label))
    let members = Set(roster.machines.flatMap(\.memberIDs))
    var destinations: [MachineToReach] = []
    for machine in wanted where !found.contains(machine.label) {
      let targets = untriedTargets(of: machine)
      if targets.isEmpty { continue }
      destinations.append(
        MachineToReach(
          label: machine.label, id: machine.id, targets: targets, options: machine.options,
          isMember: machine.id.map(members.contains) ?? false))
    }
    if destinations.isEmpty { return false }
    destinations = withoutKeptConnections(destinations)
    if awaitingAll || reach.isInteractive {
      connect(to: destinations)
    } else {
      connectToLivingMachines(among: destinations)
    }
    return true
  }

  func finishPendingLogins() {
    let logins = pendingLogins
    pendingLogins = []
    finish(logins)
  }

  // MARK: Logging in

  private func untriedTargets(of machine: MachineToReach) -> [SSHTarget] {
    let pending = pendingLogins.map(\.destination).filter { $0.label == machine.label }
    let begun = tried[machine.label, default: []].union(pending.flatMap(\.targets))
    return machine.targets.filter { !begun.contains($0) }
  }

  /// Takes the connections that the command has to members already; returns the other machines.
  private func withoutKeptConnections(_ destinations: [MachineToReach]) -> [MachineToReach] {
    let isNew = { (machine: MachineToReach) in machine.isMember && self.tried[machine.label] == nil
    }
    let kept = reach.keptMachines(among: destinations.filter(isNew).map(\.label))
    for destination in destinations {
      if let machine = kept[destination.label] { note(.success(machine), from: destination) }
    }
    return destinations.filter { kept[$0.label] == nil }
  }

  private func connect(to destinations: [MachineToReach]) {
    let answers =
      reach.isInteractive
      ? reach.machinesOrFailures(at: destinations, from: nil, state: state)
      : reach.machinesWithoutPassword(at: destinations)
    for (destination, answer) in zip(destinations, answers) { note(answer, from: destination) }
  }

  /// Connects to machines, but leaves the login pending on a node that is offline and silent.
  private func connectToLivingMachines(among destinations: [MachineToReach]) {
    for start in stride(from: 0, to: destinations.count, by: NodeReach.atOnce) {
      let part = destinations.dropFirst(start).prefix(NodeReach.atOnce)
      let logins = part.map { reach.beginLogin(on: $0.asked(as: .machine)) }
      let offline = part.filter { !$0.isMember }
      let seemDown = reach.machine.seemDown(offline.map(\.targets))
      var down: Set<String> = []
      for (machine, isDown) in zip(offline, seemDown) where isDown { down.insert(machine.label) }
      pendingLogins += logins.filter { down.contains($0.destination.label) }
      finish(logins.filter { !down.contains($0.destination.label) })
    }
  }

  private func finish(_ logins: [NodeReach.PendingLogin]) {
    for (login, answer) in zip(logins, reach.machines(after: logins)) {
      note(answer, from: login.destination)
    }
  }

  private func note(
    _ answer: Result<ReachedMachine, UnreachableNode>, from destination: MachineToReach
  ) {
    let label = destination.label
    switch answer {
    case .failure(let failure):
      tried[label, default: []].formUnion(destination.targets)
      roster.failures[label] = failure.following(roster.failures[label])
    case .success(let connection):
      let used = connection.target.map { [$0] } ?? destination.targets
      tried[label, default: []].formUnion(used)
      add(connection, reachedAs: label)
    }
  }

  private func add(_ connection: ReachedMachine, reachedAs label: String) {
    let report = connection.report
    if let position = roster.contacts.firstIndex(where: { $0.isSameMachine(as: report) }) {
      roster.contacts[position].names.append(label)
    } else {
      roster.contacts.append(SurveyContact(connection: connection, names: [label]))
    }
    if roster.isKnownNode(label) {
      // Another machine may have answered at the node's address. So a failure is noted in advance;
      // the survey drops it if some machine turns out to be the node.
      roster.failures[label] = UnreachableNode(
        label: label, reason: "its address leads to \(report.hostName)", advice: nil,
        isOtherMachine: true)
    } else {
      roster.failures[label] = nil
    }
  }

  // MARK: Whom to look for

  /// The nodes of the cluster with all addresses that any file has, and the machines that the user
  /// has named.
  private var wanted: [MachineToReach] {
    var nodes = roster.files.flatMap(\.nodes)
    // Only a peer can tell which of this machine's two files is right.
    if let own = roster.localMachine, own.contradictsSharedFile {
      nodes += own.sharedFile?.nodes ?? []
    }
    return destinations(of: nodes) + unlistedDestinations(knowsNoNode: nodes.isEmpty)
  }

  /// Returns one destination for each node; several files may list it, with different addresses.
  private func destinations(of nodes: [Node]) -> [MachineToReach] {
    let known = Survey(machines: roster.machines.filter { $0.kinship == .own }, unreachable: [])
    let locations = roster.files.filter(\.hasHostNames).flatMap { known.locations(in: $0) }
    return nodes.uniqued(on: \.label).map { node in
      let written = nodes.filter { $0.label == node.label }.flatMap(\.addresses.texts)
      return reach.destination(
        label: node.label, id: node.id?.value, name: node.name?.value,
        addresses: written + addressesKnownElsewhere(of: node, in: locations))
    }
  }

  /// Returns the host that the user has named, and without a nodelist any host that may be a node.
  private func unlistedDestinations(knowsNoNode: Bool) -> [MachineToReach] {
    var names: [String] = []
    if let named = scope.named { names.append(named) }
    if knowsNoNode {
      names += reach.targets.keys.sorted()
      if let own = roster.localMachine { names += Self.hostsMentioned(in: own.state.bytes) }
    }
    return names.uniqued().filter { !roster.isKnownNode($0) }.map { name in
      reach.destination(label: name, id: nil, name: name, addresses: [])
    }
  }

  /// Returns the addresses to which daemons or other machines resolve a node's host names, without
  /// those to which this machine resolves them.
  private func addressesKnownElsewhere(of node: Node, in locations: [NodeLocation]) -> [String] {
    locations.filter { $0.isName && $0.node == node.id?.value }.flatMap { location -> [String] in
      guard let resolvedHere = roster.localMachine?.facts.names[location.written] else { return [] }
      return location.addresses.map(\.description).filter { !resolvedHere.contains($0) }
    }
  }

  /// Returns the nodes' addresses in a file so damaged that corosync finds no nodes in it.
  private static func hostsMentioned(in bytes: [UInt8]) -> [String] {
    let addresses = bytes.split(separator: UInt8(ascii: "\n")).compactMap { line -> String? in
      let words = String(decoding: line, as: UTF8.self).split(whereSeparator: \.isWhitespace)
      guard words.count == 2 else { return nil }
      let (key, value) = (words[0], words[1])
      guard key.hasPrefix("ring"), key.hasSuffix("_addr:") else { return nil }
      if let address = IPAddress(value), address.isLoopback { return nil }
      return String(value)
    }
    return Array(addresses.prefix(NodeReach.atOnce))
  }
}
