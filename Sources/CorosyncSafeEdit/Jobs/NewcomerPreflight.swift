package import CorosyncConf
import CorosyncStore

/// The problems of a machine that will become a node, found before its vote counts.
package struct NewcomerPreflight {
  /// The checks that the user can override.
  package static let forcible: Set<String> = [
    addressNotHere, Hazard.ID.knetPluginMissing.rawValue, CheckName.addressNotPersistent.rawValue,
  ]

  /// The id of the finding that the machine runs a cluster which may not be stopped.
  static let otherCluster = "other-cluster"

  private static let addressNotHere = RuleID.addressNotHere.rawValue

  private let machine: ReachedMachine
  private let name: String
  private let forced: Set<CheckName>

  /// The problems; those that only follow from the first one are left out.
  package private(set) var findings: [Objection] = []

  /// Checks a machine.
  ///
  /// - Parameters:
  ///   - machine: The machine, which has answered.
  ///   - name: The name of the new node.
  ///   - addresses: The addresses of the node in the file.
  ///   - key: The cluster's key file, if it will be copied to the machine; nil otherwise.
  ///   - forced: The checks that the user overrides.
  ///   - service: The state of corosync there, if a job will start it and stop a cluster in which
  ///     the machine is alone; nil otherwise.
  ///   - cluster: The cluster's file, which the machine may already run after an interrupted
  ///     command.
  package init(
    _ machine: ReachedMachine, name: String, addresses: [String], key: KeyFileReport?,
    forced: Set<String>, service: SystemService.State? = nil, cluster: Configuration? = nil
  ) {
    self.machine = machine
    self.name = name
    self.forced = CheckName.set(of: forced)
    addFatalProblem(service: service)
    guard findings.isEmpty else { return }

    let report = machine.report
    let hasJoinedAlready = cluster.map { report.runs($0) && report.isNode(name) } ?? false
    if report.isRunning, !hasJoinedAlready {
      let isLeftFromFailedJoin = report.isAlone(withKey: key?.checksum) && report.isNode(name)
      let isSafeToStop = report.isAloneInCluster || isLeftFromFailedJoin
      let jobManagesService = service != nil
      let jobStopsIt = jobManagesService && isSafeToStop
      if !jobStopsIt { addOtherCluster() }
    }
    if service?.isMasked == true {
      add(
        "service-masked", "its corosync service is masked",
        "\(machine.line("systemctl unmask corosync"))")
    }
    if let fault = report.diskFault {
      add("disk-unusable", "it can't store the file: \(escaped(fault))", "fix that first")
    }
    if let key { addOtherKey(than: key) }
    addAddresses(addresses)
    if let cluster, !hasJoinedAlready { addRequirements(of: cluster) }
  }

  /// Adds the problem after which nothing else can be checked, if there is one.
  private mutating func addFatalProblem(service: SystemService.State?) {
    let report = machine.report
    let jobStartsCorosync = service != nil
    let lacksService = service?.isInstalled == false
    let mustAskCorosync = jobStartsCorosync || report.isRunning
    if !report.hasCorosync || lacksService {
      let advice =
        if jobStartsCorosync {
          "install its package first"
        } else {
          "install its package; if that starts corosync: \(machine.line("systemctl stop corosync"))"
        }
      add("corosync-missing", "corosync is not installed there", advice)
    } else if mustAskCorosync, report.cannotAsk {
      add(
        "corosync-not-asked", "the build of corosync-edit there can't connect to corosync",
        "use the full build, from the package or \"make install\"")
    } else if let unreadable = report.unreadableFile {
      add("disk-unusable", unreadable.message, unreadable.advice)
    }
  }

  private mutating func addOtherKey(than key: KeyFileReport) {
    guard let own = machine.report.keyFile, own.path == key.path else { return }
    // A file can name a key file that is not there.
    guard let checksum = own.checksum, checksum != key.checksum else { return }
    let move: ShellCommand = "mv \(key.path) \(key.path + ".old")"
    add("other-key", "it has a different key file", "rename that file: \(machine.line(move))")
  }

  /// Adds the finding that the machine's corosync can't join the members that run a file.
  mutating func addBuildConflict(with file: Configuration) {
    let conflict = BuildConflict(
      of: machine.report.installedRelease, with: file, besides: file.document.release.build)
    if let conflict { findings.append(conflict.objection(on: name, to: file)) }
  }

  /// Adds what the machine lacks to start with a file.
  private mutating func addRequirements(of file: Configuration) {
    addBuildConflict(with: file)
    let plugins = machine.report.missingPlugins(for: file).filter { !forced.overrides($0) }
    findings += plugins.map { $0.on(name) }
    guard let log = file.logging.settings.logFile?.value,
      let directory = NewConfiguration.logDirectories.first(where: { log.hasPrefix($0 + "/") }),
      machine.report.logDirectories?.contains(directory) == false
    else { return }
    add(
      "folder-missing", "it has no log directory \(directory), so corosync would not start",
      "create it: \(machine.line("mkdir \(directory)"))")
  }

  /// Returns a finding for a machine that should receive files but can't be reached.
  package static func finding(_ machine: UnreachableNode) -> Objection {
    Objection(
      node: machine.label, id: "unreachable",
      message: "it would get no file: \(machine.failure)",
      advice: (machine.advice.map { "\($0); " } ?? "")
        + "or leave out --with-key, and copy the files yourself",
      isForcible: false)
  }

  private mutating func add(
    _ id: String, _ message: String, _ advice: String, isForcible: Bool = false
  ) {
    findings.append(
      Objection(node: name, id: id, message: message, advice: advice, isForcible: isForcible))
  }

  /// Adds the finding that corosync runs another cluster there, with the way to leave that.
  private mutating func addOtherCluster() {
    let report = machine.report
    let stop = machine.line("systemctl stop corosync")
    if report.hasAndRunsExample {
      add(
        Self.otherCluster,
        "corosync is running there with the package's example configuration: \(report.clusterText)",
        "it is safe to stop: \(stop)")
      return
    }
    let nodes = report.configuration?.nodes ?? []
    let members = report.cluster?.members ?? []
    let own = nodes.first { $0.id?.value.rawValue == report.cluster?.node }
    let otherMember = nodes.first { node in
      guard let id = node.id, id != own?.id else { return false }
      return members.contains(id.value.rawValue)
    }
    let removal = otherMember.map { member in
      let nameThere = own?.name?.value ?? "\(report.cluster?.node ?? 0)"
      let place = CommandPlace(name: member.label, shell: nil)
      return "; then " + place.advice(toRun: "corosync-edit node remove \(nameThere) --with-files")
    }
    add(
      Self.otherCluster, "it runs \(report.clusterText)",
      "remove it from that cluster first: \(stop)\(removal ?? "")")
  }

  private mutating func addAddresses(_ addresses: [String]) {
    let own = machine.report.addresses.compactMap { IPAddress($0) }
    if own.isEmpty || forced.contains(.addressNotHere) { return }
    let missing = addresses.filter { text in
      guard let address = IPAddress(text) else { return false }
      return !own.contains(address)
    }
    if missing.isEmpty { return }
    let usable = own.filter { !$0.isLoopback && !$0.isLinkLocal }
    add(
      Self.addressNotHere,
      "no interface there has \(list(missing.map { escaped($0) }, "or"))",
      "add the address to an interface first, or use an existing one: "
        + list(usable.map(\.description), "or"),
      isForcible: true)
  }
}

