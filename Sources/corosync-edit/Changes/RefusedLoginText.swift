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

  var lines: [String] {
    let names = list(nodes.map { escaped($0.label) })
    return ["error: ssh login to \(names) failed: permission denied; nothing was written"]
      + [installingKey, asOtherUser].map(hintLine)
  }

  private var shown: ArraySlice<UnreachableNode> { nodes.prefix(Self.limit) }
  private var others: String { nodes.count > Self.limit ? ", likewise for the other nodes" : "" }

  private var installingKey: String {
    let commands = shown.compactMap(\.advice).joined(separator: " && ")
    guard sudoUser != nil else {
      return "install your key (ssh-keygen creates one)\(others): \(commands)"
    }
    return "sudo uses root's key; install it (sudo ssh-keygen creates one)\(others): \(commands)"
  }

  private var asOtherUser: String {
    let options = shown.flatMap { node -> [String] in
      guard let target = node.refusedLogin else { return [] }
      let place = target.description.split(separator: "@").last ?? ""
      return ["--ssh", "\(node.label)=\(sudoUser ?? "USER")@\(place)"]
    }
    let added = ShellCommand(words: options)
    guard sudoUser != nil else {
      return "or log in as a user with passwordless sudo\(others): add \(added)"
    }
    return "or, with passwordless sudo there, use your own ssh agent\(others): "
      + "sudo --preserve-env=SSH_AUTH_SOCK corosync-edit ... \(added)"
  }
}
