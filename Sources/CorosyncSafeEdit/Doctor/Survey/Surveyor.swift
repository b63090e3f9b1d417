import CorosyncConf
import CorosyncStore
import SystemPackage

/// Finds the machines of a cluster, starting from this one, and reads their states.
///
/// A machine is known by its name and its addresses. Its nodeid proves nothing: the example of the
/// package runs as node 1 on any machine.
final class Surveyor {
  /// The machines that are looked for, besides the nodes in the files.
  struct Scope {
    /// False to read only this machine.
    var asksOthers = true

    /// The name, nodeid or address of a node that the user has given; nil for none.
    var named: String?

    /// True if the cluster of that node is meant, even if this machine knows another one.
    var followsNamed = false

    /// A file with addresses that no machine's file has yet; nil if there is none.
    var proposal: Configuration?
  }

  /// A machine that has answered.
  private struct Contact {
    let connection: ReachedMachine

    /// The names that have led to it.
    var names: [String] = []
    var machine: SurveyedMachine?

    /// Its answer to the last measurement.
    var examined = Fetched<MachineState>.notAsked

    /// The reason why it could be read only in part, or not at all.
    var failure: Objection?

    func isKnown(as name: String) -> Bool {
      names.contains(name) || connection.report.hostName == name
    }

    func isSameMachine(as report: MachineState) -> Bool {
      connection.report.hostName == report.hostName
        && connection.report.addresses == report.addresses
    }

    /// What is known of the machine if it can't be read in full; nil once the connection is lost.
    var partialState: MachineState? {
      guard connection.isAlive else { return nil }
      return examined.value ?? connection.report
    }
  }

  /// The seconds for which the logs are read, unless more are asked for.
  static let usualLogAge = 3600.0

  private static let parts = MachineState.Request(
    services: SystemService.stack, extras: [.workloads, .dependents])

  /// The most addresses of one machine to which the routes are looked up.
  private static let addressLimit = 32

  /// The time that the daemons get to agree on their members.
  static let settleLimit = Duration.seconds(15)

  private let reach: NodeReach
  private let state: FilePath
  private let scope: Scope

  private var contacts: [Contact] = []
  private var tried: [String: Set<SSHTarget>] = [:]
  private var failures: [String: UnreachableNode] = [:]
  private var answeringAddresses: Set<IPAddress> = []
  private var qnetdFailures: [String: Cause] = [:]
  private var request = RepairFacts.Request(keyPaths: [Configuration.usualKeyPath])

  /// The logins on machines that seem to be down, which time out while the others measure.
  private var pendingLogins: [NodeReach.PendingLogin] = []

  init(reach: NodeReach, state: FilePath, _ scope: Scope = Scope()) {
    self.reach = reach
    self.state = state
    self.scope = scope
  }

  /// Creates a surveyor that never prompts; with nil it reads only this machine.
  convenience init(withoutPasswords reach: NodeReach?, state: FilePath, named: String? = nil) {
    var silent = reach ?? NodeReach()
    silent.isInteractive = false
    self.init(reach: silent, state: state, Scope(asksOthers: reach != nil, named: named))
  }

  /// The reason why this machine could be read only in part; nil if there is none.
  var failureHere: Objection? { contacts.first?.failure?.on("") }

  /// The label of this machine in the last survey.
  var here: String { contacts.first?.machine?.label ?? "" }

  /// The label of the machine or node that the user has named; nil if none was named.
  var named: String? {
    guard let name = scope.named else { return nil }
    if let node = files.lazy.compactMap({ $0.node(nameOrID: name) }).first { return node.label }
    let contact = contacts.first { $0.isKnown(as: name) }
    return contact?.machine?.label ?? name
  }

  /// The connection to a machine of the last survey.
  ///
  /// A lost one is not opened again, because another machine could answer the second time.
  subscript(label: String) -> ReachedMachine? {
    contacts.first { $0.machine?.label == label }?.connection
  }

