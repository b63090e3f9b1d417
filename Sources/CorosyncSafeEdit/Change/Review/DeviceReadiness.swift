import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// What the nodes of a new file are seen to have, or to lack, of what a quorum device needs.
///
/// The keys are the labels of the nodes. A node that can't be asked has no entry.
struct DeviceReadiness {
  /// Whether corosync-qdevice is installed.
  private var hasPackage: [String: Bool] = [:]

  /// Whether the node has a valid certificate for the cluster.
  private var hasCertificates: [String: Bool] = [:]

  /// The nodes that can connect to corosync-qnetd; they are asked only before a start.
  private var connected: Set<String> = []

  /// The nodes on which corosync starts at boot.
  private(set) var startingAtBoot: Set<String> = []

  var withPackage: Set<String> { Set(hasPackage.filter(\.value).keys) }
  var withCertificates: Set<String> { Set(hasCertificates.filter(\.value).keys) }

  /// Asks the nodes, unless the file is not that of this machine's corosync; without ssh, only this one.
  static func ask(about change: ReviewedChange) -> DeviceReadiness {
    guard change.isLoaded || change.localNode.setup.isFileOfStoppedDaemon else {
      return DeviceReadiness()
    }
    guard var reach = change.reach else { return lacksOfThisNode(in: change) }
    var readiness = DeviceReadiness()
    // A shorter list is not worth a prompt for a password.
    reach.isInteractive = false
    let own =
      change.state?.localNode ?? change.localMachine.thisMachine.node(in: change.new)?.id?.value
    let (machines, _) = reach.machines(
      at: change.new.nodes.map { reach.destination(of: $0) }, from: own,
      state: change.store.journal.directory.path)
    let states = machines.states(Read(services: [.device] + SystemService.startersOfCorosync))
    for case (let machine, .success(let state)) in zip(machines, states) {
      readiness.hasPackage[machine.label] = state[.device].isInstalled
      if ServicesAtBoot.startCorosync({ state[$0] }) {
        readiness.startingAtBoot.insert(machine.label)
      }
    }
    if change.mayStartDevice, let net = change.new.quorum.device?.net, let host = net.host?.value {
      let answers = machines.ask(DeviceTask.checkNode(server: host, port: net.portInEffect))
      for case (let machine, .success(let findings)) in zip(machines, answers)
      where findings.isEmpty {
        readiness.connected.insert(machine.label)
      }
    }
    guard let cluster = change.new.totem.clusterName?.value else { return readiness }
    let answers = machines.ask(DeviceTask.readCertificates(cluster: cluster))
    for case (let machine, .success(let chain)) in zip(machines, answers) {
      readiness.hasCertificates[machine.label] = !chain.isEmpty
    }
    return readiness
  }

  /// Notes only what this node lacks, because the tasks for the other nodes remain in any case.
  private static func lacksOfThisNode(in change: ReviewedChange) -> DeviceReadiness {
    var readiness = DeviceReadiness()
    guard let label = change.new.node(change.state?.localNode)?.label, let files = change.files()
    else { return readiness }
    let service = try? change.machineOfCluster?.state(of: .device)
    if service?.isInstalled == false { readiness.hasPackage[label] = false }
    // NSS has two formats of its database.
    let databases = ["cert9.db", "cert8.db"].map {
      "\(QdeviceStatusReader.certificateFolder)/\($0)"
    }
    if !databases.contains(where: files.exists), files.failures.isEmpty {
      readiness.hasCertificates[label] = false
    }
    return readiness
  }

  /// True if a node is known to have all that its corosync-qdevice needs for a vote.
  func canStart(_ device: QuorumDevice, on node: String) -> Bool {
    let lacksCertificates = device.net.usesTLS && hasCertificates[node] != true
    return hasPackage[node] == true && connected.contains(node) && !lacksCertificates
  }

  /// Returns the objections to what some nodes are known to lack for a device.
  func objections(to device: QuorumDevice, on nodes: [String]) -> [Objection] {
    func lacking(_ facts: [String: Bool]) -> String? {
      let names = nodes.filter { facts[$0] == false }.map { escaped($0) }
      return names.isEmpty ? nil : list(names)
    }
    let setup: ShellCommand =
      "corosync-edit qdevice setup \(device.net.host?.withoutSecret ?? "HOST")"
    var objections: [Objection] = []
    if let names = lacking(hasPackage) {
      objections.append(
        Objection(
          forcedBy: DevicePreflight.CheckID.package,
          "corosync-qdevice is not installed on \(names), so the device can't vote there",
          advice: "install that package first"))
    }
    if device.net.usesTLS, let names = lacking(hasCertificates) {
      objections.append(
        Objection(
          forcedBy: DevicePreflight.CheckID.certificates,
          "there are no valid certificates in \(QdeviceStatusReader.certificateFolder) on "
            + "\(names), so the device can't vote there",
          advice: "to create them and start the device: \(here: setup)"))
    }
    return objections
  }
}
