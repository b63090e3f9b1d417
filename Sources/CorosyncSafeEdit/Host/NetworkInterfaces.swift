package import CorosyncConf
import Glibc

/// The network interfaces of this machine.
package enum NetworkInterfaces {
  /// Returns all addresses, including loopback ones; empty if they can't be read.
  ///
  /// If `areConnected` is true, only interfaces that are up and have a cable count; if false, only
  /// the others; if nil, all.
  package static func addresses(areConnected: Bool? = nil) -> [IPAddress] {
    var first: UnsafeMutablePointer<ifaddrs>?
    guard getifaddrs(&first) == 0, let first else { return [] }
    defer { freeifaddrs(first) }
    let wanted = sequence(first: first, next: \.pointee.ifa_next).filter { interface in
      let isConnected = interface.pointee.ifa_flags & UInt32(IFF_RUNNING) != 0
      return areConnected.map { $0 == isConnected } ?? true
    }
    return distinctAddresses(of: wanted.map(\.pointee.ifa_addr))
  }
}

/// Returns the IP addresses of sockets in their order, without duplicates.
func distinctAddresses(of sockets: [UnsafeMutablePointer<sockaddr>?]) -> [IPAddress] {
  sockets.reduce(into: []) { found, socket in
    if let address = socket.flatMap(ipAddress(of:)), !found.contains(address) {
      found.append(address)
    }
  }
}

func ipAddress(of socket: UnsafeMutablePointer<sockaddr>) -> IPAddress? {
  switch Int32(socket.pointee.sa_family) {
  case AF_INET:
    socket.withMemoryRebound(to: sockaddr_in.self, capacity: 1) {
      .v4(UInt32(bigEndian: $0.pointee.sin_addr.s_addr))
    }
  case AF_INET6:
    socket.withMemoryRebound(to: sockaddr_in6.self, capacity: 1) {
      withUnsafeBytes(of: $0.pointee.sin6_addr) { bytes in
        .v6(bytes.reduce(0) { $0 << 8 | UInt128($1) })
      }
    }
  default: nil
  }
}
