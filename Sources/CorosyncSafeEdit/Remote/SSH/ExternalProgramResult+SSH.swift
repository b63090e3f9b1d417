import CorosyncStore

extension ExternalProgram.Result {
  /// True if the error output of ssh shows that the remote script has started.
  var hasStartedScript: Bool { errors.contains(SSHCommand.startMark) }

  /// The last error of ssh or the script, which is never one that the login printed before that.
  var lastErrorOfSession: String? {
    let start = errors.firstRange(of: SSHCommand.startMark)?.upperBound ?? errors.startIndex
    return String(errors[start...]).lastLine
  }
}