extension MachineState {
  /// True if corosync runs a cluster that no other machine can join.
  fileprivate var isAloneInCluster: Bool {
    guard cluster?.members.count == 1 else { return false }
    return hasAndRunsExample || configuration?.nodes.count == 1
  }

  /// True if corosync runs alone and without quorum, and its key file has this checksum.
  ///
  /// This happens if the machine failed while it was joining. A machine with quorum does not count,
  /// because it may be the last node that runs the cluster's services.
  fileprivate func isAlone(withKey checksum: String?) -> Bool {
    guard let cluster, let checksum, keyFile?.checksum == checksum else { return false }
    return cluster.members.count == 1 && cluster.isQuorate == false
  }

  /// True if the machine has this file, and its corosync has loaded it.
  func runs(_ wanted: Configuration) -> Bool {
    guard let cluster, bytes == wanted.document.bytes else { return false }
    return cluster.name == wanted.totem.clusterName?.value
      && cluster.version == wanted.configVersion
  }

  /// True if corosync runs as the node that has this name in the machine's file.
  fileprivate func isNode(_ name: String) -> Bool {
    guard let cluster else { return false }
    return configuration?.nodes.first { $0.id?.value.rawValue == cluster.node }?.label == name
  }
}

extension KeyFileReport {
  /// Creates the report of a key file that a machine will receive.
  package init(_ path: String, bytes: [UInt8]) {
    self.init(
      path: path, checksum: Checksum(bytes).text, size: bytes.count, permissions: 0o400, fault: nil)
  }
}

extension SafeEditor {
  /// Returns the key file that this node's configuration uses; nil if it uses none.
  package func ownKeyFile() throws(SafeEditError) -> KeyFileReport? {
    configuration(try rethrowing(store.read()).bytes).keyPath.map { KeyFileReport($0) }
  }
}
