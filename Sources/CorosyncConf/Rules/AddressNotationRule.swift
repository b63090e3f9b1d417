enum AddressNotationRule: Rule {
  static let ids: [RuleID] = ["address-notation"]
  static let refusingIDs = ids
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "An IPv4 address with a leading zero, in hexadecimal or with fewer than four parts.",
    why: "The resolver reads a number with a leading zero as octal (010 is 8), and 10.1 as "
      + "10.0.0.1. Other tools treat such an address as a host name or refuse it.",
    example: ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.03" },
    fix: "Write the address that the cluster currently uses as four decimal numbers without "
      + "leading zeros.",
    source: "inet_aton(3), getaddrinfo(3)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.configuration.addresses.filter(\.isOdd).compactMap { address in
      guard case .address(let meaning) = address.meaning, meaning.family == .v4 else { return nil }
      let plain = meaning.description
      let decimal = decimal(address.value)
      let meant = decimal == plain ? nil : decimal
      return finding(
        at: address.range,
        "\"\(redacted(address.value))\" is read as \(plain); use that"
          + (meant.map { ", or \($0) if that was intended" } ?? ""),
        // In an address such as 10.0.3 a number may be missing, so its repair is not safe.
        fixIts: subject.replacing(address.range, with: plain, isSafe: decimal == plain))
    }
  }

  /// Returns the address with its parts read as decimal numbers; nil for other notations.
  private static func decimal(_ text: String) -> String? {
    let parts = text.split(separator: ".", omittingEmptySubsequences: false).map { UInt8($0) }
    guard parts.count == 4, !parts.contains(nil) else { return nil }
    return parts.compactMap { $0.map(String.init) }.joined(separator: ".")
  }
}
