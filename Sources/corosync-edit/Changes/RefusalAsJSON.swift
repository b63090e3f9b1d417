import CorosyncConf
import CorosyncSafeEdit

/// A command that changes a file or a cluster; with `--json`, each of its refusals prints an object.
protocol CommandWithRefusalAsJSON: CommandWithConsole {
  /// The file that the user has named; nil for the one of the running corosync.
  var namedFile: String? { get }
}

extension CommandWithRefusalAsJSON {
  /// Prints the object for a failure, unless the command has printed a result already.
  func printIfJSON(failedFor reasons: [String]) {
    let isOnlyReading = (self as? any ReadOnlyCommand)?.isReadOnly ?? false
    guard console.format == .json, !isOnlyReading, !Invocation.current.hasWrittenResult else {
      return
    }
    let path = namedFile ?? LocalDaemonProcess.file()
    // An object of texts can always be encoded.
    try? console.output(json: JSONObject(failed: path, reasons))
  }
}

extension ChangingCommand {
  var namedFile: String? { files.file }
}

extension ConfirmCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { files.file }
}

extension RollbackCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { files.file }
}

extension ConvertCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { input.files.file }
}

extension CreateCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { output }
}

extension DoctorCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { nil }
}

extension DeviceSetupCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { files.file }
}

extension KeyRenewCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { files.file }
}

extension NodeReplaceCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { files.file }
}

extension QuorumExpectedCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { files.file }
}

extension RecoverCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { files.file }
}

extension ReloadCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { files.file }
}

extension RestartCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { files.file }
}
