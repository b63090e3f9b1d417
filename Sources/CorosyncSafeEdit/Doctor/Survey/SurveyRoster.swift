import CorosyncConf

/// The machines that a ``Surveyor`` has reached so far, and which node each of them is.
///
/// A machine is known by its name and its addresses. Its nodeid proves nothing: the example
/// configuration of corosync's package runs as node 1 on any machine.
final class SurveyRoster {
  /// The machines that have answered, this one first.
  var contacts: [SurveyContact] = []

  /// The last failure to reach or read each node, by its label; it may have been found since.
  var failures: [String: UnreachableNode] = [:]

  private let scope: Surveyor.Scope

  init(_ scope: Surveyor.Scope) { self.scope = scope }

  /// The contacts that have been read.
  var machines: [SurveyedMachine] { contacts.compactMap(\.machine) }

  /// The machine on which this program runs; nil until it has been read.
  var localMachine: SurveyedMachine? { contacts.first?.machine }

  private func machines(besides index: Int) -> [SurveyedMachine] {
    contacts.indices.filter { $0 != index }.compactMap { contacts[$0].machine }
  }

  // MARK: The cluster

  func isKnownNode(_ name: String) -> Bool {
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
  var files: [Configuration] {
    guard let reference = reference?.file else { return [] }
    let own = machines.filter { $0.kinship == .own }.flatMap(\.configurations)
    let all =
      [scope.proposal, reference].compactMap(\.self) + own.filter(reference.isOfSameCluster)
    return all.uniqued(on: \.document.bytes)
  }

  // MARK: Who is who

  /// Gives each machine its kinship, and a label that no other one has.
  func identify() {
    markStaleCopies()
    let reference = reference
    for index in contacts.indices {
      guard let machine = contacts[index].machine else { continue }
      contacts[index].machine?.kinship = machine.kinship(to: reference)
    }
    recoverDamagedMaps()
    let labels = labelByClaims()
    labelUnrecognizedNodes(besides: labels)
  }

  private func markStaleCopies() {
    for index in contacts.indices {
      guard let machine = contacts[index].machine, machine.contradictsSharedFile else { continue }
      let isStale = machine.isCopyStale(accordingTo: machines(besides: index))
      contacts[index].machine?.hasStaleCopy = isStale
    }
  }

  /// Gives each node's label to the machine with the best claim to it; returns the labels in use.
  private func labelByClaims() -> Set<String> {
    let files = files
    let claims = contacts.map { $0.machine?.claim(in: files) ?? .hostName }
    var labels: Set<String> = []
    let strongestFirst = contacts.indices.sorted { claims[$0] > claims[$1] }
    for index in strongestFirst {
      guard var machine = contacts[index].machine else { continue }
      let node = files.lazy.compactMap(machine.node(in:)).first
      machine.label = node?.label ?? machine.state.hostName
      let isImpostor = machine.impersonatesMember(of: files, seenBy: machines(besides: index))
      if isImpostor || labels.contains(machine.label) {
        // A clone does not get the label, so that the real node is looked for at its addresses.
        machine.label += " (\(contacts[index].connection.target?.host ?? "here"))"
        machine.kinship = .clone
      } else {
        labels.insert(machine.label)
      }
      contacts[index].machine = machine
    }
    return labels
  }

  /// Labels a node that has lost its host name and its addresses with the name under which ssh
  /// has reached it.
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

  /// Restores the keys that a refused reload has deleted from the maps of daemons.
  ///
  /// The names of nodes are taken from all daemons, so that a node has the same label in each map.
  private func recoverDamagedMaps() {
    let daemons = contacts.compactMap { $0.machine?.daemon }
    guard daemons.contains(where: \.keys.isDamaged) else { return }
    let names = daemons.nodeNames
    for index in contacts.indices where contacts[index].machine?.daemon != nil {
      let file = contacts[index].machine?.file
      contacts[index].machine?.running?.recoverKeys(names: names, refused: file)
    }
  }
}
