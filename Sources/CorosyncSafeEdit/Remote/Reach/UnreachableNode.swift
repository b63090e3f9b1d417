import CorosyncConf
import CorosyncStore

/// A node that a change needs and that can't be reached.
public struct UnreachableNode: Error, Hashable, CustomStringConvertible {
  /// The name of the node, or its nodeid if it has no name.
  public let label: String

  /// The reason, as one clause without a full stop.
  public let reason: String

  /// The command with which the user can make the node reachable; nil if none is known.
  public let advice: String?

  /// True if ssh has logged in, but the program can't work there.
  package var isReached = false

  /// The address at which sshd has refused the login; nil for other failures.
  package var refusedLogin: SSHTarget?

  /// True if ssh has logged in on a machine that is not the node.
  var isOtherMachine = false

  /// True if the machine's host key is not the one that Proxmox VE has stored for the node.
  var lacksStoredHostKey = false

  /// True if the machine answers, but nothing listens on its ssh port.
  var isPortClosed = false

  /// True if only host names were tried, and none has resolved.
  var isUnresolved = false

  /// What to do, as one clause, if neither an ssh key nor another address helps; otherwise nil.
  ///
  /// Messages show it in place of ``advice``.
  var remedy: String?

  /// True if a machine that may be the node has answered, although the login has failed.
  var showsLife = false

  /// True if sshd accepts connections, and never answers.
  var seemsToHang = false

  /// True if the program there has reported that pmxcfs does not respond.
  var isPmxcfsDead = false

  /// True if the program there has another version of the protocol.
  var hasOtherProtocol = false

  /// The targets that were tried, if ssh has connected to none of them; otherwise empty.
  var tried: [SSHTarget] = []

  /// The reason, which is about one target, with the list of all.
  private var fullReason: String {
    tried.count > 1 ? "\(reason) (tried \(list(tried.map(\.description))))" : reason
  }

  /// What has failed and why, for a line that begins with the node's name and a colon.
  package var failure: String {
    if isOtherMachine { return escaped(reason) }
    if isReached { return "it \(problem): \(escaped(reason))" }
    return "ssh failed: \(escaped(String(fullReason.trimmingPrefix("ssh: "))))"
  }

  /// The fact that the node could not be checked, with the reason, as one clause.
  package var notChecked: String {
    let cause =
      if refusedLogin != nil {
        "ssh login failed: permission denied"
      } else if isReached {
        escaped(reason)
      } else {
        failure
      }
    return "\(escaped(label)) could not be checked: \(cause)"
  }

  /// The words after the node's name that say what is wrong, without the reason.
  package var problem: String { isReached ? "can't be used" : "can't be reached with ssh" }

  /// The node and the reason, as one line.
  public var description: String { "\(escaped(label)) \(problem): \(escaped(reasonWithAdvice))" }

  /// The reason with the command that may help, for messages that have one line.
  var reasonWithAdvice: String {
    if let remedy { return "\(fullReason); \(remedy)" }
    return fullReason + (adviceWithWayOut.map { "; first try: \($0)" } ?? "")
  }

  /// What to do if the ``advice`` to copy a key fails, as one clause; nil for other advice.
  ///
  /// `ssh-copy-id` logs in with a password, and `PermitRootLogin` is `prohibit-password` by default.
  package var wayToInstallKeyByHand: String? {
    guard let refusedLogin, (refusedLogin.user ?? "root") == "root" else { return nil }
    return "if root's password is refused, which is sshd's default, append the key's .pub file to "
      + "/root/.ssh/authorized_keys there"
  }

  private var adviceWithWayOut: String? {
    guard let advice, let wayToInstallKeyByHand else { return advice }
    return "\(advice); \(wayToInstallKeyByHand)"
  }

  /// What the user can do, as one clause: the ``remedy``, the ``advice``, or else a general hint.
  package var solution: String {
    if let remedy { return remedy }
    if isReached { return "fix that first" }
    if let advice = adviceWithWayOut {
      guard refusedLogin != nil else { return "try: \(advice)" }
      return "if your key has a passphrase, load it with ssh-add; otherwise try: \(advice)"
    }
    let address = "specify its ssh address: \(command: "--ssh \(label + "=HOST")")"
    return isPortClosed ? "check that sshd is running on \(escaped(label)), or \(address)" : address
  }
}

