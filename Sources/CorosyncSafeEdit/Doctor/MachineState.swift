import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import Glibc
import SystemPackage

/// The facts about a machine that show the causes of problems.
package struct MachineState: Codable, Sendable {
  /// The state of the cluster as the running corosync sees it.
  struct DaemonState: Codable, Sendable, Hashable {
    struct Link: Codable, Sendable, Hashable {
      let node: UInt32
      let number: UInt8
      let isConnected: Bool
    }

    let links: [Link]

    /// The quorum; nil if no quorum provider is loaded.
    let quorum: Quorum?
  }

  struct Quorum: Codable, Sendable, Hashable {
    let isQuorate: Bool
    let votes: UInt32
    let expected: UInt32
    let needed: UInt32

    /// True if the cluster has enough votes but no quorum, because `wait_for_all` still waits for
    /// nodes.
    let waitsForAll: Bool

    /// The vote of the quorum device for this node; nil if there is no device.
    let device: String?
  }

  /// A folder to which corosync can't write.
  struct FolderFault: Codable, Sendable, Hashable {
    enum Kind: String, Codable, Sendable { case missing, readOnly, full }

    let path: String
    let kind: Kind
  }

  /// A change of the file that is not finished.
  struct OpenChange: Codable, Sendable, Hashable {
    let id: String

    /// True if a running program will finish or undo the change.
    let isWorkedOn: Bool
  }

  var report: MachineReport

  /// The time of the machine's clock, in seconds since 1970.
  var time: Double

  /// The release of the installed corosync; nil if there is none.
  var release: String?
  var manager: ServiceManager

  /// The program that installs packages, such as `apt`; nil if none is known.
  var installer: String?

  /// The active firewall; nil if it is not a known one.
  var firewall: Firewall?

  /// The states of the services by their names; nil if systemd does not run.
  var services: [String: ServiceState]?
  var interfaces: [NetworkInterface]

  /// The addresses of the host names in the file, and of the machine's own name; nil if the
  /// program can't look up names.
  var names: [String: [String]]?

  /// The reason why `corosync -t` refuses the file; nil if it accepts it.
  var refusal: String?

  /// The first error in the folder `uidgid.d` beside the file; nil if there is none.
  var accessFault: String?

  /// The process id of the running corosync; nil if none runs.
  var process: Int32?

  /// True if a signal has stopped that process, so that it can't answer.
  var isStopped: Bool

  var folderFaults: [FolderFault]
  var portHolders: [ProgramOnPort]

  /// The state that corosync reports; nil if it does not run or answer.
  var daemon: DaemonState?

  /// The addresses that answer, although their links are not connected.
  var answering: [String]

  /// True if corosync-qdevice has certificates on the machine.
  var hasDeviceCertificates: Bool

  /// The answer of the quorum device's host; nil if the device votes or if there is none.
  var deviceHost: Reachability.Answer?

  /// The errors that programs have logged since their last start, by the names of their services.
  var logged: [String: [String]]
  var proxmox: ProxmoxState?
  var openChange: OpenChange?

  /// True if the machine's file was put aside when its node was removed; nil means false.
  var hasRemovedFile: Bool?

  /// The names in the protocol; a property that is missing here is not sent.
  private enum CodingKeys: String, CodingKey {
    case report = "machine"
    case daemon = "sight"
    case time, release, manager, installer, firewall, services, interfaces, names, refusal
    case accessFault, process, isStopped, folderFaults, portHolders, answering
    case hasDeviceCertificates, deviceHost, logged, proxmox, openChange, hasRemovedFile
  }
}

extension MachineState {
  /// Sends a greeting, waits for the request, and sends the state of this machine.
  package static func tell() {
    let channel = NodeChannel(reading: .standardInput, writing: .standardOutput)
    defer { ProgramCopy.remove() }
    guard (try? channel.send(NodeConnection.StateGreeting())) != nil,
      (try? channel.line(within: .seconds(60))) ?? nil != nil
    else { return }
    try? channel.send(here())
  }

