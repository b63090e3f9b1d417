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

  private static let root = Pmxcfs().root

  /// The time after which a silent pmxcfs counts as hung.
  package static let limit = Duration.seconds(5)

  /// The limit once a hang was found, so that the waits of a command and its agent don't add up.
  private static let limitWhileHanging = Duration.seconds(1)

  private static let verdicts = Mutex<[Scope: Verdict]>([:])
  private static let hasWritten = Atomic(false)

  /// True if a call at a path would hang now; false for a path outside of `/etc/pve`.
  ///
  /// An answer is reused for two seconds, but not for the first write of this process.
  package static func hangs(
    at path: FilePath, isWrite: Bool = false, within limit: Duration = limit
  ) -> Bool {
    guard let path = path.absolute(ifBelow: root) else { return false }
    if isWrite, !hasWritten.exchange(true, ordering: .acquiringAndReleasing) {
      verdicts.withLock { $0 = $0.filter(\.value.hangs) }
    }
    let isAtTop = path == root || path.removingLastComponent() == root
    return hangs(in: isAtTop ? .top : .all, within: limit)
  }

  /// True if `/etc/pve` hangs, or one of the directories in which Proxmox VE writes all the time.
  package static func hangsAnywhere() -> Bool { hangs(in: .all, within: limit) }

  private static func hangs(in scope: Scope, within usualLimit: Duration) -> Bool {
    let device = root.withPlatformString { mounted_device($0) }
    guard device != 0 else { return false }
    let earlier = verdicts.withLock { $0 }
    let current = earlier.filter { $0.value.expiry > .now }
    if let verdict = current[scope] { return verdict.hangs }
    if current[.top]?.hangs == true { return true }
    if current[.all]?.hangs == false { return false }

    let files = ProbeFiles(device: device)
    // A write waits for a new membership, and so has a longer limit that no other process shortens.
    let hasHungForOthers = usualLimit <= Self.limit && files.showRecentHang
    let wasHanging = hasHungForOthers || earlier.values.contains(where: \.hangs)
    let limit = wasHanging ? limitWhileHanging : usualLimit
    // Without a child, only the time limit of the call itself remains.
    guard let end = startChild(in: scope, holding: files.lock(for: scope.rawValue), limit: limit)
    else { return false }
    let hangs = end.wait(until: .now + limit) == nil
    verdicts.withLock { $0[scope] = Verdict(hangs: hangs) }
    if hangs, !wasHanging { files.noteHang() }
    if !hangs, scope == .all, wasHanging { files.forgetHang() }
    return hangs
  }

  /// Starts a child that is killed soon after the limit; the reply arrives when it has ended.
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
      _ = try? await Subprocess.run(
        .path(ExternalProgram.timeout), arguments: Arguments(arguments),
        environment: .custom(["PATH": "/usr/bin:/bin"]), workingDirectory: "/",
        platformOptions: options, input: .none, output: .discarded, error: .discarded)
      end.deliver(true)
    }
    return end
  }
}

/// The files in `/run` that the probes of all processes share; only root can use them.
private struct ProbeFiles {
  /// The device of the mount, so that a new pmxcfs is not blamed for the hang of the old one.
  let device: UInt64

  /// The seconds for which a hang counts as recent.
  private static let memory: Int64 = 30

  private let files = LocalFileSystem()

  private func path(_ name: String) -> FilePath {
    FilePath("/run/corosync-edit-probe.\(device).\(name)")
  }

  /// Returns the file that lets one child at a time into a scope; nil if it can't be created.
  ///
  /// A child that can't be killed keeps the lock. Those of later commands wait for the lock, where
  /// they can be killed, so they don't pile up.
  func lock(for scope: String) -> FilePath? {
    guard let file = try? files.open(path(scope), for: .locking) else { return nil }
    files.close(file)
    return file.path
  }

  func noteHang() {
    // Without the note, the next process only waits longer.
    if let file = try? files.open(path("hung"), for: .rewriting) { files.close(file) }
  }

  func forgetHang() { try? files.removeFile(path("hung")) }

  var showRecentHang: Bool {
    guard let note = try? files.status(at: path("hung")) else { return false }
    let age = SystemClock().now().secondsSince1970 - note.modified.components.seconds
    return (0...Self.memory).contains(age)
  }
}
