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

extension Change {
  /// The name of the user who made the change; the uid if the name is not known.
  var userName: String {
    if let login { return login }
    if user == 0 { return "root" }
    return UserLookup.name(ofUser: user) ?? "uid \(user)"
  }
}

enum CurrentUser {
  /// The login name, from before `sudo` if that was used.
  static var login: String? {
    ["SUDO_USER", "LOGNAME", "USER"].lazy.compactMap { variable($0) }.first
  }

  /// The command as it was typed, without the values of secret keys.
  static var command: String {
    let words = ["corosync-edit"] + Secrets.hidden(inCommand: Invocation.current.arguments)
    let quoted = words.map { word in
      let needsQuotes = word.contains(" ") || word.contains("'")
      return needsQuotes ? ShellCommand(words: [word]).description : word
    }
    return quoted.joined(separator: " ")
  }
}