  /// Measures the network and reads the logs, which takes seconds, and returns the ``settled()``
  /// state with these diagnostics.
  func survey(logAge: Double = usualLogAge) throws(Objection) -> Survey {
    let first = try measure(logAge: logAge)
    if first.isSettled { return first }
    let later = try settled()
    return later.isSettled ? try measure(logAge: logAge) : later
  }

  /// Returns the state once the daemons agree on their members, with the last diagnostics.
  func settled() throws(Objection) -> Survey {
    let clock = reach.machine.clock
    let settled = try clock.poll(every: .milliseconds(500), within: Self.settleLimit) {
      () throws(Objection) -> Survey? in
      let survey = try glance()
      return survey.isSettled ? survey : nil
    }
    if let settled { return settled }
    return try glance()
  }

  /// Returns the state at this moment, with the last diagnostics; throws if nothing can be read on
  /// this machine.
  func glance() throws(Objection) -> Survey {
    if contacts.isEmpty { try connectToKnownNodes() }
    finish(exchange(&pendingLogins, with: []))
    // What is read can name more machines, key files and host names.
    while true {
      try read()
      if connectToMoreMachines() { continue }
      let needsMoreFacts = extendRequest()
      if !needsMoreFacts { break }
    }
    return lastReading
  }

  private var lastReading: Survey {
    let sorted = contacts.sorted { $0.machine?.label ?? "" < $1.machine?.label ?? "" }
    let machines = sorted.filter { $0.failure == nil }.compactMap(\.machine)
    let found = Set(machines.map(\.label))
    let unreachable = failures.values.filter { !found.contains($0.label) }
    return Survey(
      machines: machines, unreachable: unreachable.sorted { $0.label < $1.label },
      partlyRead: sorted.filter { $0.failure != nil }.compactMap(\.machine),
      answeringAddresses: answeringAddresses, qnetdFailures: qnetdFailures)
  }

  /// Returns the state at this moment, with new diagnostics.
  ///
  /// All machines measure at the same time, so that they see the same moment of the network.
  func measure(logAge: Double = usualLogAge) throws(Objection) -> Survey {
    if contacts.isEmpty { try connectToKnownNodes(awaitingAll: false) }
    var survey: Survey
    repeat {
      let answers = contacts.map(\.connection)
        .values(DoctorMachineState.self, of: .examine(logAge: logAge), in: nil)
      for (index, answer) in answers.enumerated() {
        contacts[index].examined = Fetched(answer.map(\.state))
      }
      survey = try glance()
    } while contacts.contains { $0.examined == .notAsked }

    let names = contacts.first?.machine?.facts.names ?? [:]
    let missing = files.flatMap(survey.absentNodes).filter { !survey.isMember($0) }
    answeringAddresses = answering(
      missing.flatMap(\.addresses.texts).compactMap(names.address).uniqued())
    survey.answeringAddresses = answeringAddresses
    if scope.asksOthers { qnetdFailures = reach.qnetdFailures(seenBy: survey.machines) }
    survey.qnetdFailures = qnetdFailures
    return survey
  }

  /// Returns the addresses that answer; probes only those that the last measurement has left open.
  private func answering(_ addresses: [IPAddress]) -> Set<IPAddress> {
    var unknown = addresses
    var answeringARP: Set<IPAddress> = []
    for path in contacts.first?.machine?.diagnostics?.watch?.paths ?? [] where path.isSilent {
      guard let address = path.remote, addresses.contains(address) else { continue }
      unknown.removeAll { $0 == address }
      if path.answersARP { answeringARP.insert(address) }
    }
    return answeringARP.union(reach.machine.answering(unknown))
  }

  // MARK: Reading

