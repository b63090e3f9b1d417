import CorosyncConf
import FoundationEssentials
import SystemPackage

/// A machine as the checks see it: with the file and the key that the plan has chosen.
///
/// The checks therefore need not compare files between machines, and give no advice that is based
/// on a wrong file.
struct MachineCheckInput {
  let state: MachineState
  let place: CommandPlace

  /// The members and votes as its corosync sees them; nil if that has not answered.
  let clusterState: ClusterState?
  let others: [SurveyedMachine]

  /// The nodes that ssh has failed to reach.
  let unreachable: [UnreachableNode]

  /// The failures of corosync-qnetd, by the names of its hosts.
  let qnetdFailures: [String: Cause]

  /// The file that the cluster should run; nil if none was chosen.
  let target: RepairTarget?

  /// What the plan does on this machine.
  let steps: RepairPlan.MachineSteps

  /// The faults of its file and key that a repair corrects only once the machine can take part.
  let postponed: [Cause]

  /// True if the plan starts a stopped corosync on this machine or another one.
  let startsAnyDaemon: Bool

  /// True if nothing can be planned until the nodes have ended a change by themselves.
  let awaitsGuards: Bool

  /// True if those guards hold a rollback, which they may do for ever.
  let isRollbackHeld: Bool

  /// True if nothing can be planned until `recover` has ended a change.
  let awaitsRecovery: Bool

  /// True if the machine is the one on which this program runs.
  let isHere: Bool

  /// The chosen file, or else the machine's own; nil if there is neither.
  let configuration: Configuration?

  /// The builds of corosync in the cluster; nil if they all make the same of that file.
  let builds: ClusterBuilds?

  /// True if the installed corosync can't use that file as the cluster does, as ``BuildCheck`` says.
  let hasBuildConflict: Bool

  /// The machine's node in this file; nil if it has none.
  let node: Node?

  /// True if the machine's file, or its key file, is not the chosen one.
  let hasOtherFile: Bool
  let hasOtherKey: Bool

  /// True if only the user, or a node without ssh, can tell which file and key are right.
  let isChoiceOpen: Bool

  /// True if its corosync runs, and has no `cluster_name` in its map.
  let runsWithoutClusterName: Bool

  /// True if its corosync runs the package's example, even if the file has been replaced since.
  let runsExample: Bool

  /// True if its local copy and its `/etc/pve` list different peers, none of which has answered.
  let hasDisputedCopy: Bool

  /// True if the votes of the quorum device were set to 0 in its running corosync.
  let hasSilencedDevice: Bool

  /// True if an earlier repair has decided not to start Pacemaker.
  let isPacemakerHeldBack: Bool

  /// The addresses of host names as the machine resolves them; nil if they are unknown.
  let names: [String: [String]]?

  /// The log file of the ``configuration`` if the machine can't write to it; otherwise nil.
  let unwritableLog: String?

  /// The files in its journal.
  let formerFiles: [Data]

  init(_ machine: SurveyedMachine, in survey: Survey, _ plan: RepairPlan, isHere: Bool) {
    state = machine.state
    others = (survey.machines + survey.partlyRead).filter { $0.label != machine.label }
    unreachable = survey.unreachable
    qnetdFailures = survey.qnetdFailures
    self.isHere = isHere
    place = machine.place
    clusterState = machine.clusterState

    // The plan leaves out a machine that could be read only in part.
    let isPlanned = survey[machine.label] != nil
    let target = isPlanned ? plan.target : nil
    self.target = target
    steps = plan[machine.label] ?? RepairPlan.MachineSteps(label: machine.label)
    postponed = plan.postponed[machine.label] ?? []
    startsAnyDaemon = plan.machines.contains { $0.daemon == .start }
    awaitsGuards = plan.awaitedChange?.cause.cure == .wait
    isRollbackHeld = survey.isRollbackHeld
    awaitsRecovery = plan.awaitedChange != nil && !awaitsGuards
    let isBlocked = plan.target == nil && !plan.obstacles.isEmpty
    isChoiceOpen = plan.question != nil || plan.incomplete != nil || isBlocked
    isPacemakerHeldBack = isPlanned && machine.isPacemakerHeldBack

    runsWithoutClusterName = machine.running.map { $0.keys.totem.clusterName == nil } ?? false
    runsExample = machine.runsExample
    let hasPeer = others.contains { $0.kinship == .own }
    hasDisputedCopy = machine.contradictsSharedFile && !hasPeer
    names = machine.names
    formerFiles = machine.journalContents

    // Files are compared with the chosen one as it was before the plan raised its `config_version`.
    let chosen = target.map { $0.original ?? $0.file }
    if let chosen, let holder = plan.keyHolder, let key = survey[holder]?.key(for: chosen) {
      hasOtherKey = machine.key(for: chosen)?.checksum != key.checksum
    } else {
      hasOtherKey = false
    }
    hasOtherFile = chosen.map { $0.document.bytes != machine.state.bytes } ?? false

    builds =
      target != nil
      ? plan.builds
      : machine.file.flatMap { ClusterBuilds(survey, file: $0, working: nil, startsCold: false) }
    hasBuildConflict = builds?.conflictAtStart(of: machine.state) != nil
    let installed = state.installedRelease ?? .newest
    let release = hasBuildConflict ? installed.with(.udpu) : installed
    configuration = hasOtherFile ? chosen : state.configuration(for: release)
    let log = configuration.flatMap { DaemonLogReader.file($0.logging.settings)?.string }
    unwritableLog = machine.facts.unwritableLogs.first { $0 == log }
    hasSilencedDevice = configuration.map(machine.hasSilencedDevice(in:)) ?? false
    let facts = state.facts(names: names)
    node = configuration.flatMap { facts.node(in: $0) ?? $0.node(machine.state.nodeID) }
  }

