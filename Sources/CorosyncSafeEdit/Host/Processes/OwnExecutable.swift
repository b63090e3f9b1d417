import CorosyncStore
import Glibc
import Synchronization
import SystemPackage

/// The executable `corosync-edit`, which a change of all nodes starts on each node.
package enum OwnExecutable {
  /// The folders that can hold a copy that was sent to this machine, because programs may
  /// not be allowed to run in /var.
  static let copyFolders = ["/var/lib/corosync-edit/program", "/root/.corosync-edit"]

  /// The name of the symbolic link beside the copy, by which the user can start it.
  static let linkName = "corosync-edit"

  private static let packagedPath = "/usr/bin/corosync-edit"

  private static let isThisProcess = Atomic(false)

  /// Uses the executable of this process from now on.
  ///
  /// Other programs that use this library don't call this, and start the installed `corosync-edit`.
  package static func useThisProcess() { isThisProcess.store(true, ordering: .releasing) }

  static var path: FilePath {
    if isThisProcess.load(ordering: .acquiring) { return "/proc/self/exe" }
    return FilePath(CorosyncStore.path(ofProgram: "corosync-edit") ?? packagedPath)
  }

  /// The path by which this program can be started after a reboot; only its name if that is unknown.
  static var lastingPath: FilePath {
    // Another version may replace the copy, and then gets its link.
    if let runningCopy { return runningCopy.removingLastComponent().appending(linkName) }
    return (try? LocalFileSystem().resolve(path)) ?? FilePath(linkName)
  }

  /// The path of this program's executable if it is a sent copy; nil otherwise.
  static var runningCopy: FilePath? {
    let path = try? LocalFileSystem().resolve("/proc/self/exe")
    return path.flatMap { copyFolders.contains($0.removingLastComponent().string) ? $0 : nil }
  }
}
