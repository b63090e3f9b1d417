import TestSupport

/// A folder in which the commands of the documentation run on copies of the example file.
struct TrialFolder {
  private let folder: CommandFolder

  init() throws {
    folder = try CommandFolder()
    let text = try Repository.text("Examples/corosync.conf")
    for name in ["corosync.conf", "old.conf", "new.conf"] { try folder.write(name, text) }
    for name in ["plain", "cluster"] { try folder.makeFolder(name) }
    try folder.write("plain/corosync-edit", Self.program(isTamed: false), mode: 0o755)
    try folder.write("cluster/corosync-edit", Self.program(isTamed: true), mode: 0o755)
    // ssh to another node runs the command in this folder.
    let ssh = "#!/bin/bash\ncommand_not_found_handle() { :; }\n\"${@:2}\"\n"
    try folder.write("cluster/ssh", ssh, mode: 0o755)
  }

  /// Runs commands as they are, until the first one fails.
  func run(_ script: String) throws -> CommandResult {
    try run("set -euo pipefail; PATH=\(folder["plain"]):$PATH", script)
  }

  /// Checks commands for the node of a cluster without having one.
  ///
  /// `corosync-edit` has to understand each of its command lines. Other programs are not run.
  func runWithoutCluster(_ script: String) throws -> CommandResult {
    try run("set -eu; PATH=\(folder["cluster"]); command_not_found_handle() { :; }", script)
  }

  private func run(_ preparation: String, _ script: String) throws -> CommandResult {
    let lines = ["cd \(folder.path)", preparation, script].joined(separator: "\n")
    return try CommandProcess.run(
      ["/bin/bash", "-c", lines],
      environment: CommandProcess.plainEnvironment.merging(["VISUAL": "true", "LOGNAME": "root"]) {
        $1
      })
  }

  /// A script in place of `corosync-edit`, which keeps its state in the folder.
  ///
  /// The tamed script also uses the file in the folder and changes nothing. It succeeds if the
  /// program understands the command line.
  private static func program(isTamed: Bool) throws -> String {
    let own = isTamed ? ["file=corosync.conf", "state-dir=state", "dry-run"] : ["state-dir=state"]
    let cases = try HelpTree.load().leaves.map { words, command in
      let known = own.filter { option in
        command.longOptions.contains(String(option.prefix { $0 != "=" }))
      }
      let options = known.map { "--\($0)" }.joined(separator: " ")
      return "  \"\(words.joined(separator: " ")) \"*) own=\"\(options)\" ;;\n"
    }
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let start = "#!/bin/bash\ncase \"$* \" in\n\(cases.joined())esac\n"
    guard isTamed else { return "\(start)exec \(program) \"$@\" $own\n" }
    return start + """
      # The command line may name the file itself.
      [[ $1 == apply || "$*" != *.conf* ]] || own=${own/--file=corosync.conf/}
      # Some commands stay until they are ended.
      said=$(/usr/bin/timeout 10 \(program) "$@" $own 2>&1 </dev/null)
      (($? != 64)) || { echo "corosync-edit $*: $said" >&2; exit 64; }

      """
  }
}

/// A page with its `console` blocks run again, one after the other in one folder.
struct Transcript {
  /// The whole page with the new output of its commands.
  let text: String

  init(of page: Page) throws {
    let folder = try TrialFolder()
    var lines: [Substring] = []
    var end = 0
    for block in page.blocks("console") {
      lines += page.lines[end..<block.range.lowerBound]
      for line in block.lines where line.hasPrefix("$ ") {
        let run = try folder.run("{ \(line.dropFirst(2)); } 2>&1 || true")
        lines.append(line)
        lines += Self.lasting(run.output).split(separator: "\n", omittingEmptySubsequences: false)
          .dropLast()
      }
      end = block.range.upperBound
    }
    text = (lines + page.lines[end...]).joined(separator: "\n")
  }

  /// The output with a fixed time and user, and without the option that only the tests use.
  private static func lasting(_ output: String) -> String {
    output.replacing(/\d{8}T\d{6}Z-(\d{6})/) { "20261121T051510Z-\($0.1)" }
      .replacing(/[A-Z][a-z]{2} [ \d]\d \d\d:\d\d(?=  )/) { _ in "Nov 21 05:15" }
      .replacing(" --state-dir=state", with: "")
  }
}
