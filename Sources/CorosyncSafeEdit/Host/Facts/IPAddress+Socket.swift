import CorosyncConf
import Glibc

extension IPAddress {
  /// Reads the address of a socket; nil if there is none, or if it is of another family.
  init?(socket: UnsafeMutablePointer<sockaddr>?) {
    guard let socket else { return nil }
    let bytes = UnsafeRawPointer(socket)
    switch Int32(socket.pointee.sa_family) {
    case AF_INET:
      self = .v4(UInt32(bigEndian: bytes.loadUnaligned(as: sockaddr_in.self).sin_addr.s_addr))
    case AF_INET6:
      let address = bytes.loadUnaligned(as: sockaddr_in6.self).sin6_addr
      self = .v6(withUnsafeBytes(of: address) { $0.reduce(0) { $0 << 8 | UInt128($1) } })
    default: return nil
    }
  }

  /// `AF_INET` or `AF_INET6`.
  var socketFamily: Int32 { if case .v4 = self { AF_INET } else { AF_INET6 } }

  /// Calls a function such as connect(2) with the address and its size.
  func withSocketAddress(
    port: UInt16 = 0, _ call: (UnsafePointer<sockaddr>, socklen_t) -> Int32
  ) -> Int32 {
    func pass<Address>(_ address: Address) -> Int32 {
      withUnsafePointer(to: address) { pointer in
        pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
          call($0, socklen_t(MemoryLayout<Address>.size))
        }
      }
    }
    switch self {
    case .v4(let number):
      var address = sockaddr_in()
      address.sin_family = sa_family_t(AF_INET)
      address.sin_port = port.bigEndian
      address.sin_addr.s_addr = number.bigEndian
      return pass(address)
    case .v6(let number):
      var address = sockaddr_in6()
      address.sin6_family = sa_family_t(AF_INET6)
      address.sin6_port = port.bigEndian
      withUnsafeMutableBytes(of: &address.sin6_addr) {
        $0.storeBytes(of: number.bigEndian, as: UInt128.self)
      }
      return pass(address)
    }
  }
}
