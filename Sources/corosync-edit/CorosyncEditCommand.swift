import ArgumentParser
import CCommit
import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import Glibc

@main
struct CorosyncEditCommand: ParsableCommand {
  /// The release number of this program, without the commit; `make release` sets it.
  static let release = "0.1.0"

  private static var releaseAndCommit: String {
    let commit = String(cString: built_commit())
    return commit.isEmpty ? release : "\(release) (commit \(commit))"
  }

  static let configuration = CommandConfiguration(
    commandName: "corosync-edit",
    abstract: "Change the configuration of a live corosync cluster safely.",
    discussion: """
      A change is checked, recorded, written in one step, loaded by the running cluster, and \
      verified on every node. If that fails, the old content is restored.

      PATH names a key as cmap_keys(7) does, with a selector if a section may appear several \
      times: totem.token, nodelist.node[name=uno].ring0_addr, \
      totem.interface[linknumber=1].knet_link_priority. A number alone counts from 0, as in \
      corosync's map: node[0] is the first node of the file.

      Exit status: 0 done or clean; 1 findings, or the change was refused; 2 a file could not be \
      read or written; 3 corosync can't be reached; 4 rolled back; 5 the outcome is uncertain; \
      64 wrong usage; 255 ssh failed.

      "corosync-edit --generate-completion-script SHELL" prints a script with which bash, zsh or \
      fish completes commands, keys, nodes and changes with the Tab key.
      """,
    version: releaseAndCommit,
    subcommands: [
      GetCommand.self, SetCommand.self, UnsetCommand.self, EditCommand.self, ApplyCommand.self,
      ReloadCommand.self, RestartCommand.self, StatusCommand.self, VerifyCommand.self,
      DoctorCommand.self,
      HistoryCommand.self,
      RestoreCommand.self, RecoverCommand.self, ConfirmCommand.self, RollbackCommand.self,
      SyncCommand.self, AgentCommand.self, GuardCommand.self, RelayCommand.self,
      LinkCommand.self, NodeCommand.self, KeyCommand.self, QuorumCommand.self, DeviceCommand.self,
      CreateCommand.self, ConvertCommand.self, DrawCommand.self, ReportCommand.self,
      ShowCommand.self, CmapCommand.self, FmtCommand.self, DiffCommand.self, LintCommand.self,
      ExplainCommand.self, SchemaCommand.self, LanguageServerCommand.self,
    ])

  /// Runs the command in the arguments, and exits with its code.
  ///
  /// If the results can't be written, the code is at least 2, the one for file errors.
  static func main() {
    StandardOutput.reserveNumbers()
    OwnExecutable.useThisProcess()
    Signals.begin()
    // Swift needs /proc: it reads the arguments there, and its threads end the program if they
    // can't read their state there.
    guard access("/proc/self/cmdline", R_OK) == 0 else {
      Console().complain(
        "error: /proc is not mounted, and no command works without it: mount -t proc proc /proc")
      Glibc.exit(ExitStatus.files.rawValue)
    }
    var code = run()
    if let error = StandardOutput.finish() {
      Console().complain("error: cannot write the results to the standard output: \(error)")
      code = max(code, ExitStatus.files.rawValue)
    }
    Glibc.exit(code)
  }

  /// Runs the command and returns its exit code; for a ``Failure`` this is the status of the
  /// failure.
  private static func run() -> Int32 {
    var console = Console()
    let arguments = Array(CommandLine.arguments.dropFirst())
    do {
      if CompletionRequest.answer(arguments) { return ExitStatus.done.rawValue }
      if let script = CompletionScript.requested(by: arguments) {
        console.output(bytes: Array(script.utf8))
        return ExitStatus.done.rawValue
      }
      try RunOnMember.relay(arguments)
      var command = try parsed(arguments)
      if let command = command as? any PrintingCommand {
        console = command.console
        // These notes are only for a terminal; they would clutter a log or a mail from cron.
        if console.showsProgress {
          WaitNotice.show { [console] names in
            console.note("waiting for \(list(names.map { escaped($0) }))")
          }
        }
      }
      if command is any ReadOnlyCommand { WorkingNotice.begin(console) }
      do {
        try command.run()
      } catch let error as ValidationError {
        // The command has already been parsed. ArgumentParser would print the usage of the whole
        // program with this error, so only the message is shown.
        console.complain("Error: \(error.message)")
        return code(ExitCode.validationFailure.rawValue, error.message, for: arguments, console)
      }
      return ExitStatus.done.rawValue
    } catch {
      if let failure = Failure(error) {
        console.complain("error: \(failure)")
        return code(failure.status.rawValue, "\(failure)", for: arguments, console)
      }
      // For ArgumentParser the help and the version are errors too.
      let code = exitCode(for: error)
      let unknown = code == .validationFailure ? UnknownCommand(arguments) : nil
      let text = unknown.map { "Error: \($0)" } ?? fullMessage(for: error)
      if !text.isEmpty {
        code.isSuccess ? console.output(bytes: Array("\(text)\n".utf8)) : console.complain(text)
      }
      if code != .validationFailure { return code.rawValue }
      return self.code(code.rawValue, message(for: error), for: arguments, console)
    }
  }

  /// The command that the arguments stand for; no error repeats a secret among them.
  private static func parsed(_ arguments: [String]) throws -> any ParsableCommand {
    // Other commands would take such an argument for a name or a file, and repeat it.
    if !["set", "explain"].contains(arguments.first),
      arguments.contains(where: { $0.hasPrefix("totem.key=") })
    {
      throw ValidationError("only \"set\" takes a value for totem.key")
    }
    do {
      return try parseAsRoot(arguments)
    } catch {
      // ArgumentParser quotes the argument that it can't read.
      let message = message(for: error)
      if Secrets(inCommand: arguments).hidden(in: message) == message { throw error }
      throw ValidationError(
        "an argument with a secret can't be read; if the secret begins with \"-\", write \"--\" "
          + "before it")
    }
  }

  /// The exit code of a command that failed.
  ///
  /// With `--format nagios` the code is 3 (UNKNOWN), because Nagios reads 1 and 2 as WARNING and
  /// CRITICAL.
  private static func code(
    _ code: Int32, _ message: String, for arguments: [String], _ console: Console
  ) -> Int32 {
    guard NagiosReport.isWanted(by: arguments) else { return code }
    console.output(NagiosReport.line("UNKNOWN", message))
    return NagiosReport.unknown
  }
}
