import CorosyncConf

/// The unit of corosync-qnetd has failed, so that another start alone may not help.
struct QnetdFailure {
  /// A part of the certificate database that the user of the service can't read.
  private struct UnreadablePath {
    let user: String
    let owner: String
    let path: String
  }

  private static let unit = "corosync-qnetd"
  private static let directory = "/etc/corosync/qnetd"

  /// Prints `failed` if the unit has failed, and `unreadable USER OWNER PATH` if that is the reason.
  static let script = """
    property() { systemctl show --property="$1" \(unit) 2>/dev/null | sed -n "/^$1=/{s///p;q;}"; }
    case $(property Result) in "" | success) exit 0 ;; esac
    echo failed
    u=$(property User) && g=$(id -g "$u" 2>/dev/null) || exit 0
    may() { setpriv --reuid "$u" --regid "$g" --init-groups test "$@" 2>/dev/null; }
    # Without setpriv, or with an obstacle further up, a refusal says nothing about the database.
    may -e \(directory) || exit 0
    for p in \(directory)/nssdb \(directory)/nssdb/*.db; do
      [ ! -e "$p" ] || may -r "$p" || { echo "unreadable $u $(stat -L -c %U:%G "$p") $p"; break; }
    done
    """

  private var unreadable: UnreadablePath?

  /// Reads the output of ``DeviceTask/checkHost``; nil unless the unit has failed.
  init?(in output: [UInt8]) {
    let lines = String(decoding: output, as: UTF8.self).split(separator: "\n")
    guard lines.contains("failed") else { return nil }
    let line = lines.first { $0.hasPrefix("unreadable ") } ?? ""
    let words = line.split(separator: " ").map(String.init)
    if words.count == 4, !words[1].hasPrefix("-") {
      unreadable = UnreadablePath(user: words[1], owner: words[2], path: words[3])
    }
  }

  /// The problem, as one clause.
  var message: String {
    let failure = "\(Self.unit).service has failed"
    guard let unreadable else { return failure }
    return "\(failure): its user \(escaped(unreadable.user)) can't read "
      + "\(escaped(unreadable.path)), which belongs to \(escaped(unreadable.owner))"
  }

  /// The commands for the host that remove the cause and start the unit; empty if it is unknown.
  var commands: [ShellCommand] {
    guard let unreadable else { return [] }
    return ["chown -R \(unreadable.user) \(Self.directory)"] + Self.start
  }

  /// Returns what to do; `line` turns a command for the host into the one to type on this machine.
  func advice(line: (ShellCommand) -> ShellCommand) -> String {
    guard commands.isEmpty else { return "\(command: line(ShellCommand(inOrder: commands)))" }
    let log = line("journalctl -b -u \(Self.unit)")
    return "to see why: \(log) | corosync-edit explain -; once that is corrected: "
      + "\(command: line(ShellCommand(inOrder: Self.start)))"
  }

  /// The failed starts may have hit systemd's start limit.
  private static let start: [ShellCommand] = [
    "systemctl reset-failed \(unit)", "systemctl start \(unit)",
  ]
}
