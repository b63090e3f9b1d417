extension Configuration {
  /// The command that brings the quorum device back after its removal; nil if it has no host.
  ///
  /// The command keeps all settings but the algorithm and the votes, which depend on the nodes.
  package var commandToSetUpDeviceAgain: ShellCommand? {
    guard let device = quorum.device, let host = device.net.host else { return nil }
    let connectTimeout = projection["quorum.device.net.connect_timeout"]?.value.text
    let settings: KeyValuePairs<String, String?> = [
      "--port": device.net.port?.withoutSecret,
      "--tls": device.net.tls.flatMap { Self.wordsOtherThanOn[$0.value.lowercased()] },
      "--tie-breaker": device.net.tieBreaker?.withoutSecret,
      "--keep-active": device.net.keepsActivePartition.flatMap {
        Self.wordsOtherThanOn[$0.value.lowercased()]
      },
      "--device-timeout": device.timeout.map { "\($0.value.rawValue)" },
      "--sync-timeout": device.syncTimeout.map { "\($0.value.rawValue)" },
      "--connect-timeout": connectTimeout.map { Secrets.hidden(inValue: $0) },
      "--heuristics": device.heuristics.mode?.withoutSecret,
      "--heuristics-interval": device.heuristics.interval?.withoutSecret,
      "--heuristics-timeout": device.heuristics.timeout?.withoutSecret,
      "--heuristics-sync-timeout": device.heuristics.syncTimeout?.withoutSecret,
    ]
    var options: [String] = []
    for case (let option, let value?) in settings { options += [option, value] }
    for (name, line) in device.heuristics.commands.sorted(by: { $0.key < $1.key }) {
      options += ["--exec", "\(name)=\(line.withoutSecret)"]
    }
    let setup: ShellCommand = "corosync-edit qdevice setup \(host.withoutSecret)"
    return setup.appending(options)
  }

  /// The values of options by their spellings in the file; `on` is the default, and needs no option.
  private static let wordsOtherThanOn = [
    "off": "off", "no": "off", "0": "off", "required": "required", "req": "required",
  ]
}
