/// One way to log in on a machine.
struct SSHTargetWithOptions: Sendable {
  let target: SSHTarget

  /// The options that differ between machines and attempts.
  let options: [String]

  /// The arguments of ssh before the command; if an option appears twice, ssh uses the first one.
  var arguments: [String] { options + SSHCommand.options + target.arguments }
}
