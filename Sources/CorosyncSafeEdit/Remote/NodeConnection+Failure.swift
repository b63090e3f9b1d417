import CorosyncStore

extension NodeConnection {
  /// The reason why there is no connection to a machine.
  struct Failure: Error {
    /// The causes of a failure; the first that occurs at any address of a machine is reported.
    enum Kind: CaseIterable {
      /// ssh does not trust the key of the host.
      case hostKey
      /// sshd refused the login; a password may help.
      case login
      /// ssh has logged in, but the program can't work there.
      case machine
      /// Another machine answers at the address.
      case stranger
      /// sshd accepted the connection, but did not finish the login in time.
      case slow
      /// Nothing answers at the address.
      case address
    }

    var reason: String
    var kind = Kind.machine

    /// The address that failed; nil if none was tried.
    var target: SSHTarget?

    /// True if sudo did not let the user of the login become root.
    var isOfSudo = false

    /// True if the machine answers, but nothing listens on its ssh port.
    var isPortClosed = false

    /// True if another address of the node may work.
    var isOfAddress: Bool { kind != .login && kind != .machine }

    /// True if the user can help on a terminal: with a password, or by accepting a new host key.
    var needsPerson: Bool { kind == .login || kind == .hostKey }
  }
}

extension NodeConnection.Failure {
  /// Recognizes a failure by the exit status of ssh, and by the last message of ssh or sudo.
  init(of ssh: ExternalProgram.Result) {
    guard ssh.status == SSHCommand.ownFailure else {
      self.init(reason: ssh.lastError ?? "the remote command exited without a message")
      isOfSudo = ssh.lastError?.contains("sudo:") ?? false
      return
    }
    switch ssh.lastError {
    case nil:
      // ssh prints nothing if sshd falls silent after the authentication.
      self.init(reason: "its sshd is too slow, or has stopped responding", kind: .slow)
    case let message?
    where message.contains("Host key verification failed") || message.contains("host key is known"):
      self.init(reason: "its host key is not known here, or has changed", kind: .hostKey)
    case let message? where message.contains("Permission denied ("):
      // sshd's refusal lists the ways to log in; that of a route or a firewall does not.
      self.init(reason: message, kind: .login)
    case let message?:
      let isSlow = message.contains("timed out") && !message.contains("connect to host")
      self.init(reason: message, kind: isSlow ? .slow : .address)
      isPortClosed = message.contains("Connection refused")
    }
  }
}
