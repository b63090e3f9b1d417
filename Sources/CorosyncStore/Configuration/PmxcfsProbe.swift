import CXattr
import Subprocess
import Synchronization
package import SystemPackage

/// Finds out if `/etc/pve` hangs, before this process touches it.
///
/// A call that waits in a hung pmxcfs may ignore all signals, and then its process can't exit. So a
/// child process looks first. The child only reads, and has none of our files, locks or pipes.
package enum PmxcfsProbe {
  /// The directories that a child visits; a waiting write locks only its own directory.
  private enum Scope: String {
    /// `/etc/pve` itself, which has corosync.conf.
    case top

    /// Also those in which Proxmox VE writes all the time.
    case all

    /// Looks up a missing name in each directory, which the kernel can't answer from its cache.
    var script: String {
      let below = self == .top ? [] : ["priv", "priv/*", "nodes", "nodes/*", "ha"]
      let directories = ([root.string] + below.map { "\(root)/\($0)" }).joined(separator: " ")
      return #"for d in \#(directories); do [ -e "$d/.corosync-edit-probe" ]; done"#
    }
  }

  private struct Verdict {
    let hangs: Bool
    let expiry = ContinuousClock.now + .seconds(2)
  }

  /// The directory that is probed.
  static let root = Pmxcfs().root

  /// The time after which a silent pmxcfs is given up, unless ``PmxcfsPatience`` extends it.
  package static let limit = Duration.seconds(5)

  /// The limit once a hang was found, so that the waits of a command and its agent don't add up.
  private static let limitWhileHanging = Duration.seconds(1)

  private static let verdicts = Mutex<[Scope: Verdict]>([:])

  /// True once this process has asked about a write below `/etc/pve`.
  private static let hasWritten = Atomic(false)

  /// True if a call at a path would hang now; false for a path outside of `/etc/pve`.
  ///
  /// An answer is reused for two seconds, but not for the first write of this process.
  package static func hangs(
    at path: FilePath, isWrite: Bool = false, within limit: Duration = limit
  ) -> Bool {
    guard let path = path.absolute(ifBelow: root) else { return false }
    let isFirstWrite = isWrite && !hasWritten.exchange(true, ordering: .acquiringAndReleasing)
    if isFirstWrite {
      // Forget that pmxcfs has answered, so that it is probed again; a known hang still counts.
      verdicts.withLock { verdicts in verdicts = verdicts.filter(\.value.hangs) }
    }
    let isAtTop = path == root || path.removingLastComponent() == root
    return hangs(in: isAtTop ? .top : .all, within: limit)
  }

  /// True if `/etc/pve` hangs, or one of the directories in which Proxmox VE writes all the time.
  package static func hangsAnywhere() -> Bool { hangs(in: .all, within: limit) }

  /// True if a file system is mounted at `/etc/pve`, whether it answers or not.
  package static var isMounted: Bool { mountedDevice != nil }

  private static var mountedDevice: UInt64? {
    let device = root.withPlatformString { mounted_device($0) }
    return device == 0 ? nil : device
  }

  /// Gives the next probe its full time, although an earlier one has got no answer.
  static func forgetHangs() {
    verdicts.withLock { verdicts in verdicts = verdicts.filter { !$0.value.hangs } }
  }

  private static func hangs(in scope: Scope, within usualLimit: Duration) -> Bool {
    guard let device = mountedDevice else { return false }
    let earlier = verdicts.withLock { $0 }
    if let known = reusableVerdict(for: scope, among: earlier) { return known.hangs }

    let files = PmxcfsProbeFiles(device: device)
    // A write has a longer limit, because it may wait for a new membership. A hang that another
    // process has noted shortens only the limit of a read.
    let hasLimitOfRead = usualLimit <= Self.limit
    let convincingNote: PmxcfsProbeFiles.Note = PmxcfsPatience.isGranted ? .confirmedHang : .hang
    let hasHungForOthers = hasLimitOfRead && files.hasRecent(convincingNote)
    let wasHanging = hasHungForOthers || earlier.values.contains(where: \.hangs)
    if wasHanging { PmxcfsPatience.withdraw() }
    let limit = wasHanging ? limitWhileHanging : usualLimit
    let longestWait = PmxcfsPatience.isGranted ? max(limit, PmxcfsPatience.limit) : limit
    let lock = files.lock(for: scope.rawValue)
    // If no child can be started, no hang is assumed; the caller's call has a time limit too.
    guard let childEnd = startChild(in: scope, holding: lock, limit: longestWait) else {
      return false
    }
    let ending = PmxcfsPatience.wait(for: childEnd, usually: limit)
    let hangs = ending.value == nil
    verdicts.withLock { $0[scope] = Verdict(hangs: hangs) }

    // Tell other processes when a hang begins, and when all directories answer again.
    let answersEverywhere = !hangs && scope == .all
    if hangs, !wasHanging { files.write(.hang) }
    if case .silent(isConfirmedHang: true) = ending { files.write(.confirmedHang) }
    if answersEverywhere { files.removeNotes() }
    return hangs
  }

  /// Returns a verdict that has not expired and answers for a scope; nil if a child has to look.
  private static func reusableVerdict(for scope: Scope, among all: [Scope: Verdict]) -> Verdict? {
    let current = all.filter { $0.value.expiry > .now }
    if let own = current[scope] { return own }
    // `.all` includes `.top`. So a hang of `.top` holds for both, and so does an answer of `.all`.
    if let top = current[.top], top.hangs { return top }
    if let everywhere = current[.all], !everywhere.hangs { return everywhere }
    return nil
  }

  /// Starts a child that is killed soon after the limit; the reply arrives if it ends before.
  private static func startChild(in scope: Scope, holding lock: FilePath?, limit: Duration)
    -> ThreadReply<Bool>?
  {
    guard let end = try? ThreadReply<Bool>() else { return nil }
    let locking = lock.map { ["flock", "--no-fork", $0.string] } ?? []
    let seconds = limit.components.seconds + 1
    let arguments = ["-s", "KILL", "\(seconds)"] + locking + ["sh", "-c", scope.script]
    Task.detached {
      var options = PlatformOptions()
      options.createSession = true
      let result = try? await Subprocess.run(
        .path(ExternalProgram.timeout), arguments: Arguments(arguments),
        environment: .custom(["PATH": "/usr/bin:/bin"]), workingDirectory: "/",
        platformOptions: options, input: .none, output: .discarded, error: .discarded)
      // A child that was killed at its limit has got no answer.
      if case .signaled = result?.terminationStatus { return }
      end.deliver(true)
    }
    return end
  }
}
