import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The state of the cluster file system on a node of Proxmox VE.
///
/// The record of a separation stores this, so its encoding must stay.
struct PmxcfsState: Codable, Sendable, Hashable {
  /// True if the file system is mounted at `/etc/pve`.
  let isMounted: Bool

  /// True if the file system is mounted, but its program hangs or has ended; nil means false.
  var isDead: Bool?

  /// The process id of pmxcfs if it was started for this node alone, with `pmxcfs -l`; nil
  /// otherwise.
  let localProcess: Int32?

  /// The content of the shared file; nil if there is none or it can't be read.
  var file: Data?

  /// The names of the nodes whose pmxcfs takes no part in the file system; nil if that is not known.
  var offlineNodes: [String]?

  /// The address at which the other nodes manage this one; nil if that is not known.
  var address: String?

  /// The host name with which pmxcfs was started; nil if that is not known.
  var nodeName: String?

  /// True if pmxcfs is in local mode, in which it never connects to corosync; nil means false.
  ///
  /// It starts so if its database has no corosync.conf, whatever `/etc/corosync` has.
  var isStandalone: Bool?

  /// True if pmxcfs stays out of the cluster although corosync has quorum; nil means false.
  var failsToJoin: Bool?

  /// True if `/etc/pve/nodes` has no directory for the host name; nil means false.
  var lacksOwnDirectory: Bool?

  /// True if pmxcfs gets no files any more: see ``PmxcfsGroups``; nil means false.
  var hasLeftCluster: Bool?

  /// True if pmxcfs seems to fail while corosync is forming a membership; nil means false.
  var waitsForMembership: Bool?

  /// The time that pmxcfs gets to join a corosync that has just started; it tries every 5 seconds.
  static let joinLimit = Duration.seconds(15)

  /// Returns the state of this node; nil if the machine has no pmxcfs database.
  static func here() -> PmxcfsState? {
    let files = BoundedFileSystem()
    guard (try? files.status(at: Pmxcfs.database)) != nil else { return nil }
    let backend = try? ConfigurationBackend(holding: "/etc/pve/corosync.conf", in: files)
    let isMounted = backend?.distributes ?? false
    var state = PmxcfsState(
      isMounted: isMounted, localProcess: isMounted ? processStartedAlone() : nil, file: nil)
    if isMounted, PmxcfsProbe.hangsAnywhere() {
      state.isDead = true
      state.allowForMembership()
      return state
    }
    // The file is only read if a request for its status succeeds.
    do throws(FileSystemError) {
      let status = try files.status(at: "/etc/pve/corosync.conf")
      state.readDetails(in: files, isWritable: status.isWritableByOwner)
    } catch {
      state.isDead = isMounted && error.isOfDeadFileSystem
      if error.errno == .timedOut { state.allowForMembership() }
      if isMounted, error.errno == .noSuchFileOrDirectory {
        state.isStandalone = ProxmoxMembers.here()?.knowsCluster == false
      }
    }
    return state
  }

  /// Sets ``waitsForMembership``; call this after a sign that pmxcfs is stuck.
  mutating func allowForMembership() { waitsForMembership = MembershipFormation.here.isRecent }

  /// Reads the shared file, and what pmxcfs reports about the members.
  private mutating func readDetails(in files: BoundedFileSystem, isWritable: Bool) {
    var members: ProxmoxMembers?
    if isMounted, let bytes = try? FileReader.readInTime("/etc/pve/corosync.conf") {
      file = Data(bytes)
      members = ProxmoxMembers.here()
    }
    offlineNodes = members?.offlineNodes
    nodeName = members?.nodename
    let knowsNoCluster = members?.knowsCluster == false
    // In local mode, pmxcfs knows no cluster and is writable. One that is still waiting for
    // corosync knows no cluster either, but is read-only.
    isStandalone = knowsNoCluster && isWritable
    let name = String(hostName().prefix { $0 != "." })
    address = members?.address(of: name)
    lacksOwnDirectory = files.isMissing(FilePath("/etc/pve/nodes/\(name)"))
  }

  /// True if pmxcfs reports that it has not joined the cluster; false if it reports nothing.
  private static var isReportedOutside: Bool { ProxmoxMembers.here()?.hasJoined == false }

  /// True if this machine has a pmxcfs that hangs, or has ended and left its mount behind.
  static var isDeadHere: Bool {
    if PmxcfsProbe.hangsAnywhere() { return true }
    do {
      _ = try BoundedFileSystem().status(at: Pmxcfs().sharedFile)
      return false
    } catch {
      return error.isOfDeadFileSystem
    }
  }

