import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import Glibc

extension EditRequest {
  /// Creates a request that records the typed command and the user who typed it.
  init(_ content: Content) {
    self.init(content, command: CurrentUser.command, user: geteuid(), login: CurrentUser.login)
  }
}

enum CurrentUser {
  /// The login name, from before `sudo` if that was used.
  static var login: String? {
    ["SUDO_USER", "LOGNAME", "USER"].lazy.compactMap { variable($0) }.first
  }

  /// The command as it was typed, without the values of secret keys.
  static var command: String {
    (["corosync-edit"] + Secrets.hidden(inCommand: Array(CommandLine.arguments.dropFirst())))
      .joined(separator: " ")
  }
}
