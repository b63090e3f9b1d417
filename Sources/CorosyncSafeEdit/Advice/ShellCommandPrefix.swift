package import CorosyncConf
import CorosyncStore
import Synchronization
import SystemPackage

/// The facts that decide how the user has to type a command on a machine.
package struct ShellCommandPrefix: Codable, Hashable, Sendable {
  /// True if the user logs in there as another user than root.
  let needsSudo: Bool

  /// The path of the copy of this program; nil if the program is installed.
  var program: String?

  /// The shell of root on a machine on which this program is installed.
  static let plain = ShellCommandPrefix(needsSudo: false)

  /// The shell from which this program was started.
  package static let here = ShellCommandPrefix(
    needsSudo: variable("SUDO_USER") != nil,
    program: OwnExecutable.runningCopy?.removingLastComponent().appending(OwnExecutable.linkName)
      .string
  )

  /// The subcommands that take `--ssh`.
  package static let commandsWithSSH = [
    "apply", "confirm", "convert", "create", "doctor", "edit", "key renew", "link add", "link move",
    "link remove", "link set", "node add", "node remove", "node rename", "node replace",
    "qdevice add", "qdevice remove", "qdevice set", "qdevice setup", "quorum set", "recover",
    "reload", "restart", "restore", "rollback", "set", "status", "sync", "unset", "verify",
  ]

  private static let givenTargets = Mutex<[String: SSHTarget]>([:])

  /// Sets the ssh targets that the user gave to this program, which its advice repeats.
  package static func repeatInAdvice(_ targets: [String: SSHTarget]) {
    givenTargets.withLock { $0 = targets }
  }

  /// Returns what to type on the machine to run a command as root.
  ///
  /// Each part of `A && B` gets `sudo` if the user needs it. A command of this program gets the
  /// path of the copy if the program is not installed, and the user's `--ssh` options.
  package func line(_ command: ShellCommand) -> ShellCommand {
    line(command, targets: Self.givenTargets.withLock { $0 })
  }

  func line(_ command: ShellCommand, targets: [String: SSHTarget]) -> ShellCommand {
    ShellCommand(
      inOrder: command.parts.map { part in
        let command = completed(part.text, targets)
        guard needsSudo else { return command }
        // The user's own shell would expand patterns and open files without the rights of root.
        return part.hasSyntax ? "sudo sh -c \(command.description)" : "sudo \(command)"
      })
  }

  /// Gives a command of this program the program's path and `--ssh`; others stay as they are.
  private func completed(_ text: String, _ targets: [String: SSHTarget]) -> ShellCommand {
    let name = "corosync-edit"
    guard text.hasPrefix("\(name) ") else { return ShellCommand(stringLiteral: text) }
    let rest = String(text.dropFirst(name.count + 1))
    let command: ShellCommand = "\(program ?? name) \(ShellCommand(stringLiteral: rest))"
    guard Self.commandsWithSSH.contains(where: rest.hasPrefix) else { return command }
    let all = addingSourceNode(of: rest, to: targets).sorted { $0.key < $1.key }
    return command.appending(all.flatMap { node, target in ["--ssh", "\(node)=\(target)"] })
  }

  /// Adds a target for the node after `--from`, with the same login as the other targets.
  ///
  /// Advice may be to run `--from THIS-NODE` on another node. The user had no reason to give an ssh
  /// target for this node, but the other node needs one.
  private func addingSourceNode(of arguments: String, to targets: [String: SSHTarget])
    -> [String: SSHTarget]
  {
    let source = arguments.split(separator: " ").drop { $0 != "--from" }.dropFirst().first
    guard let node = source.map(String.init), targets[node] == nil else { return targets }
    let isPlaceholder = node == "NODE"
    let isNodeID = UInt32(node) != nil
    if isPlaceholder || isNodeID { return targets }
    // If the targets have several users, the first in the alphabet keeps the advice stable.
    guard let user = targets.values.compactMap(\.user).min() else { return targets }
    var targets = targets
    targets[node] = SSHTarget("\(user)@\(node)")
    return targets
  }
}

extension DefaultStringInterpolation {
  /// Puts a command into a message, as the user has to type it on this machine.
  package mutating func appendInterpolation(here command: ShellCommand) {
    appendInterpolation(command: ShellCommandPrefix.here.line(command))
  }
}

extension ShellCommand {
  /// The commands between `&&`; `hasSyntax` is true if one is more than a list of words.
  fileprivate var parts: [(text: String, hasSyntax: Bool)] {
    var parts = [(text: "", hasSyntax: false)]
    // The quotation mark that is open; nil outside of quotes.
    var quote: Character?
    var rest = description[...]
    while let character = rest.first {
      if quote == nil, rest.hasPrefix(" && ") {
        rest.removeFirst(4)
        parts.append(("", false))
        continue
      }
      let escapesNext = character == "\\" && quote != "'"
      if character == quote {
        quote = nil
      } else if quote == nil {
        if "'\"".contains(character) { quote = character }
        if "|&;<>*?$`".contains(character) { parts[parts.count - 1].hasSyntax = true }
      }
      let length = escapesNext ? 2 : 1
      parts[parts.count - 1].text += rest.prefix(length)
      rest = rest.dropFirst(length)
    }
    return parts
  }
}
