package import CorosyncConf
import Glibc
import Synchronization

extension Resolver {
  /// A new resolver of this machine, which looks up each name only once; nil in a build that can't
  /// look up names.
  package static var system: Resolver? {
    #if Runtime
    let known = Mutex<[String: [IPAddress]]>([:])
    return Resolver { name in
      let addresses = known.withLock { $0[name] } ?? lookUp(name)
      known.withLock { $0[name] = addresses }
      return addresses
    }
    #else
    return nil
    #endif
  }

  /// True if the text is a host name, and this program can look it up.
  package static func canLookUp(_ host: String) -> Bool {
    system != nil && !host.isEmpty && IPAddress(host.prefix { $0 != "%" }) == nil
  }

  #if Runtime
  private static func lookUp(_ name: String) -> [IPAddress] {
    var hints = addrinfo()
    hints.ai_socktype = Int32(SOCK_DGRAM.rawValue)
    var first: UnsafeMutablePointer<addrinfo>?
    guard getaddrinfo(name, nil, &hints, &first) == 0, let first else { return [] }
    defer { freeaddrinfo(first) }
    return sequence(first: first, next: \.pointee.ai_next)
      .compactMap { IPAddress(socket: $0.pointee.ai_addr) }.uniqued()
  }
  #endif
}

extension Document {
  /// Parses a file that is in use on a cluster node, with the nodeids that corosync derives.
  package init(ofClusterNode bytes: [UInt8], release: Release = .newest) {
    self.init(bytes, release: release)
    nodeResolver = .system ?? Resolver { _ in [] }
  }
}
