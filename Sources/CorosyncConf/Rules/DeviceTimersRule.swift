enum DeviceTimersRule: Rule {
  static let ids: [RuleID] = ["device-timers"]
  static let explanation = RuleExplanation(
    finds: "A timeout of the heuristics that is not below that of the device, a connect_timeout "
      + "above sync_timeout, and a timeout that gives a heartbeat outside of the limits of "
      + "corosync-qdevice.",
    why: "The device does not answer in time while commands run or a connection is made, and its "
      + "votes are lost. The heartbeat is 0.8 times the timeout and kept within 1000 and "
      + "120000 ms.",
    example: ExampleBuilder.with { file in
      file.addDevice("lms", "timeout: 10000")
      file.heuristics = ["mode: on", "timeout: 10000", "exec_ping: /bin/true"]
    },
    fix: "Keep the defaults, which fit together, or lower the timeout of the heuristics or of the "
      + "connection.",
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
        "the heartbeat, 0.8 * \(device.value) ms, is outside of 1000 to 120000 ms and is replaced")
  }
}
