import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Says once for all nodes that ssh could not log in, and how to get it working.
struct RefusedLoginText {
  /// The most nodes for which the commands are spelled out.
  private static let limit = 3

  private let nodes: [UnreachableNode]

  /// The user who has run sudo; nil without sudo.
  private let sudoUser: String?

  /// Returns nil unless a refused login is the problem of every node.
  init?(_ nodes: [UnreachableNode], sudoUser: String? = variable("SUDO_USER")) {
    guard !nodes.isEmpty, nodes.allSatisfy({ $0.refusedLogin != nil }) else { return nil }
    self.nodes = nodes
    self.sudoUser = sudoUser
  }

  /// The names of the nodes, as a list in words.
  var names: String { list(nodes.map { escaped($0.label) }) }

  /// The failure as one clause.
  var problem: String { "ssh login to \(names) failed: permission denied" }

  var hints: [String] {
    let installingKeyByHand = nodes.compactMap(\.wayToInstallKeyByHand).first
    return [installingKey, installingKeyByHand, loadingKey, asOtherUser].compactMap(\.self)
      .map(hintLine)
  }

  /// The error of a change that has no other problem.
  var lines: [String] { ["error: \(problem); nothing was written"] + hints }

  private var shown: ArraySlice<UnreachableNode> { nodes.prefix(Self.limit) }
  private var others: String { nodes.count > Self.limit ? ", likewise for the other nodes" : "" }

  private var installingKey: String {
    let commands = shown.compactMap(\.advice).joined(separator: " && ")
    guard sudoUser != nil else {
      return "install your key (ssh-keygen creates one)\(others): \(commands)"
    }
    return "install root's key (sudo ssh-keygen creates one)\(others): \(commands)"
  }

  private var loadingKey: String {
    guard sudoUser == nil else {
      return "if root's key has a passphrase, load it with ssh-add, and work in that root shell"
    }
    return #"if the key is installed and has a passphrase: eval "$(ssh-agent)" && ssh-add"#
  }

  private var asOtherUser: String {
    let options = shown.flatMap { node -> [String] in
      guard let target = node.refusedLogin else { return [] }
      return ["--ssh", "\(node.label)=\(sudoUser ?? "USER")@\(target.hostAndPort)"]
    }
    let added = ShellCommand(words: options)
    guard sudoUser != nil else {
      return "or log in as a user with passwordless sudo\(others): add \(added)"
    }
    return "or, with passwordless sudo there, use your own ssh agent\(others): "
      + "sudo --preserve-env=SSH_AUTH_SOCK corosync-edit ... \(added)"
  }
}

extension [UnreachableNode] {
  /// The text for the nodes that have refused the login; nil if none has.
  var refusedLogins: RefusedLoginText? { RefusedLoginText(filter { $0.refusedLogin != nil }) }

  /// The lines that say that a command went on without these nodes.
  var notCheckedLines: [String] {
    var lines: [String] = []
    if let login = refusedLogins {
      lines = ["note: \(login.names) could not be checked: ssh login failed: permission denied"]
      lines += login.hints
    }
    for node in self where node.refusedLogin == nil {
      lines.append("note: \(node.notChecked)")
      if !node.isReached { lines.append(hintLine(node.solution)) }
    }
    return lines
  }

  /// The hints of ``notCheckedLines``, for a command that has named the nodes in its errors.
  var hintsToReach: [String] {
    let unreached = filter { $0.refusedLogin == nil && !$0.isReached }
    return (refusedLogins?.hints ?? []) + unreached.map { hintLine($0.solution) }
  }
}
