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
    version: releaseAndCommit,
    subcommands: [AgentCommand.self, GuardCommand.self, RelayCommand.self],
    groupedSubcommands: Help.groups)

  /// Runs the command in the arguments, and exits with its code.
  ///
  /// If the results can't be written, the code is at least 2, the one for file errors.
  static func main() {
    StandardDescriptors.reserve()
    OwnExecutable.useThisProcess()
    CommonSignalSetup.begin()
    // Makes the library word its advice with the commands of this program.
    EditAdvice.word { $0.forCommandLine }
    // Swift needs /proc: it reads the arguments there, and its threads end the program if they
    // can't read their state there.
    guard access("/proc/self/cmdline", R_OK) == 0 else {
      Console().complain(
        error: "/proc is not mounted", hints: ["mount it: mount -t proc proc /proc"])
      Glibc.exit(ExitStatus.files.rawValue)
    }
    var code = exitCodeOfRun()
    if let error = StandardOutput.finish() {
      Console().complain("error: cannot write the results to the standard output: \(error)")
      code = max(code, ExitStatus.files.rawValue)
    }
    Glibc.exit(code)
  }

  /// Runs the command and returns its exit code; for a ``CommandError`` this is the status of the
  /// failure.
  static func exitCodeOfRun() -> Int32 {
    let settled = SettledChanges()
    let code = Invocation.$settled.withValue(settled) { exitCodeOfCommand() }
    if code == ExitStatus.refused.rawValue { Console().complain(settled.linesAfterRefusal) }
    return code
  }

  private static func exitCodeOfCommand() -> Int32 {
    var console = Console()
    let arguments = CommandAlias.resolving(Invocation.current.arguments)
    do {
      if CompletionResponder.answer(arguments) { return ExitStatus.done.rawValue }
      if let script = CompletionScript.requested(by: arguments) {
        console.output(bytes: Array(script.utf8))
        return ExitStatus.done.rawValue
      }
      if let usage = UsageError(ofHelpWith: arguments) {
        throw CommandError(.usage, usage.message, hints: usage.hints)
      }
      try CommandRelayToMember.relay(arguments)
      var command = try parsed(arguments)
      if let command = command as? any CommandWithConsole {
        console = command.console
        // These notes are only for a terminal; they would clutter a log or a mail from cron.
        if console.showsProgress { showWaits(of: command, on: console) }
        console.complain(command.argumentWarnings)
      }
      do {
        try command.run()
      } catch let error as ValidationError {
        // The command has already been parsed. ArgumentParser would print the usage of the whole
        // program with this error, so only the message is shown.
        console.complain(error: error.message)
        console.complain(CommandExamples(for: arguments).lines)
        return adaptedForNagios(
          ExitCode.validationFailure.rawValue, error.message, for: arguments, console)
      } catch {
        if let command = command as? any CommandWithRefusalAsJSON, let reasons = reasons(of: error)
        {
          command.printIfJSON(failedFor: reasons)
        }
        throw error
      }
      return ExitStatus.done.rawValue
    } catch {
      let code = report(error, for: arguments, on: console)
      let examples = CommandExamples(for: arguments)
      if code == ExitStatus.files.rawValue, examples.hasNameInPlaceOfFile {
        console.complain(examples.lines)
      }
      return code
    }
  }

  /// Returns the reasons of a failure; nil for an exit code, whose command has printed its own.
  private static func reasons(of error: any Error) -> [String]? {
    if let error = error as? SafeEditError { return error.reasons.map(\.description) }
    return CommandError(error).map { [$0.message] }
  }

  /// Makes long waits of a command appear on the progress line.
  private static func showWaits(of command: any CommandWithConsole, on console: Console) {
    LongWaitNotice.show { names in
      let isWithdrawn = names.isEmpty
      if isWithdrawn { ProgressLine.end() } else { console.progress(Console.waitText(for: names)) }
    }
    if let command = command as? any ReadOnlyCommand, command.isReadOnly {
      ProgressLine.showIfSilent()
    }
  }

  /// Prints an error of parsing or running a command, and returns the exit code.
  private static func report(_ error: any Error, for arguments: [String], on console: Console)
    -> Int32
  {
    if let failure = CommandError(error) {
      console.complain(failure)
      if let error = error as? SafeEditError { console.complain(error.advice) }
      if failure.status == .usage, failure.hints.isEmpty {
        console.complain(CommandExamples(for: arguments).lines)
      }
      return adaptedForNagios(failure.status.rawValue, "\(failure)", for: arguments, console)
    }
    // For ArgumentParser the help and the version are errors too.
    let code = exitCode(for: error)
    if code.isSuccess {
      let help = Help.arranged(fullMessage(for: error), for: arguments)
      console.output(bytes: Array("\(help)\n".utf8))
      return code.rawValue
    }
    // An exit code has no message, because its command has printed one.
    let message = message(for: error)
    guard code == .validationFailure else {
      if !message.isEmpty { console.complain(error: message) }
      return code.rawValue
    }
    let usage = UsageError(message, in: arguments)
    console.complain(error: usage.message, hints: usage.hints)
    if !usage.hasOwnHint { console.complain(CommandExamples(for: arguments).lines) }
    return adaptedForNagios(code.rawValue, message, for: arguments, console)
  }

  /// The command that the arguments stand for; no error repeats a secret among them.
  private static func parsed(_ arguments: [String]) throws -> any ParsableCommand {
    // Commands other than these two would take `totem.key=SECRET` for a name or a file, and repeat
    // it in their messages.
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
      let quotesSecret = Secrets(inCommand: arguments).hidden(in: message) != message
      guard quotesSecret else { throw error }
      throw ValidationError(
        "an argument with a secret can't be read; if the secret begins with \"-\", write \"--\" "
          + "before it")
    }
  }

  /// Returns the exit code of a failure; with `--format nagios`, prints the message as UNKNOWN.
  ///
  /// The code is then 3 (UNKNOWN), because Nagios reads 1 and 2 as WARNING and CRITICAL.
  private static func adaptedForNagios(
    _ code: Int32, _ message: String, for arguments: [String], _ console: Console
  ) -> Int32 {
    guard NagiosReport.isWanted(by: arguments) else { return code }
    console.output(NagiosReport.line("UNKNOWN", message))
    return NagiosReport.unknown
  }
}
