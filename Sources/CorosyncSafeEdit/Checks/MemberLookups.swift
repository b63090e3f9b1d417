import CorosyncConf

/// A member, with the lookups of host names that it has just made.
struct MemberLookups {
  let node: NodeID?
  let place: CommandPlace
  let lookups: NameLookups
}

/// The advice that makes a member independent of DNS: lines for its `/etc/hosts`.
struct HostsFileAdvice {
  /// The addresses that daemons use for host names, by these names.
  private var inUse: [String: IPAddress] = [:]

  /// All members that were asked.
  private let members: [MemberLookups]

  init(for locations: [NodeLocation], among members: [MemberLookups]) {
    self.members = members
    for location in locations where location.isName {
      inUse[location.written] = location.inUse.first
    }
  }

  /// Returns the advice to add names of a file on a member, and the lookups of its search for its
  /// own node; it must end its line.
  func advice(
    toAdd names: [String], and search: [LocalNodeSearch.Lookup] = [], of file: Configuration,
    on member: MemberLookups
  ) -> String {
    "repair DNS, or \(member.place.advice(toRun: command(toAdd: names, and: search, of: file)))"
  }

  func command(
    toAdd names: [String], and search: [LocalNodeSearch.Lookup] = [], of file: Configuration
  ) -> ShellCommand {
    func line(_ address: String?, _ name: String) -> String { "\(address ?? "ADDRESS") \(name)" }
    let ofLinks = names.map { line(address(of: $0, in: file)?.description, $0) }
    let ofSearch = search.filter { $0.isReverse || !names.contains($0.name) }.map { lookup in
      line(lookup.address ?? address(ofNode: lookup.name, in: file)?.description, lookup.name)
    }
    let lines = (ofLinks + ofSearch).uniqued()
    // The empty line ends a last line that has no line end.
    return #"printf '%s\n' '' \#(lines) >>/etc/hosts"#
  }

  /// Returns the address of a node on its first link.
  private func address(ofNode name: String, in file: Configuration) -> IPAddress? {
    let written = file.nodes.first { $0.name?.value == name }?.addresses.texts.first ?? name
    return IPAddress(written) ?? address(of: written, in: file)
  }

  /// Returns the address in use, unless all answers show that the name has been moved on purpose.
  private func address(of name: String, in file: Configuration) -> IPAddress? {
    let answers = members.compactMap { member -> IPAddress? in
      let resolver = member.lookups.addresses.resolver
      // Such an answer is only the list of the machine's own addresses, from nss-myhostname.
      if resolver.addresses(of: name).contains(where: { $0.family == .v6 && $0.isLinkLocal }) {
        return nil
      }
      return file.address(of: name, resolver)
    }.filter { !$0.isLoopback }
    if let used = inUse[name], answers.isEmpty || answers.contains(used) { return used }
    return answers.first
  }
}
