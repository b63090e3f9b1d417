import CorosyncConf
import FoundationEssentials

/// The machines of a cluster that ssh reaches, whether they are members or not.
///
/// It does not say from which of them it was made, so all nodes make the same plan from it.
struct Survey {
  /// The machines that have answered, sorted by their labels.
  var machines: [SurveyedMachine]

  /// The nodes whose machines were not found.
  var unreachable: [UnreachableNode]

  subscript(label: String) -> SurveyedMachine? { machines.first { $0.label == label } }

  /// The machines that neither have left the cluster nor belong to another one.
  var possibleNodes: [SurveyedMachine] { machines.filter { [.own, .blank].contains($0.kinship) } }

  /// False while the daemons disagree about their members, as they do for seconds after a failure.
  var isSettled: Bool {
    let own = machines.filter { $0.kinship == .own }
    return own.allSatisfy { machine in
      guard machine.runsOwnCluster, let cluster = machine.state.cluster else { return true }
      return cluster.members.allSatisfy { id in
        let label = machine.running?.configuration.node(NodeID(rawValue: id))?.label
        guard let other = own.first(where: { $0.label == label }) else { return true }
        return other.state.cluster?.members == cluster.members
      }
    }
  }
}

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
  }

  /// The name of its node, or else its host name.
  var label: String
  var kinship = Kinship.blank

  let state: MachineState
  let facts: RepairFacts

  /// The file with which its corosync starts; nil if there is none.
  let file: Configuration?

  /// The file in `/etc/pve`; nil if there is none.
  let sharedFile: Configuration?
  let running: RunningConfiguration?

  /// The reason why its `corosync -t` refuses the cluster's file; nil if none is known.
  var refusal: String?

  init(_ state: MachineState, _ facts: RepairFacts) {
    label = state.hostName
    self.state = state
    self.facts = facts
    file = state.configuration
    sharedFile = facts.proxmox?.sharedFile.map(Configuration.init(ofClusterNode:))
    running = facts.running.map {
      RunningConfiguration(Configuration(ofClusterNode: $0), isDamaged: facts.isMapDamaged)
    }
  }

  /// True if its corosync runs the example of the package, whatever the file says by now.
  var runsExample: Bool { running?.configuration.describesCluster == false }

  /// True if its corosync runs a configuration of the cluster, so that its quorum counts.
  var runsOwnCluster: Bool { kinship == .own && running != nil && !runsExample }

  var isQuorate: Bool { runsOwnCluster && state.cluster?.isQuorate == true }

  /// The configurations that may name the machine's cluster, the most reliable first.
  var configurations: [Configuration] {
    [running?.configuration, file, sharedFile].compactMap(\.self).filter(\.describesCluster)
  }

  /// The contents in its journal, newest first.
  var journalContents: [Data] { facts.changes.flatMap { [$0.new, $0.old] }.uniqued() }

  /// Returns the node that its corosync would be with a file; nil if it would find none.
  func node(in file: Configuration) -> Node? { state.facts(names: facts.names).node(in: file) }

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
    let present = node(in: file)?.addresses.filter { _, text in
      facts.names.address(of: text.value).map { own.contains($0) && !$0.isLoopback } ?? false
    }
    return Set(present?.map(\.key) ?? [])
  }

  /// True if the machine has both the host name and an address of a node of the file.
  func hasNameAndAddress(in file: Configuration) -> Bool {
    node(in: file).map(state.hasName) == true && !links(in: file).isEmpty
  }

  /// Returns its key file for a configuration; nil if it has none, or if none is needed.
  func key(for file: Configuration) -> RepairFacts.Key? { file.keyPath.flatMap { facts.keys[$0] } }
}

extension Configuration {
  convenience init(ofClusterNode bytes: Data) { self.init(Document(ofClusterNode: Array(bytes))) }
}
