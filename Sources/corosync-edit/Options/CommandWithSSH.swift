import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// A command that takes `--ssh`, and knows the machines that the option can name.
///
/// `recover` is none, because an interrupted job can involve machines that no file lists.
protocol CommandWithSSH: CommandWithConsole {
  var ssh: SSHOptions { get }

  /// Nil if the machines are not known before the command runs.
  var knownMachines: KnownMachines? { get }
}

extension CommandWithSSH {
  /// The warning about each `--ssh` that names no known machine.
  ///
  /// It is no error, because a script may pass one list of machines to all of its commands.
  var argumentWarnings: [String] {
    guard !ssh.targets.isEmpty, let known = knownMachines else { return [] }
    let unknown = ssh.names.filter { !known.contains($0) }
    if unknown.isEmpty { return [] }
    let nodes = list(known.nodes.map { redacted($0) }, "or")
    return unknown.map { "warning: --ssh: there is no node \"\(redacted($0))\"" }
      + [hintLine("in --ssh NODE=[USER@]HOST[:PORT], NODE is \(nodes)")]
  }
}

// MARK: Commands that connect to the nodes of the file

extension ChangingCommand {
  var ssh: SSHOptions { change.ssh }
  var knownMachines: KnownMachines? { KnownMachines(file: files.path) }
}

extension ConfirmOrRollbackCommand {
  var ssh: SSHOptions { nodes.ssh }
  var knownMachines: KnownMachines? { KnownMachines(file: files.path) }
}

extension ReloadCommand: CommandWithSSH {
  var ssh: SSHOptions { nodes.ssh }
  var knownMachines: KnownMachines? { KnownMachines(file: files.path) }
}

extension StatusCommand: CommandWithSSH {
  var ssh: SSHOptions { nodes.ssh }
  var knownMachines: KnownMachines? { KnownMachines(file: input.files.path) }
}

extension VerifyCommand: CommandWithSSH {
  var ssh: SSHOptions { nodes.ssh }
  var knownMachines: KnownMachines? { KnownMachines(file: input.files.path) }
}

extension RestartCommand: CommandWithSSH {
  var ssh: SSHOptions { job.ssh }
  var knownMachines: KnownMachines? { KnownMachines(file: files.path) }
}

extension KeyRenewCommand: CommandWithSSH {
  var ssh: SSHOptions { job.ssh }
  var knownMachines: KnownMachines? { KnownMachines(file: files.path) }
}

extension NodeReplaceCommand: CommandWithSSH {
  var ssh: SSHOptions { job.ssh }
  var knownMachines: KnownMachines? { KnownMachines(file: files.path) }
}

// MARK: Commands whose arguments name more machines

extension ApplyCommand {
  /// The machines of both the live file and the candidate; nil if either can't be read beforehand.
  var knownMachines: KnownMachines? {
    KnownMachines(file: candidate).flatMap { KnownMachines(file: files.path)?.adding($0) }
  }
}

extension NodeAddCommand {
  var knownMachines: KnownMachines? {
    KnownMachines(file: files.path)?.adding([name, nodeid?.description])
  }
}

extension NodeRenameCommand {
  var knownMachines: KnownMachines? { KnownMachines(file: files.path)?.adding([name]) }
}

extension SyncCommand {
  var knownMachines: KnownMachines? { KnownMachines(file: files.path)?.adding([from]) }
}

extension DeviceAddCommand {
  var knownMachines: KnownMachines? { KnownMachines(file: files.path)?.adding([host]) }
}

extension DeviceSetupCommand: CommandWithSSH {
  var ssh: SSHOptions { job.ssh }
  var knownMachines: KnownMachines? { KnownMachines(file: files.path)?.adding([host]) }
}

extension DoctorCommand: CommandWithSSH {
  var ssh: SSHOptions { nodes.ssh }

  /// Nil with `--from`, because the nodes are then those in the file of another machine.
  var knownMachines: KnownMachines? {
    from == nil ? KnownMachines(file: LocalDaemonProcess.file())?.adding([node]) : nil
  }
}

extension CreateCommand: CommandWithSSH {
  var knownMachines: KnownMachines? {
    // The new nodes can be named by their nodeids too, which count from 1.
    KnownMachines(nodes: nodes.compactMap { nameAndValue($0)?.name })?
      .adding(nodes.indices.map { "\($0 + 1)" })
  }
}
