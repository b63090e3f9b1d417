import CorosyncConf
import Glibc

enum SystemLog {
  private static let path = "/dev/log"

  /// Sends one line to syslog, unless its daemon is absent or has no room for it.
  ///
  /// syslog(3) would wait for that room, and so could hold up a rollback.
  static func add(_ line: String) {
    guard let socket = Socket(family: AF_UNIX, type: SOCK_DGRAM) else { return }
    var address = sockaddr_un()
    address.sun_family = sa_family_t(AF_UNIX)
    withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
    let result = withUnsafePointer(to: address) { pointer in
      pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
        connect(socket.descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
      }
    }
    guard result == 0 else { return }
    let text = printable(line, asOneLine: true)
    _ = socket.send(Array("<\(LOG_DAEMON | LOG_NOTICE)>corosync-edit[\(getpid())]: \(text)".utf8))
  }
}
