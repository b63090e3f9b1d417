package import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Synchronization

extension Resolver {
  /// Long enough for glibc to pass over one silent name server, which takes 5 s by default.
  static let usualTimeLimit = Duration.seconds(8)

  /// The number of lookups that run at the same time, each on a thread of its own.
  static let lookupsAtOnce = 128

  /// A new resolver of this machine, which looks up each name only once; nil in a build that can't
  /// look up names.
  package static var system: Resolver? { system(within: nil) }

  /// Returns such a resolver that gives up each lookup after a time; nil for the usual one.
  static func system(within limit: Duration?) -> Resolver? {
    guard RuntimeTrait.isEnabled else { return nil }
    let system = SystemResolver(timeLimit: limit ?? usualTimeLimit)
    var resolver = Resolver(timed: { system.lookups(of: $0, family: $1) })
    resolver.nameServers = { ResolverSettings().nameServers }
    let reverse = ReverseResolver(timeLimit: limit ?? usualTimeLimit)
    resolver.localHost = LocalHost(
      name: hostName(), addresses: { NetworkInterface.addresses() },
      reverseLookups: { reverse.lookups(of: $0) })
    return resolver
  }

  /// True if the text is a host name, and this program can look it up.
  package static func canLookUp(_ host: String) -> Bool {
    guard system != nil, !host.isEmpty else { return false }
    // An IPv6 address may have a zone, as in `fe80::1%eth0`.
    let isAddress = IPAddress(host.prefix { $0 != "%" }) != nil
    return !isAddress
  }
}

/// Calls getaddrinfo(3) with a time limit, and remembers the results.
private final class SystemResolver: Sendable {
  private struct Question: Hashable {
    let name: String
    let family: IPAddress.Family?
  }

  /// The time for which a name whose lookup has timed out is not waited for again.
  private static let retryInterval = Duration.seconds(20)

  /// The moment at which the lookup of each name has last timed out, in any resolver of this
  /// process.
  private static let timeouts = Mutex<[String: ContinuousClock.Instant]>([:])

  private let known = Mutex<[Question: HostLookup]>([:])
  private let timeLimit: Duration

  init(timeLimit: Duration) { self.timeLimit = timeLimit }

  func lookups(of names: [String], family: IPAddress.Family?) -> [String: HostLookup] {
    let questions = names.map { Question(name: $0, family: family) }
    let open = known.withLock { known in questions.filter { known[$0] == nil } }
    for start in stride(from: 0, to: open.count, by: Resolver.lookupsAtOnce) {
      let part = open.dropFirst(start).prefix(Resolver.lookupsAtOnce)
      let pending = part.map { question in
        BackgroundResult(onThread: part.count > 1) { self.lookUp(question) }
      }
      for (question, lookup) in zip(part, pending.map(\.value)) {
        known.withLock { $0[question] = lookup }
      }
    }

    var lookups: [String: HostLookup] = [:]
    for question in questions { lookups[question.name] = known.withLock { $0[question] } }
    return lookups
  }

  private func lookUp(_ question: Question) -> HostLookup {
    let timeout = HostLookup(.noAnswer, after: timeLimit)
    // A command reads a machine several times, each time with a new resolver, and should not wait
    // for the same timeout each time.
    if let last = Self.timeouts.withLock({ $0[question.name] }), .now - last < Self.retryInterval {
      return timeout
    }
    let lookup = TimeLimitedCall.run(within: timeLimit) {
      let start = ContinuousClock.now
      let answer = NameService.addresses(of: question.name, family: question.family)
      let duration = ContinuousClock.now - start
      let settings = ResolverSettings()
      // While the name servers are down, the system may make up an answer, which must not count.
      let isOutage =
        settings.mayHideOutage(answer, for: question.name, on: hostName())
        && NameServerProbe.areSilent(settings.nameServers)
      return HostLookup(isOutage ? .noAnswer : answer, after: duration)
    }
    if let lookup { return lookup }
    // A timeout with a shorter limit is not remembered, because the usual limit may be enough.
    if timeLimit >= Resolver.usualTimeLimit { Self.timeouts.withLock { $0[question.name] = .now } }
    return timeout
  }
}

extension Document {
  /// Parses a file that is in use on a cluster node, with the nodeids that corosync derives.
  package init(ofClusterNode bytes: [UInt8], release: Release = .newest) {
    self.init(bytes, release: release)
    nodeResolver = .system ?? Resolver { _ in [] }
  }
}
