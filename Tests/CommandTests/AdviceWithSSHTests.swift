import ArgumentParser
import CorosyncSafeEdit
import Testing

@testable import corosync_edit

@Suite struct AdviceWithSSHTests {
  private func namesWithSSH(below command: any ParsableCommand.Type) -> [String] {
    command.configuration.subcommands.flatMap { command -> [String] in
      let name = command._commandName
      guard command.configuration.subcommands.isEmpty else {
        return namesWithSSH(below: command).map { "\(name) \($0)" }
      }
      return CommandArgument.all(of: command).contains { $0.name == "ssh" } ? [name] : []
    }
  }

  @Test func `advice repeats --ssh for exactly the commands that take it`() {
    #expect(
      namesWithSSH(below: CorosyncEditCommand.self).sorted() == ShellCommandPrefix.commandsWithSSH)
  }
}
