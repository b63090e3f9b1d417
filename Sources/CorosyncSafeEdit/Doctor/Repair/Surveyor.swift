import CorosyncConf
import CorosyncStore
import SystemPackage

/// Finds the machines of a cluster, starting from this one, and reads their states.
///
/// A machine is known by its name and its addresses. Its nodeid proves nothing: the example of the
/// package runs as node 1 on any machine.
final class Surveyor {
  /// A machine that has answered.
  private struct Contact {
    let connection: ReachedMachine
    var machine: SurveyedMachine?
  }

  private static let parts = MachineState.Request(
    services: SystemService.stack, extras: [.workloads, .dependents])

  /// The time that the daemons get to agree on their members.
  private static let settleLimit = Duration.seconds(15)

  private let reach: NodeReach
  private let state: FilePath

  /// The node whose cluster is meant, as the user has named it; nil for that of this machine.
  private let choice: String?

  /// A file with addresses that no machine's file has yet; nil if there is none.
  private let proposal: Configuration?

  private var contacts: [Contact] = []
  private var tried: [String: Set<SSHTarget>] = [:]
  private var failures: [String: UnreachableNode] = [:]
  private var request = RepairFacts.Request(keyPaths: [Configuration.usualKeyPath])

  init(reach: NodeReach, state: FilePath, choice: String? = nil, proposal: Configuration? = nil) {
    self.reach = reach
    self.state = state
    self.choice = choice
    self.proposal = proposal
  }

  /// The label of this machine in the last survey.
  var here: String { contacts.first?.machine?.label ?? "" }

  /// The label of the machine that the user has named; nil if it was not found.
  var chosen: String? { chosenContact?.machine?.label }

  /// The connection to a machine of the last survey.
  ///
  /// A lost one is not opened again, because another machine could answer the second time.
  subscript(label: String) -> ReachedMachine? {
    contacts.first { $0.machine?.label == label }?.connection
  }

  /// Returns the state of the cluster once the daemons agree on it; throws if that of this machine
  /// can't be read.
  func survey() throws(Objection) -> Survey {
    var last = try glance()
    let settled = try reach.machine.clock.poll(every: .milliseconds(500), within: Self.settleLimit)
    {
      () throws(Objection) -> Survey? in
      if !last.isSettled { last = try glance() }
      return last.isSettled ? last : nil
    }
    return settled ?? last
  }

  /// Returns the state of the cluster at this moment.
  func glance() throws(Objection) -> Survey {
    if contacts.isEmpty { try connectHere() }
    try read()
    while connectToMoreMachines() || extendRequest() { try read() }
    let machines = contacts.compactMap(\.machine)
    let found = Set(machines.map(\.label))
    return Survey(
      machines: machines.sorted { $0.label < $1.label },
      unreachable: failures.values.filter { !found.contains($0.label) }
        .sorted { $0.label < $1.label })
  }

  // MARK: Reading

  private func connectHere() throws(Objection) {
    let id = NodeID(rawValue: 0)
    let destination = MachineToReach(label: "this machine", id: id, targets: [])
    let (machines, missing) = reach.machines(at: [destination], from: id, state: state)
    if let failure = missing.first { throw Objection(message: escaped(failure.reason)) }
    contacts = machines.map { Contact(connection: $0) }
  }

  private func read() throws(Objection) {
    let connections = contacts.map(\.connection)
    let states = connections.states(Self.parts)
    let facts = connections.values(RepairFacts.self, of: .repair(.readFacts(request)), in: nil)
    for index in contacts.indices {
      do throws(Objection) {
        contacts[index].machine = SurveyedMachine(try states[index].get(), try facts[index].get())
      } catch {
        if index == 0 { throw error.on("") }
        let label = contacts[index].machine?.label ?? connections[index].label
        failures[label] = UnreachableNode(
          label: label, reason: error.message, advice: nil, isReached: true)
        contacts[index].machine = nil
      }
    }
    identify()
  }

