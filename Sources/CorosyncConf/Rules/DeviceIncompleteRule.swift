enum DeviceIncompleteRule: Rule {
  static let ids: [RuleID] = ["device-incomplete"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A quorum device without quorum.device.net.host or without totem.cluster_name, and "
      + "nodes that have a name but neither nodeid nor ring0_addr.",
    why: "corosync-qdevice does not start, so the quorum device provides no votes.",
    example: ExampleBuilder.with { file in
      file.device = ["model: net"]
      file.net = ["algorithm: lms"]
    },
    fix: "Add the missing key in the same change as the device.",
    source: "corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let device = subject.quorum.netDevice else { return [] }
    var findings: [Diagnostic] = []
    if device.net.host?.value.isEmpty ?? true {
      findings += oneFinding(
        at: device.net.host?.range ?? device.model.range,
        "the quorum device has no \"host\" in section \"net\"; set it to the corosync-qnetd server")
    }
    if subject.totem.clusterName?.value.isEmpty ?? true {
      findings += oneFinding(
        at: device.model.range, "a quorum device requires \"cluster_name\" in section \"totem\"")
    }
    let unknown = subject.nodes.filter {
      $0.name != nil && $0.id == nil && $0.addresses[.lowest] == nil
    }
    return findings
      + unknown.map {
        finding(
          at: subject.place(of: $0),
          "with a quorum device, \($0.quotedMention) needs a nodeid or a \"ring0_addr\"")
      }
  }
}
