import CorosyncConf
import CorosyncReport
import TestSupport

/// A folder with files, in which `corosync-edit` runs.
struct LintBench {
  let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  /// A configuration with one finding, of rule `duplicate-node-id`, in line 17.
  static let faulty = goodFile.replacing("nodeid: 2", with: "nodeid: 1")

  /// A configuration with one finding that has a safe repair, in line 1.
  static let repairable = "# corosync-edit: ignore duplicate-node-id was 2\n" + goodFile

  /// The text, changed to that of another cluster.
  static func cluster(_ number: Int, _ text: String) -> String {
    text.replacing("example", with: "example\(number)").replacing("10.0.", with: "10.\(number).")
  }

  /// Writes a file, and makes the folders in its name.
  @discardableResult func write(_ name: String, _ text: String) throws -> String {
    try write(name, Array(text.utf8))
  }

  @discardableResult func write(_ name: String, _ bytes: [UInt8]) throws -> String {
    if let slash = name.lastIndex(of: "/") {
      _ = try CommandProcess.run(["mkdir", "-p", folder[String(name[..<slash])]])
    }
    return try folder.write(name, bytes)
  }

  func text(_ name: String) throws -> String { try CommandFile.text(folder[name]) }

  /// Runs the program in the folder, for release 3.1.7.
  func lint(_ arguments: String..., input: String = "") throws -> CommandResult {
    try run(["lint", "--corosync", "3.1.7"] + arguments, input: input)
  }

  func run(_ arguments: [String], input: String = "") throws -> CommandResult {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let environment = CommandProcess.plainEnvironment.merging(["HOME": folder.path]) { $1 }
    return try CommandProcess.run(
      ["sh", "-c", "cd \"$0\" && exec \"$@\"", folder.path, program] + arguments,
      environment: environment, input: Array(input.utf8), within: .seconds(300))
  }

  /// Runs git in the folder.
  func git(_ arguments: String...) throws {
    let identity = ["-c", "user.name=Test", "-c", "user.email=test@example.org"]
    let result = try CommandProcess.run(
      ["git", "-C", folder.path, "-c", "init.defaultBranch=main"] + identity + arguments)
    guard result.status == 0 else { throw CommandFailure("git \(arguments): \(result)") }
  }
}

/// One element of the output of `lint --format json`.
struct FindingDocument: Decodable, Equatable {
  struct Note: Decodable, Equatable {
    let file: String
    let line: Int
    let column: Int
    let endLine: Int
    let endColumn: Int
    let message: String
  }

  struct Fix: Decodable, Equatable {
    struct Edit: Decodable, Equatable {
      let line: Int
      let column: Int
      let endLine: Int
      let endColumn: Int
      let text: String
    }

    let title: String
    let safe: Bool
    let edits: [Edit]
  }

  let file: String
  let line: Int
  let column: Int
  let endLine: Int
  let endColumn: Int
  let severity: String
  let rule: String
  let message: String
  let notes: [Note]
  let fixes: [Fix]
  let daemon: String?
}

/// The library's report about a text.
func report(_ text: String, _ change: (inout LintOptions) -> Void = { _ in }) -> FileReport {
  var options = LintOptions()
  options.release = .debian12
  change(&options)
  return Linter(options).lint(LintSource(name: "corosync.conf", bytes: Array(text.utf8)))
}

/// The rules that report something in a text, by place.
func rules(_ text: String, _ change: (inout LintOptions) -> Void = { _ in }) -> [RuleID] {
  report(text, change).findings.map(\.rule)
}

/// A repository with the file of one cluster, and the steps with which an example checks changes.
struct ContinuousIntegration {
  private static let file = "clusters/one/corosync.conf"

  private let bench: LintBench

  /// The shell commands of the steps, jobs or hooks, without those that build the programs.
  private let scripts: [String]

  /// Reads the steps from a file of the repository.
  init(_ name: String) throws {
    let steps = Self.scripts(in: try Repository.lines(name))
      .filter { !$0.contains("swift build") && !$0.contains("GITHUB_ACTION_PATH") }
    // A hook gets the names of the changed files.
    scripts = name.contains("pre-commit") ? steps.map { "\($0) \(Self.file)" } : steps
    guard !scripts.isEmpty else { throw CommandFailure("\(name) has no steps") }
    bench = try LintBench()
    for program in ["corosync-edit", "check-file"] {
      let path = try CommandProcess.path(ofProduct: program)
      try bench.write("bin/\(program)", "#!/bin/sh\nexec \(path) \"$@\"\n")
    }
    // The packages that it would install are already here.
    try bench.write("bin/apt-get", "#!/bin/sh\n")
    try bench.write(".gitignore", "bin/\n")
    _ = try CommandProcess.run(["chmod", "-R", "+x", bench.folder["bin"]])
    try bench.git("init", "-q")
    try bench.write(Self.file, goodFile)
    try bench.git("add", "-A")
    try bench.git("commit", "-q", "-m", "x")
  }

  /// Runs all steps after a change of the file, and returns the results of those that failed.
  func failures(on text: String) throws -> [CommandResult] {
    try bench.write(Self.file, text)
    let path = CommandProcess.plainEnvironment["PATH"] ?? ""
    let environment = CommandProcess.plainEnvironment.merging([
      "HOME": bench.folder.path, "PATH": "\(bench.folder["bin"]):\(path)", "BASE": "HEAD",
      "CI_MERGE_REQUEST_DIFF_BASE_SHA": "HEAD",
      // The inputs of the action.
      "PROGRAM": "corosync-edit", "PATHS": ".", "OPTIONS": "",
    ]) { $1 }
    return try scripts.map { script in
      try CommandProcess.run(
        ["bash", "-eo", "pipefail", "-c", "cd \"$0\"\n\(script)", bench.folder.path],
        environment: environment)
    }.filter { $0.status != 0 }
  }

  /// The text or block after `run` and `entry`, and the list after `script`.
  private static func scripts(in lines: [Substring]) -> [String] {
    lines.indices.compactMap { index in
      let key = /( *)(?:script:|(?:run|entry): (?:\||(.+)))/
      guard let match = lines[index].wholeMatch(of: key) else { return nil }
      let depth = match.1.count
      let block = lines[(index + 1)...].prefix { line in
        line.isEmpty || line.prefix { $0 == " " }.count > depth
      }
      let commands = block.map { String($0.replacing(/^ *- (?:\|$)?/, with: "")) }
      return ([String(match.2 ?? "")] + commands).joined(separator: "\n")
    }
  }
}

/// Programs that the tests need.
extension Repository {
  /// True if a command line succeeds.
  static func succeeds(_ arguments: String...) -> Bool {
    (try? CommandProcess.run(arguments))?.status == 0
  }

  static let hasXMLLint = succeeds("xmllint", "--version")
  static let hasJSONSchema = succeeds("/usr/bin/python3", "-c", "import jsonschema")
  static let hasGit = succeeds("git", "--version")
}