  /// The diagnostics of ``state``; without them, the checks that need them are skipped.
  var diagnostics: MachineDiagnostics? { state.diagnostics.value }

  /// The word before "file" in messages: "this machine's" or "its".
  var own: String { isHere ? "this machine's" : "its" }

  /// The facts about the machine, in the form that the rules need.
  var facts: RuleOptions.Machine { state.facts(names: names) }

  /// Returns the commands of a cause as the user has to type them on their machine.
  func lines(for cause: Cause) -> [ShellCommand] {
    // The commands run on this machine, unless the cause names another place.
    var machine: MachineState? = state
    if let label = cause.place { machine = others.first { $0.label == label }?.state }
    guard let machine else { return cause.commands }
    return cause.commands.map { machine.line($0) }
  }

  /// Returns the cause for a daemon that has ended; the advice is left out if a repair starts it.
  func ending(_ kind: Cause.Kind, _ message: String, advice: String? = nil) -> Cause {
    // The repair waits for the guards, and they may be waiting for this very node.
    if isRollbackHeld {
      return Cause(kind: kind, message: message, commands: [state.systemctl(.start)])
    }
    if awaitsGuards { return Cause(kind: kind, message: message, advice: Cause.waitForGuards) }
    let isStarted = steps.startsCorosync || isChoiceOpen
    guard let advice, !isStarted else { return .repairable(kind, message) }
    return Cause(kind: kind, message: message, advice: advice, cure: .byHandOr(.repair))
  }

  /// Returns the IP address for a value in the file; a host name is resolved as on that machine.
  func address(_ text: String) -> IPAddress? {
    IPAddress(text) ?? configuration?.address(of: text, names?.resolver)
  }

  /// True if the running corosync has another `config_version` than the ``configuration``.
  var hasOtherVersion: Bool {
    guard let cluster = state.cluster, let configuration else { return false }
    return cluster.version != configuration.configVersion
  }

  /// True if the machine has the chosen file, and its corosync runs no other `config_version`.
  var isUpToDate: Bool { !hasOtherFile && !hasOtherVersion }

  /// True if the machine is a member that may run services: with other nodes, or with quorum.
  var isWorkingMember: Bool {
    guard !runsExample, let cluster = state.cluster else { return false }
    return cluster.members.count > 1 || cluster.isQuorate == true
  }
}

extension SurveyedMachine {
  /// The addresses of the host names in all files, and of its own; nil if they are unknown.
  var names: [String: [String]]? {
    guard let own = diagnostics?.names else { return facts.names.isEmpty ? nil : facts.names }
    return own.merging(facts.names) { _, later in later }
  }
}

extension MachineState {
  /// Returns what is wrong with the key file at a path, after its name; nil if nothing is known to be.
  func keyFault(at path: String) -> String? {
    guard let key = keyFile else { return path == Configuration.usualKeyPath ? "is missing" : nil }
    guard key.path == path else { return nil }
    // A key file has a checksum if it could be read.
    if key.checksum != nil { return key.facts.fault }
    return key.fault.map { "can't be read: \(escaped($0))" } ?? "is missing"
  }

  /// Returns the facts about the machine, in the form that the rules need.
  ///
  /// `names` has the addresses that host names resolve to on that machine; nil if they are unknown.
  func facts(names: [String: [String]]? = nil) -> RuleOptions.Machine {
    let key = keyFile
    let resolver = names?.resolver
    return .init(hostName: hostName, addresses: ipAddresses, resolver: resolver) { path in
      guard let key, key.path == path else { return nil }
      return key.facts
    }
  }
}

extension MachineCheckInput {
  /// Returns the network of an address if the node had a link in it, and has no address there now.
  func formerNetwork(of host: IPAddress) -> IPNetwork? {
    let assigned = (diagnostics?.interfaces ?? []).flatMap(\.addresses)
    let isStillInNetwork = assigned.contains { $0.network?.contains(host) == true }
    guard let node, !isStillInNetwork else { return nil }
    // No file has the size of the old network, so it is taken to be that of a link's new one.
    let linkAddresses = node.addresses.texts.compactMap(address)
    let ofLink = assigned.first { $0.address.map(linkAddresses.contains) ?? false }
    guard let length = ofLink?.prefixLength,
      let network = IPNetwork(containing: host, prefixLength: length)
    else { return nil }
    let formerNodes = formerFiles.compactMap { state.configuration(of: $0).node(node.id?.value) }
    let formerAddresses = formerNodes.flatMap(\.addresses.texts).compactMap(address)
    return formerAddresses.contains(where: network.contains) ? network : nil
  }
}
