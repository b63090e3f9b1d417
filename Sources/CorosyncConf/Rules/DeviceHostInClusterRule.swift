enum DeviceHostInClusterRule: Rule {
  static let ids: [RuleID] = ["device-host-in-cluster"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A quorum.device.net.host that is a name or an address of a node of the cluster.",
    why: "If that machine fails, the cluster loses the votes of a node and of the quorum device at "
      + "the same time, so it is less resilient than without the device.",
    example: ExampleBuilder.with { file in
      file.device = ["model: net"]
      file.net = ["host: 10.0.0.1", "algorithm: lms"]
    },
    fix: "Run corosync-qnetd on a host outside the cluster, and use its address.",
    source: "corosync-qnetd(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let host = subject.quorum.netDevice?.net.host, !host.value.isEmpty else { return [] }
    let identities = identities(of: host.value, subject)
    for node in subject.nodes {
      var places = node.linkAddresses.filter { identities.contains($0.meaning.identity) }.map(
        \.range)
      if let name = node.name, identities.contains(IPOrHostName(name.value).identity) {
        places.append(name.range)
      }
      guard let place = places.min(by: { $0.lowerBound < $1.lowerBound }) else { continue }
      return oneFinding(
        at: host.range,
        "\"\(redacted(host.value))\" is \(node.quotedMention) of this cluster; "
          + "corosync-qnetd must run outside the cluster",
        notes: [Diagnostic.Note(at: place, "the node")])
    }
    return []
  }

  /// Returns the name of the host, and its addresses if a change brings this name.
  private static func identities(of host: String, _ subject: RuleSubject) -> Set<IPOrHostName> {
    // A host name may end with the dot of the DNS root.
    var forms = [IPOrHostName(host.hasSuffix(".") ? String(host.dropLast()) : host)]
    // Other changes must not wait for a name server.
    let isNew = subject.base.map { $0.quorum.device?.net.host?.value != host } ?? false
    if isNew, IPAddress(host) == nil, let resolver = subject.options.resolver {
      forms += resolver.addresses(of: host).map(IPOrHostName.address)
    }
    return Set(forms.map(\.identity)).subtracting([.invalid])
  }
}
