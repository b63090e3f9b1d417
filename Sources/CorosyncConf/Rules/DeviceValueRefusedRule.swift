enum DeviceValueRefusedRule: Rule {
  static let ids: [RuleID] = ["device-value-refused"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds:
      "A value in quorum.device.net or quorum.device.heuristics that corosync-qdevice refuses, "
      + "or a force_ip_version that excludes the address of the host.",
    why: "corosync accepts the file, but corosync-qdevice does not start, or exits when it reads "
      + "the value. The quorum device then provides no votes.",
    example: ExampleBuilder.device("tls: maybe"),
    fix: "Use one of the values that \"corosync-edit explain\" lists for the key.",
    source: "corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let net = subject.quorum.netDevice?.net else { return [] }
    return refusedValues(subject) + excludedHost(net)
  }

  private static func excludedHost(_ net: QuorumDeviceNet) -> [Diagnostic] {
    guard let version = net.forcedIPVersion, let family = net.forcedFamily,
      let address = net.host.flatMap({ IPAddress($0.value) }), address.family != family
    else { return [] }
    return oneFinding(
      at: version.range,
      "with force_ip_version \(version.value), corosync-qdevice can't connect to \(address); use 0")
  }

  private static func refusedValues(_ subject: RuleSubject) -> [Diagnostic] {
    subject.keys(in: { $0.path.hasPrefix("quorum.device.") }).compactMap { key in
      guard key.name != "host", let known = key.ownEntry else { return nil }
      let value = subject.document.text(key.valueRange)
      if key.name == "algorithm", value == "test" {
        return finding(
          at: key.valueRange,
          "corosync-qdevice refuses algorithm \"test\" unless it is enabled on the command line")
      }
      guard
        let constraint = known.constraint(.refusedByQdevice, brokenBy: value, in: subject.release)
      else { return nil }
      return finding(
        at: key.valueRange,
        "value \"\(redacted(value))\" of \"\(redacted(key.name))\" is refused by corosync-qdevice"
          + advice(constraint.values))
    }
  }

  private static func advice(_ values: ValueSet) -> String {
    if case .number(let min, let max) = values { return "; use a number from \(min) to \(max)" }
    return values.words.isEmpty ? "" : "; use one of \(quoted(values.words))"
  }
}

extension QuorumDeviceNet {
  /// The only family of addresses to which corosync-qdevice connects; nil for either.
  package var forcedFamily: IPAddress.Family? {
    switch forcedIPVersion?.value {
    case "4": .v4
    case "6": .v6
    default: nil
    }
  }
}
