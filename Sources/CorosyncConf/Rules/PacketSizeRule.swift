enum PacketSizeRule: RanksHarm {
  static let ids: [RuleID] = ["netmtu-too-low", "netmtu-too-high", "window-too-large"]
  static let refusingIDs: [RuleID] = ["netmtu-too-low"]
  static let explanation = RuleExplanation(
    finds: "A netmtu below 576 bytes or above 65536 (65535 with udp and udpu). With udp and udpu "
      + "also a window_size or max_messages above 256000 / netmtu.",
    why: "corosync subtracts its headers from netmtu without a check. Packets above 65536 bytes "
      + "are not sent, so large messages are lost and block all others. They also overflow "
      + "corosync's buffers, which can crash it. If the window is too large, the receive buffers "
      + "overflow and messages are constantly retransmitted.",
    example: ExampleBuilder.totem("netmtu: 100"),
    fix: "Remove the key.",
    source:
      "corosync.conf(5); totemsrp.c totemsrp_net_mtu_adjust; totemknet.c totemknet_buffer_alloc")

  static func explanation(of id: RuleID) -> RuleExplanation {
    switch id {
    case "netmtu-too-high":
      explanation.about(
        "A netmtu above 65536, or above 65535 with udp and udpu.",
        example: ExampleBuilder.totem("netmtu: 70000"))
    case "window-too-large":
      explanation.about(
        "A window_size or max_messages above 256000 / netmtu, with udp and udpu.",
        example: ExampleBuilder.udp("udpu") { $0.totem.append("window_size: 300") })
    default: explanation.about("A netmtu below 576 bytes.", example: explanation.example)
    }
  }

  static func harm(in subject: RuleSubject) -> Int64 {
    -Int64(subject.totem.netMTU?.value ?? 0)
  }

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let size = subject.totem.netMTU.flatMap { $0.value == 0 ? nil : $0 }
    let sizes = [size.flatMap { unusable($0, subject) }].compactMap(\.self)
    guard subject.transport == .udp || subject.transport == .udpu else { return sizes }
    let most = 256_000 / UInt64(size?.value ?? 1500)
    let isFatal = !ValueEndsDaemonRule.check(subject).isEmpty
    let windows = ["window_size", "max_messages"].compactMap { name -> Diagnostic? in
      guard let value = subject.number("totem.\(name)"), value.value > most, !isFatal else {
        return nil
      }
      return Diagnostic(
        "window-too-large", .warning, at: value.range,
        "\(name) \"\(value.value)\" is above \(most), which is 256000 / netmtu")
    }
    return windows + sizes
  }

  /// Returns the highest `netmtu` that works.
  static func limit(with transport: Transport?) -> UInt32 { transport == .knet ? 65536 : 65535 }

  /// Returns the finding about packets that are too small for messages, or too large for knet or
  /// for the 16 bits of a datagram's size.
  private static func unusable(_ size: Sourced<UInt32>, _ subject: RuleSubject) -> Diagnostic? {
    if ValueEndsDaemonRule.isFatal(netMTU: size.value) { return nil }
    if size.value < 576 {
      return finding(
        at: size.range, "netmtu \"\(size.value)\" leaves no room for messages; remove it")
    }
    let most = limit(with: subject.transport)
    guard size.value > most else { return nil }
    return Diagnostic(
      "netmtu-too-high", .warning, at: size.range,
      "netmtu \"\(size.value)\" is above \(most): large messages are lost, and can crash corosync; "
        + "remove it")
  }
}
