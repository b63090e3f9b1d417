package import CorosyncConf
import CorosyncStore
import FoundationEssentials
import Glibc
import SystemPackage

/// A step of a machine that joins a cluster.
enum EntryTask: Codable, Hashable, Sendable {
  /// Stop a cluster in which the machine is alone, and write the files of the new one.
  case take(NodeFiles)
  /// Start corosync with these files.
  case start
  /// Remain a member, and start corosync at every boot from now on.
  case stay
  /// Restore the previous state.
  case goBack
}

/// A machine that is joining a cluster; its previous state is restored unless it is told to stay.
struct ClusterEntry {
  /// The previous content of a file; `bytes` is nil if the file was missing or could not be read.
  private struct File {
    let path: String
    let isThere: Bool
    let bytes: [UInt8]?
    let permissions: UInt32

    init(_ path: String) {
      self.path = path
      bytes = try? FileContent.read(path)
      var status = stat()
      isThere = lstat(path, &status) == 0
      permissions = stat(path, &status) == 0 ? status.st_mode & 0o7777 : 0
    }

    func putBack() throws {
      guard let bytes else {
        // A file that can't be read stays.
        if !isThere { unlink(path) }
        return
      }
      if (try? FileContent.read(path)) == bytes { return }
      try ConfigurationFile.put(FilePath(path), with: bytes, permissions: permissions)
    }
  }

  private static let service = ServiceControl.corosync

  private let before: ServiceControl.State
  private let files: [File]
  private let configuration: [UInt8]
  private let state: FilePath?
  private let claim: EntryClaim

  /// True if corosync already ran with the new files, so that there is nothing to start or stop.
  private let wasMember: Bool

  private static let dependentServices = ["corosync-qdevice", "pacemaker"].map {
    ServiceControl($0)
  }

  /// The running services that need corosync.
  private let dependents: [ServiceControl]

  /// The path to which Pacemaker's configuration was moved; nil if the machine had none.
  private var pacemakerConfiguration: String?

  /// True once the machine was told to remain a member.
  private var isPermanent = false

  /// Stops a cluster in which the machine is alone, puts Pacemaker's configuration aside, and
  /// writes the new files.
  ///
  /// Restores the previous state if this fails.
  init(_ new: NodeFiles, state: FilePath?) throws {
    (configuration, self.state) = (Array(new.configuration), state)
    before = try Self.service.state()
    guard before.isInstalled else { throw NodeRefusal("corosync is not installed") }
    guard !before.isMasked else {
      throw NodeRefusal(
        "its service corosync is masked; first run there: systemctl unmask corosync")
    }
    let wanted = Configuration(Document(configuration))
    files = [Daemon.defaultFile, wanted.keyPath].compactMap(\.self).map { File($0) }
    dependents = Self.dependentServices.filter { (try? $0.state().isRunning) ?? false }
    let report = MachineReport.here()
    let key = wanted.keyPath.flatMap { try? FileContent.read($0) }
    wasMember = report.runs(wanted) && key == new.key.map { Array($0) }
    let isLeftOver = report.isAlone(withKey: new.key.map { Checksum(Array($0)).text })
    if report.isRunning, !wasMember, !isLeftOver, !report.isAloneInCluster {
      throw NodeRefusal("its corosync is in a cluster with other nodes")
    }
    claim = try EntryClaim()
    if wasMember { return }
    // This process restores the machine if the command is gone, and its ssh session with it.
    blocking { await LoginSession.release(getpid()) }
    do {
      for service in dependents { try service.perform(.stop) }
      if report.isRunning { try Self.service.perform(.stop) }
      pacemakerConfiguration = try Pacemaker.putConfigurationAside()
      _ = try OutsideMachine.take(new, state: state)
    } catch {
      try? goBack()
      throw error
    }
  }

  /// Starts corosync; throws the reason that corosync gives, if there is one.
  func start() throws {
    if wasMember { return }
    do {
      try Self.service.perform(.start)
    } catch {
      let folder =
        try state ?? StateDirectory.defaultPath(user: geteuid(), stateHome: nil, home: nil)
      let objection = DaemonTrial.objection(to: configuration, in: folder) { _ in nil }
      throw objection.map { NodeRefusal($0.message) } ?? error
    }
  }

  mutating func stay() throws {
    if !before.isEnabled { try Self.service.perform(.enable) }
    isPermanent = true
    try claim.end()
  }

  /// Restores the previous state after the command is gone, unless a later change has used the
  /// machine as a node.
  func abandon() throws {
    guard claim.isHeld else { return }
    let isUnchanged = (try? FileContent.read(Daemon.defaultFile)) == configuration
    if isUnchanged { try goBack() } else { try claim.end() }
  }

  /// Restores the previous state as far as possible; throws the first error.
  func goBack() throws {
    guard claim.isNewest else { return }
    defer { try? claim.giveBack() }
    var failure: (any Error)?
    func attempt(_ step: () throws -> Void) {
      do { try step() } catch { failure = failure ?? error }
    }
    attempt { if !wasMember, Daemon.find() != nil { try Self.service.perform(.stop) } }
    for file in files { attempt { try file.putBack() } }
    if let path = pacemakerConfiguration {
      attempt { try Pacemaker.restoreConfiguration(from: path) }
    }
    if isPermanent, !before.isEnabled { attempt { try Self.service.perform(.disable) } }
    if before.isRunning { attempt { try Self.service.perform(.start) } }
    for service in dependents { attempt { try service.perform(.start) } }
    if let failure { throw failure }
  }
}

extension MachineReport {
  /// True if corosync runs a cluster that no other machine can join, or is alone in one after an
  /// interrupted command.
  package var isAloneInCluster: Bool {
    cluster?.members.count == 1
      && (runsExample || configuration?.nodes.count == 1 || isJoining == true)
  }

  /// True if corosync runs alone and without quorum, and its key file has this checksum.
  ///
  /// This happens if the machine failed while it was joining. A machine with quorum does not count,
  /// because it may be the last node that runs the cluster's services.
  func isAlone(withKey checksum: String?) -> Bool {
    cluster?.members.count == 1 && cluster?.isQuorate == false && checksum != nil
      && keyFile?.checksum == checksum
  }

  /// True if the machine has this file, and its corosync has loaded it.
  package func runs(_ wanted: Configuration) -> Bool {
    guard let cluster, bytes == wanted.document.bytes else { return false }
    return cluster.name == wanted.totem.clusterName?.value
      && cluster.version == wanted.configVersion
  }

  /// True if the machine runs this file as the node with this name.
  func runs(_ wanted: Configuration, as name: String) -> Bool {
    runs(wanted) && isNode(name)
  }

  /// True if corosync runs as the node that has this name in the machine's file.
  func isNode(_ name: String) -> Bool {
    guard let cluster else { return false }
    return configuration?.nodes.first { $0.id?.value.rawValue == cluster.node }?.label == name
  }
}
