package import CorosyncConf
package import CorosyncRuntime
package import CorosyncStore
package import SystemPackage

/// The machine on which a command runs, and from which it reaches the others.
package struct LocalMachine: Sendable {
  package static let real = LocalMachine(RealMachineEnvironment())

  private let environment: any MachineEnvironment

  init(_ environment: any MachineEnvironment) { self.environment = environment }

  package var isRoot: Bool { environment.isRoot }
  package var clock: any StoreClock { environment.clock }

  /// The lookup of host names; nil if this program has none.
  package var resolver: Resolver? { environment.resolver }

  package func workloads() -> Workloads { environment.workloads() }

  /// The program that starts the workloads of lost nodes; nil if there is none.
  package var resourceManager: String? { environment.resourceManager }

  package var addresses: [IPAddress] { environment.addresses }

  /// The networks in which this machine has an address.
  package var networks: [IPNetwork] { environment.network.networks }

  /// Returns where a change can be made while this node's `/etc/pve` hangs; nil if that is unknown.
  package func adviceWhilePmxcfsHangs() -> String? {
    PmxcfsMemberCheck.adviceWhilePmxcfsHangs(on: environment)
  }

  /// True if the removal of a node with its files is a separation; nil is the live file.
  package func separatesNodes(path: String?) -> Bool {
    ClusterJob.separatesNodes(path: path, in: environment.files)
  }

  /// Returns nil unless the records in a state directory, or in the default one, show a separation.
  package func finishedSeparation(state: FilePath?) -> FinishedSeparation? {
    environment.finishedSeparation(state: state)
  }

  /// Returns the address at which Proxmox VE manages a node; nil if it knows none.
  package func managementAddress(of node: String) -> String? {
    environment.managementAddress(of: node)
  }

  /// A client of corosync, even if none runs now; nil if this program can't talk to corosync.
  package var daemonClient: (any ClusterRuntime)? { environment.daemonClient }

  /// Returns the status of corosync-qdevice; throws the reason why it is not known.
  package func deviceStatus() throws(Objection) -> DeviceStatus { try environment.deviceStatus() }

  /// True if pcs is known to manage this machine.
  package var runsPcsd: Bool { environment.runsPcsd }

  /// Returns new ssh settings, without open connections.
  package func reach() -> NodeReach {
    var reach = NodeReach()
    reach.machine = environment
    return reach
  }

  /// Finds a file, by default that of the running corosync, with the daemon that uses it.
  package func live(path: String?, state: FilePath?, command: String) throws(StoreError)
    -> StoreAndDaemon
  {
    try environment.live(path: path, state: state, command: command)
  }

  /// True if a job on a file has to be resumed; nil is the file of the running corosync.
  package func hasUnfinishedJob(path: String?, state: FilePath?, _ direction: SeriesDirection)
    -> Bool
  {
    JobRunner.hasWork(path: path, state: state, direction, on: environment)
  }

  /// Returns the unfinished work on the file of the running corosync; nil if none can be read.
  package func unfinishedWork() -> UnfinishedWork? {
    var options = EditOptions()
    options.isDryRun = true
    return try? live(path: nil, state: nil, command: "corosync-edit").editor(options)
      .unfinishedWork()
  }

  package func putPacemakerAside() throws { _ = try environment.putPacemakerAside() }
}