  /// Adds the key files and host names of the cluster's files; returns true if some are new.
  private func extendRequest() -> Bool {
    let before = request
    for file in files {
      if let path = file.keyPath { request.keyPaths.insert(path) }
      request.hostNames.formUnion(
        file.nodes.flatMap(\.addresses.texts).filter { IPAddress($0) == nil })
    }
    return request != before
  }

  // MARK: Who is who

  private var chosenContact: Contact? {
    guard let choice else { return nil }
    let label = files.lazy.compactMap { $0.node(nameOrID: choice) }.first?.label ?? choice
    return contacts.first { $0.machine?.label == label }
      ?? contacts.first { $0.connection.label == choice && !isKnownNode(choice) }
  }

  private func isKnownNode(_ name: String) -> Bool {
    files.contains { $0.node(nameOrID: name) != nil }
  }

  /// The machine and configuration that say which cluster is surveyed; nil if no machine knows one.
  private var reference: (machine: SurveyedMachine, file: Configuration)? {
    let named = contacts.filter { $0.connection.label == choice }
    for machine in (named + contacts).compactMap(\.machine) where !machine.isSeparated {
      let file =
        machine.configurations.first
        ?? machine.journalContents.lazy.map(Configuration.init(ofClusterNode:))
        .first(where: \.describesCluster)
      if let file { return (machine, file) }
    }
    return nil
  }

  /// The files that name the nodes of the cluster, the most reliable first.
  private var files: [Configuration] {
    let own = contacts.compactMap(\.machine).filter { $0.kinship == .own }.flatMap(\.configurations)
    guard let reference = reference?.file else { return [] }
    let all = [proposal, reference].compactMap(\.self) + own.filter(reference.isOfSameCluster)
    return all.uniqued(on: \.document.bytes)
  }

  /// Gives each machine its kinship, and a label that no other one has.
  private func identify() {
    let reference = reference
    for index in contacts.indices {
      guard let machine = contacts[index].machine else { continue }
      contacts[index].machine?.kinship = machine.kinship(to: reference)
    }
    let files = files
    // Of two machines that claim a node, the one with its addresses is that node.
    func isPlaced(_ index: Int) -> Bool {
      files.contains { contacts[index].machine?.links(in: $0).isEmpty == false }
    }
    var labels: Set<String> = []
    for index in contacts.indices.filter(isPlaced) + contacts.indices.filter({ !isPlaced($0) }) {
      guard var machine = contacts[index].machine else { continue }
      machine.label = files.lazy.compactMap(machine.node).first?.label ?? machine.state.hostName
      if !labels.insert(machine.label).inserted {
        machine.label += " (\(contacts[index].connection.target?.host ?? "here"))"
        machine.kinship = .foreign
      }
      contacts[index].machine = machine
    }
  }

  // MARK: Finding machines

  /// Tries the untried addresses of nodes that were not found; returns false if there are none.
  private func connectToMoreMachines() -> Bool {
    let found = Set(contacts.compactMap(\.machine?.label))
    let destinations = wanted.filter { !found.contains($0.label) }.compactMap { wanted in
      let targets = wanted.targets.filter { tried[wanted.label]?.contains($0) != true }
      return targets.isEmpty
        ? nil
        : MachineToReach(
          label: wanted.label, id: wanted.id, targets: targets, options: wanted.options)
    }
    if destinations.isEmpty { return false }
    let answers =
      reach.isInteractive
      ? reach.machinesOrFailures(at: destinations, from: nil, state: state)
      : reach.machinesWithoutPassword(at: destinations)
    for (destination, answer) in zip(destinations, answers) { note(answer, from: destination) }
    return true
  }

