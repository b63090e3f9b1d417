package import CorosyncConf
import Glibc
import Synchronization

extension Resolver {
  /// A new resolver of this machine; nil in a build that can't look up names.
  package static var system: Resolver? {
    #if Runtime
    SystemResolver().resolver
    #else
    nil
    #endif
  }

  /// True if the text is a host name, and this program can look it up.
  package static func canLookUp(_ host: String) -> Bool {
    system != nil && !host.isEmpty && IPAddress(host.prefix { $0 != "%" }) == nil
  }
}

#if Runtime
/// A resolver that looks up host names as this machine does, each name only once.
package final class SystemResolver: Sendable {
  private let known = Mutex<[String: [IPAddress]]>([:])

  package init() {}

  /// The resolver for the rules.
  package var resolver: Resolver { Resolver { self.addresses(of: $0) } }

  private func addresses(of name: String) -> [IPAddress] {
    if let addresses = known.withLock({ $0[name] }) { return addresses }
    let addresses = Self.lookUp(name)
    known.withLock { $0[name] = addresses }
    return addresses
  }

  private static func lookUp(_ name: String) -> [IPAddress] {
    var hints = addrinfo()
    hints.ai_socktype = Int32(SOCK_DGRAM.rawValue)
    var first: UnsafeMutablePointer<addrinfo>?
    guard getaddrinfo(name, nil, &hints, &first) == 0, let first else { return [] }
    defer { freeaddrinfo(first) }
    return distinctAddresses(
      of: sequence(first: first, next: \.pointee.ai_next).map(\.pointee.ai_addr))
  }
}
#endif
