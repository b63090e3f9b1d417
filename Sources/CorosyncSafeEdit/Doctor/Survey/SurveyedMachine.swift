import CorosyncConf
import FoundationEssentials

/// A machine in a ``Survey``.
struct SurveyedMachine {
  /// The relation of a machine to the surveyed cluster.
  enum Kinship {
    /// It has or runs a file of the cluster.
    case own
    /// It has no file of any cluster: none at all, a damaged one, or the example of the package.
    case blank
    /// It was taken out of its cluster.
    case separated
    /// It has or runs the file of another cluster.
    case foreign
    /// It claims a node that is another machine.
    case clone
  }

  /// The name of its node, or else its host name.
  var label: String
  var kinship = Kinship.blank

  /// True if its local copy of corosync.conf contradicts the file in `/etc/pve`, and another node
  /// shows that the file in `/etc/pve` is right.
  ///
  /// Neither that copy nor a daemon that runs it says anything about the cluster then.
  var hasStaleCopy = false

  var state: MachineState
  let facts: RepairFacts

  /// The file with which its corosync starts; nil if there is none.
  let file: Configuration?

  /// The file in `/etc/pve`; nil if there is none.
  let sharedFile: Configuration?

  /// The configuration that its corosync runs; nil if none answers.
  var running: RunningConfiguration?

  /// The reason why its `corosync -t` refuses the cluster's file; nil if none is known.
  var refusal: String?

  init(_ state: MachineState, _ facts: RepairFacts) {
    label = state.hostName
    self.state = state
    self.facts = facts
    file = state.configuration
    sharedFile = facts.proxmox?.sharedFile.map(state.configuration(of:))
    running = facts.running.map {
      RunningConfiguration(
        state.configuration(of: $0.file), isDamaged: $0.isDamaged, observed: $0.observed)
    }
  }

  /// Takes a machine of which only the state is known, as the only one of its cluster.
  init(alone state: MachineState) {
    self.init(state, RepairFacts(names: state.diagnostics.value?.names ?? [:]))
    kinship = .own
    if let file, let node = node(in: file) { label = node.label }
  }

  /// True if its corosync runs the package's example configuration, whatever the file says by now.
  var runsExample: Bool { running?.configuration.describesCluster == false }

  /// True if its corosync runs a configuration of the cluster, so that its quorum counts.
  var runsOwnCluster: Bool { kinship == .own && running != nil && !runsExample && !hasStaleCopy }

  /// True if its corosync says that it is quorate, whichever cluster's file it runs.
  var reportsQuorum: Bool { state.cluster?.isQuorate == true }

  /// True if it is quorate as a node of the surveyed cluster.
  var isQuorate: Bool { runsOwnCluster && reportsQuorum }

  /// True if services may depend on its quorum, even if that was forced with a stale copy.
  var hasQuorumToLose: Bool { hasStaleCopy ? reportsQuorum : isQuorate }

  /// The `config_version` that its corosync runs; 0 if there is none.
  var runningVersion: UInt64 { state.cluster?.version ?? 0 }

  /// The members that its corosync sees; empty if none answers.
  var memberIDs: Set<NodeID> { Set((state.cluster?.members ?? []).map { NodeID(rawValue: $0) }) }

  /// The highest `config_version` that a member of its partition runs; nil if none is known.
  var highestMemberVersion: UInt64? {
    state.cluster?.state.joined.compactMap(\.configVersion).max()
  }

  /// Nil unless the survey has measured.
  var diagnostics: MachineDiagnostics? { state.diagnostics.value }

  /// The workloads; a failure to read them is one of their `readFailures`.
  var workloads: Workloads {
    state.workloads.value ?? Workloads(readFailures: state.workloads.failure.map { [$0.message] })
  }

  /// The ids of the resources that Pacemaker runs on the machine.
  var activeResources: Set<String> {
    state.cluster.flatMap { workloads.pacemaker?.activeResources(on: $0.node) } ?? []
  }

  /// The ``activeResources`` that no other partition may run.
  var exclusiveResources: Set<String> {
    state.cluster.flatMap { workloads.pacemaker?.exclusiveResources(on: $0.node) } ?? []
  }

  /// True if its corosync runs a file, with its `config_version`.
  func runs(_ file: Configuration) -> Bool {
    runsOwnCluster && runningVersion == file.version && running?.match(file) == .exact
  }

  /// True if the votes that a file gives the quorum device were set to 0 in its running corosync.
  func hasSilencedDevice(in file: Configuration) -> Bool {
    guard running?.runTimeVotes.silencesDevice == true else { return false }
    return (QuorumSettings(file).votesOfDevice ?? 0) > 0
  }

  /// The answer of its corosync; nil unless that runs a configuration of the cluster.
  var daemon: RunningDaemon? {
    guard runsOwnCluster, let running, let id = state.nodeID else { return nil }
    return RunningDaemon(id: id, label: label, version: runningVersion, keys: running, file: file)
  }

  /// The configurations that may name the machine's cluster, the most reliable first.
  var configurations: [Configuration] {
    let files = hasStaleCopy ? [sharedFile] : [running?.configuration, file, sharedFile]
    return files.compactMap(\.self).filter(\.describesCluster)
  }

  /// The contents in its journal, newest first.
  var journalContents: [Data] { facts.changes.flatMap { [$0.new, $0.old] }.uniqued() }

  /// Returns the node that its corosync would be with a file; nil if it would find none.
  func node(in file: Configuration) -> Node? { state.facts(names: facts.names).node(in: file) }

  /// The machine as a place to run commands.
  var place: CommandPlace { CommandPlace(name: label, shell: state.shell) }

  /// Returns the links on which the machine has the address that a file gives its node.
  func links(in file: Configuration) -> Set<LinkNumber> {
    links(in: file, among: state.ipAddresses)
  }

  /// Returns those of the ``links(in:)`` whose interfaces are up and have a carrier.
  func workingLinks(in file: Configuration) -> Set<LinkNumber> {
    let unplugged = state.unplugged.compactMap { IPAddress($0) }
    return links(in: file).subtracting(links(in: file, among: unplugged))
  }

  private func links(in file: Configuration, among own: [IPAddress]) -> Set<LinkNumber> {
    guard let node = node(in: file) else { return [] }
    var links: Set<LinkNumber> = []
    for (link, text) in node.addresses {
      guard let address = address(of: text.value, in: file), !address.isLoopback else { continue }
      if own.contains(address) { links.insert(link) }
    }
    return links
  }

  /// True if the machine has both the host name and an address of a node of the file.
  func hasNameAndAddress(in file: Configuration) -> Bool {
    guard let node = node(in: file) else { return false }
    return state.hasName(of: node) && !links(in: file).isEmpty
  }

  /// Returns its key file for a configuration; nil if it has none, or if none is needed.
  func key(for file: Configuration) -> RepairFacts.Key? { file.keyPath.flatMap { facts.keys[$0] } }
}

extension MachineState {
  /// Reads a content as the machine's corosync would.
  func configuration(of bytes: Data) -> Configuration {
    Configuration(Document(ofClusterNode: Array(bytes), release: readingRelease))
  }
}

extension Configuration {
  convenience init(ofClusterNode bytes: Data) { self.init(Document(ofClusterNode: Array(bytes))) }
}
