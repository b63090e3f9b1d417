import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct VerifyCommand: LookingCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify", abstract: "Check that the cluster runs the file.",
    discussion: """
      Checks that every member reports the file's config_version, the running values match the \
      file, every link is connected, no node is away, and the cluster has quorum. Members that ssh \
      reaches make these checks too, and must have the same file. Ends with status 1 if one of \
      these checks fails.

      With --format nagios it is a plugin for Nagios and Icinga: one line, and status 0 for OK, 1 \
      for WARNING, 2 for CRITICAL (the cluster is not quorate, or a node is away) and 3 for \
      UNKNOWN. With --format prometheus it prints metrics and ends with status 0; corosync_up is 0 \
      if corosync can't be asked.
      """)

  enum Format: String, ExpressibleByArgument, CaseIterable {
    case text
    case json
    case nagios
    case prometheus
  }

  @OptionGroup var nodes: NodeOptions
  @OptionGroup var input: InputOptions

  @Option(help: "Print the result as text for people or in the format of a program.")
  var format = Format.text

  @OptionGroup var shown: ConsoleOptions

  var console: Console { shown.console }

  func run() throws {
    let result: VerifyResult
    do {
      result = try verify()
    } catch {
      guard let failure = Failure(error) else { throw error }
      switch format {
      case .text, .json: throw failure
      case .nagios:
        console.output(NagiosReport.line("UNKNOWN", failure.description))
        throw ExitCode(3)
      case .prometheus:
        return console.output(PrometheusReport(failure: failure.description).lines)
      }
    }
    let messages = result.messages
    switch format {
    case .json: try console.output(json: result.json)
    case .text where messages.isEmpty: console.output("verified: \(result.summary)")
    case .text: console.output(messages.map { "error: \($0)" } + result.steps)
    case .nagios:
      let report = NagiosReport(result)
      console.output(report.line)
      if report.status != 0 { throw ExitCode(report.status) }
    case .prometheus: return console.output(PrometheusReport(result).lines)
    }
    if !messages.isEmpty { throw ExitStatus.refused.code }
  }

  private func verify() throws -> VerifyResult {
    let inspection = try Inspection(input.files, console)
    let workspace = inspection.workspace
    guard let proof = try inspection.editor().runningProof() else {
      throw try failure(inspection)
    }
    let editor = inspection.editor(reaching: nodes)
    let copies = editor.copyFaults(in: proof)
    warn(of: copies.missing)
    let (others, missing) = try editor.otherNodes()
    warn(of: missing)
    return VerifyResult(
      path: workspace.path, proof: proof, copyMessages: copies.messages, others: others,
      notAsked: (copies.missing + missing).map(\.label),
      away: editor.joinChecks(of: proof.away, in: proof.configuration),
      ownFaults: proof.messages.isEmpty
        ? []
        : proof.configuration.node(proof.state.localNode).map {
          MachineReport.here().addressFaults(of: $0)
        }
          ?? [],
      file: try workspace.store.read().bytes)
  }

  /// The reason why there is no cluster to verify, with advice as far as possible.
  private func failure(_ inspection: Inspection) throws -> Failure {
    let reason = inspection.workspace.reasonForNoCluster ?? "no cluster"
    guard let found = try inspection.editor(reaching: nodes).joinCheck() else {
      return Failure(.daemon, "nothing to verify: \(reason)")
    }
    warn(of: found.missing)
    let text = JoinText(found.check, on: nil)
    guard format == .text else {
      let reasons = [reason] + found.check.problems
      return Failure(.daemon, "nothing to verify: \(reasons.joined(separator: "; "))")
    }
    console.complain(found.check.problems.map { "error: \($0)" } + text.steps)
    return Failure(.daemon, "nothing to verify: \(reason)")
  }

  private func warn(of missing: [UnreachableNode]) {
    console.note(
      missing.map { "note: \(escaped($0.label)) was not asked: \(escaped($0.reason))" })
  }
}

struct VerifyResult {
  let path: String
  let proof: RunningProof

  /// The faults in other nodes' copies of a shared file.
  let copyMessages: [String]
  let others: [OtherNode]

  /// The labels of the members that could not be asked.
  let notAsked: [String]

  /// The reasons why nodes are away, by their ids; empty if only this node is checked.
  let away: [NodeID: Result<JoinCheck, UnreachableNode>]

  /// The faults of this machine's own addresses, which are looked for only if another check fails.
  let ownFaults: [String]
  let file: [UInt8]

  /// All faults, one clause each.
  var messages: [String] {
    let own = proof.messages
    let missing = proof.away.map { id in
      "\(label(id)) is away" + (away[id].map { JoinText.reason($0) } ?? "")
    }
    return ownFaults + missing + own.dropFirst(missing.count) + copyMessages
      + others.flatMap { node in
        // The faults that only the other node sees, and a file that differs from this node's.
        let label = escaped(node.label)
        return (node.file == file ? [] : ["\(label) has another file than this node"])
          + (node.sight?.messages ?? ["it gives no answer"]).filter { !own.contains($0) }
          .map { "\(label): \($0)" }
      }
  }

  fileprivate var json: JSONObject {
    [
      "verified": messages.isEmpty, "file": path, "configVersion": proof.verification.version,
      "failures": messages, "notAsked": notAsked,
      "members": proof.state.members.map { MemberJSON($0, in: proof.configuration) },
    ]
  }

  private func label(_ id: NodeID) -> String {
    proof.configuration.node(id)?.label ?? "nodeid \(id)"
  }

  /// The steps for nodes that are away, as text.
  fileprivate var steps: [String] {
    let steps = proof.away.flatMap { id -> [String] in
      guard case .success(let check) = away[id] else { return [] }
      return JoinText(check, on: label(id)).steps
    }
    let isForDoctor = proof.verification.failures.contains { failure in
      switch failure {
      case .linkDown, .notQuorate, .deviceSilent, .memberLost, .memberVersion: true
      default: false
      }
    }
    return steps
      + (isForDoctor || !proof.away.isEmpty
        ? [JoinText.more(proof.configuration.doctorCommand(for: proof.state))] : [])
  }

  var summary: String {
    let names = list(notAsked.map { escaped($0) })
    let members = counted(proof.state.joined.count, "member runs", "members run")
    return "\(members) config_version \(proof.verification.version)"
      + (notAsked.isEmpty
        ? ""
        : "; \(names) could not be asked for \(notAsked.count == 1 ? "its file" : "their files")")
  }
}

/// The reason why a machine's corosync is not a member, as text.
struct JoinText {
  /// The commands that help, one line for each way.
  let steps: [String]

  /// Describes a check; `node` is nil for this machine.
  init(_ check: JoinCheck, on node: String?) {
    let place = node.map { "on \(escaped($0))" } ?? "here"
    steps =
      (check.commands.isEmpty ? [] : ["  \(place): \(ShellCommand(inOrder: check.commands))"])
      + (node == nil ? [Self.more()] : [])
  }

  /// Returns the line with the command that makes more checks.
  static func more(_ command: ShellCommand? = nil) -> String {
    "  to find out more: \(command ?? MachineShell.here.line("corosync-edit doctor"))"
  }

  /// The text after "NODE is away".
  static func reason(_ outcome: Result<JoinCheck, UnreachableNode>) -> String {
    switch outcome {
    case .success(let check): ": " + check.problems.joined(separator: "; ")
    case .failure(let node): ", and \(node.problem)"
    }
  }
}
