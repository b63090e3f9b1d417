import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct VerifyCommand: ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify",
    abstract: "Check that all nodes run the file; also for Nagios and Prometheus.",
    discussion: """
      Checks that every member has the same file and runs its values, every link is connected, no \
      node is offline, and the cluster has quorum. The command fails if one of these checks does, \
      or if it can't check a member. Without ssh between the nodes, run it with --here on each.

        corosync-edit verify --format nagios
      """)

  enum Format: String, OutputFormat, CaseIterable {
    case text
    case json
    case nagios
    case prometheus
  }

  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var input: InputFileOptions

  @OptionGroup var formats: FormatOptions<Format>
  var format: Format { formats.chosen }

  @OptionGroup var shown: ConsoleOptions

  var console: Console { shown.console }

  func run() throws {
    let result: VerifyReport
    do {
      result = try verify()
    } catch {
      guard let failure = CommandError(error) else { throw error }
      switch format {
      case .text, .json: throw failure
      case .nagios:
        console.output(NagiosReport.line("UNKNOWN", failure.description))
        throw ExitCode(NagiosReport.unknown)
      case .prometheus:
        return console.output(VerifyPrometheusMetrics(failure: failure.description).lines)
      }
    }
    switch format {
    case .json: try console.output(json: result)
    case .text where result.isVerified:
      console.output(result.verdict(isLocal: nodes.reach(for: console) == nil))
    case .text:
      let errors = result.problems.map { "error: \($0)" }
      let hints = result.notAsked.hintsToReach + result.hintWithoutSSH
      console.output(errors + steps(for: result) + hints)
    case .nagios:
      let report = NagiosReport(result)
      console.output(report.line)
      if report.status != 0 { throw ExitCode(report.status) }
    // The metrics show the problems, so the command succeeds in any case.
    case .prometheus: return console.output(VerifyPrometheusMetrics(result).lines)
    }
    if !result.isVerified { throw ExitStatus.refused.code }
  }

  /// Returns the steps that help against the problems of a report, as text.
  private func steps(for report: VerifyReport) -> [String] {
    guard report.mayHaveUnloadedEdits else { return report.steps }
    // The report stands without this advice, so a failure to find it is no error.
    let editor = try? TargetFile(input.filesForReading, console).dryRunEditor(reaching: nodes)
    let edits = (try? editor?.unloadedEdits()) ?? []
    if edits.isEmpty { return report.steps }
    // The advice about the edits replaces the usual steps, but offline nodes still need those.
    let hasOfflineNodes = !report.running.away.isEmpty
    return edits.flatMap(\.causeLines) + (hasOfflineNodes ? report.steps : [])
  }

  private func verify() throws -> VerifyReport {
    PmxcfsWait.allowForNewMembership()
    let target = try TargetFile(reading: input, console)
    do {
      let report = try target.dryRunEditor(reaching: nodes).verify()
      if format != .text { console.note(report.notAsked.notCheckedLines + report.hintWithoutSSH) }
      return report
    } catch let error as NoClusterError {
      console.note(error.joinCheck?.notAsked.notCheckedLines ?? [])
      var reasons = [target.reasonForNoCluster ?? "no cluster"]
      if let check = error.joinCheck, format == .text {
        console.complain(check.lines)
      } else {
        reasons += error.joinCheck?.problems ?? []
      }
      throw CommandError(.daemon, "nothing to verify: \(reasons.joined(separator: "; "))")
    }
  }
}

extension VerifyReport {
  /// The steps that help against the problems, as text.
  fileprivate var steps: [String] {
    var steps = problems.flatMap { $0.joinCheck?.steps(on: $0.node) ?? [] }
    if isForDoctor {
      let command = running.configuration.doctorCommand(for: running.state)
      steps.append(JoinFailureReasons.moreChecks(command))
    } else if hasOtherValues {
      steps.append("to load the values of the file: \(here: "corosync-edit reload")")
    } else if !restartNeeded.isEmpty {
      steps.append("to restart: \(here: "corosync-edit restart --if-needed")")
    }
    return steps
  }

  /// The way to do without members that could not be checked; empty if there are none.
  fileprivate var hintWithoutSSH: [String] {
    guard problems.contains(where: { $0.kind == .notChecked }) else { return [] }
    let local = "to check without ssh, run on each node: \(here: "corosync-edit verify --here")"
    return [hintLine(local)]
  }

  /// The line for a report without problems; `isLocal` is true if ssh was not to be used.
  fileprivate func verdict(isLocal: Bool) -> String {
    let hasOthers = running.state.joined.count > 1
    let extent = isLocal && hasOthers ? "; only the local file was checked" : ""
    return "verified: \(summary)\(extent)"
  }

  /// What a report without problems has found, and which links it has left out.
  var summary: String {
    let members = counted(running.state.joined.count, "member runs", "members run")
    let text = "\(members) config_version \(running.verification.version)"
    if linksNotChecked.isEmpty { return text }
    let names = list(linksNotChecked.map { escaped($0) })
    return "\(text); the links between \(names) were not checked"
  }
}
