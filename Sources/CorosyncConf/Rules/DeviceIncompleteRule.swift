enum DeviceIncompleteRule: Rule {
  static let ids: [RuleID] = ["device-incomplete"]
  static let explanation = RuleExplanation(
    finds: "A quorum device without quorum.device.net.host or without totem.cluster_name, and "
      + "nodes that have a name but neither nodeid nor ring0_addr.",
    why: "corosync-qdevice does not start, and the votes of the device are missing.",
    example: ExampleBuilder.with { file in
      file.device = ["model: net"]
      file.net = ["algorithm: lms"]
    },
    fix: "Write the key that the message names.",
    source: "corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let device = subject.quorum.netDevice else { return [] }
    var findings: [Diagnostic] = []
    if device.net.host?.value.isEmpty ?? true {
      findings += oneFinding(
        at: device.net.host?.range ?? device.model.range,
        "the device has no \"host\" in section \"net\"; write the host of corosync-qnetd")
    }
    if subject.totem.clusterName?.value.isEmpty ?? true {
      findings += oneFinding(
        at: device.model.range, "the device needs \"cluster_name\" in section \"totem\"")
    }
    let unknown = subject.nodes.filter {
      $0.name != nil && $0.id == nil && $0.addresses[.lowest] == nil
    }
    return findings
      + unknown.map {
        finding(
          at: subject.place(of: $0),
          "with a device node '\(escaped($0.label))' needs a nodeid or a \"ring0_addr\"")
      }
  }
}
