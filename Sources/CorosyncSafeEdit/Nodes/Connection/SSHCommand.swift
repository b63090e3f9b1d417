import CorosyncStore
import FoundationEssentials
import Glibc
import Subprocess
import SystemPackage

/// The ssh command lines that start this program on another node.
package enum SSHCommand {
  /// The options that switch off commands and tunnels from the user's ssh configuration.
  private static let plainCommand = [
    "-x", "-a", "-o", "RemoteCommand=none", "-o", "ClearAllForwardings=yes", "-o", "Tunnel=no",
    "-o", "PermitLocalCommand=no",
  ]

  /// The options that connect ssh to the command's input and output, with ``plainCommand``.
  ///
  /// OpenSSH before 8.7 does not know the last three options; `IgnoreUnknown` makes it skip them.
  package static let session =
    plainCommand + [
      "-o", "IgnoreUnknown=*", "-o", "SessionType=default", "-o", "StdinNull=no", "-o",
      "ForkAfterAuthentication=no",
    ]

  /// The options that make ssh keep a connection open in the background for others to share.
  static let master =
    plainCommand + ["-f", "-N", "-o", "ControlMaster=yes", "-o", "ControlPersist=60"]

  /// The options that make ssh report if a shared connection is open.
  static let check = plainCommand + ["-O", "check"]

  /// The options of all connections; the user's ssh configuration applies to everything else.
  ///
  /// ssh never asks for a password here, because ``SSHMaster`` does that on the terminal before.
  static let options =
    ["-T"] + session + [
      "-o", "BatchMode=yes", "-o", "ConnectTimeout=10", "-o", "ControlMaster=no", "-o",
      "ServerAliveInterval=2", "-o", "ServerAliveCountMax=4", "-o", "LogLevel=ERROR",
    ]

  /// Returns the options that make ssh use the host key that Proxmox VE stores for a node, at any
  /// address.
  ///
  /// Returns an empty array if there is no such key.
  static func hostKeys(of node: String) -> [String] {
    let path = "/etc/pve/nodes/\(node)/ssh_known_hosts"
    guard SSHTarget(node)?.host == node, isReadable(path) else { return [] }
    return [
      "-o", "HostKeyAlias=\(node)", "-o", "UserKnownHostsFile=\(path)", "-o",
      "GlobalKnownHostsFile=none",
    ]
  }

  private static func isReadable(_ path: String) -> Bool {
    LimitedCall.run(within: .seconds(5)) { access(path, R_OK) == 0 } == true
  }

  /// Returns a command that runs a script of `sh` as root on another machine, for any login shell.
  ///
  /// The script must have no single quotes or backslashes, and exclamation marks only before
  /// spaces: then sh, fish and csh all read the quoted line in the same way. Its lines are joined
  /// with spaces.
  package static func asRoot(_ script: String) -> String {
    let start = #"if [ "$(id -u)" = 0 ]; then exec sh -c "$0"; fi; exec sudo -n sh -c "$0""#
    return "exec sh -c '\(start)' '\(script.replacing("\n", with: " "))'"
  }

  /// The status with which ssh ends if it failed itself, and not the command.
  static let ownFailure = TerminationStatus.exited(255)

  /// Returns the command that starts this program on another machine.
  ///
  /// If no installed `corosync-edit` accepts these arguments, the script asks for the checksum of
  /// this program. It looks for a copy with that checksum in the first folder from which programs
  /// can run, asks for a new copy if there is none, and starts it. It also removes incomplete
  /// copies that dead processes left, and copies with other checksums.
  ///
  /// The command contains no text of the user or of a file.
  static func script(
    _ arguments: String, in folders: [String] = ProgramCopy.folders
  ) -> String {
    let copies = folders.map { "\($0)/[0-9a-f]*" }.joined(separator: " ")
    return asRoot(
      """
      PATH=$PATH:/usr/local/sbin:/usr/sbin; echo ready;
      if p=$(command -v corosync-edit); then
      "$p" \(arguments); r=$?; [ $r = 64 ] || { rm -f \(copies); exit $r; }; fi;
      u=$(umask); umask 077; echo program; read -r h || exit 1;
      for d in \(folders.joined(separator: " ")); do
      for t in "$d"/.*.*; do [ -e "/proc/${t##*.}" ] || rm -f "$t"; done;
      t=$d/.$h.$$; mkdir -p "$d" && [ -O "$d" ] && chmod 700 "$d" &&
      : >"$t" && chmod 700 "$t" && "$t" && break;
      rm -f "$t"; t=; done 2>/dev/null;
      [ "$t" ] || { echo "no program can run in \(folders[0]);
      install corosync-edit there" >&2; exit 1; };
      sum() { openssl sha256 -r <"$1" 2>/dev/null || sha256sum <"$1"; };
      has() { [ "$(sum "$1" | cut -c 1-64)" = "$h" ]; };
      if has "$d/$h" 2>/dev/null; then rm -f "$t";
      else echo send $(command -v zstd); read -r n f || exit 1;
      timeout 900 head -c "$n" | $f >"$t"; has "$t" || { rm -f "$t"; exit 1; };
      mv "$t" "$d/$h" || exit 1; fi;
      for t in \(copies); do [ "$t" = "$d/$h" ] || rm -f "$t"; done;
      echo there; umask "$u"; exec "$d/$h" \(arguments)
      """)
  }

  /// Returns the first message of the program on the other machine; nil if none arrives in time.
  ///
  /// Sends this program to the machine if the machine asks for it. `limit` is the time for the
  /// first line.
  static func greeting<Greeting: Decodable & Sendable>(
    _ type: Greeting.Type, of channel: NodeChannel, within limit: Duration
  ) throws(NodeChannel.Lost) -> Greeting? {
    for number in 0..<100 {
      guard let line = try channel.line(within: number == 0 ? limit : .seconds(30)) else {
        return nil
      }
      let words = String(decoding: line, as: UTF8.self).split(separator: " ")
      switch words.first {
      case "program" where words.count == 1:
        try channel.send(Array("\(ProgramCopy.checksum)\n".utf8))
      case "send" where words.count < 3:
        // The second word is the path of zstd.
        let copy: ProgramCopy = words.count == 1 ? .plain : .compressed
        try channel.send(Array("\(copy.head)\n".utf8))
        try channel.send(copy.bytes)
      default:
        if let greeting = channel.decode(type, from: line) { return greeting }
      }
    }
    throw NodeChannel.Lost()
  }

  /// Returns the failure that matches the exit status and the last message of ssh.
  static func failure(_ end: NodeProcess.End) -> NodeConnection.Failure {
    let words = end.words
    guard end.isOfSSH else {
      // Other addresses of the machine would lead to the same error.
      return NodeConnection.Failure(
        reason: words.isEmpty ? "the program there ended without a message" : words)
    }
    if words.contains("Host key verification failed") || words.contains("host key is known") {
      return NodeConnection.Failure(
        reason: "its host key is not known here, or has changed")
    }
    let needsPassword = words.contains("Permission denied")
    return NodeConnection.Failure(
      reason: words.isEmpty ? "ssh ended without a message" : words, isOfAddress: !needsPassword,
      needsPassword: needsPassword)
  }
}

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
      user.map({ Self.isPlain($0, besides: ".-_") }) ?? true
    else { return nil }
    (self.user, self.host, self.port) = (user, String(rest), port)
  }

  private static func isPlain(_ text: some StringProtocol, besides others: String) -> Bool {
    !text.isEmpty && !text.hasPrefix("-")
      && text.utf8.allSatisfy { byte in
        (0x30...0x39).contains(byte) || (0x41...0x5A).contains(byte & ~0x20)
          || others.utf8.contains(byte)
      }
  }

  public var description: String {
    let host = port != nil && host.contains(":") ? "[\(host)]" : host
    return (user.map { "\($0)@" } ?? "") + host + (port.map { ":\($0)" } ?? "")
  }

  /// The arguments for ssh that name the target, to be placed after all options.
  package var arguments: [String] {
    (user.map { ["-l", $0] } ?? []) + (port.map { ["-p", "\($0)"] } ?? []) + ["--", host]
  }

  /// Returns the command line with which the user runs a command on the machine, with this
  /// program's ssh keys.
  ///
  /// The keys are root's if this program was started with sudo. If `command` is nil, the result is
  /// a command line for `ssh-copy-id`. `needsSudo` is true if the login on the machine is not root.
  package func line(_ command: String?, needsSudo: Bool = false) -> String {
    let own = variable("SUDO_USER") == nil ? "" : "sudo "
    let place = (port.map { "-p \($0) " } ?? "") + (user.map { "\($0)@" } ?? "") + host
    guard let command else { return "\(own)ssh-copy-id \(place)" }
    return "\(own)ssh \(place) \(needsSudo ? "sudo " : "")\(command)"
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
