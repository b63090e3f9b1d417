enum KeyOfOtherTransportRule: Rule {
  static let ids: [RuleID] = ["key-of-other-transport"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A key that has no effect with the transport that the cluster uses.",
    why: "corosync reads the key but does not use it.",
    example: ExampleBuilder.with { $0.interfaces = [["mcastaddr: 239.255.1.1"]] },
    fix: "Remove the key.",
    source: "corosync.conf(5)")

  /// Keys that other rules check, or that have a side effect with every transport.
  private static let exceptions: Set<String> = [
    "bindnetaddr", "broadcast", "crypto_cipher", "crypto_hash", "secauth", "ttl",
    "knet_link_priority",
  ]

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let transport = subject.transport, subject.marks.contains(.unused(by: transport)) else {
      return []
    }
    return subject.keys.compactMap { key in
      guard key.path.hasPrefix("totem"), !exceptions.contains(key.name), let known = key.known
      else { return nil }
      let isForOtherTransports = known.isUsed && !known.isUsed(by: transport)
      guard isForOtherTransports else { return nil }
      // Other rules report keys that are retired or too new, and invalid values.
      if let since = known.since.last, since > subject.release { return nil }
      if known.retirement != nil || isInvalid(key, known, subject) { return nil }
      let names = Transport.allCases.filter(known.isUsed(by:)).map(\.rawValue)
      return finding(
        at: key.nameRange,
        "key \"\(redacted(key.name))\" has no effect with transport \"\(transport.rawValue)\", only "
          + "with \(names.joined(separator: " and "))",
        fixIts: subject.removingLines([key.line]))
    }
  }

  /// Returns true if another rule says more about the value.
  private static func isInvalid(
    _ key: KeyInSection, _ known: CatalogueKey, _ subject: RuleSubject
  ) -> Bool {
    let value = subject.document.text(key.valueRange)
    return known.constraints(in: subject.release).contains { $0.values.contains(value) == false }
  }
}
