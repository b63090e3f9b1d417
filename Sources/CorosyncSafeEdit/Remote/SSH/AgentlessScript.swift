import CorosyncStore
import FoundationEssentials

/// A script for `sh` that root runs on another machine over ssh, without this program.
struct AgentlessScript: Sendable {
  let text: String

  /// The content of its standard input.
  var input: [UInt8] = []

  /// The time limit in seconds, without the login.
  let limit: Int

  /// True if the user is told the name of a machine that takes long.
  var tellsOfWait = true

  /// True if the whole output of a failed script is its reason, and has no secret.
  var explainsFailure = false

  typealias Outcome = Result<[UInt8], NodeConnection.Failure>

  /// Runs the script over the first route of a plan that works; returns what it printed.
  ///
  /// If the plan has several addresses, the script may run more than once.
  func run(by plan: SSHLoginAttemptOrder) -> Outcome {
    var plan = plan
    while case let routes = plan.next(), !routes.isEmpty {
      let runs = routes.map { route in BackgroundResult(onThread: true) { run(over: route) } }
      let labelledRuns = runs.map { (plan.destination.label, $0) }
      let outcomes = tellsOfWait ? BackgroundResult.values(of: labelledRuns) : runs.map(\.value)
      for (route, outcome) in zip(routes, outcomes) {
        guard case .failure(var failure) = outcome else { return outcome }
        failure.target = route.target
        plan.add(failure)
      }
    }
    return .failure(plan.failure)
  }

  private func run(over route: SSHTargetWithOptions) -> Outcome {
    typealias Failure = NodeConnection.Failure
    // The script is sent as base64, so that no shell on the way interprets it.
    let code = Data(text.utf8).base64EncodedString()
    let command = "\(SSHCommand.markingStart); exec sh -c \"$(echo \(code) | base64 -d)\""
    let seconds = SSHCommand.loginSeconds + limit
    let arguments = route.arguments + [SSHCommand.asRoot(command)]
    let mark = Array("\(SSHCommand.startMark)\n".utf8)
    let result: ExternalProgram.Result
    do {
      result = try ExternalProgram("ssh", arguments, input: .bytes(input), limit: seconds).run()
    } catch .timedOut(_, _, let output) {
      let hasBegun = output.contains(mark)
      return .failure(
        Failure(reason: "no answer within \(seconds) s", kind: hasBegun ? .machine : .address))
    } catch {
      return .failure(Failure(reason: error.description, kind: .address))
    }
    let start = result.output.firstRange(of: mark)?.upperBound
    let output = Array(result.output[(start ?? 0)...])
    if result.isSuccess { return .success(output) }
    let printed = String(decoding: output, as: UTF8.self)
    var failure = Failure(of: result, loginMessage: printed.lastLine)
    let reason = explainsFailure ? ProgramComplaint(printed)?.text : printed.lastLine
    if start != nil, result.status != SSHCommand.ownFailure, let reason {
      failure.reason = reason
    }
    // A script that has begun must not be tried again.
    if start != nil { failure.kind = .machine }
    return .failure(failure)
  }
}