  /// Connects to this machine, and to the nodes that it and their files name.
  private func connectToKnownNodes(awaitingAll: Bool = true) throws(Objection) {
    let id = NodeID(rawValue: 0)
    let destination = MachineToReach(label: "this machine", id: id, targets: [])
    let (machines, missing) = reach.machines(at: [destination], from: id, state: state)
    if let failure = missing.first { throw Objection(message: escaped(failure.reason)) }
    contacts = machines.map { Contact(connection: $0) }
    // If these don't resolve at once, the other nodes are looked for at the addresses in use.
    request.hostNames.formUnion(machines[0].report.configuration?.hostNames ?? [])
    var first = request
    first.isPreliminary = true
    let facts = machines.values(RepairFacts.self, of: .repair(.readFacts(first)), in: nil)
    // A failure shows again when the machine is read in full.
    contacts[0].machine = SurveyedMachine(
      machines[0].report, (try? facts[0].get()) ?? RepairFacts())
    identify()
    reach.logins.recall(contacts[0].machine?.facts.logins)
    while connectToMoreMachines(awaitingAll: awaitingAll) {
      for index in contacts.indices where contacts[index].machine == nil {
        contacts[index].machine = SurveyedMachine(contacts[index].connection.report, RepairFacts())
      }
      identify()
    }
    extendRequest()
  }

  private func read() throws(Objection) {
    let connections = contacts.map(\.connection)
    let states = connections.states(Self.parts)
    let facts = connections.values(RepairFacts.self, of: .repair(.readFacts(request)), in: nil)
    let formerLabels = contacts.map { $0.machine?.label ?? $0.connection.label }
    for index in contacts.indices {
      let examined = contacts[index].examined
      do throws(Objection) {
        var state = try states[index].get()
        if let failure = examined.failure { throw failure }
        state.diagnostics = examined.value?.diagnostics ?? .notAsked
        contacts[index].machine = SurveyedMachine(state, try facts[index].get())
        contacts[index].failure = nil
      } catch {
        let part = contacts[index].partialState
        if index == 0, part == nil { throw error.on("") }
        contacts[index].machine = part.map { SurveyedMachine($0, RepairFacts()) }
        contacts[index].failure = error
      }
    }
    identify()
    for (contact, formerLabel) in zip(contacts, formerLabels) {
      guard let failure = contact.failure else { continue }
      let label = contact.machine?.label ?? formerLabel
      failures[label] = UnreachableNode(
        label: label, reason: failure.message, advice: nil, isReached: true)
    }
  }

  /// Adds the key files, host names and addresses of the cluster; returns true if some are new.
  @discardableResult
  private func extendRequest() -> Bool {
    let before = request
    for file in files {
      if let path = file.keyPath { request.keyPaths.insert(path) }
      request.hostNames.formUnion(
        file.nodes.flatMap(\.addresses.texts).filter { IPAddress($0) == nil })
    }
    request.nodelists = (request.nodelists ?? []).union(files.map(\.nodeIdentifiers))
    request.routeTargets = (request.routeTargets ?? []).union(routeTargets)
    return request != before
  }

  /// The addresses that nodes have in the files, and those to which machines may have moved.
  private var routeTargets: [String] {
    let machines = contacts.compactMap(\.machine)
    let written = files.flatMap(\.nodes).flatMap(\.addresses.texts)
    let listed = written.compactMap((machines.first?.facts.names ?? [:]).address)
    let present = machines.flatMap { machine in
      machine.state.ipAddresses.filter { !$0.isLoopback && !$0.isLinkLocal }.prefix(
        Self.addressLimit)
    }
    return (listed + present).map(\.description)
  }

  // MARK: Who is who

  private func isKnownNode(_ name: String) -> Bool {
    files.contains { $0.node(nameOrID: name) != nil }
  }

  /// The machine and configuration that say which cluster is surveyed; nil if no machine knows one.
  private var reference: (machine: SurveyedMachine, file: Configuration)? {
    let named = contacts.filter { scope.followsNamed && $0.connection.label == scope.named }
    for machine in (named + contacts).compactMap(\.machine) where !machine.isSeparated {
      if let file = machine.configurations.first { return (machine, file) }
      let former = machine.journalContents.lazy.map(Configuration.init(ofClusterNode:))
      if let file = former.first(where: \.describesCluster) { return (machine, file) }
    }
    return nil
  }

