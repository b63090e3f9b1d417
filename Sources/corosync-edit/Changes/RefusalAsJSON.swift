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

/// A changing command that has the options with which the user names a file.
protocol CommandWithTargetFile: CommandWithRefusalAsJSON {
  var files: TargetFileOptions { get }
}

extension CommandWithTargetFile {
  var namedFile: String? { files.file }
}

extension DeviceSetupCommand: CommandWithTargetFile {}
extension KeyRenewCommand: CommandWithTargetFile {}
extension NodeReplaceCommand: CommandWithTargetFile {}
extension QuorumExpectedCommand: CommandWithTargetFile {}
extension RecoverCommand: CommandWithTargetFile {}
extension ReloadCommand: CommandWithTargetFile {}
extension RestartCommand: CommandWithTargetFile {}

extension ConvertCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { input.files.file }
}

extension CreateCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { output }
}

extension DoctorCommand: CommandWithRefusalAsJSON {
  var namedFile: String? { nil }
}
