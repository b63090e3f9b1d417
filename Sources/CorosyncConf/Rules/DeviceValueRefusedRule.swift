enum DeviceValueRefusedRule: Rule {
  static let ids: [RuleID] = ["device-value-refused"]
  static let explanation = RuleExplanation(
    finds:
      "A value in quorum.device.net or quorum.device.heuristics that corosync-qdevice refuses.",
    why: "The daemon takes the file, and corosync-qdevice does not start, or ends when it reads "
      + "the value: the votes of the device are missing.",
    example: ExampleBuilder.device("tls: maybe"),
    fix: "Write one of the key's values; \"explain KEY\" lists them.",
    source: "corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.quorum.netDevice != nil else { return [] }
    return subject.keys(in: { $0.path.hasPrefix("quorum.device.") }).compactMap { key in
      guard key.name != "host", let known = key.ownEntry else { return nil }
      let value = subject.document.text(key.valueRange)
      if key.name == "algorithm", value == "test" {
        return finding(
          at: key.valueRange,
          "algorithm \"test\" is refused by corosync-qdevice unless it is started with a "
            + "switch for it")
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
    if case .number(let min, let max) = values { return "; write a number from \(min) to \(max)" }
    return values.words.isEmpty ? "" : "; write one of \(quoted(values.words))"
  }
}
