import CorosyncConf
import CorosyncStore

/// The time for which a member's corosync is blocked at a reload, because it waits for DNS.
///
/// It makes the lookups one after the other in its main thread, and passes no token meanwhile.
struct ReloadPause {
  /// The name with which `--force` overrides the check.
  static let checkName = "slow-name-lookup"

  /// The share of the token timeout from which corosync itself warns of a pause.
  ///
  /// Source: the daemon's `timer_function_scheduler_timeout`.
  private static let dangerousShare = 0.8

  private let member: MemberLookups
  private let file: Configuration

  /// The names that the daemon resolves, once for each lookup; it looks up its own node's twice.
  private let names: [String]

  /// The lookups with which the daemon finds its own node, as often as it makes them.
  private let search: [LocalNodeSearch.Lookup]
  private let tokenTimeout: Duration

  /// The time that all lookups of one reload take together.
  private let duration: Duration

  /// Returns the longest pause of a member among the contents that it will load; nil unless that
  /// can cost it the token, or a lookup gets no answer.
  init?(of member: MemberLookups, loading contents: [Configuration], over running: Configuration) {
    // A rollback is loaded while the new timers are in effect.
    let token = (contents + [running]).map(\.timers.token).min() ?? running.timers.token
    let pauses = contents.map { Self(of: member, loading: $0, token: token) }
    guard let worst = pauses.filter(\.isDangerous).max(by: { $0.duration < $1.duration }) else {
      return nil
    }
    self = worst
  }

  private init(of member: MemberLookups, loading file: Configuration, token: Milliseconds) {
    self.member = member
    self.file = file
    names = file.namesResolved(by: member.node)
    tokenTimeout = .milliseconds(token.rawValue)
    let isInFile = file.node(member.node) != nil
    let oneSearch = isInFile ? member.lookups.search(in: file) : []
    search = Array(repeatElement(oneSearch, count: LocalNodeSearch.countPerReload).joined())
    duration = (names.map(member.lookups.duration) + search.map(\.duration)).reduce(.zero, +)
  }

  /// Returns the longest time that lookups can block a daemon which loads a file and stays a member.
  ///
  /// Without the host name of its machine, only the names in `ringX_addr` count.
  static func longestHarmless(for file: Configuration, on hostName: String? = nil) -> Duration {
    let searchesOwnNode =
      hostName.map { LocalNodeSearch.isNeeded(on: $0, among: file.nodeIdentifiers) } ?? false
    let makesLookups = file.hasHostNames || searchesOwnNode
    return makesLookups ? .milliseconds(file.timers.token.rawValue) : .zero
  }

  /// True if a logged pause has begun with a reload; both are in seconds, to which logs round.
  static func explains(pauseAt start: Double, byReloadAt reload: Double) -> Bool {
    abs(start - reload) < 3
  }

  private var unanswered: [String] { names.filter(member.lookups.isUnanswered).uniqued() }

  /// True if a lookup of the search was given up, so that corosync would wait for an unknown time.
  private var isOpenEnded: Bool { search.contains { $0.duration >= Resolver.usualTimeLimit } }

  private var isDangerous: Bool {
    !unanswered.isEmpty || isOpenEnded || duration > tokenTimeout * Self.dangerousShare
  }

  /// True if a lookup is so slow that its name should be added to `/etc/hosts`.
  ///
  /// The lookups that are not slow take at most half of the token timeout together.
  private func isSlow(_ lookup: Duration) -> Bool {
    if lookup >= Resolver.usualTimeLimit { return true }
    let timeIfAllWereAsSlow = lookup * (names.count + search.count)
    return timeIfAllWereAsSlow * 2 > tokenTimeout
  }

  private var slowNames: [String] {
    names.uniqued().filter { name in
      member.lookups.isUnanswered(name) || isSlow(member.lookups.duration(of: name))
    }
  }

  private var slowSearch: [LocalNodeSearch.Lookup] {
    search.uniqued().filter { isSlow($0.duration) }
  }

  // MARK: Messages

  /// The problem, as one clause that names the name servers but not the node.
  var problem: String {
    let servers = member.lookups.nameServers.map { escaped($0) }
    let source =
      if servers.isEmpty { "no name server is configured" } else {
        "\(servers.count == 1 ? "name server" : "name servers") \(servers.joined(separator: ", "))"
      }
    if let name = unanswered.first {
      return
        "the lookup of \"\(redacted(name))\" gets no answer (\(source)), so corosync can't reload"
    }
    let time = (isOpenEnded ? "more than " : "") + duration.inSeconds
    return "a reload blocks corosync for \(time) to \(work) (\(source)), "
      + "and the token timeout is \(tokenTimeout.inSeconds)"
  }

  /// What the daemon is busy with, to follow "blocks corosync for … to".
  private var work: String {
    let addresses = slowSearch.filter(\.isReverse).compactMap(\.address).map { escaped($0) }
    if addresses.isEmpty { return "resolve host names" }
    let searchText = "find its own node by reverse lookups of \(list(addresses))"
    return slowNames.isEmpty ? searchText : "resolve host names and \(searchText)"
  }

  /// Returns the objection, with the lines for `/etc/hosts`.
  func objection(_ hosts: HostsFileAdvice) -> Objection {
    var objection = Objection(
      node: member.place.name, id: Self.checkName, message: problem,
      advice: hosts.advice(toAdd: slowNames, and: slowSearch, of: file, on: member),
      isForcible: unanswered.isEmpty)
    objection.risk = "the node drops out of the cluster at each reload, and may be fenced"
    return objection
  }
}