  private func note(
    _ answer: Result<ReachedMachine, UnreachableNode>, from destination: MachineToReach
  ) {
    let label = destination.label
    switch answer {
    case .failure(let failure):
      tried[label, default: []].formUnion(destination.targets)
      failures[label] = failure
    case .success(let connection):
      tried[label, default: []].formUnion(connection.target.map { [$0] } ?? destination.targets)
      let report = connection.report
      // This counts only if the machine turns out not to be the node.
      failures[label] = UnreachableNode(
        label: label, reason: "its address leads to \(report.hostName)", advice: nil)
      let isKnown = contacts.contains { contact in
        let known = contact.connection.report
        return known.hostName == report.hostName && known.addresses == report.addresses
      }
      if !isKnown { contacts.append(Contact(connection: connection)) }
      if !isKnownNode(label) { failures[label] = nil }
    }
  }

  /// The nodes of the cluster with all addresses that any file has, and the machines that the user
  /// has named.
  private var wanted: [MachineToReach] {
    let nodes = files.flatMap(\.nodes)
    let listed = nodes.uniqued(on: \.label).map { node in
      reach.destination(
        label: node.label, id: node.id?.value, name: node.name?.value,
        addresses: nodes.filter { $0.label == node.label }.flatMap(\.addresses.texts))
    }
    var names = [choice].compactMap(\.self)
    if nodes.isEmpty {
      names += reach.targets.keys.sorted()
      names += contacts.first?.machine.map { Self.hostsMentioned(in: $0.state.bytes) } ?? []
    }
    return listed
      + names.uniqued().filter { !isKnownNode($0) }.map {
        reach.destination(label: $0, id: nil, name: $0, addresses: [])
      }
  }

  /// Returns the nodes' addresses in a file so damaged that corosync finds no nodes in it.
  private static func hostsMentioned(in bytes: [UInt8]) -> [String] {
    let addresses = bytes.split(separator: UInt8(ascii: "\n")).compactMap { line -> String? in
      let words = String(decoding: line, as: UTF8.self).split(whereSeparator: \.isWhitespace)
      guard words.count == 2, words[0].hasPrefix("ring"), words[0].hasSuffix("_addr:"),
        IPAddress(words[1])?.isLoopback != true
      else { return nil }
      return String(words[1])
    }
    return Array(addresses.prefix(NodeReach.atOnce))
  }
}

extension SurveyedMachine {
  /// True if the machine has no file because somebody has taken it out of its cluster.
  fileprivate var isSeparated: Bool {
    guard configurations.isEmpty, state.file == nil, state.fileFault == nil else { return false }
    return facts.hasRemovedFile || facts.proxmox?.isMounted == true
  }

  /// The addresses of all nodes in the files that the machine has, runs or had lately.
  private var knownAddresses: Set<String> {
    let former = journalContents.map(Configuration.init(ofClusterNode:)).filter(\.describesCluster)
    return Set((configurations + former).flatMap(\.nodes).flatMap(\.addresses.texts))
  }

  fileprivate func kinship(to reference: (machine: SurveyedMachine, file: Configuration)?)
    -> Kinship
  {
    if isSeparated { return .separated }
    guard let own = configurations.first, let (other, file) = reference else { return .blank }
    guard own.isOfSameCluster(as: file) else { return .foreign }
    // A test cluster may have the names of the real one, or its private addresses, but not both.
    let hasName = own.totem.clusterName?.value == file.totem.clusterName?.value
    // After a renumbering the files share no address, but one still has that of the other machine.
    let hasAddress =
      !knownAddresses.isDisjoint(with: other.knownAddresses)
      || ([file] + other.configurations).contains { !links(in: $0).isEmpty }
      || configurations.contains { !other.links(in: $0).isEmpty }
    let key = key(for: own)?.checksum
    let hasKey = key != nil && key == other.key(for: file)?.checksum
    // Without a key file to tell them apart, such daemons join each other whatever their names are.
    let isCompatible =
      file.keyPath == nil && own.totem.crypto.key?.value == file.totem.crypto.key?.value
      && hasNameAndAddress(in: file)
    return hasName && (hasAddress || file.keyPath == nil) || hasKey || isCompatible
      ? .own : .foreign
  }
}
