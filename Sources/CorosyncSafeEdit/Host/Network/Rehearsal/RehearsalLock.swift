import CorosyncStore
import Glibc

/// The right to bind corosync's ports on this machine for a rehearsal.
///
/// It is the name of an abstract socket; see unix(7). Like the ports, it belongs to the network
/// namespace and ends with its process, and a dry run needs no file for it.
struct RehearsalLock: PortReservation {
  private static let name = "corosync-edit/rehearsal"

  private let socket: Socket

  /// Takes the lock; nil if another rehearsal has it.
  init?() {
    guard let socket = Socket(family: AF_UNIX, type: SOCK_STREAM) else { return nil }
    let address = sa_family_t(AF_UNIX).nativeBytes + [0] + Self.name.utf8
    let result = address.withUnsafeBytes { bytes in
      bind(
        socket.descriptor, bytes.baseAddress?.assumingMemoryBound(to: sockaddr.self),
        socklen_t(bytes.count))
    }
    guard result == 0 else { return nil }
    self.socket = socket
  }

  /// The inode of the lock's socket, by which its holder is known; nil if nobody has the lock.
  static var inode: UInt64? {
    let table = (try? FileReader.read("/proc/net/unix", limit: 1 << 24)) ?? []
    let line = String(decoding: table, as: UTF8.self).split(separator: "\n")
      .first { $0.hasSuffix(" @\(name)") }
    return line?.split(separator: " ").dropLast().last.flatMap { UInt64($0) }
  }
}
