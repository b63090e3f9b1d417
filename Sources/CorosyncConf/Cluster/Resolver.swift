/// Looks up host names.
public struct Resolver: Sendable {
  /// Returns a lookup for each name; a family restricts them to addresses of that family.
  package typealias LookUp =
    @Sendable (_ names: [String], _ family: IPAddress.Family?) -> [String: HostLookup]

  private let lookUp: LookUp

  /// Returns the addresses of the name servers that are asked, for messages; empty if unknown.
  package var nameServers: @Sendable () -> [String] = { [] }

  /// The machine on which the names are looked up; nil if it is unknown.
  package var localHost: LocalHost?

  /// Creates a resolver from a function that returns all addresses of a name, the preferred one
  /// first; none for an unknown name.
  public init(_ lookUp: @escaping @Sendable (_ name: String) -> [IPAddress]) {
    self.lookUp = { names, _ in
      Dictionary(uniqueKeysWithValues: names.map { ($0, HostLookup(finding: lookUp($0))) })
    }
  }

  /// Creates a resolver from a function that gets each name only once in a call.
  package init(timed lookUp: @escaping LookUp) { self.lookUp = lookUp }

  /// Returns all addresses of a name; empty for an unknown name, and if no name server answers.
  public func addresses(of name: String) -> [IPAddress] { answer(for: name).addresses }

  package func answer(for name: String) -> HostLookup.Answer {
    lookups(of: [name])[name]?.answer ?? .noAnswer
  }

  /// Looks up names at the same time; with a family, only addresses of that family are asked for.
  package func lookups(of names: [String], family: IPAddress.Family? = nil) -> [String: HostLookup]
  {
    names.isEmpty ? [:] : lookUp(names.uniqued(), family)
  }

  /// Looks up names that will be asked for one by one.
  ///
  /// A resolver that remembers its answers then waits for a slow name server only once.
  package func prefetch(_ names: [String]) { _ = lookups(of: names) }
}

extension Resolver {
  /// The name and the addresses of a machine, by which corosync finds it in a nodelist.
  package struct LocalHost: Sendable {
    package let name: String

    /// Returns the addresses of all interfaces, in the order of the kernel.
    package let addresses: @Sendable () -> [IPAddress]

    /// Looks up addresses at the same time; returns the results in their order.
    package let reverseLookups: @Sendable ([IPAddress]) -> [ReverseLookup]

    package init(
      name: String, addresses: @escaping @Sendable () -> [IPAddress],
      reverseLookups: @escaping @Sendable ([IPAddress]) -> [ReverseLookup]
    ) {
      self.name = name
      self.addresses = addresses
      self.reverseLookups = reverseLookups
    }
  }
}

/// The result of looking up the name of one address.
package struct ReverseLookup: Sendable {
  /// Nil if the address has no name, or if no name server has answered.
  package let name: String?

  /// The time until the lookup ended, or until it was given up.
  package let duration: Duration

  package init(finding name: String?, after duration: Duration) {
    self.name = name
    self.duration = duration
  }
}

/// The result of looking up one host name.
package struct HostLookup: Hashable, Sendable {
  package enum Answer: Hashable, Sendable {
    /// The addresses, the preferred one first; never empty.
    case addresses([IPAddress])
    case noSuchName

    /// No name server has answered in time, so the name may well exist.
    case noAnswer

    package var addresses: [IPAddress] {
      if case .addresses(let addresses) = self { addresses } else { [] }
    }
  }

  package let answer: Answer

  /// The time until the answer came, or until the lookup was given up.
  package let duration: Duration

  package init(_ answer: Answer, after duration: Duration) {
    self.answer = answer
    self.duration = duration
  }

  /// Creates a lookup that was answered; without addresses, the name does not exist.
  package init(finding addresses: [IPAddress], after duration: Duration = .zero) {
    self.init(addresses.isEmpty ? .noSuchName : .addresses(addresses), after: duration)
  }
}
