import CorosyncConf
import Glibc

/// Asks the kernel if it has a route, by connecting a UDP socket, which sends nothing.
enum RouteLookup {
  /// Returns false only if the kernel has no route, whichever address the packets come from.
  static func succeeds(to remote: IPAddress) -> Bool {
    if !isUnreachable(remote, from: nil) { return true }
    // Policy routing chooses the table by the source address.
    let sources = NetworkInterface.addresses().filter {
      $0.family == remote.family && !$0.isLoopback
    }
    return sources.contains { !$0.isLinkLocal && !isUnreachable(remote, from: $0) }
  }

  private static func isUnreachable(_ remote: IPAddress, from local: IPAddress?) -> Bool {
    let file = socket(remote.socketFamily, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    guard file >= 0 else { return false }
    defer { close(file) }
    if let local, local.withSocketAddress({ bind(file, $0, $1) }) != 0 { return true }
    let result = remote.withSocketAddress { connect(file, $0, $1) == 0 ? 0 : errno }
    return result == ENETUNREACH || result == EHOSTUNREACH
  }
}
