import CorosyncConf
import CorosyncStore
import Glibc

/// The C library's lookups of hosts, which have no time limit.
///
/// They load modules at run time, so a static program must not contain them.
enum NameService {
  #if Runtime
  static func addresses(of name: String, family: IPAddress.Family?) -> HostLookup.Answer {
    var hints = addrinfo()
    hints.ai_socktype = Int32(SOCK_DGRAM.rawValue)
    hints.ai_family =
      switch family {
      case .v4: AF_INET
      case .v6: AF_INET6
      case nil: AF_UNSPEC
      }
    var first: UnsafeMutablePointer<addrinfo>?
    let status = getaddrinfo(name, nil, &hints, &first)
    if [EAI_AGAIN, EAI_FAIL, EAI_MEMORY, EAI_SYSTEM].contains(status) { return .noAnswer }
    guard status == 0, let first else { return .noSuchName }
    defer { freeaddrinfo(first) }
    let addresses = sequence(first: first, next: \.pointee.ai_next)
      .compactMap { IPAddress(socket: $0.pointee.ai_addr) }.uniqued()
    return HostLookup(finding: addresses).answer
  }

  static func name(of address: IPAddress) -> String? {
    var name = [CChar](repeating: 0, count: Int(NI_MAXHOST))
    let status = address.withSocketAddress { socket, size in
      getnameinfo(socket, size, &name, socklen_t(NI_MAXHOST), nil, 0, NI_NAMEREQD)
    }
    guard status == 0 else { return nil }
    return String(
      decoding: name.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
  }
  #else
  static func addresses(of _: String, family _: IPAddress.Family?) -> HostLookup.Answer {
    .noAnswer
  }
  static func name(of _: IPAddress) -> String? { nil }
  #endif
}