  /// The files that name the nodes of the cluster, the most reliable first.
  private var files: [Configuration] {
    let own = contacts.compactMap(\.machine).filter { $0.kinship == .own }.flatMap(\.configurations)
    guard let reference = reference?.file else { return [] }
    let all =
      [scope.proposal, reference].compactMap(\.self) + own.filter(reference.isOfSameCluster)
    return all.uniqued(on: \.document.bytes)
  }

  /// Gives each machine its kinship, and a label that no other one has.
  private func identify() {
    markStaleCopies()
    let reference = reference
    for index in contacts.indices {
      guard let machine = contacts[index].machine else { continue }
      contacts[index].machine?.kinship = machine.kinship(to: reference)
    }
    nameRecoveredNodes()
    let labels = labelByClaims()
    labelUnrecognizedNodes(besides: labels)
  }

  private func markStaleCopies() {
    for index in contacts.indices {
      guard let machine = contacts[index].machine, machine.contradictsSharedFile else { continue }
      let others = contacts.indices.filter { $0 != index }.compactMap { contacts[$0].machine }
      contacts[index].machine?.hasStaleCopy = machine.isCopyStale(accordingTo: others)
    }
  }

  /// Gives each node's label to the machine with the best claim to it; returns the labels in use.
  private func labelByClaims() -> Set<String> {
    let files = files
    let claims = contacts.map { $0.machine?.claim(in: files) ?? .hostName }
    var labels: Set<String> = []
    for index in contacts.indices.sorted(by: { claims[$0] > claims[$1] }) {
      guard var machine = contacts[index].machine else { continue }
      machine.label = files.lazy.compactMap(machine.node).first?.label ?? machine.state.hostName
      let others = contacts.indices.filter { $0 != index }.compactMap { contacts[$0].machine }
      // Without the label, the real node is looked for at its addresses.
      let isImpostor = machine.impersonatesMember(of: files, seenBy: others)
      if isImpostor || !labels.insert(machine.label).inserted {
        machine.label += " (\(contacts[index].connection.target?.host ?? "here"))"
        machine.kinship = .clone
      }
      contacts[index].machine = machine
    }
    return labels
  }

  /// Gives a node that has lost its host name and its addresses the name that has led to it.
  private func labelUnrecognizedNodes(besides taken: Set<String>) {
    var labels = taken
    for (index, contact) in contacts.enumerated() {
      guard let machine = contact.machine, machine.kinship == .own, !isKnownNode(machine.label)
      else { continue }
      let unused = contact.names.filter { !labels.contains($0) }
      guard let name = unused.first(where: isKnownNode) else { continue }
      labels.insert(name)
      contacts[index].machine?.label = name
    }
  }

  /// Names the nodes that a refused reload has deleted from a map, so that no node has two labels.
  private func nameRecoveredNodes() {
    let daemons = contacts.compactMap { $0.machine?.daemon }
    guard daemons.contains(where: \.keys.isDamaged) else { return }
    let names = daemons.nodeNames
    for index in contacts.indices where contacts[index].machine?.daemon != nil {
      let file = contacts[index].machine?.file
      contacts[index].machine?.running?.recoverKeys(names: names, refused: file)
    }
  }

  // MARK: Finding machines

