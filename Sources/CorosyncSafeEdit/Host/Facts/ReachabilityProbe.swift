import CorosyncConf
import CorosyncStore
import Glibc

/// A test that shows if machines answer at their addresses.
enum ReachabilityProbe {
  /// The TCP port to test; any port would do, because a running machine accepts or refuses.
  private static let port: UInt16 = 22

  /// The value in place of a descriptor if the machine refused the connection at once.
  private static let refused: Int32 = -2

  /// The result of a connection to a port.
  enum Answer: String, Codable, Sendable {
    /// A program accepted the connection.
    case accepted

    /// The machine answered, but no program uses the port.
    case refused
    case none
  }

  /// Returns the addresses that answer within the limit; all are tested at the same time.
  static func answering(_ addresses: [IPAddress], within limit: Duration) -> Set<IPAddress> {
    let answers = answers(of: addresses.map { ($0, port) }, within: limit)
    var answering: Set<IPAddress> = []
    for (address, answer) in zip(addresses, answers) where answer != .none {
      answering.insert(address)
    }
    return answering
  }

  /// True if nothing answers at the addresses of the targets within the limit.
  ///
  /// Targets without any address are silent if the name server is, because ssh waits for it too. A
  /// name that does not exist may be an alias in the user's ssh configuration.
  static func areSilent(_ targets: [SSHTarget], within limit: Duration, by resolver: Resolver?)
    -> Bool
  {
    let lookups = targets.map { lookUp($0.host, by: resolver) }
    let places = zip(targets, lookups).flatMap { target, lookup in
      lookup.addresses.map { (address: $0, port: target.port ?? port) }
    }.uniqued(on: \.address)
    if places.isEmpty { return lookups.contains(.noAnswer) }
    return answers(of: places, within: limit).allSatisfy { $0 == .none }
  }

  /// True if a machine answers at one of some addresses or host names within the limit.
  ///
  /// The lookup of each host name has the same limit.
  static func isAnyAnswering(_ hosts: [String], within limit: Duration) -> Bool {
    let resolver = Resolver.system(within: limit)
    return !answering(hosts.flatMap { lookUp($0, by: resolver).addresses }, within: limit).isEmpty
  }

  private static func lookUp(_ host: String, by resolver: Resolver?) -> HostLookup.Answer {
    if let address = IPAddress(host) { return .addresses([address]) }
    return resolver?.answer(for: host) ?? .noSuchName
  }

  /// Returns the results of connections to ports, in their order.
  static func answers(
    of places: [(address: IPAddress, port: UInt16)], within limit: Duration
  ) -> [Answer] {
    var waiting = places.map { begin($0.address, $0.port) }
    defer { for entry in waiting where entry.fd >= 0 { close(entry.fd) } }
    var answers = waiting.map { $0.fd == refused ? Answer.refused : .none }
    var open = Set(places.indices.filter { waiting[$0].fd >= 0 })
    let deadline = ContinuousClock.now + limit
    while !open.isEmpty, ContinuousClock.now < deadline {
      guard poll(&waiting, nfds_t(waiting.count), 50) >= 0 || errno == EINTR else { break }
      for index in open where waiting[index].revents != 0 {
        var error: Int32 = 0
        var size = socklen_t(MemoryLayout<Int32>.size)
        getsockopt(waiting[index].fd, SOL_SOCKET, SO_ERROR, &error, &size)
        answers[index] =
          switch error {
          case 0: .accepted
          case ECONNREFUSED: .refused
          default: .none
          }
        close(waiting[index].fd)
        waiting[index].fd = -1
        open.remove(index)
      }
    }
    return answers
  }

  /// Starts a connection; the descriptor is negative if it fails at once.
  private static func begin(_ address: IPAddress, _ port: UInt16) -> pollfd {
    let type = Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
    var file = socket(address.socketFamily, type, 0)
    let result = address.withSocketAddress(port: port) { connect(file, $0, $1) }
    if result != 0, errno != EINPROGRESS, file >= 0 {
      let code = errno
      close(file)
      file = code == ECONNREFUSED ? refused : -1
    }
    return pollfd(fd: file, events: Int16(POLLOUT), revents: 0)
  }
}
