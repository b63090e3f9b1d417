import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

struct ConvertCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "convert",
    abstract: "Convert a file for corosync 1.x, 2.x, udp or udpu to knet.",
    discussion: """
      Prints the new file, the reason for each change, and the steps to take on the cluster. A \
      reload can't change the transport, so corosync must be stopped on all nodes. On a member, \
      --in-place --restart does that, while Pacemaker's resources keep running. For the \
      default build of corosync 3.2, the new file always encrypts, and --in-place provides the key.

        corosync-edit convert corosync.conf --name 10.0.0.1=uno \\
          --name 10.0.0.2=dos -o new.conf
      """)

  @OptionGroup var input: InputFileOptions

  @Option(
    name: .customLong("name"),
    help: ArgumentHelp("The name of the node with this address.", valueName: "address=name"))
  var names: [String] = []

  @Option(
    name: .customLong("node"),
    help: ArgumentHelp(
      "For a file without a nodelist: a node's name, and its address on every ring.",
      valueName: "name=address,..."))
  var nodes: [String] = []

  @Flag(
    help: """
      Change the file itself. If a running corosync uses it with another transport, you also need \
      --restart or --no-reload.
      """)
  var inPlace = false

  @OptionGroup var change: ChangeOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if inPlace, change.output != nil || input.files.file == "-" {
      throw ValidationError(
        "--in-place can't be combined with --output or the standard input")
    }
    if change.restart, !inPlace { throw ValidationError("--restart needs --in-place") }
    if console.format == .json, change.output == "-" {
      throw ValidationError("--output - can't be combined with --format json")
    }
  }

  func run() throws {
    let files = input.files
    let target = inPlace ? try TargetFile(files, console, for: change) : nil
    let path = target?.path ?? files.path
    let bytes = try InputReader.read(path)
    let runsKnet = try ClusterStateReader.runsKnet(path)
    let profile = profile(of: target)
    let frontEnd = target.map { ChangeFrontEnd($0, change) }
    let release =
      try frontEnd.map { try self.release(for: $0, runsKnet: runsKnet) }
      ?? files.target.release.shipped(by: profile)
    var document = Document(bytes, release: release)
    document.profile = profile
    let old = DocumentIndex(document)
    let operation = try operation(runsKnet: runsKnet)
    let (conversion, new) = try convert(old, by: operation, path: path)

    let hasChanges = !conversion.changes.isEmpty
    // A file needs no new transport if it names knet, or if the corosync that uses it runs knet.
    let namesKnet = Configuration(old.document).totem.transportName?.value == "knet"
    let wasForKnet = namesKnet || conversion.onlyEncrypts
    let changesTransport = hasChanges && !wasForKnet && !runsKnet
    if changesTransport { try refuseReload(target) }
    let report = ConversionReport(
      conversion: conversion, old: document, new: new, file: path, wasForKnet: wasForKnet,
      isDryRun: change.dryRun)
    if let frontEnd { return try convertInPlace(report, with: frontEnd) }
    let findings = RuleSet.standard.check(
      Configuration(new), options: RuleOptions(profile: document.profile))
    try refuseErrors(findings, new, InputReader.name(of: path))
    try write(new, report)
    if hasChanges, console.format == .text { showWarnings(among: findings, new) }
  }

  /// Returns the release that will start with the converted file.
  private func release(for frontEnd: ChangeFrontEnd, runsKnet: Bool) throws -> Release {
    let target = frontEnd.target
    guard target.cluster != nil, !runsKnet, target.files.target.corosync == nil else {
      return target.release
    }
    return target.release.with(try frontEnd.editor.strictestInstalledBuild())
  }

  private func convertInPlace(_ report: ConversionReport, with frontEnd: ChangeFrontEnd) throws {
    var frontEnd = frontEnd
    // An upgrade has left this node unable to start; a repair can do the rest.
    let followsUpgrade =
      frontEnd.target.isFileOfStoppedDaemon && report.new.release.isAlwaysEncrypted
      && !report.conversion.changes.isEmpty
    // The cluster has to stop for a new transport, and with --restart this command does that.
    let leavesStepsToUser = !report.wasForKnet && !change.restart && !followsUpgrade
    console.note(leavesStepsToUser ? report.lines : report.changeLines)
    frontEnd.action = "Convert the file"
    try frontEnd.run(.candidate(report.new.bytes, base: report.old.bytes))
    guard followsUpgrade, !change.dryRun else { return }
    if let path = try frontEnd.editor.createMissingKeyFile() {
      console.note("written to \(redacted(path)): a new key")
    }
    console.note(
      "hint: to copy the file and the key to the other nodes, and start the cluster: "
        + "\(here: "corosync-edit doctor --fix")")
  }

  /// Returns the changes and the new file; if there is none, shows why and throws the exit code.
  private func convert(
    _ old: DocumentIndex, by operation: ConvertToKnet, path: String
  ) throws -> (conversion: Conversion, new: Document) {
    do throws(EditError) {
      let conversion = try operation.conversion(of: old)
      if conversion.edits.isEmpty { return (conversion, old.document) }
      return (conversion, try operation.applyRaisingVersion(to: old.document))
    } catch {
      try refuse(error, old.document, InputReader.name(of: path))
      throw ExitStatus.refused.code
    }
  }

  /// The tool or platform that the result is for; without a target, the result is a new file.
  private func profile(of target: TargetFile?) -> Profile? {
    if let target { return target.profile }
    return change.profile(of: input.files.file, console)
  }

  /// The file that gets the result; nil for the standard output, and in a dry run.
  private var outputFile: String? {
    if change.dryRun || change.output == "-" { return nil }
    return change.output
  }

  private func showWarnings(among findings: [Diagnostic], _ new: Document) {
    let text = FindingText(path: outputFile ?? "<converted>", document: new)
    console.note(findings.filter { $0.severity == .warning }.flatMap(text.lines))
  }

  private func operation(runsKnet: Bool) throws -> ConvertToKnet {
    var named: [String: String] = [:]
    for text in names {
      guard let (address, name) = nameAndValue(text), !name.isEmpty else {
        throw ValidationError("--name \"\(text)\" is not of the form ADDRESS=NAME")
      }
      guard named.updateValue(name, forKey: address) == nil else {
        throw ValidationError("--name gives \"\(address)\" two names")
      }
    }
    return ConvertToKnet(
      names: named, nodes: try nodes.map { try NewNode(option: $0) }, runsKnet: runsKnet)
  }

  /// Throws if the command would reload a running corosync, which can't change its transport.
  private func refuseReload(_ target: TargetFile?) throws {
    let wouldReload = !change.noReload && !change.restart
    guard target?.cluster != nil, wouldReload else { return }
    throw CommandError(
      .refused,
      "a reload can't change the transport of the running corosync",
      hints: [
        "to restart the whole cluster with the new file, add --restart",
        "to write only this node's file, add --no-reload",
        "to write a copy, use --output in place of --in-place",
      ])
  }

  /// Shows why the file can't be converted, with one line for each thing that is missing.
  private func refuse(_ error: EditError, _ document: Document, _ path: String) throws {
    if case .notConvertible(let missing) = error {
      try console.printIfJSON(JSONObject(failed: path, missing))
      return console.complain(missing.map { "\(escaped(path)): error: \($0)" })
    }
    try console.printIfJSON(JSONObject(failed: path, [error.description]))
    if case .notWellFormed = error {
      console.complain(FindingText(path: path, document: document).syntaxErrors)
    }
    console.complain("error: \(error)")
  }

  private func refuseErrors(_ findings: [Diagnostic], _ new: Document, _ path: String) throws {
    let errors = findings.filter { $0.severity == .error }
    guard !errors.isEmpty else { return }
    let lines = errors.flatMap(FindingText(path: "<converted>", document: new).lines)
    try console.printIfJSON(JSONObject(failed: path, lines))
    console.complain(lines)
    throw CommandError(
      .refused, "corosync or the cluster would not work with the result; nothing was written")
  }

  private func write(_ new: Document, _ report: ConversionReport) throws {
    if let outputFile { try NewFileWriter.write(new.bytes, to: outputFile, console) }
    if console.format == .json { return try console.output(json: report.json) }
    let printsContent = outputFile == nil && !change.dryRun
    if printsContent {
      console.output(bytes: new.bytes)
      for line in report.lines { console.note(line) }
    } else {
      for line in report.lines { console.output(line) }
    }
  }
}
