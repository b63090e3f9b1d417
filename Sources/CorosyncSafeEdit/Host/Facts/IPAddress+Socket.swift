import CorosyncConf
import Glibc

extension IPAddress {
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
      (address.sin_family, address.sin_port) = (sa_family_t(AF_INET), port.bigEndian)
      address.sin_addr.s_addr = number.bigEndian
      return pass(address)
    case .v6(let number):
      var address = sockaddr_in6()
      (address.sin6_family, address.sin6_port) = (sa_family_t(AF_INET6), port.bigEndian)
      withUnsafeMutableBytes(of: &address.sin6_addr) {
        $0.storeBytes(of: number.bigEndian, as: UInt128.self)
      }
      return pass(address)
    }
  }
}
