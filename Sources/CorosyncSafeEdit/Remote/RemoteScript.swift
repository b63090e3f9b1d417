import FoundationEssentials
import Subprocess

/// A script for `sh` that root runs on another machine over ssh, without this program.
struct RemoteScript: Sendable {
  let text: String

  /// The content of its standard input.
  var input: [UInt8] = []

  /// The time limit in seconds, without the login.
  let limit: Int

  /// True if the user is told the name of a machine that takes long.
  var tellsOfWait = true

  typealias Outcome = Result<[UInt8], NodeConnection.Failure>

  /// Runs the script over the first route of a plan that works; returns what it printed.
  ///
  /// If the plan has several addresses, the script may run more than once.
  func run(by plan: LoginPlan) -> Outcome {
    var plan = plan
    while case let routes = plan.next(), !routes.isEmpty {
      let runs = routes.map { route in AwaitedResult(onThread: true) { run(over: route) } }
      let outcomes =
        tellsOfWait
        ? AwaitedResult.values(of: runs.map { (plan.destination.label, $0) }) : runs.map(\.value)
      for (route, outcome) in zip(routes, outcomes) {
        guard case .failure(var failure) = outcome else { return outcome }
        failure.target = route.target
        plan.add(failure)
      }
    }
    return .failure(plan.failure)
  }

  private func run(over route: SSHRoute) -> Outcome {
    typealias Failure = NodeConnection.Failure
    // The script is sent as base64, so that no shell on the way interprets it.
    let code = Data(text.utf8).base64EncodedString()
    let command = "echo \(SSHCommand.startMark); exec sh -c \"$(echo \(code) | base64 -d)\""
    let seconds = SSHCommand.loginSeconds + limit
    let words = ["\(seconds)", "ssh"] + route.arguments + [SSHCommand.asRoot(command)]
    let result: (status: TerminationStatus, output: [UInt8], errors: String)
    do {
      result = try blocking {
        let result = try await Subprocess.run(
          .name("timeout"), arguments: Arguments(words), input: .array(input),
          output: .bytes(limit: 1 << 20), error: .string(limit: 1 << 16))
        return (result.terminationStatus, result.standardOutput, result.standardError)
      }
    } catch {
      return .failure(Failure(reason: "ssh can't be run: \(error)", kind: .address))
    }
    let mark = result.output.firstRange(of: Array("\(SSHCommand.startMark)\n".utf8))
    let output = Array(result.output[(mark?.upperBound ?? 0)...])
    if result.status.isSuccess { return .success(output) }
    var failure: Failure
    if result.status == MachineScript.outOfTime {
      failure = Failure(reason: "no answer within \(seconds) s", kind: .address)
    } else if result.status == SSHCommand.ownFailure {
      failure = SSHCommand.failure(NodeProcess.End(result.errors, isOfSSH: true))
    } else {
      // Messages of sudo arrive on the error output.
      let words = mark == nil || output.isEmpty ? Array(result.errors.utf8) : output
      failure = Failure(reason: MachineScript.reason(words, result.status))
    }
    // A script that has begun must not be tried again.
    if mark != nil { failure.kind = .machine }
    return .failure(failure)
  }
}
