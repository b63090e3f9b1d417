import CorosyncStore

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
    let seconds = SSHCommand.loginSeconds + limit
    let arguments = route.arguments + [command]
    let result: ExternalProgram.Result
    do {
      result = try ExternalProgram("ssh", arguments, input: .bytes(input), limit: seconds).run()
    } catch .timedOut(_, _, let output) {
      let hasBegun = output.contains(Self.mark)
      return .failure(
        Failure(reason: "no answer within \(seconds) s", kind: hasBegun ? .machine : .address))
    } catch {
      return .failure(Failure(reason: error.description, kind: .address))
    }
    return outcome(of: result)
  }

  private static let mark = Array("\(SSHCommand.startMark)\n".utf8)

  /// The command for the login shell, which needs only a POSIX shell on the machine.
  ///
  /// The script is sent as a format of printf(1) with octal escapes, so that no shell on the way
  /// interprets it. It prints the start mark itself, which proves that it has arrived.
  var command: String {
    let format = "\(SSHCommand.markingStart)\n\(text)".utf8.map { byte in
      let character = Character(Unicode.Scalar(byte))
      let isPlain = character.isLetter || character.isNumber || " ./:=_-".contains(character)
      if character.isASCII, isPlain { return String(character) }
      return "\\\(byte >> 6)\(byte >> 3 & 7)\(byte & 7)"
    }
    return SSHCommand.asRoot("exec sh -c \"$(printf \"\(format.joined())\")\"")
  }

  /// Returns what the ``command`` has printed, or the reason why it has failed.
  func outcome(of result: ExternalProgram.Result) -> Outcome {
    typealias Failure = NodeConnection.Failure
    let start = result.output.firstRange(of: Self.mark)?.upperBound
    let output = Array(result.output[(start ?? 0)...])
    if result.isSuccess {
      guard start == nil else { return .success(output) }
      let reason = "the login succeeded, but its shell did not run the command"
      return .failure(Failure(reason: result.explaining(reason), kind: .machine))
    }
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
