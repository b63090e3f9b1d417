import TestSupport

/// A configuration file in its own folder, and the program that works on it.
struct CommandBench {
  let folder: CommandFolder
  let live: String

  init(_ content: String = CommandBench.content) throws {
    try self.init(bytes: Array(content.utf8))
  }

  init(bytes: [UInt8]) throws {
    folder = try CommandFolder()
    live = try folder.write("corosync.conf", bytes)
  }

  /// The folder of the journal.
  var state: String { folder["state"] }

  /// A tidy file of two nodes, with comments.
  static let content = """
    # Two nodes and a comment.
    totem {
        version: 2
        cluster_name: demo
        transport: knet
        config_version: 7
        token: 3000
        crypto_cipher: aes256
        crypto_hash: sha256
    }

    quorum {
        provider: corosync_votequorum
    }

    # This section is indented by tabs.
    nodelist {
    \tnode {
    \t\tname: uno
    \t\tnodeid: 1
    \t\tring0_addr: 10.0.0.1
    \t}

    \tnode {
    \t\tname: dos
    \t\tnodeid: 2
    \t\tring0_addr: 10.0.0.2
    \t}
    }

    """

  /// The content with one text replaced.
  static func content(_ old: String, _ new: String) -> String {
    content.replacing(old, with: new)
  }

  func text() throws -> String { try CommandFile.text(live) }
  func identity() throws -> CommandFile.Identity { try CommandFile.identity(of: live) }

  /// The program and the arguments of a command on this file.
  func words(_ arguments: [String]) throws -> [String] {
    [try CommandProcess.path(ofProduct: "corosync-edit")] + arguments
      + ["--file", live, "--state-dir", state]
  }

  var environment: [String: String] {
    CommandProcess.plainEnvironment.merging(["HOME": folder.path]) { $1 }
  }

  /// The environment with the program's folder in `PATH`, so that a shell finds it by name.
  var environmentWithProgram: [String: String] {
    get throws {
      let program = try CommandProcess.path(ofProduct: "corosync-edit")
      let folder = program.dropLast("/corosync-edit".utf8.count)
      return environment.merging(["PATH": "\(folder):/usr/bin:/bin"]) { $1 }
    }
  }

  func start(_ arguments: String..., environment extra: [String: String] = [:]) throws
    -> CommandProcess
  {
    try CommandProcess(try words(arguments), environment: environment.merging(extra) { $1 })
  }

  func run(
    _ arguments: String..., input: String = "", environment extra: [String: String] = [:]
  ) throws -> CommandResult {
    try CommandProcess.run(
      try words(arguments), environment: environment.merging(extra) { $1 },
      input: Array(input.utf8))
  }

  /// Runs the program without the options that name this bench's file.
  func runBare(
    _ arguments: String..., environment extra: [String: String] = [:]
  ) throws -> CommandResult {
    try runBare(arguments: arguments, environment: extra)
  }

  func runBare(
    arguments: [String], environment extra: [String: String] = [:]
  ) throws -> CommandResult {
    try CommandProcess.run(
      [try CommandProcess.path(ofProduct: "corosync-edit")] + arguments,
      environment: environment.merging(extra) { $1 })
  }

  /// The recorded changes, newest first.
  func history() throws -> [HistoryEntry] {
    try decode([HistoryEntry].self, try run("history", "--format", "json"))
  }
}

/// Runs the program to its end, without the file of a bench.
func runProgram(_ arguments: [String], input: [UInt8] = []) throws -> CommandResult {
  try CommandProcess.run(
    [try CommandProcess.path(ofProduct: "corosync-edit")] + arguments, input: input)
}
