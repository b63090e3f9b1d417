import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import Glibc
import SystemPackage

struct CreateCommand: CommandWithConsole {
  static let configuration = CommandConfiguration(
    commandName: "create",
    abstract: "Generate corosync.conf for a new cluster; --start also starts it.",
    discussion: """
      The file uses knet with encryption. The first address of a node is for link 0, the second \
      one for link 1, and so on. With --start, the command waits for all nodes to join, and rolls \
      everything back if one does not.

        corosync-edit create demo --node uno=10.0.0.1 --node dos=10.0.0.2 --start
        corosync-edit create demo --node uno=10.0.0.1,10.1.0.1 \\
          --node dos=10.0.0.2,10.1.0.2 --link 1,priority=20 \\
          --output corosync.conf --key authkey
      """)

  @Argument(
    help: """
      The cluster's name: up to 32 letters, digits, "-" and "_". Other names need --force \
      cluster-name-unusable.
      """)
  var name: String

  @Option(
    name: .customLong("node"),
    help: ArgumentHelp(
      "A node: its host name and addresses. Host names are resolved.",
      valueName: "name=address,..."))
  var nodes: [String] = []

  @Flag(help: "Write host names to the file, not their addresses.")
  var keepNames = false

  @Option(
    name: .customLong("link"),
    help: ArgumentHelp(
      "Settings of a link, as in 1,priority=20,port=5410.", valueName: "number,..."))
  var links: [String] = []

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp(
      "Write to this file, which must not exist. Default: the standard output.",
      valueName: "path"),
    completion: .file())
  var output: String?

  @Option(
    help: ArgumentHelp(
      "Also write a new key to this file, which must not exist.", valueName: "path"),
    completion: .file())
  var key: String?

  @Option(
    help: ArgumentHelp(
      "Write the file even if it violates this rule; can be repeated.",
      valueName: "rule"))
  var force: [String] = []

  @Option(
    name: .customLong("for"), help: "Make the file compatible with this tool or platform.")
  var profile: Profile?

  @Flag(help: "Start the cluster on all nodes, over ssh.")
  var start = false

  @Flag(name: .shortAndLong, help: "With --start, don't ask for confirmation.")
  var yes = false

  @Flag(help: "Check the file, and with --start all machines; write and change nothing.")
  var dryRun = false

  @OptionGroup var ssh: SSHOptions
  @OptionGroup var timeouts: TimeoutOptions
  @OptionGroup var target: ReleaseOptions
  @OptionGroup var shown: OutputOptions

  var console: Console { shown.console }

  func run() throws {
    let new = try newConfiguration()
    let document = Document(new.bytes, release: target.release)
    let rules = RuleOptions(profile: profile)
    try refuse(new, for: RuleSet.standard.check(Configuration(document), options: rules))
    if start { return try startCluster(new) }
    let content = new.forThisSystem.bytes
    if dryRun { return try console.print(json(new, content), ["dry run: nothing was written"]) }
    // The JSON is printed inside, so that the files are removed again if the output fails.
    try writingFiles(content, key: ClusterJob.makeKey()) {
      guard console.format == .json else { return }
      try console.output(json: json(new, content))
      try StandardOutput.check()
    }
    console.note(nextSteps)
  }

  /// Writes the files that the user has asked for; if that or `body` fails, none of them is kept, so
  /// that the user can repeat the command.
  private func writingFiles<Value>(
    _ content: [UInt8], key bytes: [UInt8], _ body: () throws -> Value
  ) throws -> Value {
    var made: [String] = []
    do {
      if let key {
        try NewFileWriter.make(key, of: bytes, .ownerRead)
        made.append(key)
      }
      // Without --output the file is printed, unless JSON contains it or --start installs it.
      let printsFileByDefault = console.format == .text && !start
      let defaultOutput = printsFileByDefault ? "-" : nil
      if let path = output ?? defaultOutput {
        try NewFileWriter.write(content, to: path, console)
        if path != "-" { made.append(path) }
      }
      let value = try body()
      if let key { console.note("written to \(key)") }
      return value
    } catch {
      // The files stay after an unfinished job, which may still make a cluster that needs them.
      let isJobUnfinished = (error as? ExitCode) == ExitStatus.uncertain.code
      if !isJobUnfinished {
        for path in made { unlink(path) }
      }
      throw error
    }
  }

  private func startCluster(_ new: NewConfiguration) throws {
    if profile == .proxmox || LocalDaemonProcess.file().hasPrefix("/etc/pve/") {
      throw ProxmoxNodeAdvice.refusalToCreate(new)
    }
    let options = EditOptions(
      reach: ssh.reach(for: console), forced: force, limit: timeouts.limit, isDryRun: dryRun)
    let reporter = try JobReporter(options, nil, console, isConfirmed: yes)
    let job = try reporter.prepare(
      .createCluster(new), asking: "Start the cluster \(escaped(name))?")
    let content = job.clusterFile ?? new.bytes
    if dryRun {
      return try reporter.printer.show(try reporter.run(job), adding: [json(new, content)])
    }
    guard let bytes = job.clusterKey else { throw CommandError(.files, "the key can't be read") }
    let outcome = try writingFiles(content, key: bytes) { try reporter.run(job) }
    try reporter.printer.show(outcome, adding: [json(new, content)])
  }

  func validate() throws {
    if key == "-" { throw ValidationError("--key takes the path of a file") }
    if console.format == .json, output == "-" {
      throw ValidationError("--output - can't be combined with --format json")
    }
    let checks = start ? NewcomerPreflight.forcible : []
    for rule in force {
      let isKnown = checks.contains(rule) || RuleSet.rule(RuleID(rawValue: rule)) != nil
      guard isKnown else {
        throw ValidationError(
          "--force \(rule): unknown rule (\"corosync-edit explain\" lists them)")
      }
    }
    if yes, !start { throw ValidationError("--yes needs --start") }
    if nodes.isEmpty { throw ValidationError("name the nodes with --node NAME=ADDRESS") }
  }

  private func json(_ new: NewConfiguration, _ content: [UInt8]) -> JSONObject {
    let nodes = new.nodes.map { node -> JSONObject in
      ["name": node.name, "nodeid": node.id?.rawValue, "addresses": node.addresses]
    }
    return [
      "file": output, "key": key, "clusterName": new.clusterName, "nodes": nodes,
      "content": String(decoding: content, as: UTF8.self),
    ]
  }

  private func newConfiguration() throws -> NewConfiguration {
    let nodes = try nodes.map { text in
      let node = try NewNode(option: text)
      if keepNames { return node }
      return NewNode(
        name: node.name, addresses: try node.addresses.map { try HostNameLookup.address(of: $0) })
    }
    let links = try links.map { text in
      guard let link = NewLink(text) else {
        throw ValidationError(
          "--link \"\(text)\" is not of the form NUMBER[,priority=1-255][,port=1-65535] with a "
            + "number from 0 to 7")
      }
      return link
    }
    do {
      return try NewConfiguration(
        clusterName: name, nodes: nodes, links: links, allowsHostNames: keepNames,
        profile: profile)
    } catch {
      throw CommandError(.refused, error.description)
    }
  }

  /// Refuses the file for any finding that `--force` does not override.
  private func refuse(_ new: NewConfiguration, for findings: [Diagnostic]) throws {
    for finding in findings {
      console.complain("\(finding.severity.rawValue): \(finding.message) [\(finding.rule)]")
    }
    let forced = Set(force.map { RuleID(rawValue: $0) })
    guard let first = new.objections(among: findings, forced: forced).first?.rule else { return }
    console.complain(
      "nothing was written; \"--force \(first)\" writes the file anyway")
    throw ExitStatus.refused.code
  }

  private var nextSteps: [String] {
    let copy =
      "copy the file to \(LocalDaemonProcess.defaultFile) and the key to "
      + "\(Configuration.usualKeyPath) on every node, then start corosync on all of them"
    if key != nil { return [copy] }
    return ["generate a key with \"corosync-keygen\" on one node, or with --key", copy]
  }
}

extension NewNode {
  init(option text: String) throws {
    guard let node = NewNode(text) else {
      throw ValidationError("--node \"\(text)\" is not of the form NAME=ADDRESS[,ADDRESS...]")
    }
    self = node
  }
}
