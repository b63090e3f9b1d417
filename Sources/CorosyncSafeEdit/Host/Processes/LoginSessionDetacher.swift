import CorosyncStore

/// The login session of a process.
///
/// With `KillUserProcesses=yes`, systemd ends all processes of a session when its user logs out,
/// also those that have left the terminal. Source: logind.conf(5).
enum LoginSessionDetacher {
  /// Moves a process into a unit of its own, so that it keeps running after the session.
  ///
  /// Does nothing if systemd does not run or does not answer within two seconds.
  static func release(_ process: Int32) async {
    guard InitSystem.here == .systemd else { return }
    // systemd-run(1) can't do this for a process that runs already.
    let call = [
      "call", "org.freedesktop.systemd1", "/org/freedesktop/systemd1",
      "org.freedesktop.systemd1.Manager", "StartTransientUnit", "ssa(sv)a(sa(sv))",
      "corosync-edit-\(process).scope", "fail", "2", "PIDs", "au", "1", "\(process)",
      "Description", "s", "Finish or undo a change of the corosync cluster", "0",
    ]
    _ = await ExternalProgram("busctl", call, limit: 2).outcome()
  }
}
