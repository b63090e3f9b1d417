import CorosyncConf
import CorosyncStore
import SystemPackage

/// The checks before the node of a ``SeparateNodeJob`` gets quorum of its own.
struct SeparationPreflight {
  private let context: JobContext

  init(_ context: JobContext) { self.context = context }

  /// The name that Proxmox VE has for the machine on which this program runs.
  var ownName: String { String(context.runner.machine.identity.host.prefix { $0 != "." }) }

  /// Returns this machine's file: the shared one, or else its local copy; nil if it has neither.
  func ownFile() throws(StepFailure) -> Configuration? {
    let files = context.runner.state.fileSystem
    for path in [Pmxcfs().sharedFile, Pmxcfs().nodeCopy] {
      do {
        guard let bytes = try files.contentIfPresent(of: path) else { continue }
        return Configuration(Document(ofClusterNode: bytes))
      } catch {
        throw StepFailure("\(error)", referral: .cause)
      }
    }
    return nil
  }

  /// Returns the name that this machine has in its file, if the host name has changed since.
  func formerName(in file: Configuration) -> String? {
    let directory = Pmxcfs().root.appending("nodes/\(ownName)")
    let host = RenamedHost(
      ownName, in: file, addresses: context.runner.machine.addresses,
      lacksDirectory: context.runner.state.fileSystem.isMissing(directory)
    ) { context.runner.machine.resolver?.addresses(of: $0) }
    return host?.node.label
  }

  /// Returns the current facts of the node that leaves.
  func facts() throws(StepFailure) -> SeparationFacts {
    let answers = try context.read(
      \.separationFacts, by: Read(.separationFacts), on: context.outsiders)
    guard let machine = context.outsiders.first, let facts = answers.first else {
      throw StepFailure("the job has no node")
    }
    guard facts.pmxcfs != nil else {
      throw StepFailure("it has no pmxcfs database", on: machine.name)
    }
    return facts
  }

  /// Returns the objections of what the node shares with the `others`.
  func objectionsOfNode(leaving others: [String]) throws(StepFailure) -> [Objection] {
    let name = context.outsiders.first?.name ?? ""
    // /etc/pve is writable on a member of a quorate cluster, and on the last node.
    let isRunByMember = !context.members.isEmpty
    let isLastNode = others.isEmpty
    let isWritable = isRunByMember || isLastNode
    return try facts().objections(leaving: others, isWritable: isWritable).map { $0.on(name) }
  }

  func checkNode(leaving others: [String]) throws(StepFailure) {
    try context.refuse(objectionsOfNode(leaving: others))
  }

  /// Throws `objections`, along with one for each node that may still count this machine.
  ///
  /// Objections that the user has overridden are left out; if none remains, nothing is thrown.
  func checkFormerPeers(besides objections: [Objection] = []) throws(StepFailure) {
    guard let file = try ownFile() else { return try context.refuse(objections) }
    let name = ownName
    let ownLabel = formerName(in: file) ?? name
    let peers = file.nodes.filter { $0.label != ownLabel }
    try refuseMembership(with: peers)
    let reach = context.runner.reach
    let destinations = peers.map { reach.destination(of: $0).elsewhere }
    let answers = Array(zip(peers, reach.reports(of: destinations)))
    // If a quorate partition has removed this node, the other nodes don't matter: they can't
    // change the file.
    let isRemoved = answers.contains { _, answer in
      guard case .success(let state) = answer else { return false }
      return state.hasRemoved(name, whoseFileIs: file)
    }
    if isRemoved { return try context.refuse(objections) }
    let removal = RemovalAdvice(for: name, in: file, answers: answers)
    let ofPeers = answers.compactMap { peer, answer in objection(of: peer, answer, file, removal) }
    try context.refuse(objections + ofPeers)
  }

  /// Throws if this machine is a member along with other nodes, which have to remove it.
  private func refuseMembership(with peers: [Node]) throws(StepFailure) {
    let report = context.runner.machine.report()
    if report.isRunning, report.cluster == nil {
      throw StepFailure(
        "corosync does not respond, so it may still be a member",
        referral: .cause)
    }
    let members = report.cluster?.members ?? []
    guard let peer = peers.first(where: { members.contains($0.id?.value.rawValue ?? 0) }) else {
      return
    }
    let separation = Cause.separation(of: ownName)
    throw StepFailure(
      "\(escaped(ownName)) is this node, and is still a member along with \(escaped(peer.label))",
      advice: report.cluster?.isQuorate == true
        ? context.place(asking: peer).advice(toRun: separation)
        : "get quorum back and run this on another node, or stop corosync here first")
  }

  /// Returns nil if a node is known not to count this machine.
  private func objection(
    of peer: Node, _ answer: Result<MachineState, UnreachableNode>, _ file: Configuration,
    _ removalAdvice: RemovalAdvice
  ) -> Objection? {
    let name = ownName
    let removal: ShellCommand = "corosync-edit node remove \(name)"
    let message: String
    var advice =
      "make sure that it is gone for good, or remove \(escaped(name)) there first: "
      + "\(command: removal)"
    switch answer {
    case .failure(let failure): message = "it may still count \(escaped(name)); \(failure.failure)"
    case .success(let state) where state.fileFault != nil || !state.hasName(of: peer):
      message = "it may still count \(escaped(name)); its corosync.conf can't be read"
    case .success(let state):
      guard let other = state.configuration, other.node(nameOrID: name) != nil,
        other.isOfSameCluster(as: file)
      else { return nil }
      message = "it still has \(escaped(name)) in its nodelist"
      advice = removalAdvice.text(preferring: peer.label)
    }
    var objection = Objection(forcedBy: SeparationCheck.stillCounted, message, advice: advice)
    objection.risk = "both sides can be quorate, and its HA manager may start this node's guests"
    return objection.on(peer.label)
  }
}