  /// Sets ``failsToJoin``, after waiting for pmxcfs; `isQuorate` asks this node's corosync.
  mutating func awaitJoin(isQuorate: () -> Bool) {
    guard absence == nil, Self.isReportedOutside, isQuorate() else { return }
    let clock = SystemClock()
    var notice = LongWaitNotice(from: clock.uptime())
    let joined = clock.poll(every: .milliseconds(250), within: Self.joinLimit) { () -> Bool? in
      notice.tell(at: clock.uptime(), ["pmxcfs"])
      return Self.isReportedOutside ? nil : true
    }
    let hasTimedOut = joined == nil
    // If corosync has lost quorum during the wait, pmxcfs is not to blame.
    failsToJoin = hasTimedOut && isQuorate()
    if failsToJoin == true { allowForMembership() }
  }

  /// Waits until pmxcfs has joined a quorate corosync, and has the changes that it missed.
  ///
  /// `corosync` asks this node's daemon. Without quorum there is nothing to wait for.
  /// Returns false if the wait times out, and `/etc/pve` is still read-only.
  static func awaitSynchronization(with corosync: () -> ClusterState?) -> Bool {
    guard isReportedOutside, var state = here() else { return true }
    state.awaitJoin { corosync()?.quorum?.isQuorate == true }
    if state.failsToJoin == true {
      // Without a cluster_name, pmxcfs works but never reports that it has joined. So a writable
      // file counts as proof too.
      let status = try? BoundedFileSystem().status(at: "/etc/pve/corosync.conf")
      return status?.isWritableByOwner == true
    }
    let hasJoined = ProxmoxMembers.here()?.hasJoined ?? false
    guard hasJoined, let loadedVersion = corosync()?.loadedVersion else { return true }
    // pmxcfs reports that it has joined a moment before it has the changes that it missed.
    _ = SystemClock().poll(every: .milliseconds(100), within: .seconds(2)) { () -> Bool? in
      let version = here()?.file.flatMap { ProxmoxVersion(firstIn: Array($0))?.value } ?? 0
      let hasCaughtUp = version >= loadedVersion
      return hasCaughtUp ? true : nil
    }
    return true
  }

  /// Returns the process id of a `pmxcfs -l`; nil if none runs.
  static func processStartedAlone() -> Int32? {
    guard let id = ProcessTable.processID(inFile: "/run/pve-cluster.pid"),
      let words = ProcessTable().arguments(of: id)
    else { return nil }
    return words.contains("-l") || words.contains("--local") ? id : nil
  }
}

extension FileStatus {
  /// pmxcfs clears this bit while it is read-only; access(2) would still say yes to root.
  fileprivate var isWritableByOwner: Bool { permissions & 0o200 != 0 }
}

extension PmxcfsState {
  /// A reason why a node does not have the cluster's `/etc/pve`.
  enum Absence: Equatable {
    case dead, stopped
    /// pmxcfs was started with `-l`, as this process.
    case forcedLocal(Int32)
    case standalone, notJoined, left

    /// Nothing shows a fault of pmxcfs itself: it needs the membership that corosync is forming.
    case waiting

    /// The reason, as one clause.
    var message: String {
      switch self {
      case .dead: "pmxcfs does not respond, so /etc/pve is inaccessible"
      case .waiting: "/etc/pve is waiting for corosync, which is forming a new membership"
      case .stopped: "pmxcfs is not running, so /etc/pve is empty"
      case .forcedLocal: "pmxcfs is running in local mode (pmxcfs -l)"
      case .standalone: "pmxcfs is running in local mode, so /etc/pve is not that of the cluster"
      case .notJoined: "corosync has quorum, but pmxcfs has not joined the cluster"
      case .left: "pmxcfs has left the cluster, so /etc/pve gets no updates, and can't be written"
      }
    }
  }

  /// True if pmxcfs runs as on a machine that is in no cluster, and will do so after a restart.
  var standsAlone: Bool { absence == .standalone && file == nil }

  /// The reason why pmxcfs is not in the cluster; nil if none is known.
  var absence: Absence? {
    if waitsForMembership == true { return .waiting }
    if isDead == true { return .dead }
    if !isMounted { return .stopped }
    if let localProcess { return .forcedLocal(localProcess) }
    if isStandalone == true { return .standalone }
    if hasLeftCluster == true { return .left }
    return failsToJoin == true ? .notJoined : nil
  }
}
