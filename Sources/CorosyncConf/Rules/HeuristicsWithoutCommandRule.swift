enum HeuristicsWithoutCommandRule: Rule {
  static let ids: [RuleID] = ["heuristics-without-command"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "Heuristics that are enabled with no command or with more than 32, commands that "
      + "corosync-qdevice ignores because their name contains a dot, and commands that it parses "
      + "differently from a shell: it supports neither ' nor PATH.",
    why: "The quorum device votes without regard to the heuristics, or always as if they had "
      + "failed.",
    example: ExampleBuilder.with { file in
      file.addDevice("lms")
      file.heuristics = ["mode: on"]
    },
    fix: "Give each command a key exec_NAME without a dot, and the full path of its program.",
    source: "corosync-qdevice qdevice-instance.c")

  private static let section = "quorum.device.heuristics"
  private static let limit = 32

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.quorum.netDevice != nil, let mode = subject.text("quorum.device.heuristics.mode")
    else { return [] }
    let isEnabled = ["on", "sync", "yes", "1"].contains(mode.value.lowercased())
    guard isEnabled else { return [] }
    let commands = subject.keys.filter { $0.path == section && $0.name.hasPrefix("exec_") }
    let findings = commands.compactMap { command -> Diagnostic? in
      if command.name.contains(".") {
        return finding(
          at: command.nameRange, "corosync-qdevice ignores this command: its name has a dot")
      }
      return HeuristicsCommand(subject.document[command.valueRange]).flaw.map {
        finding(at: command.valueRange, "this command will not work as intended: \($0)")
      }
    }
    let count = commands.count { !$0.name.contains(".") }
    if (1...limit).contains(count) { return findings }
    let message =
      if count == 0 {
        "there is no command \"exec_NAME\" to run"
      } else {
        "\(counted(count, "command")) exceed the limit of \(limit), so none is run"
      }
    return findings + oneFinding(at: mode.range, message)
  }
}