  /// Returns the state of this machine.
  static func here() -> MachineState {
    let process = DaemonProcess.running()?.processID
    let isStopped = process.map { SuspendedLockHolder.state(of: $0) == UInt8(ascii: "T") } ?? false
    let machine = MachineReport.here(askingDaemon: !isStopped)
    let file = machine.configuration
    let services = ServiceState.all()
    let knownNames = names(in: file, besides: machine.hostName)
    let names = knownNames ?? [:]
    let daemon = machine.cluster == nil ? nil : DaemonState.ofDaemon()
    let proxmox = ProxmoxState.here()
    let device = file?.quorum.device
    return MachineState(
      report: machine, time: now(), release: Release.installed()?.description, manager: .here,
      installer: ["apt", "dnf", "zypper"].first { isInstalled($0) }, firewall: .here,
      services: services,
      interfaces: NetworkInterface.all(), names: knownNames,
      refusal: machine.hasCorosync ? file.flatMap { refusal(of: $0) } : nil,
      accessFault: file.flatMap { file in
        HostReader.system(beside: machine.path) { nil }.facts(for: file).uidgidFaults.first
      },
      process: process, isStopped: isStopped, folderFaults: folderFaults(file),
      portHolders: file.map { portHolders($0, machine, knownNames) } ?? [], daemon: daemon,
      answering: file.map { answering($0, machine.cluster, daemon, names) } ?? [],
      hasDeviceCertificates: access(DeviceTool.certificateFolder, F_OK) == 0,
      deviceHost: daemon?.quorum?.device == "withheld"
        ? device.map { answer(of: $0, names) } : nil,
      logged: logged(file, services), proxmox: proxmox,
      openChange: proxmox?.isDead == true ? nil : openChange(),
      hasRemovedFile: access("\(machine.path).removed", F_OK) == 0)
  }

  private static func openChange() -> OpenChange? {
    guard let store = try? StoreAndDaemon(path: nil, command: "corosync-edit doctor").store,
      let entry = try? store.journal.list().openEntries.first(where: {
        $0.file == store.file.realPath
      })
    else { return nil }
    let isHeld = try? store.journal.isHeldByLivingProcess(entry.id)
    return OpenChange(id: entry.id.description, isWorkedOn: isHeld == true)
  }

  /// Returns the programs that use a port of a link at this node's address on that link.
  private static func portHolders(
    _ file: Configuration, _ machine: MachineReport, _ names: [String: [String]]?
  ) -> [ProgramOnPort] {
    let own = machine.facts(names: names).node(in: file)
    let usable = machine.addresses.compactMap { IPAddress($0) }.filter { !$0.isLoopback }
    return file.links.flatMap { link in
      let text = own?.addresses[link]?.value
      let address = text.flatMap { IPAddress(names?[$0]?.first ?? $0) }
      return ProgramOnPort.others(at: [file.port(of: link)], on: address.map { [$0] } ?? usable)
    }
  }

  static func now() -> Double {
    var time = timespec()
    clock_gettime(CLOCK_REALTIME, &time)
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
  }

  private static func names(in file: Configuration?, besides own: String) -> [String: [String]]? {
    guard let resolver = Resolver.system else { return nil }
    let written = file?.nodes.flatMap { $0.addresses.values.map(\.value) } ?? []
    let host = file?.quorum.device?.net.host?.value
    let names = Set(written + [own] + [host].compactMap(\.self)).filter { IPAddress($0) == nil }
    return Dictionary(
      uniqueKeysWithValues: names.prefix(64).map { name in
        (name, resolver.addresses(of: name).map(\.description))
      })
  }

  /// Returns corosync's own reason to refuse the file; the rules describe most errors better.
  private static func refusal(of file: Configuration) -> String? {
    DaemonFileCheck.refusal(of: file.document.bytes, in: "/run")
  }

