import Glibc
import Synchronization
import SystemPackage

/// The executable `corosync-edit`, which a change of all nodes starts on each node.
package enum ProgramFile {
  private static let isThisProcess = Atomic(false)

  /// Uses the executable of this process from now on.
  ///
  /// Other programs that use this library don't call this, and start the installed `corosync-edit`.
  package static func useThisProcess() { isThisProcess.store(true, ordering: .releasing) }

  static var path: FilePath {
    if isThisProcess.load(ordering: .acquiring) { return "/proc/self/exe" }
    let found = CorosyncSafeEdit.path(ofProgram: "corosync-edit")
    // These folders are missing in the PATH of many users and services.
    let usual = ["/usr/local/sbin/corosync-edit", "/usr/sbin/corosync-edit"]
    return FilePath(found ?? usual.first { access($0, X_OK) == 0 } ?? usual[1])
  }
}