extension UnreachableNode {
  init(_ destination: MachineToReach, _ failure: NodeConnection.Failure) {
    let label = destination.label
    let target = failure.target
    var reason = failure.reason
    var advice: ShellCommand?
    var remedy: String?
    switch (failure.kind, target) {
    case (.login, let target?):
      advice = target.lineToCopyKey
      let usesDefaultUser = target.user == nil
      if usesDefaultUser {
        let option = "\(label)=USER@\(target)"
        if reason.hasSuffix(".") { reason.removeLast() }
        reason += "; to log in as another user, add \(command: "--ssh \(option)")"
      }
    case (.hostKey, let target?):
      if let file = SSHCommand.hostKeyFile(in: destination.options) {
        reason = "its host key is not the one that Proxmox VE has stored"
        remedy =
          "if \(escaped(label)) has a new host key, renew \(escaped(file)); run there, while it "
          + "has quorum: \(command: PvecmCommand.updatecerts)"
      } else {
        // A login by hand lets the user see and accept the key.
        advice = target.line("true")
      }
      if target.host != label { reason = "at \(target) \(reason)" }
    case (.stranger, let target?):
      if target.host != label { reason = "at \(target) \(reason)" }
    case (.machine, _) where failure.isOfSudo:
      reason += "; a user other than root needs passwordless sudo there"
    case (.machine, let target?) where failure.isOfAccount:
      let option = "\(label)=USER@\(target.hostAndPort)"
      remedy = "log in as a user with passwordless sudo: \(command: "--ssh \(option)")"
    case (.hung, _): remedy = "check the console of \(escaped(label))"
    case (_, let target?) where failure.isOfSSH || failure.kind == .slow:
      remedy = "test the login: \(target.line("true"))"
    default: break
    }

    self.init(label: label, reason: reason, advice: advice?.description, remedy: remedy)
    isPortClosed = failure.isPortClosed
    isUnresolved = failure.isUnresolved
    isPmxcfsDead = failure.isPmxcfsDead
    hasOtherProtocol = failure.hasOtherProtocol
    showsLife = failure.isSignOfLife
    switch failure.kind {
    case .machine:
      let usedSSH = target != nil
      isReached = usedSSH && !failure.isOfAccount
    case .login: refusedLogin = target
    case .hung: seemsToHang = true
    case .address: if !failure.isOfSSH { tried = failure.tried }
    case .hostKey: lacksStoredHostKey = SSHCommand.hostKeyFile(in: destination.options) != nil
    case .stranger, .slow: break
    }
  }

  /// How far a login has got; the further, the more its failure says.
  private enum Progress: Comparable {
    case unresolved, unanswered, otherMachine, closedPort, answered
  }

  private var progress: Progress {
    if isPortClosed { return .closedPort }
    if showsLife { return .answered }
    if isOtherMachine { return .otherMachine }
    return isUnresolved ? .unresolved : .unanswered
  }

  /// Combines this failure with an earlier one at other addresses of the node.
  func following(_ earlier: UnreachableNode?) -> UnreachableNode {
    guard let earlier else { return self }
    var combined = earlier.progress > progress ? earlier : self
    // The list of targets is only filled if nothing has answered; it then covers both attempts.
    if !combined.tried.isEmpty { combined.tried = (earlier.tried + tried).uniqued() }
    return combined
  }
}

extension [UnreachableNode] {
  /// The options that give each of the nodes another ssh address, with a placeholder.
  var optionsForOtherAddresses: ShellCommand {
    ShellCommand(words: flatMap { ["--ssh", "\($0.label)=HOST"] })
  }
}

extension Objection {
  static let unreachableID = "unreachable"

  /// Creates the finding that a machine can't be reached, although the change needs it.
  package init(unreachable machine: UnreachableNode) {
    self.init(
      node: machine.label, id: Self.unreachableID,
      message: machine.failure, advice: machine.solution, isForcible: false)
    refusedLogin = machine.refusedLogin
  }

  /// The node that has refused the ssh login; nil for other objections.
  package var nodeRefusingLogin: UnreachableNode? {
    refusedLogin.map {
      UnreachableNode(
        label: node, reason: message, advice: $0.lineToCopyKey.description, refusedLogin: $0)
    }
  }
}
