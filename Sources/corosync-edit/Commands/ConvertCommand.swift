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
      --in-place --restart does that, while Pacemaker's resources keep running.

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
    let release = target?.release ?? files.target.release
    var document = Document(bytes, release: release)
    document.profile = profile(of: target)
    let old = DocumentIndex(document)
    let runsKnet = try ClusterStateReader.runsKnet(path)
    let operation = try operation(runsKnet: runsKnet)
    let conversion: Conversion
    let new: Document
    do throws(EditError) {
      conversion = try operation.conversion(of: old)
      new = try converted(old, operation, conversion)
    } catch {
      try refuse(error, old.document, InputReader.name(of: path))
      throw ExitStatus.refused.code
    }
    let isForKnet = Configuration(old.document).totem.transportName?.value == "knet"
    if !isForKnet, !runsKnet, !conversion.changes.isEmpty { try refuseReload(target) }
    let report = ConversionReport(
      conversion: conversion, new: new, file: path, wasForKnet: isForKnet,
      isDryRun: change.dryRun)
    if let target {
      // No steps remain if the cluster need not stop, or if this command stops it.
      console.note(isForKnet || change.restart ? report.changeLines : report.lines)
      return try ChangeRunner(target, change).run(.candidate(new.bytes, base: bytes), from: path)
    }
    let findings = RuleSet.standard.check(
      Configuration(new), options: RuleOptions(profile: document.profile))
    try refuseErrors(findings, new, InputReader.name(of: path))
    try write(new, report)
    if !conversion.changes.isEmpty, console.format == .text { tell(findings, new) }
  }

  /// The tool or platform that the result is for; without a target, the result is a new file.
  private func profile(of target: TargetFile?) -> Profile? {
    if let target { return target.profile }
    return change.profile(of: input.files.file, console)
  }

  /// Shows the warnings about the new file.
  private func tell(_ findings: [Diagnostic], _ new: Document) {
    let path = change.dryRun ? nil : change.output
    let text = FindingText(
      path: path.flatMap { $0 == "-" ? nil : $0 } ?? "<converted>", document: new)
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

  private func refuseReload(_ target: TargetFile?) throws {
    guard target?.cluster != nil, !change.noReload, !change.dryRun, !change.restart else {
      return
    }
    throw CommandError(
      .refused,
      "a reload can't change the transport of the running corosync",
      hints: [
        "to restart the whole cluster with the new file, add --restart",
        "to write only this node's file, add --no-reload",
        "to write a copy, use --output in place of --in-place",
      ])
  }

  /// The file with its edits and a higher `config_version`; unchanged if there are no edits.
  private func converted(
    _ old: DocumentIndex, _ operation: ConvertToKnet, _ conversion: Conversion
  ) throws(EditError) -> Document {
    if conversion.edits.isEmpty { return old.document }
    return try operation.applyRaisingVersion(to: old.document)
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
    if let path = change.output, path != "-", !change.dryRun {
      try NewFileWriter.write(new.bytes, to: path, console)
    }
    if console.format == .json { return try console.output(json: report.json) }
    let isPrinted = (change.output ?? "-") == "-" && !change.dryRun
    if isPrinted { console.output(bytes: new.bytes) }
    for line in report.lines { isPrinted ? console.note(line) : console.output(line) }
  }
}

/// The changes of a conversion and the next steps, as text and as JSON.
private struct ConversionReport {
  let conversion: Conversion
  let new: Document
  let file: String

  /// True if the cluster already runs with knet, so that it need not stop for the transport.
  let wasForKnet: Bool

  /// True if the new file is only shown and not written; its secrets are then hidden.
  let isDryRun: Bool

  var json: JSONObject {
    let changes = conversion.changes.map { change -> JSONObject in
      ["line": change.line, "change": change.change, "reason": change.reason]
    }
    let content = isDryRun ? Secrets(in: new).hidden(inAll: new.bytes) : new.bytes
    return [
      "file": file, "changes": changes, "needsKey": conversion.needsKey,
      "reason": conversion.reasonForNone, "steps": steps,
      "content": String(decoding: content, as: UTF8.self),
    ]
  }

  /// The next steps in their order; empty if nothing changed.
  private var steps: [String] {
    if conversion.changes.isEmpty { return [] }
    return wasForKnet ? Self.stepsWithKnet : stepsWithStop
  }

  private static let stepsWithKnet = [
    "see its effect on the running cluster: corosync-edit diff OLD NEW",
    "put it in place: corosync-edit apply NEW",
  ]

  private var stepsWithStop: [String] {
    let configuration = Configuration(new)
    let ports = configuration.links.map { String(configuration.port(of: $0)) }
    let key = configuration.totem.crypto.keyFile?.value ?? Configuration.usualKeyPath
    let noun = ports.count == 1 ? "port" : "ports"
    var preparations = [
      "install corosync 3 on every node, and open UDP \(noun) "
        + "\(ports.joined(separator: ", ")) between all nodes"
    ]
    if conversion.needsKey, configuration.totem.crypto.key == nil {
      preparations.append(
        "install the same key, of 128 bytes or more, as \(redacted(key)) on every node "
          + "(corosync-keygen generates one)")
    }
    return preparations + [
      "stop the resources and Pacemaker, and any other corosync clients, on all nodes",
      "stop corosync on all nodes: nodes with the old transport and the new one don't see each other",
      "put the new file in place on every node, and check it with \"corosync -t\"",
      "start corosync on all nodes, and check \"corosync-edit status\" and \"verify\"",
      "start Pacemaker and the other corosync clients again",
    ]
  }

  var changeLines: [String] {
    if conversion.changes.isEmpty {
      return ["\(file): nothing to convert" + (conversion.reasonForNone.map { ": \($0)" } ?? "")]
    }
    return conversion.changes.map {
      ($0.line.map { "line \($0): " } ?? "") + "\($0.change) (\($0.reason))"
    }
  }

  var lines: [String] {
    if conversion.changes.isEmpty { return changeLines }
    let head =
      if wasForKnet {
        "the file already used knet, so the cluster need not be stopped; next steps:"
      } else {
        "the cluster has to be stopped for this, in this order:"
      }
    return changeLines + [head] + SeriesText.numbered(steps)
  }
}
