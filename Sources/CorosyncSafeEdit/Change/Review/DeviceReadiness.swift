import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The nodes of a new file that are seen to have what a quorum device needs.
///
/// A node that can't be asked is in neither set.
struct DeviceReadiness {
  /// The labels of the nodes on which corosync-qdevice is installed.
  private(set) var withPackage: Set<String> = []

  /// The labels of the nodes that have a valid certificate for the cluster.
  private(set) var withCertificates: Set<String> = []

  /// Asks the nodes, unless there is no ssh or the file is not that of this machine's corosync.
  static func ask(about change: ReviewedChange) -> DeviceReadiness {
    var readiness = DeviceReadiness()
    guard change.isLoaded || change.localNode.setup.isFileOfStoppedDaemon, var reach = change.reach
    else { return readiness }
    // A shorter list is not worth a prompt for a password.
    reach.isInteractive = false
    let own = change.state?.localNode ?? ThisMachine().node(in: change.new)?.id?.value
    let (machines, _) = reach.machines(
      at: change.new.nodes.map { reach.destination(of: $0) }, from: own,
      state: change.store.journal.directory.path)
    let states = machines.states(MachineState.Request(services: [.device]))
    for case (let machine, .success(let state)) in zip(machines, states)
    where state[.device].isInstalled {
      readiness.withPackage.insert(machine.label)
    }
    guard let cluster = change.new.totem.clusterName?.value else { return readiness }
    let answers = machines.answers(to: .machine(.device(.readCertificates(cluster: cluster))))
    for case (let machine, .success(.output(let chain))) in zip(machines, answers)
    where !chain.isEmpty {
      readiness.withCertificates.insert(machine.label)
    }
    return readiness
  }
}
