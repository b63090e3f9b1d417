package import CorosyncConf

/// The ssh address of a node: `[USER@]HOST[:PORT]`, with an IPv6 address in brackets before a port.
///
/// Other characters are not accepted, because ssh passes the text to shells that its configuration
/// names.
public struct SSHTarget: Hashable, Sendable, CustomStringConvertible {
  /// The user name for the login; nil for ssh's default.
  public let user: String?
  /// The name or address of the host.
  public let host: String
  /// The TCP port of sshd; nil for ssh's default.
  public let port: UInt16?

  /// Parses `[USER@]HOST[:PORT]`; returns nil for any other text.
  public init?(_ text: String) {
    var rest = text[...]
    var user: String?
    if let sign = rest.lastIndex(of: "@") {
      user = String(rest[..<sign])
      rest = rest[rest.index(after: sign)...]
    }
    var port: UInt16?
    if rest.hasPrefix("["), let end = rest.firstIndex(of: "]") {
      let behind = rest[rest.index(after: end)...]
      rest = rest[rest.index(after: rest.startIndex)..<end]
      guard behind.isEmpty || behind.hasPrefix(":") else { return nil }
      if !behind.isEmpty {
        port = UInt16(behind.dropFirst())
        guard port != nil else { return nil }
      }
    } else if let colon = rest.lastIndex(of: ":"), rest.firstIndex(of: ":") == colon {
      port = UInt16(rest[rest.index(after: colon)...])
      guard port != nil else { return nil }
      rest = rest[..<colon]
    }
    guard Self.isPlain(rest, besides: ".-_:%"),
      user.map({ Self.isPlain($0, besides: ".-_@") }) ?? true
    else { return nil }
    self.user = user
    self.host = String(rest)
    self.port = port
  }

  private static func isPlain(_ text: some StringProtocol, besides others: String) -> Bool {
    if text.isEmpty || text.hasPrefix("-") { return false }
    return text.utf8.allSatisfy { $0.isAlphanumeric || others.utf8.contains($0) }
  }

  public var description: String { (user.map { "\($0)@" } ?? "") + hostAndPort }

  /// The target without its user.
  package var hostAndPort: String {
    let host = port != nil && host.contains(":") ? "[\(host)]" : host
    return host + (port.map { ":\($0)" } ?? "")
  }

  /// True if another target differs at most in its host, so that a machine treats both logins alike.
  func hasSameLogin(as other: SSHTarget) -> Bool { user == other.user && port == other.port }

  /// The arguments for ssh that name the target, to be placed after all options.
  package var arguments: [String] {
    var arguments: [String] = []
    if let user { arguments += ["-l", user] }
    if let port { arguments += ["-p", "\(port)"] }
    return arguments + ["--", host]
  }

  /// Returns the command that runs a command on the machine, with this program's ssh keys.
  ///
  /// The keys are root's if this program was started with sudo.
  package func line(_ command: ShellCommand) -> ShellCommand {
    // The shell on the machine reads the command a second time.
    let remote: ShellCommand = command.isPlain ? command : "\(command.description)"
    return ShellCommandPrefix.here.line("ssh \(place) \(remote)")
  }

  /// The command that lets this program's ssh keys log in on the machine.
  var lineToCopyKey: ShellCommand { ShellCommandPrefix.here.line("ssh-copy-id \(place)") }

  private var place: [String] {
    let destination = user.map { "\($0)@\(host)" } ?? host
    guard let port else { return [destination] }
    return ["-p", "\(port)", destination]
  }

  /// Returns the targets of a machine: its name, then its addresses.
  static func all(name: String?, addresses: [String]) -> [SSHTarget] {
    var targets: [SSHTarget] = []
    for text in [name].compactMap(\.self) + addresses {
      // A colon belongs to an IPv6 address here, not to a port.
      guard let target = SSHTarget(text.contains(":") ? "[\(text)]" : text) else { continue }
      if !targets.contains(target) { targets.append(target) }
    }
    return targets
  }
}
