import CorosyncStore
import Glibc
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
    + timeLimits(connecting: loginSeconds, silent: loginSeconds)

  /// The options that make ssh report if a shared connection is open.
  static let check = plainCommand + ["-O", "check"]

  /// The options of all connections; the user's ssh configuration applies to everything else.
  ///
  /// ssh never asks for a password here, because ``SSHPasswordLogin`` does that before.
  static let options =
    ["-T"] + session + ["-o", "BatchMode=yes", "-o", "ControlMaster=no", "-o", "LogLevel=ERROR"]

  /// The time that a login on a machine can take; pam_systemd(8) alone can wait for 25 seconds.
  static let loginSeconds = 30

  /// Returns the options that end ssh if sshd does not greet it, or is silent later, for so many
  /// seconds.
  static func timeLimits(connecting: Int, silent: Int) -> [String] {
    [
      // A probe goes out every 2 seconds, so half as many probes as seconds may stay unanswered.
      "-o", "ConnectTimeout=\(connecting)", "-o", "ServerAliveInterval=2", "-o",
      "ServerAliveCountMax=\(silent / 2)",
    ]
  }

  /// True if the user's ssh configuration has a `ProxyJump` or a `ProxyCommand` for a target.
  static func usesProxy(for target: SSHTarget) -> Bool {
    let settings = ExternalProgram("ssh", ["-G"] + target.arguments, limit: 2).successfulRun()?.text
    return (settings ?? "").split(separator: "\n").contains { line in
      line.hasPrefix("proxyjump ") || line.hasPrefix("proxycommand ")
    }
  }

  /// The first line that a script prints; all text before it comes from the login shell.
  package static let startMark = "corosync-edit:start"

  /// The commands that print ``startMark`` on the standard output and the error output.
  static let markingStart = "echo \(startMark); echo \(startMark) >&2"

  /// Returns the options that make ssh use the host key that Proxmox VE stores for a node, at any
  /// address.
  ///
  /// Returns an empty array if there is no such key.
  static func hostKeys(of node: String) -> [String] {
    let path = "/etc/pve/nodes/\(node)/ssh_known_hosts"
    let isPlainHostName = SSHTarget(node)?.host == node
    guard isPlainHostName, isReadable(path) else { return [] }
    return [
      "-o", "HostKeyAlias=\(node)", "-o", hostKeyFileOption + path, "-o",
      "GlobalKnownHostsFile=none",
    ]
  }

  private static let hostKeyFileOption = "UserKnownHostsFile="

  /// Returns the only file in which ssh looks for the key with the options of ``hostKeys(of:)``.
  static func hostKeyFile(in options: [String]) -> String? {
    let option = options.first { $0.hasPrefix(hostKeyFileOption) }
    return option.map { String($0.dropFirst(hostKeyFileOption.count)) }
  }

  private static func isReadable(_ path: String) -> Bool {
    if PmxcfsProbe.hangs(at: FilePath(path)) { return false }
    return TimeLimitedCall.read(below: Pmxcfs().root) { access(path, R_OK) == 0 } == true
  }

  /// Returns a command that runs a script of `sh` as root on another machine, for any login shell.
  ///
  /// The script must have no single quotes or backslashes, and exclamation marks only before
  /// spaces: then sh, fish and csh all read the quoted line in the same way. Its lines are joined
  /// with spaces.
  ///
  /// The messages of sudo and of the script are parsed, so they are in English, unless the script
  /// `keepsLocale` for a program that the user works with.
  package static func asRoot(_ script: String, keepsLocale: Bool = false) -> String {
    let locale = keepsLocale ? "" : "unset LANGUAGE; export LC_ALL=C; "
    // The script is the first argument after `start`, which sees it as `$0`.
    let start = #"if [ "$(id -u)" = 0 ]; then exec sh -c "$0"; fi; exec sudo -n sh -c "$0""#
    return "exec sh -c '\(locale)\(start)' '\(script.replacing("\n", with: " "))'"
  }

  /// The status with which ssh ends if it failed itself, and not the command.
  static let ownFailure: Int32 = 255

  /// Returns the command that starts this program on another machine.
  ///
  /// An installed `corosync-edit` is used only if it has this `version`. Otherwise the script asks
  /// for the checksum of this program. It looks for a copy with that checksum in the first folder
  /// from which programs can run, asks for a new copy if there is none, and starts it. It also
  /// removes incomplete copies that dead processes left, and copies with other checksums.
  ///
  /// The command contains no text of the user or of a file.
  static func script(
    _ arguments: String, version: String = ProgramToUpload.version,
    in folders: [String] = OwnExecutable.copyFolders
  ) -> String {
    let copies = folders.map { "\($0)/[0-9a-f]*" }.joined(separator: " ")
    let parts = [
      "PATH=$PATH:/usr/local/sbin:/usr/sbin; \(markingStart); v=\"\(version)\";",
      runningInstalledProgram(arguments, version: version, removing: copies),
      requestingChecksum,
      findingFolder(among: folders),
      receivingMissingCopy,
      startingCopy(arguments, removingOthersAmong: copies),
    ]
    return asRoot(parts.joined(separator: "\n"))
  }

  // MARK: The parts of the script
  //
  // They share these variables: `v` is the version and `h` the checksum of this program, `d` the
  // folder of the copy, `t` a temporary file in that folder, and `u` the original umask.

  /// Runs an installed `corosync-edit` and ends the script, unless it has another version.
  ///
  /// The program reports another version with status 64. `copies` are shell patterns for the
  /// uploaded copies, which a suitable installed program makes unnecessary.
  private static func runningInstalledProgram(
    _ arguments: String, version: String, removing copies: String
  ) -> String {
    // A program that links this library may have no `corosync-edit` to compare or to send.
    let condition = version.isEmpty ? "" : #"--if-version "$v""#
    return """
      if p=$(command -v corosync-edit); then
      "$p" \(arguments) \(condition); r=$?; [ $r = 64 ] || { rm -f \(copies); exit $r; }; fi;
      """
  }

  /// Checks the architecture, then prints `program` and reads the checksum into `h`.
  ///
  /// Also defines `unfit`, which ends the script with the advice to install the program.
  private static var requestingChecksum: String {
    let processor = ProgramToUpload.processor
    return """
      unfit() { echo "$1; install corosync-edit $v there$2" >&2; exit 1; };
      [ "$(uname -m)" = \(processor) ] ||
      unfit "its architecture is $(uname -m), but this build is for \(processor)";
      u=$(umask); umask 077; echo program; read -r h || exit 1;
      """
  }

  /// Sets `d` to the first folder in which the empty file `t` can be created and executed.
  ///
  /// The name of a temporary file ends with a process id; those of dead processes are removed.
  private static func findingFolder(among folders: [String]) -> String {
    """
    for d in \(folders.joined(separator: " ")); do
    for t in "$d"/.*.*; do [ -e "/proc/${t##*.}" ] || rm -f "$t"; done;
    t=$d/.$h.$$; mkdir -p "$d" && [ -O "$d" ] && chmod 700 "$d" &&
    : >"$t" && chmod 700 "$t" && "$t" && break;
    rm -f "$t"; t=; done 2>/dev/null;
    [ "$t" ] || unfit "cannot execute programs in \(folders[0])";
    """
  }

  /// Unless `$d/$h` is an intact copy, prints `send` and receives the program under that name.
  ///
  /// The program follows a line with its size `n` and the filter `f` that unpacks it. It must have
  /// the checksum and be able to start; otherwise the first line of its error is reported.
  private static let receivingMissingCopy = """
    sum() { openssl sha256 -r <"$1" 2>/dev/null || sha256sum <"$1"; };
    has() { [ "$(sum "$1" | cut -c 1-64)" = "$h" ]; };
    if has "$d/$h" 2>/dev/null; then rm -f "$t";
    else echo send $(command -v zstd); read -r n f || exit 1;
    timeout 900 head -c "$n" | $f >"$t"; has "$t" || { rm -f "$t"; exit 1; };
    o=$("$t" --version 2>&1 </dev/null) || { rm -f "$t";
    o=$(echo "$o" | sed -e "s#.*$t: ##" -e "s# (required by.*##" -e q);
    unfit "this program does not start there: $o" ", built on that system"; };
    mv "$t" "$d/$h" || exit 1; fi;
    """

  /// Removes the other copies, links `l` to the copy `$d/$h`, prints `there` and starts that copy.
  private static func startingCopy(_ arguments: String, removingOthersAmong copies: String)
    -> String
  {
    """
    l=$d/\(OwnExecutable.linkName);
    for t in \(copies); do [ "$t" = "$d/$h" ] || [ "$t" = "$l" ] || rm -f "$t"; done;
    [ -e "$l" ] || ln -sf "$h" "$l";
    echo there; umask "$u"; exec "$d/$h" \(arguments)
    """
  }

  // MARK: Answering the script

  /// Returns the first message of the program on the other machine; nil if none arrives in time.
  ///
  /// Sends this program to the machine if the machine asks for it. `loginOutput` gets the lines
  /// that arrive before the script starts.
  static func greeting<Greeting>(
    of channel: JSONLineChannel, loginOutput: (_ line: String) -> Void = { _ in },
    decode: (_ line: [UInt8]) -> Greeting?
  ) throws(JSONLineChannel.ConnectionLost) -> Greeting? {
    let limit = Duration.seconds(loginSeconds)
    var deadline = channel.clock.uptime() + limit
    var hasScriptStarted = false
    while let line = try channel.line(within: channel.clock.remaining(until: deadline)) {
      if let greeting = decode(line) { return greeting }
      let text = String(decoding: line, as: UTF8.self)
      // Each line of the script shows progress, and so renews the time limit.
      let isFromScript: Bool
      if hasScriptStarted {
        isFromScript = try answer(text, on: channel)
      } else if text.hasSuffix(startMark) {
        hasScriptStarted = true
        isFromScript = true
      } else {
        loginOutput(text)
        isFromScript = false
      }
      if isFromScript { deadline = channel.clock.uptime() + limit }
      if channel.clock.uptime() >= deadline { break }
    }
    return nil
  }

  /// Answers a line of ``script(_:version:in:)``; returns false if the line is not from the script.
  private static func answer(
    _ line: String, on channel: JSONLineChannel
  ) throws(JSONLineChannel.ConnectionLost) -> Bool {
    let words = line.split(separator: " ")
    switch words.first {
    case "program": try channel.send(Array("\(ProgramToUpload.checksum)\n".utf8))
    case "send":
      // A second word is the path of zstd on that machine.
      let hasZstd = words.count > 1
      let copy: ProgramToUpload = hasZstd ? .compressed : .plain
      try channel.send(Array("\(copy.head)\n".utf8))
      try channel.send(copy.bytes)
    // "there" only shows progress, and needs no answer.
    default: return line == "there"
    }
    return true
  }
}
