import CorosyncConf

/// The only hints that stop corosync or Pacemaker without a command of ours, which would check first.
enum ManualStop {
  /// Our commands need an answer of the daemon to tell what its stop would cost.
  case hungDaemon

  /// They stop corosync through systemd, which does not know this process.
  case daemonOutsideSystemd

  /// SBD starts only along with corosync, and a restart is refused while a node lacks it.
  case missingSBD

  /// They never touch a machine of another cluster.
  case otherCluster

  /// A repair waits for the unfinished job whose change the node has missed.
  case missedChangeOfJob

  /// Returns what the stop takes down on a machine, as a clause after a semicolon; empty for nothing.
  func cost(on machine: MachineState) -> String {
    let workloads = machine.workloads.value
    let resources = machine.cluster.flatMap { workloads?.pacemaker?.activeResources(on: $0.node) }
    var running = workloads?.descriptions ?? []
    if running.isEmpty, machine.pacemaker?.isRunning == true { running = ["Pacemaker"] }
    if let resources, !resources.isEmpty {
      running.append("the resources \(list(resources.sorted().map { escaped($0) }))")
    }
    var costs = running.isEmpty ? [] : ["affects \(list(running))"]
    if self == .otherCluster, machine.cluster?.isQuorate == true { costs.append("ends its quorum") }
    return costs.isEmpty ? "" : "; stopping corosync there \(list(costs))"
  }
}