  private static func folderFaults(_ file: Configuration?) -> [FolderFault] {
    let work = file?.projection["system.state_dir"]?.value.text ?? "/var/lib/corosync"
    let log = file.flatMap { DaemonLog.file($0.logging.settings) }
    let folders = [work, log?.removingLastComponent().string, "/run", "/dev/shm"]
    return folders.compactMap(\.self).compactMap { path in
      var disk = statvfs()
      guard statvfs(path, &disk) == 0 else { return FolderFault(path: path, kind: .missing) }
      if disk.f_flag & UInt(ST_RDONLY) != 0 { return FolderFault(path: path, kind: .readOnly) }
      return disk.f_bavail == 0 && disk.f_blocks > 0 ? FolderFault(path: path, kind: .full) : nil
    }
  }

  /// Returns the addresses that answer, although their nodes are not connected.
  private static func answering(
    _ file: Configuration, _ cluster: MachineReport.Cluster?, _ daemon: DaemonState?,
    _ names: [String: [String]]
  ) -> [String] {
    guard let cluster, let daemon else { return [] }
    let connected = Set(daemon.links.filter(\.isConnected).map { [$0.node, UInt32($0.number)] })
    let hasLinks = file.totem.transport == .knet
    let wanted = file.nodes.flatMap { node -> [String] in
      guard let id = node.id?.value.rawValue, id != cluster.node else { return [] }
      return node.addresses.filter { link, _ in
        hasLinks
          ? !connected.contains([id, UInt32(link.rawValue)]) : !cluster.members.contains(id)
      }.map(\.value.value)
    }
    let addresses = wanted.compactMap {
      IPAddress($0) ?? names[$0]?.first.flatMap { IPAddress($0) }
    }
    if addresses.isEmpty { return [] }
    return Reachability.answering(addresses, within: .seconds(1)).map(\.description).sorted()
  }

  private static func answer(
    of device: QuorumDevice, _ names: [String: [String]]
  ) -> Reachability.Answer {
    guard let host = device.net.host?.value,
      let address = IPAddress(host) ?? names[host]?.first.flatMap({ IPAddress($0) })
    else { return .none }
    let port = device.net.port.flatMap { UInt16($0.value) } ?? 5403
    return Reachability.answers(of: [(address, port)], within: .seconds(1))[0]
  }

  private static func logged(
    _ file: Configuration?, _ services: [String: ServiceState]?
  ) -> [String: [String]] {
    var logged = (services ?? [:]).mapValues { $0.loggedErrors() }
    if let errors = file.flatMap({ DaemonLog.errorsSinceStart($0.logging.settings) }) {
      logged["corosync"] = errors
    }
    let secrets = file.map { Secrets(in: $0.document) }
    return logged.mapValues { lines in
      lines.filter { !$0.isExit }.suffix(100).map { line in
        let line = String(line.text.prefix(500))
        return secrets?.hidden(in: line) ?? line
      }
    }
  }
}

extension MachineState.DaemonState {
  /// Returns the state that the corosync of this machine reports; nil if it does not answer.
  fileprivate static func ofDaemon() -> Self? {
    #if Runtime
    let cluster = LocalCluster()
    let limit = Daemon.askLimit
    guard let state = try? cluster.state(within: limit) else { return nil }
    let status = try? cluster.quorumStatus(within: limit)
    return Self(
      links: state.links.map {
        Link(node: $0.peer.rawValue, number: $0.number.rawValue, isConnected: $0.isConnected)
      },
      quorum: state.quorum.map { quorum in
        let flags = status?.flags ?? []
        return MachineState.Quorum(
          isQuorate: quorum.isQuorate, votes: quorum.totalVotes, expected: quorum.expectedVotes,
          needed: quorum.quorum,
          waitsForAll: flags.contains(.waitForAll) && !quorum.isQuorate
            && quorum.totalVotes >= quorum.quorum,
          device: quorum.device?.rawValue)
      })
    #else
    return nil
    #endif
  }
}
