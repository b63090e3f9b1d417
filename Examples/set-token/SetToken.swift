import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

/// Sets the token timeout on all nodes of the cluster in which this machine is a member.
@main
struct SetToken: ParsableCommand {
  @Argument var milliseconds: Int

  func run() throws {
    let editor = try SafeEditor.live(command: "set-token")
    let outcome = try editor.apply(SetKey("totem.token", to: "\(milliseconds)"), allowing: .steps)
    print(outcome.isSuccess ? "the token is set" : outcome.description)
    if outcome.needsRecovery { print("to finish or roll back the change: corosync-edit recover") }
    if !outcome.isSuccess { throw ExitCode.failure }
  }
}
