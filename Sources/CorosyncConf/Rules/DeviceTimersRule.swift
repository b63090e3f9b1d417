enum DeviceTimersRule: Rule {
  static let ids: [RuleID] = ["device-timers"]
  static let explanation = RuleExplanation(
    finds: "A heuristics timeout that is not below the quorum device timeout, a connect_timeout "
      + "above sync_timeout, or a timeout that gives a heartbeat interval outside the limits of "
      + "corosync-qdevice.",
    why: "While heuristics run or a connection is being established, the quorum device does not "
      + "respond in time and its votes are lost. The heartbeat interval is 0.8 times the timeout, "
      + "limited to 1000 to 120000 ms.",
    example: ExampleBuilder.with { file in
      file.addDevice("lms", "timeout: 10000")
      file.heuristics = ["mode: on", "timeout: 10000", "exec_ping: /bin/true"]
    },
    fix: "Keep the defaults, which are consistent, or lower the heuristics or connect timeout.",
    source: "corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.quorum.netDevice != nil else { return [] }
    let device = subject.number("quorum.device.timeout")
    let timeout = device?.value ?? 10000
    let sync = subject.number("quorum.device.sync_timeout")?.value ?? 30000
    let limits: [(key: CmapKey, name: String, limit: UInt64, device: String)] = [
      (
        "quorum.device.heuristics.timeout", "heuristics.timeout", timeout, "timeout (\(timeout) ms)"
      ),
      (
        "quorum.device.heuristics.sync_timeout", "heuristics.sync_timeout", sync,
        "sync_timeout (\(sync) ms)"
      ),
      // `connect_timeout` may equal `sync_timeout`.
      (
        "quorum.device.net.connect_timeout", "connect_timeout", sync + 1,
        "sync_timeout (\(sync) ms)"
      ),
    ]
    let findings = limits.compactMap { key, name, limit, device -> Diagnostic? in
      guard let text = subject.text(key), let value = UInt64(text.value), value >= limit else {
        return nil
      }
      return finding(at: text.range, "\(name) (\(value) ms) should be below the device's \(device)")
    }
    guard let device, device.value < 1250 || device.value > 150_000 else { return findings }
    return findings
      + oneFinding(
        at: device.range,
        "the heartbeat interval, 0.8 * \(device.value) ms, is outside the range 1000 to 120000 ms "
          + "and will be adjusted")
  }
}
