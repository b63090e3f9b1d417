package import CorosyncConf
import CorosyncStore
import FoundationEssentials
import Glibc

/// The reasons why the corosync of a machine does not start or does not join the others.
///
/// They come from the reports of the machines.
package struct JoinCheck: Sendable {
  /// The problems, one clause each; never empty.
  package private(set) var problems: [String] = []

  /// The commands to run on the machine, in this order; empty if no command helps.
  package private(set) var commands: [ShellCommand] = []

  /// Looks for the problems of a machine.
  ///
  /// - Parameters:
  ///   - machine: The report of the machine that is not a member.
  ///   - others: The reports of other nodes, each with its name for messages.
  ///   - isHere: True if it is the machine on which this program runs.
  package init(
    _ machine: MachineReport, others: [(label: String, report: MachineReport)], isHere: Bool
  ) {
    let others = others.map { MachineCheckInput.OtherMachine(label: $0.label, report: $0.report) }
    let causes = MachineDiagnosis(MachineCheckInput(machine, others: others, isHere: isHere)).causes
      .filter(\.kind.isBlocking)
    problems = causes.map(\.message)
    commands = causes.filter { $0.place == nil }.flatMap(\.commands)
    guard problems.isEmpty else { return }
    switch machine.cluster?.members.count ?? 0 {
    case ...1: problems = ["corosync runs, and reaches no other node"]
    case let count:
      problems = ["corosync runs, and reaches only \(counted(count - 1, "other node"))"]
    }
  }
}

extension SafeEditor {
  /// Returns the reports of the machines of nodes, in the order of the nodes; empty if the change
  /// is only for this node.
  package func reports(of nodes: [Node]) -> [Result<MachineReport, UnreachableNode>] {
    guard let reach = options.reach, !nodes.isEmpty else { return [] }
    return reach.reports(of: nodes.map { reach.destination(of: $0) })
  }

  /// Returns the reasons why this machine's corosync does not run, with the nodes that could not be
  /// asked.
  ///
  /// Returns nil if corosync runs, if it would start with another file, and for users other than
  /// root, who can see neither the key nor the daemon.
  func joinCheck() throws(SafeEditError) -> (check: JoinCheck, missing: [UnreachableNode])? {
    guard geteuid() == 0 else { return nil }
    let machine = MachineReport.here()
    let live = try rethrowing(store.read())
    guard machine.file.map({ Array($0) }) == live.bytes, !machine.isRunning else { return nil }
    let configuration = configuration(live.bytes)
    let own = machine.facts().node(in: configuration)
    let nodes = configuration.nodes.filter { $0.id?.value != own?.id?.value }
    var others: [(label: String, report: MachineReport)] = []
    var missing: [UnreachableNode] = []
    for (node, answer) in zip(nodes, reports(of: nodes)) {
      switch answer {
      case .success(let report) where report.hostName == machine.hostName && own == nil: break
      case .success(let report): others.append((node.label, report))
      case .failure(let failure): missing.append(failure)
      }
    }
    return (JoinCheck(machine, others: others, isHere: true), missing)
  }

  /// Returns the reasons why nodes are not members, by their ids; empty if the change is only for
  /// this node.
  func joinChecks(
    of away: [NodeID], in configuration: Configuration
  ) -> [NodeID: Result<JoinCheck, UnreachableNode>] {
    let nodes = configuration.nodes(in: Set(away))
    let answers = reports(of: nodes)
    if answers.isEmpty { return [:] }
    let here = MachineReport.here()
    let label = configuration.node(here.nodeID)?.label
    var checks: [NodeID: Result<JoinCheck, UnreachableNode>] = [:]
    for (node, answer) in zip(nodes, answers) {
      guard let id = node.id?.value else { continue }
      checks[id] = answer.map {
        JoinCheck($0, others: [(label ?? here.hostName, here)], isHere: false)
      }
    }
    return checks
  }
}
