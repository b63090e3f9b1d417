package import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Glibc
import SystemPackage

/// A reader of the files and names on a machine that a daemon reads along with its configuration.
///
/// These are the key file, `uidgid.d`, users and host names.
package struct HostReader: Sendable {
  /// The lookup of users and groups.
  package var users: UserLookup

  /// The lookup of host names; nil to look none up.
  package var resolver: Resolver?

  /// Returns the files in `uidgid.d` beside the configuration, parsed for a version.
  package var uidgidFiles: @Sendable (_ release: Release) -> [UidgidFile]

  /// Returns what the daemon would find in a key file, and who may read that file.
  package var keyFile: @Sendable (_ path: String) -> HostFacts.KeyFile

  /// Returns this machine's nodeid and addresses; nil if it is not a node of the running cluster.
  package var machine: @Sendable () -> HostFacts.Machine?

  /// Returns the time since 1970 at which the daemon started; nil if that is not known.
  var daemonStart: @Sendable () -> Duration? = { nil }

  /// Returns the status of corosync-qdevice; nil if it is not running, or can't be asked.
  var deviceStatus: @Sendable () -> DeviceStatus? = { nil }

  /// Returns true unless a file is known to be as it was when the daemon started.
  var hasChangedSinceDaemonStart: @Sendable (_ path: String) -> Bool = { _ in true }

  /// Returns the file names of the installed plugins of libknet; nil if they are unknown.
  var knetPlugins: @Sendable () -> [String]? = { nil }

  /// Returns true if a reboot removes a file or directory.
  var isVolatile: @Sendable (_ path: String) -> Bool = { _ in false }

  /// Returns the program that starts the workloads of lost nodes; nil if there is none.
  var resourceManager: @Sendable () -> String? = { nil }

  /// Returns true if a machine answers at one of some addresses or host names.
  var isAnyAnswering: @Sendable (_ hosts: [String]) -> Bool = { _ in false }

  /// Returns true if a TCP port accepts a connection at one of some addresses; nil if not tested.
  var acceptsConnection: @Sendable (_ addresses: [IPAddress], _ port: UInt16) -> Bool? = { _, _ in
    nil
  }

  /// Returns a new reader of the files of other programs, such as Pacemaker; nil to read none.
  var workloadFiles: @Sendable () -> WorkloadFileReader? = { nil }
}

extension HostReader {
  /// Returns the files and addresses of the machine that matter for a configuration.
  ///
  /// `stateDirectory` returns the working directory of the running daemon that will reload the
  /// file; nil for a daemon that starts with it.
  package func facts(
    for configuration: Configuration, stateDirectory: () -> String? = { nil }
  ) -> HostFacts {
    let keyPath = configuration.keyPath { stateDirectory() }
    var facts = HostFacts(
      keyFile: keyPath.map(keyFile), uidgidFaults: uidgidFaults(configuration), machine: machine())
    facts.knetPlugins = knetPlugins()
    facts.volatilePaths = configuration.pathsNeededAtStart.filter(isVolatile)
    return facts
  }

  /// Adds the settings with which corosync-qdevice runs to a change, if they are known.
  ///
  /// Asking starts a program, so that is done only for a change to which they matter.
  package func addRunningDevice(to subject: inout HazardSubject) {
    guard subject.dependsOnRunningDevice, let device = deviceStatus() else { return }
    subject.runningDeviceTimeout = device.timeout
    subject.deviceRunsNewSettings = subject.new.keysDiffering(from: device).isEmpty
  }

  /// Returns the state of Pacemaker; nil unless this machine uses it for the cluster in a file.
  func pacemaker(usedWith file: Configuration) -> PacemakerFacts? {
    guard let facts = workloadFiles().flatMap(PacemakerFacts.read) else { return nil }
    return facts.isInUse(with: file) ? facts : nil
  }

  /// Returns the checksum of a configuration's key file; nil if it uses none or the file can't be
  /// read.
  ///
  /// The checksum covers the whole file, though the daemon reads only the beginning.
  func keyDigest(of configuration: Configuration) -> String? {
    configuration.keyPath.flatMap { try? FileReader.read($0) }.map { Checksum($0).text }
  }

