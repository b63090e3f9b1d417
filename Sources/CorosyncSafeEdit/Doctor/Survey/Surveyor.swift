import CorosyncConf
import CorosyncStore
import SystemPackage

/// Reads the states of the machines of a cluster, starting from this one.
///
/// ``SurveyConnector`` connects to the machines, and ``SurveyRoster`` tells which node each one is.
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

  /// The seconds for which the logs are read, unless more are asked for.
  static let usualLogAge = 3600.0

  /// The most addresses of one machine to which the routes are looked up.
  private static let addressLimit = 32

  /// The time that the daemons get to agree on their members.
  static let settleLimit = Duration.seconds(15)

  private let reach: NodeReach
  private let state: FilePath
  private let scope: Scope
  private let roster: SurveyRoster
  private let connector: SurveyConnector

  /// The results of the last measurement, which later glances repeat.
  private var answeringAddresses: Set<IPAddress> = []
  private var qnetdFailures: [String: Cause] = [:]

  /// The facts that all machines are asked for; it grows as their files become known.
  private var request = RepairFacts.Request(keyPaths: [Configuration.usualKeyPath])

  init(reach: NodeReach, state: FilePath, _ scope: Scope = Scope()) {
    self.reach = reach
    self.state = state
    self.scope = scope
    roster = SurveyRoster(scope)
    connector = SurveyConnector(filling: roster, reach: reach, state: state, scope)
  }

  /// Creates a surveyor that never prompts; with nil it reads only this machine.
  convenience init(withoutPasswords reach: NodeReach?, state: FilePath, named: String? = nil) {
    var silent = reach ?? NodeReach()
    silent.isInteractive = false
    self.init(reach: silent, state: state, Scope(asksOthers: reach != nil, named: named))
  }

  /// The reason why this machine could be read only in part; nil if there is none.
  var failureHere: Objection? { roster.contacts.first?.failure?.on("") }

  /// The label of this machine in the last survey.
  var here: String { roster.localMachine?.label ?? "" }

  /// The label of the machine or node that the user has named; nil if none was named.
  var named: String? {
    guard let name = scope.named else { return nil }
    for file in roster.files {
      if let node = file.node(nameOrID: name) { return node.label }
    }
    let contact = roster.contacts.first { $0.isKnown(as: name) }
    return contact?.machine?.label ?? name
  }

  /// The connection to a machine of the last survey.
  ///
  /// A lost one is not opened again, because another machine could answer the second time.
  subscript(label: String) -> ReachedMachine? {
    roster.contacts.first { $0.machine?.label == label }?.connection
  }

  /// Measures the network and reads the logs, which takes seconds, and returns the ``settled()``
  /// state with these diagnostics.
  func survey(logAge: Double = usualLogAge) throws(Objection) -> Survey {
    let first = try measure(logAge: logAge)
    if first.isSettled { return first }
    // The members were changing during the measurement, so it is repeated once they agree.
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
    if roster.contacts.isEmpty { try connectToKnownNodes() }
    connector.finishPendingLogins()
    // What is read can name more machines, key files and host names.
    while true {
      try read()
      if connector.connectToMoreMachines() { continue }
      let needsMoreFacts = extendRequest()
      if !needsMoreFacts { break }
    }
    return lastReading
  }

  private var lastReading: Survey {
    let sorted = roster.contacts.sorted { first, second in
      (first.machine?.label ?? "") < (second.machine?.label ?? "")
    }
    let machines = sorted.filter { $0.failure == nil }.compactMap(\.machine)
    let found = Set(machines.map(\.label))
    let unreachable = roster.failures.values.filter { !found.contains($0.label) }
    return Survey(
      machines: machines, unreachable: unreachable.sorted { $0.label < $1.label },
      partlyRead: sorted.filter { $0.failure != nil }.compactMap(\.machine),
      answeringAddresses: answeringAddresses, qnetdFailures: qnetdFailures)
  }

  /// Returns the state at this moment, with new diagnostics.
  ///
  /// All machines measure at the same time, so that they see the same moment of the network.
  func measure(logAge: Double = usualLogAge) throws(Objection) -> Survey {
    if roster.contacts.isEmpty { try connectToKnownNodes(awaitingAll: false) }
    var survey: Survey
    // A glance can find more machines, and all of them measure again then.
    repeat {
      examineAll(logAge: logAge)
      survey = try glance()
    } while roster.contacts.contains { $0.examined == .notAsked }

    answeringAddresses = answering(addressesOfMissingNodes(in: survey))
    survey.answeringAddresses = answeringAddresses
    if scope.asksOthers { qnetdFailures = reach.qnetdFailures(seenBy: survey.machines) }
    survey.qnetdFailures = qnetdFailures
    return survey
  }

  private func examineAll(logAge: Double) {
    var measurement = Read()
    measurement.logAge = logAge
    for (index, state) in roster.contacts.map(\.connection).states(measurement).enumerated() {
      roster.contacts[index].examined = Fetched(state)
    }
  }

  /// Returns the addresses of the nodes that were not found, and that are no members.
  private func addressesOfMissingNodes(in survey: Survey) -> [IPAddress] {
    let names = roster.localMachine?.facts.names ?? [:]
    let missing = roster.files.flatMap(survey.absentNodes).filter { !survey.isMember($0) }
    return missing.flatMap(\.addresses.texts).compactMap(names.address).uniqued()
  }

  /// Returns the addresses that answer.
  ///
  /// An address that has ignored the last measurement's pings is not probed again. It counts only
  /// if it has answered ARP.
  private func answering(_ addresses: [IPAddress]) -> Set<IPAddress> {
    var toProbe = addresses
    var answeringARP: Set<IPAddress> = []
    let paths = roster.localMachine?.diagnostics?.watch?.paths ?? []
    for path in paths where path.isSilent {
      guard let address = path.remote, addresses.contains(address) else { continue }
      toProbe.removeAll { $0 == address }
      if path.answersARP { answeringARP.insert(address) }
    }
    return answeringARP.union(reach.machine.answering(toProbe))
  }

  // MARK: Reading

  /// Connects to this machine, and to the nodes that it and their files name.
  ///
  /// Unless `awaitingAll` is true, logins on machines that seem to be down are left pending.
  private func connectToKnownNodes(awaitingAll: Bool = true) throws(Objection) {
    try readThisMachine()
    roster.identify()
    reach.logins.recall(roster.localMachine?.facts.logins)
    while connector.connectToMoreMachines(awaitingAll: awaitingAll) {
      // The report that comes with a connection is enough to tell who has answered.
      for (index, contact) in roster.contacts.enumerated() where contact.machine == nil {
        roster.contacts[index].machine = SurveyedMachine(contact.connection.report, RepairFacts())
      }
      roster.identify()
    }
    extendRequest()
  }

  /// Makes this machine the first contact, and reads enough of it to find the other nodes.
  private func readThisMachine() throws(Objection) {
    // The nodeid is not known yet. Any will do, if the destination has the one given as `from`.
    let id = NodeID(rawValue: 0)
    let destination = MachineToReach(label: "this machine", id: id, targets: [])
    let (machines, missing) = reach.machines(at: [destination], from: id, state: state)
    if let failure = missing.first { throw Objection(message: escaped(failure.reason)) }
    roster.contacts = machines.map { SurveyContact(connection: $0) }
    request.hostNames.formUnion(machines[0].report.configuration?.hostNames ?? [])
    // If the host names don't resolve at once, the other nodes are looked for at the addresses that
    // corosync uses.
    var preliminary = request
    preliminary.isPreliminary = true
    let facts = machines.read(\.repairFacts, by: Read(repairFacts: preliminary))
    // A failure shows again when the machine is read in full.
    roster.contacts[0].machine = SurveyedMachine(
      machines[0].report, (try? facts[0].get()) ?? RepairFacts())
  }

  /// Reads all contacts; throws if nothing can be read on this machine.
  private func read() throws(Objection) {
    let connections = roster.contacts.map(\.connection)
    var everything = Read(services: SystemService.stack, with: [.workloads, .dependents])
    everything.repairFacts = request
    let states = connections.ask(everything)
    let formerLabels = roster.contacts.map { $0.machine?.label ?? $0.connection.label }
    for index in roster.contacts.indices {
      do throws(Objection) {
        try roster.contacts[index].update(with: states[index].get())
      } catch {
        let partialState = roster.contacts[index].partialState
        let isThisMachine = index == 0
        if isThisMachine, partialState == nil { throw error.on("") }
        roster.contacts[index].machine = partialState.map { SurveyedMachine($0, RepairFacts()) }
        roster.contacts[index].failure = error
      }
    }
    roster.identify()
    for (contact, formerLabel) in zip(roster.contacts, formerLabels) {
      guard let failure = contact.failure else { continue }
      let label = contact.machine?.label ?? formerLabel
      roster.failures[label] = UnreachableNode(
        label: label, reason: failure.message, advice: nil, isReached: true)
    }
  }

  /// Adds the key files, log files, host names and addresses of the cluster; returns true if some are new.
  @discardableResult
  private func extendRequest() -> Bool {
    let before = request
    let files = roster.files
    for file in files {
      if let path = file.keyPath { request.keyPaths.insert(path) }
      if let log = DaemonLogReader.file(file.logging.settings) {
        request.logPaths.insert(log.string)
      }
      request.hostNames.formUnion(
        file.nodes.flatMap(\.addresses.texts).filter { IPAddress($0) == nil })
    }
    request.nodelists.formUnion(files.map(\.nodeIdentifiers))
    request.routeTargets = (request.routeTargets ?? []).union(routeTargets)
    return request != before
  }

  /// The addresses that nodes have in the files, and those to which machines may have moved.
  private var routeTargets: [String] {
    let machines = roster.machines
    let names = machines.first?.facts.names ?? [:]
    let written = roster.files.flatMap(\.nodes).flatMap(\.addresses.texts)
    var addresses = written.compactMap(names.address)
    for machine in machines {
      let routable = machine.state.ipAddresses.filter { !$0.isLoopback && !$0.isLinkLocal }
      addresses += routable.prefix(Self.addressLimit)
    }
    return addresses.map(\.description)
  }
}
