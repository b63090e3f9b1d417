import CorosyncConf
import SystemPackage

extension NodeReach {
  /// Connects to machines at the same time, whatever cluster they are in.
  ///
  /// - Parameters:
  ///   - destinations: The machines; the one with the id `local` is this one.
  ///   - local: This node; nil if it is none of them.
  ///   - state: The folder of the lock and the journal on this machine.
  /// - Returns: The machines in their order, and those that can't be reached.
  func machines(
    at destinations: [MachineToReach], from local: NodeID?, state: FilePath
  ) -> (machines: [ReachedMachine], missing: [UnreachableNode]) {
    let (machines, missing) = machinesOrFailures(at: destinations, from: local, state: state)
      .valuesAndErrors()
    return (machines, missing)
  }

  /// Connects like ``machines(at:from:state:)``; returns a result for each destination.
  func machinesOrFailures(
    at destinations: [MachineToReach], from local: NodeID?, state: FilePath
  ) -> [Result<ReachedMachine, UnreachableNode>] {
    let connections = connect(
      to: destinations.map { $0.asked(as: .machine) }, from: local, state: state)
    return zip(destinations, connections).map(reachedMachine)
  }

  /// Returns the reports of machines, whatever cluster they are in.
  ///
  /// The user is not asked for passwords.
  func reports(of destinations: [MachineToReach]) -> [Result<MachineState, UnreachableNode>] {
    machinesWithoutPassword(at: destinations).map { $0.map(\.report) }
  }

  /// Connects to other machines without asking the user for passwords.
  func machinesWithoutPassword(at destinations: [MachineToReach])
    -> [Result<ReachedMachine, UnreachableNode>]
  {
    let connections = answers(of: destinations.map { $0.asked(as: .machine) })
    return zip(destinations, connections).map(reachedMachine)
  }

  /// Waits for the end of logins on destinations that are asked as machines.
  func machines(after logins: [PendingLogin]) -> [Result<ReachedMachine, UnreachableNode>] {
    zip(logins.map(\.destination), answers(to: logins)).map(reachedMachine)
  }

  private func reachedMachine(
    at destination: MachineToReach, by connection: Connecting
  ) -> Result<ReachedMachine, UnreachableNode> {
    switch connection {
    case .failure(let failure): return .failure(UnreachableNode(destination, failure))
    case .success(let connection):
      guard let report = connection.machine else {
        let failure = NodeConnection.Failure(reason: "it sent no report")
        return .failure(UnreachableNode(destination, failure))
      }
      return .success(ReachedMachine(report: report, connection: connection))
    }
  }
}