  /// Tries the untried addresses of nodes that were not found; returns false if there are none.
  ///
  /// Unless `awaitingAll` is true, this may leave ``pendingLogins``.
  private func connectToMoreMachines(awaitingAll: Bool = true) -> Bool {
    guard scope.asksOthers else { return false }
    let found = Set(contacts.compactMap(\.machine?.label))
    var destinations: [MachineToReach] = []
    for machine in wanted where !found.contains(machine.label) {
      let targets = untriedTargets(of: machine)
      if targets.isEmpty { continue }
      destinations.append(
        MachineToReach(
          label: machine.label, id: machine.id, targets: targets, options: machine.options))
    }
    if destinations.isEmpty { return false }
    if awaitingAll || reach.isInteractive {
      connect(to: destinations)
    } else {
      connectToLivingMachines(among: destinations)
    }
    return true
  }

  private func untriedTargets(of machine: MachineToReach) -> [SSHTarget] {
    let pending = pendingLogins.map(\.destination).filter { $0.label == machine.label }
    let begun = tried[machine.label, default: []].union(pending.flatMap(\.targets))
    return machine.targets.filter { !begun.contains($0) }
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
    let members = Set(contacts.compactMap(\.machine).flatMap(\.memberIDs))
    func isOffline(_ machine: MachineToReach) -> Bool { machine.id.map(members.contains) != true }
    for start in stride(from: 0, to: destinations.count, by: NodeReach.atOnce) {
      let part = destinations.dropFirst(start).prefix(NodeReach.atOnce)
      let logins = part.map { reach.beginLogin(on: $0.asked(as: .machine)) }
      let offline = part.filter(isOffline)
      var down: Set<String> = []
      for case (let machine, true) in zip(offline, reach.machine.seemDown(offline.map(\.targets))) {
        down.insert(machine.label)
      }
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
      failures[label] = failure.following(failures[label])
    case .success(let connection):
      let used = connection.target.map { [$0] } ?? destination.targets
      tried[label, default: []].formUnion(used)
      let report = connection.report
      // This counts only if the machine turns out not to be the node.
      failures[label] = UnreachableNode(
        label: label, reason: "its address leads to \(report.hostName)", advice: nil,
        isOtherMachine: true)
      if let position = contacts.firstIndex(where: { $0.isSameMachine(as: report) }) {
        contacts[position].names.append(label)
      } else {
        contacts.append(Contact(connection: connection, names: [label]))
      }
      if !isKnownNode(label) { failures[label] = nil }
    }
  }

  /// The nodes of the cluster with all addresses that any file has, and the machines that the user
  /// has named.
  private var wanted: [MachineToReach] {
    var nodes = files.flatMap(\.nodes)
    // Only a peer can tell which of this machine's two files is right.
    if let own = contacts.first?.machine, own.contradictsSharedFile {
      nodes += own.sharedFile?.nodes ?? []
    }
    let known = Survey(
      machines: contacts.compactMap(\.machine).filter { $0.kinship == .own }, unreachable: [])
    let locations = files.filter(\.hasHostNames).flatMap { known.locations(in: $0) }
    let listed = nodes.uniqued(on: \.label).map { node in
      let written = nodes.filter { $0.label == node.label }.flatMap(\.addresses.texts)
      return reach.destination(
        label: node.label, id: node.id?.value, name: node.name?.value,
        addresses: written + addressesKnownElsewhere(of: node, in: locations))
    }
    var names = [scope.named].compactMap(\.self)
    if nodes.isEmpty {
      names += reach.targets.keys.sorted()
      names += contacts.first?.machine.map { Self.hostsMentioned(in: $0.state.bytes) } ?? []
    }
    let unlisted = names.uniqued().filter { !isKnownNode($0) }.map { name in
      reach.destination(label: name, id: nil, name: name, addresses: [])
    }
    return listed + unlisted
  }

  /// Returns the addresses that a node's host names have for daemons and on other machines, but not
  /// on this one.
  private func addressesKnownElsewhere(of node: Node, in locations: [NodeLocation]) -> [String] {
    locations.filter { $0.isName && $0.node == node.id?.value }.flatMap { name -> [String] in
      guard let own = contacts.first?.machine?.facts.names[name.written] else { return [] }
      return name.addresses.map(\.description).filter { !own.contains($0) }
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
