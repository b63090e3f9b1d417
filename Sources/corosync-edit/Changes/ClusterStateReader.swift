import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// Asks the running corosync, if it uses a given file.
enum ClusterStateReader {
  /// Nil if no running corosync uses the file; throws if corosync can't be asked.
  static func state(ofFile path: String) throws -> ClusterState? {
    do {
      return try cluster(using: path)?.state(within: LocalDaemonProcess.askLimit)
    } catch {
      throw CommandError(.daemon, "\(error)", hints: ["to use only the file, add --offline"])
    }
  }

  /// True if a running corosync uses the file.
  static func isInUse(_ path: String) -> Bool { cluster(using: path) != nil }

  /// True if a running corosync uses the file, and runs with knet.
  static func runsKnet(_ path: String) throws -> Bool {
    guard let cluster = cluster(using: path) else { return false }
    do {
      let transport = try cluster.value(of: "totem.transport", within: LocalDaemonProcess.askLimit)
      return transport == nil || transport == .text("knet")
    } catch {
      throw CommandError(.daemon, "\(error)", hints: ["copy the file, and convert the copy"])
    }
  }

  private static func cluster(using path: String) -> (any ClusterRuntime)? {
    guard path != "-", let cluster = Invocation.machine.daemonClient,
      let daemon = LocalDaemonProcess.find(),
      let file = try? ConfigurationFile(path: FilePath(path))
    else { return nil }
    let isShared = file.realPath.starts(with: "/etc/pve")
    let isUsed = isShared ? file.realPath == "/etc/pve/corosync.conf" : daemon.uses(file)
    return isUsed ? cluster : nil
  }
}
