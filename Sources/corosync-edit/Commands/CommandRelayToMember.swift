import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import Glibc

/// Runs the whole command on a member of the cluster, for a machine outside of it: `--cluster
/// HOST`.
enum CommandRelayToMember {
  static let option = "--cluster"

  /// Runs the command on the member with ssh, and exits; returns if `--cluster` is not given.
  ///
  /// - Parameter arguments: The arguments of this program, without its name.
  /// - Throws: `ValidationError` if the host is not valid, ``CommandError`` if ssh can't be
  ///   started.
  static func relay(_ arguments: [String]) throws {
    guard let (host, rest) = taken(from: arguments) else { return }
    guard let host, let target = SSHTarget(host) else {
      throw ValidationError(
        "\(option) takes [USER@]HOST[:PORT], not \"\(escaped(host ?? ""))\"")
    }
    let terminal = Console().isInteractive ? ["-t"] : ["-T"]
    let options = terminal + SSHCommand.session + target.arguments
    if Console().isTerminal { try replaceProgram("ssh", ["ssh"] + options + [script(for: rest)]) }
    let marked = script(for: rest, after: "echo \(SSHCommand.startMark); ")
    do {
      exit(try LoginOutputFilter.runSSH(options + [marked]))
    } catch {
      throw CommandError(.files, "cannot run ssh: \(error)")
    }
  }

  /// The host and the other arguments; nil without the option.
  ///
  /// The host is nil if none follows the option.
  static func taken(from arguments: [String]) -> (host: String?, rest: [String])? {
    let own = arguments.prefix { $0 != "--" }
    guard let index = own.firstIndex(where: { $0 == option || $0.hasPrefix("\(option)=") }) else {
      return nil
    }
    var rest = arguments
    let word = rest.remove(at: index)
    let hasValueAttached = word != option
    if hasValueAttached { return (String(word.dropFirst(option.count + 1)), rest) }
    let host = index < rest.count ? rest.remove(at: index) : nil
    return (host, rest)
  }

  /// The script for the member's shell, in which the arguments are encoded as hexadecimal digits.
  private static func script(for arguments: [String], after start: String = "") -> String {
    let digits = RelayCommand.encoded(arguments)
    return SSHCommand.asRoot(
      "\(start)PATH=$PATH:/usr/local/sbin:/usr/sbin; exec corosync-edit relay \(digits)",
      keepsLocale: true)
  }

  /// Replaces this program with another one; throws if that can't be started.
  static func replaceProgram(_ path: String, _ words: [String]) throws -> Never {
    execvp(path, words.map { strdup($0) } + [nil])
    throw CommandError(
      .files, "cannot run \(words.first ?? path): \(String(cString: strerror(errno)))")
  }
}

/// Runs a command that was sent by a machine outside of the cluster: see ``CommandRelayToMember``.
struct RelayCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "relay", abstract: "Run a command that another machine has sent.",
    shouldDisplay: false)

  @Argument(help: "The arguments, each in hexadecimal digits.")
  var digits: [String] = []

  func run() throws {
    let words = try digits.map { digits in
      guard let word = Self.decoded(digits) else { throw ValidationError("no hexadecimal digits") }
      return word
    }
    try CommandRelayToMember.replaceProgram("/proc/self/exe", ["corosync-edit"] + words)
  }

  /// The arguments as words without special characters for a shell; an empty one is `_`.
  static func encoded(_ arguments: [String]) -> String {
    arguments.map { argument in
      argument.isEmpty ? "_" : argument.utf8.map { hexadecimal($0) }.joined()
    }.joined(separator: " ")
  }

  private static func decoded(_ digits: String) -> String? {
    if digits == "_" { return "" }
    let digits = Array(digits.utf8)
    guard digits.count.isMultiple(of: 2) else { return nil }
    let bytes = stride(from: 0, to: digits.count, by: 2).compactMap {
      UInt8(String(decoding: digits[$0..<$0 + 2], as: UTF8.self), radix: 16)
    }
    return bytes.count == digits.count / 2 ? String(decoding: bytes, as: UTF8.self) : nil
  }
}
