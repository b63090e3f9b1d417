import CorosyncStore

extension NodeConnection {
  /// The reason why there is no connection to a machine.
  struct Failure: Error {
    /// The causes of a failure, the most informative one first.
    ///
    /// If the addresses of a machine fail in different ways, the earliest case is reported. For
    /// example, a refused login proves a trusted host key, and so beats an unknown key elsewhere.
    enum Kind: CaseIterable {
      /// sshd refused the login; a password may help.
      case login
      /// ssh has logged in, but the program can't work there.
      case machine
      /// ssh does not trust the key of the host.
      case hostKey
      /// Another machine answers at the address.
      case stranger
      /// sshd accepted the connection, and gave no answer in all the time that a login may take.
      case hung
      /// sshd accepted the connection, but did not finish the login in time.
      case slow
      /// Nothing answers at the address.
      case address
    }

    var reason: String
    var kind = Kind.machine

    /// The address that failed; nil if none was tried.
    var target: SSHTarget?

    /// All addresses that were tried, if this failure stands for those of a whole machine.
    var tried: [SSHTarget] = []

    /// True if sudo did not let the user of the login become root.
    var isOfSudo = false

    /// True if the account has ended the session instead of running the command.
    var isOfAccount = false

    /// True if ssh has failed for a reason that does not depend on the address.
    var isOfSSH = false

    /// True if the machine answers, but nothing listens on its ssh port.
    var isPortClosed = false

    /// True if the host name has not resolved, so that nothing was sent to the machine.
    var isUnresolved = false

    /// True if ssh was still running and had printed nothing when the time for a login was over.
    var isUnanswered = false

    /// True if ssh has waited in vain for a proxy, which proves no connection to the machine.
    var isBehindProxy = false

    /// True if the program there has reported that pmxcfs does not respond.
    var isPmxcfsDead = false

    /// True if the program there has another version of the protocol.
    var hasOtherProtocol = false

    /// Returns the failure of a target at which the login hangs.
    static func hang(at target: SSHTarget) -> Failure {
      Failure(
        reason: "\(target.hostAndPort) accepts the connection but never answers, so the machine "
          + "seems to hang",
        kind: .hung, target: target)
    }

    /// True if the machine would fail in the same way at another of its targets.
    func rulesOut(_ other: SSHTarget) -> Bool {
      let isIndependentOfAddress = kind == .login || kind == .machine
      guard isIndependentOfAddress else { return false }
      guard let target else { return true }
      return target.hasSameLogin(as: other)
    }

    /// True if a machine that may be the node has shown that it is up.
    var isSignOfLife: Bool {
      switch kind {
      // Without a target, no other machine was contacted at all.
      case .hostKey, .login, .machine, .hung: target != nil
      case .slow: target != nil && !isBehindProxy
      case .stranger: false
      case .address: isPortClosed
      }
    }

    /// True if ssh has timed out in a way that looks the same with a dead machine behind a proxy.
    var mayBeOfProxy: Bool { isUnanswered || (kind == .slow && reason.contains("timed out")) }

    /// True if the user can help on a terminal: with a password, or by accepting a new host key.
    var needsPerson: Bool { kind == .login || kind == .hostKey }
  }
}

extension NodeConnection.Failure {
  /// Recognizes a program that takes this version of the protocol for a wrong argument.
  init?(ofUsageError end: ExternalProgram.Result) {
    let usageError: Int32 = 64
    guard end.status == usageError,
      let line = end.errors.split(separator: "\n").first(where: { $0.hasPrefix("error: ") })
    else { return nil }
    self.init(
      reason: "its corosync-edit refuses protocol \(NodeProtocol.version) "
        + "(\(line.trimmingPrefix("error: "))); \(NodeProtocol.adviceOnOtherVersion)",
      hasOtherProtocol: true)
  }

  /// Recognizes a failure by the exit status of ssh, and by the last message of ssh or sudo.
  ///
  /// `loginMessage` is the last line on the standard output before the script started.
  init(of ssh: ExternalProgram.Result, loginMessage: String? = nil) {
    guard ssh.status == SSHCommand.ownFailure else {
      self.init(ofSession: ssh, loginMessage)
      return
    }
    guard let message = ssh.lastErrorOfSession else {
      // ssh prints nothing if sshd falls silent after the authentication.
      self.init(reason: "its sshd is too slow, or has stopped responding", kind: .slow)
      return
    }
    if message.contains("Host key verification failed") || message.contains("host key is known") {
      self.init(reason: "its host key is not known here, or has changed", kind: .hostKey)
    } else if message.contains("Permission denied (") {
      // The parenthesis begins sshd's list of the ways to log in, as in "(publickey,password)". A
      // route or a firewall causes a "Permission denied" without it.
      self.init(reason: message, kind: .login)
    } else {
      let failedToConnect = message.contains("connect to host")
      let timedOutAfterConnecting = message.contains("timed out") && !failedToConnect
      self.init(reason: message, kind: timedOutAfterConnecting ? .slow : .address)
      isPortClosed = message.contains("Connection refused")
      isUnresolved = message.contains("resolve hostname")
      isOfSSH = !failedToConnect && !isUnresolved
    }
  }

  /// Recognizes a failure after sshd has accepted the login.
  private init(ofSession ssh: ExternalProgram.Result, _ loginMessage: String?) {
    let error = ssh.lastErrorOfSession
    if ssh.hasStartedScript {
      self.init(reason: error ?? "the remote command exited with status \(ssh.status)")
    } else if let error, error.contains("sudo") || error.contains("is not allowed to execute") {
      self.init(reason: error)
      isOfSudo = true
    } else {
      // A forced command and nologin(8) explain themselves on the standard output, and a shell
      // that can't run a command does so on the error output.
      let isCannotExecuteStatus = ssh.status == 126 || ssh.status == 127
      let mentionsExec = error?.contains("exec") ?? false
      let message =
        if isCannotExecuteStatus || mentionsExec {
          error ?? loginMessage
        } else {
          loginMessage ?? error
        }
      let quote = message.map { " and the message \"\($0.prefix(200))\"" } ?? ""
      self.init(reason: "the login ended with status \(ssh.status)\(quote)")
      isOfAccount = true
    }
  }
}
