enum NozzleUnusableRule: Rule {
  static let ids: [RuleID] = ["nozzle-unusable"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A nozzle section with a name and without ipaddr or ipprefix, with an ipaddr that is "
      + "not an address, or with an ipprefix above 30 for an IPv4 address.",
    why: "corosync starts but does not create the device, and only logs the error.",
    example: ExampleBuilder.tail(
      "nozzle {", "  name: noz0", "  ipaddr: 10.66.0.0", "  ipprefix: 31", "}"),
    fix: "Set ipaddr (ending in :: for IPv6) and ipprefix (8 to 30 for IPv4, 8 to 64 for IPv6).",
    source: "totemknet.c setup_nozzle, parse_nozzle_addr")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.transport == .knet, subject.text("nozzle.name") != nil else { return [] }
    guard let address = subject.text("nozzle.ipaddr") else { return [missing("ipaddr", subject)] }
    guard let prefix = subject.text("nozzle.ipprefix") else {
      return [missing("ipprefix", subject)]
    }
    // The daemon does not check the text before "::".
    if address.value.contains("::") { return [] }
    return [usable(address, subject), fitting(prefix)].compactMap(\.self)
  }

  private static func missing(_ key: String, _ subject: RuleSubject) -> Diagnostic {
    finding(
      at: subject.place(ofSection: "nozzle"),
      "\"\(key)\" is missing, so the nozzle device is not created; add it")
  }

  /// Returns the finding about a text that is neither an IPv4 address nor a host name with such an
  /// address.
  ///
  /// Nil for an empty text, which another rule reports.
  private static func usable(_ address: Sourced<String>, _ subject: RuleSubject) -> Diagnostic? {
    guard !address.value.isEmpty,
      IPOrHostName(address.value).isUsable([.v4], subject.options.resolver) != true
    else { return nil }
    return finding(
      at: address.range,
      "\"\(redacted(address.value))\" is neither an IPv4 address nor an IPv6 address ending in "
        + "\"::\", so the nozzle device is not created; use a valid address")
  }

  private static func fitting(_ prefix: Sourced<String>) -> Diagnostic? {
    guard let bits = UInt8(prefix.value), (31...64).contains(bits) else { return nil }
    return finding(
      at: prefix.range,
      "ipprefix \"\(bits)\" is too long for IPv4, so the nozzle device is not created; use 8 to 30")
  }
}
