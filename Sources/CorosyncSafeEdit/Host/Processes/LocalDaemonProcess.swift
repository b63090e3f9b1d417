import CorosyncRuntime
package import CorosyncStore
import Glibc
package import SystemPackage

/// The corosync that runs on this machine.
package struct LocalDaemonProcess: Sendable {
  package static let defaultFile = DaemonProcess.defaultFile

  /// The time limit of each question to the daemon.
  package static let askLimit = Duration.seconds(10)

  /// The path of the file that the daemon reads.
  package let configurationFile: String
  let processID: Int32

  package static func find() -> LocalDaemonProcess? {
    DaemonProcess.running().map {
      LocalDaemonProcess(
        configurationFile: $0.configurationFile ?? defaultFile, processID: $0.processID)
    }
  }

  /// The time since 1970 at which the daemon started; nil if it has ended.
  var startTime: Duration? { ProcessStatus(of: processID)?.startTime }

  /// The reason why the daemon can't run; nil if it can, or has ended.
  var halt: ProcessStatus.HaltReason? { ProcessStatus(of: processID)?.halt }

  /// The line in which the kernel counts how often the main thread has gone to sleep.
  var contextSwitches: ArraySlice<UInt8>? {
    let status = try? FileReader.read("/proc/\(processID)/status", limit: 1 << 16)
    return status?.split(separator: UInt8(ascii: "\n")).last {
      $0.starts(with: "voluntary_ctxt".utf8)
    }
  }

  /// True if a file is known to be as it was when the daemon started.
  func startedWithFile(at path: String) -> Bool {
    guard let changed = statusChangeTime(of: path), let startTime else { return false }
    // The start is known only to a clock tick.
    return changed <= startTime + .milliseconds(10)
  }

  /// True if the daemon reads the file, or the copy that Proxmox VE makes of it.
  package func uses(_ store: ConfigurationStore) -> Bool {
    if store.backend.distributes { return store.file.realPath.lastComponent == "corosync.conf" }
    return uses(store.file)
  }

  /// True if the daemon uses the file, or if one runs whose file this user can't find out.
  static func mayUse(_ store: ConfigurationStore, _ daemon: LocalDaemonProcess?) -> Bool {
    if let daemon { return daemon.uses(store) }
    let usualFiles = [defaultFile, Pmxcfs().root.appending("corosync.conf").string]
    return usualFiles.contains(store.file.realPath.string) && DaemonProcess.isHidden()
  }

  /// True if the daemon reads this file itself.
  package func uses(_ file: ConfigurationFile) -> Bool { realPath == file.realPath }

  /// True if a path looks like a copy of the live file: it has "corosync" in its name, and is
  /// beside the daemon's file or the shared one.
  package func hasCopy(at path: String) -> Bool {
    // A path that can't be resolved is no copy.
    guard path != "-", let file = try? BoundedFileSystem().resolve(FilePath(path)),
      file.lastComponent?.string.contains("corosync") == true
    else { return false }
    let live = [realPath, Pmxcfs().sharedFile].compactMap(\.self)
    if live.contains(file) { return false }
    return live.contains { $0.removingLastComponent() == file.removingLastComponent() }
  }

  /// The path of the daemon's file with all links resolved; nil if it can't be found.
  package var realPath: FilePath? {
    try? ConfigurationFile(path: FilePath(configurationFile)).realPath
  }

  /// Returns the file to use if the user names none: that of Proxmox VE, else that of the running
  /// daemon, else the default one.
  ///
  /// If no corosync runs on a node of Proxmox VE, this is the node's own file, because corosync
  /// reads it at its next start.
  package static func file(of daemon: LocalDaemonProcess? = find()) -> String {
    let folder = Pmxcfs().root
    // Only a mounted `/etc/pve` can hang; without it, the thread for the time limit is not needed.
    let files: any FileSystem =
      LocalFileSystem().protection(of: folder) == .mounted ? BoundedFileSystem() : LocalFileSystem()
    func isThere(_ path: FilePath) -> Bool {
      do throws(FileSystemError) {
        _ = try files.status(at: path)
        return true
      } catch {
        // A file on a dead file system counts as present, so that reading it reports the error.
        return error.isOfDeadFileSystem
      }
    }
    let shared = folder.appending("corosync.conf")
    guard isThere(shared) else { return daemon?.configurationFile ?? defaultFile }
    let isStoppedProxmoxNode =
      isStopped(daemon) && isThere(Pmxcfs.database) && isThere(FilePath(defaultFile))
    return isStoppedProxmoxNode ? defaultFile : shared.string
  }

  /// True if corosync reads this file when its service starts.
  static func startsWith(_ file: ConfigurationFile) -> Bool {
    file.realPath == (try? LocalFileSystem().resolve(FilePath(defaultFile)))
  }

  /// True if no corosync runs on this machine, as far as this user can see.
  static func isStopped(_ daemon: LocalDaemonProcess?) -> Bool {
    daemon == nil && !DaemonProcess.isHidden()
  }
}

/// Returns the ctime of a file; unlike the time of modification, `cp -p` can't preserve it.
func statusChangeTime(of path: String) -> Duration? {
  var status = stat()
  guard stat(path, &status) == 0 else { return nil }
  return .seconds(status.st_ctim.tv_sec) + .nanoseconds(status.st_ctim.tv_nsec)
}
