enum AddressInvalidRule: Rule {
  static let ids: [RuleID] = ["address-invalid"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "A ringX_addr that is neither an address of the required family nor a valid host name.",
    why: "corosync refuses the file, at startup and on reload. If the address is that of the local "
      + "node, the log message refers to bindnetaddr.",
    example: ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.300" },
    fix: "Use the node's IPv4 or IPv6 address.",
    source: "totemconfig.c put_nodelist_members_to_config; totemip.c totemip_parse")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    // Even if the daemon ignores the node list, it binds to its own node's addresses.
    let addresses =
      if links.hasAddresses {
        links.configured.flatMap(links.addresses)
      } else {
        links.readers.flatMap { $0.linkAddresses + $0.strayAddresses }
      }
    return addresses.compactMap { address in
      guard address.meaning.isUsable(links.families, subject.options.resolver) == false else {
        return nil
      }
      let message = message(address.value, address.meaning, subject)
      return finding(at: address.range, message + otherWay(address.meaning, subject))
    }
  }

  /// Returns advice to append to the message if the address only contradicts `ip_version`.
  private static func otherWay(_ text: IPOrHostName, _ subject: RuleSubject) -> String {
    guard case .address = text, subject.transport != .udp,
      let version = subject.totem.ipVersion?.value
    else { return "" }
    return "; use one, or remove \"ip_version: \(redacted(version))\""
  }

  static func message(_ value: String, _ text: IPOrHostName, _ subject: RuleSubject) -> String {
    if text == .invalid, IPNetwork(value) != nil {
      return "\"\(redacted(value))\" is not an address; drop the prefix length, and write "
        + "\"\(redacted(String(value.prefix { $0 != "/" })))\""
    }
    let value = "\"\(redacted(value))\""
    let wanted = subject.links.families.map(\.rawValue).joined(separator: " or ")
    return switch text {
    case .invalid where value == "\"\"": "the address is empty; set it to the node's address"
    case .invalid: "\(value) is neither an IP address nor a host name"
    case .address: "\(value) is not an \(wanted) address, which this cluster uses"
    case .name(let name) where subject.options.resolver?.answer(for: name) == .noAnswer:
      "host name \(value) can't be resolved, because no name server answers"
    case .name: "host name \(value) has no \(wanted) address"
    }
  }
}
