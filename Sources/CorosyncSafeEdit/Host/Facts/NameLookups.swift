import CorosyncConf

/// The lookups of host names on one machine, as it reports them to others.
struct NameLookups: Codable, Hashable, Sendable {
  /// The lookups that a daemon would make for some contents.
  struct Request: Codable, Hashable, Sendable {
    let names: [String]

    /// The raw value of the only address family to ask for; nil for both.
    let family: String?

    /// The `Configuration.nodeIdentifiers` of each content.
    let nodelists: [[String]]

    /// Creates the request for contents; the last one decides about the address family.
    init(for contents: [Configuration]) {
      names = contents.flatMap(\.hostNames).uniqued()
      family = contents.last?.lookupFamily?.rawValue
      nodelists = contents.map(\.nodeIdentifiers).uniqued()
    }

    /// True if the corosync of a machine needs lookups to find its own node in some content.
    func needsSearch(on hostName: String) -> Bool {
      nodelists.contains { LocalNodeSearch.isNeeded(on: hostName, among: $0) }
    }
  }

  private struct Lookup: Codable, Hashable, Sendable {
    /// Empty if the name does not exist; nil if no name server has answered.
    let addresses: [String]?
    let milliseconds: UInt32
  }

  private let byName: [String: Lookup]

  /// Nil if corosync finds its node by the host name.
  private let searches: [LocalNodeSearch]?

  /// The addresses of the machine's name servers, in the order in which they are asked.
  let nameServers: [String]

  /// Looks up all names at the same time, and searches for the machine in each nodelist.
  init(
    of names: [String], family: IPAddress.Family? = nil, nodelists: [[String]] = [],
    by resolver: Resolver
  ) {
    byName = resolver.lookups(of: names, family: family).mapValues { lookup in
      Lookup(
        addresses: lookup.answer == .noAnswer ? nil : lookup.answer.addresses.map(\.description),
        milliseconds: lookup.duration.clampedMilliseconds)
    }
    let searches = nodelists.compactMap { LocalNodeSearch(among: $0, by: resolver) }
    self.searches = searches.isEmpty ? nil : searches
    nameServers = names.isEmpty && searches.isEmpty ? [] : resolver.nameServers()
  }

  init(answering request: Request, by resolver: Resolver) {
    let family = request.family.flatMap(IPAddress.Family.init(rawValue:))
    self.init(of: request.names, family: family, nodelists: request.nodelists, by: resolver)
  }

  /// The addresses of the names; empty for a name that has none, for whatever reason.
  var addresses: [String: [String]] { byName.mapValues { $0.addresses ?? [] } }

  /// True if no name server has answered the lookup of a name.
  func isUnanswered(_ name: String) -> Bool { byName[name].map { $0.addresses == nil } ?? false }

  /// True if the machine was told that a name does not exist.
  func isUnknown(_ name: String) -> Bool { byName[name]?.addresses == [] }

  /// Returns the time that the lookup of a name took; zero if it was not looked up.
  func duration(of name: String) -> Duration { .milliseconds(byName[name]?.milliseconds ?? 0) }

  /// Returns the lookups with which corosync finds its own node in a file, once.
  func search(in file: Configuration) -> [LocalNodeSearch.Lookup] {
    searches?.first { $0.identifiers == file.nodeIdentifiers }?.lookups ?? []
  }
}

extension Duration {
  /// The whole milliseconds, as messages between nodes have them.
  var clampedMilliseconds: UInt32 { UInt32(clamping: Int(self / .milliseconds(1))) }
}

extension [String: [String]] {
  /// A resolver that knows these addresses of host names.
  var resolver: Resolver { Resolver { name in (self[name] ?? []).compactMap { IPAddress($0) } } }
}