  private func uidgidFaults(_ configuration: Configuration) -> [String] {
    let files = uidgidFiles(configuration.document.release)
    let projection = Projection(configuration.document, uidgidFiles: files, users: users)
    return files.enumerated().flatMap { index, file in
      file.refusals(in: projection, at: index).map { finding in
        let line = file.document.position(of: finding.range.lowerBound).line
        return "line \(line) of uidgid.d/\(escaped(file.name)): \(finding.message)"
      }
    }
  }

  /// Returns a reader for this machine, which looks for the directory `uidgid.d` beside `file`.
  ///
  /// `node` returns the nodeid of this machine; nil if it is not a node of the running cluster.
  package static func system(
    beside file: String, node: @escaping @Sendable () -> NodeID?
  ) -> HostReader {
    HostReader(
      users: .system, resolver: .system,
      uidgidFiles: { UidgidFolderReader(beside: file).files(for: $0) },
      keyFile: { facts(ofKeyFile: $0) },
      machine: { node().map(facts(ofNode:)) },
      daemonStart: { LocalDaemonProcess.find()?.startTime },
      deviceStatus: { try? QdeviceStatusReader.status() },
      hasChangedSinceDaemonStart: { LocalDaemonProcess.find()?.startedWithFile(at: $0) != true },
      knetPlugins: { KnetPluginFinder.installed(for: LocalDaemonProcess.find()) },
      isVolatile: { VolatilePathCheck().isVolatile($0) },
      resourceManager: { Workloads.manager(in: WorkloadFileReader()) },
      isAnyAnswering: { ReachabilityProbe.isAnyAnswering($0, within: .seconds(1)) },
      acceptsConnection: { addresses, port in
        ReachabilityProbe.answers(of: addresses.map { ($0, port) }, within: .seconds(4))
          .contains(.accepted)
      },
      workloadFiles: { WorkloadFileReader() })
  }

  /// Reads the addresses of this machine, and what runs on top of its corosync.
  private static func facts(ofNode node: NodeID) -> HostFacts.Machine {
    var machine = HostFacts.Machine(node: node, addresses: NetworkInterface.addresses())
    machine.hostName = hostName()
    let files = WorkloadFileReader()
    let pacemaker = PacemakerFacts.read(in: files)
    let ha = ProxmoxHAState(in: files)
    machine.namesInPacemaker = pacemaker?.runningNames
    machine.timeoutsInPacemaker = pacemaker?.timeouts
    machine.floatingAddresses = pacemaker?.floatingAddresses ?? []
    let sbd = SBDSettings(in: files)
    machine.watchdog = HAWatchdog(ha, sbd)
    machine.hasSBDDisk = sbd?.hasDisk == true
    machine.usesInProxmox = NodeUsesInProxmox.all(in: files, ha)
    machine.dlm = DLMState(in: files)
    machine.workloadReadFailures = files.failures
    machine.cibReadFailure = pacemaker?.queryFailure
    return machine
  }

  private static func facts(ofKeyFile path: String) -> HostFacts.KeyFile {
    // The daemon reads no more than this.
    var buffer = [UInt8](repeating: 0, count: 4096)
    do {
      let file = try FileDescriptor.open(
        FilePath(path), .readOnly, options: [.closeOnExec, .nonBlocking])
      return try file.closeAfter {
        let count = try buffer.withUnsafeMutableBytes { try file.read(into: $0) }
        let permissions = try file.stat().permissions.rawValue
        return HostFacts.KeyFile(path: path, content: .bytes(count), permissions: permissions)
      }
    } catch {
      return HostFacts.KeyFile(path: path, content: .unreadable("\(error)"))
    }
  }
}

extension RuleOptions.Machine {
  /// Returns the facts about this machine if its corosync starts with the file at `path`; else nil.
  package static func here(startingWith path: String) -> RuleOptions.Machine? {
    let files = BoundedFileSystem()
    guard path != "-", isInstalled("corosync") else { return nil }
    guard let file = try? files.resolve(FilePath(path)) else { return nil }
    if file == "/etc/pve/corosync.conf" { return here }
    let defaultFile = try? files.resolve(FilePath(LocalDaemonProcess.defaultFile))
    return file == defaultFile ? here : nil
  }

  /// The facts about this machine.
  static var here: RuleOptions.Machine {
    RuleOptions.Machine(
      hostName: CorosyncStore.hostName(), addresses: NetworkInterface.addresses(),
      resolver: .system
    ) { path in
      // Users other than root get no facts about files that only root may read.
      if geteuid() != 0, access(path, R_OK) != 0 { return nil }
      return KeyFileReport(path).facts
    }
  }
}
