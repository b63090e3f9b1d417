package import CorosyncConf
import CorosyncStore
import FoundationEssentials
import Glibc

/// The reasons why the corosync of a machine does not start or does not join the others.
///
/// They come from the reports of the machines.
package struct JoinFailureReasons: Sendable {
  /// The problems, one clause each; never empty.
  package private(set) var problems: [String] = []

  /// The commands to run on the machine, in this order; empty if no command helps.
  package private(set) var commands: [ShellCommand] = []

  /// True if ``commands`` is the repair of the cluster, which runs on any node.
  package private(set) var isRepairable = false

  /// The nodes whose reports are missing, because they could not be asked.
  package let notAsked: [UnreachableNode]

  /// Looks for the problems of a machine that is not a member.
  ///
  /// `isHere` is true if it is the machine on which this program runs.
  init(
    _ machine: MachineState, others: [MachineCheckInput.OtherMachine],
    notAsked: [UnreachableNode] = [], isHere: Bool
  ) {
    self.notAsked = notAsked
    let input = MachineCheckInput(machine, others: others, isHere: isHere)
    let causes = MachineCheckResults(input).causes.filter(\.kind.isBlocking)
    problems = causes.map(\.message)
    let own = causes.filter { $0.place == nil && !$0.isRepairable }.flatMap(\.commands)
    commands = own + (causes.first(where: \.isRepairable)?.commands ?? [])
    isRepairable = own.isEmpty && !commands.isEmpty
    guard problems.isEmpty else { return }
    let reached = (machine.cluster?.members.count ?? 0) - 1
    let nodes = reached > 0 ? "only \(counted(reached, "other node"))" : "no other node"
    problems = ["corosync is running, but reaches \(nodes)"]
  }

  /// Looks for the problems of another machine; `own` is the report of this one.
  init(
    _ machine: MachineState, besides own: MachineState,
    in configuration: Configuration
  ) {
    let label = configuration.node(own.nodeID)?.label ?? own.hostName
    self.init(machine, others: [.init(label: label, state: own)], isHere: false)
  }
}

extension SafeEditor {
  /// Returns the reports of the machines of nodes, in the order of the nodes; empty if the change
  /// is only for this node.
  package func reports(of nodes: [Node]) -> [Result<MachineState, UnreachableNode>] {
    guard let reach = options.reach, !nodes.isEmpty else { return [] }
    return reach.reports(of: nodes.map { reach.destination(of: $0) })
  }

  /// Returns the reasons why this machine's corosync does not run.
  ///
  /// Returns nil if corosync runs, if it would start with another file, and for users other than
  /// root, who can see neither the key nor the daemon.
  func joinCheck() throws(SafeEditError) -> JoinFailureReasons? {
    guard geteuid() == 0 else { return nil }
    let machine = MachineState.here()
    let live = try rethrowing(store.read())
    guard machine.file.map({ Array($0) }) == live.bytes, !machine.isRunning else { return nil }
    let configuration = configuration(live.bytes)
    let own = machine.facts().node(in: configuration)
    let nodes = configuration.nodes.filter { $0.id?.value != own?.id?.value }
    var others: [MachineCheckInput.OtherMachine] = []
    var missing: [UnreachableNode] = []
    for (node, answer) in zip(nodes, reports(of: nodes)) {
      switch answer {
      case .success(let report) where report.hostName == machine.hostName && own == nil: break
      case .success(let report): others.append(.init(label: node.label, state: report))
      case .failure(let failure): missing.append(failure)
      }
    }
    return JoinFailureReasons(machine, others: others, notAsked: missing, isHere: true)
  }
}
