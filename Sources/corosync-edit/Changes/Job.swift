import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

/// A task on several machines, with one question before it and one result.
struct Job {
  /// The path of the configuration file for the messages.
  private let path: String
  private let output: OutputOptions
  private var console: Console { output.console }

  init(_ workspace: Workspace, _ output: OutputOptions) {
    self.init(of: workspace.path, output)
  }

  init(of path: String, _ output: OutputOptions) { (self.path, self.output) = (path, output) }

  /// Runs the preparation of the task; if it fails, prints the reason and ends the command.
  func reportingErrors<Value>(_ body: () throws(SafeEditError) -> Value) throws -> Value {
    do throws(SafeEditError) {
      return try body()
    } catch {
      try output.printFailure(path, [error.description])
      console.complain(SeriesText.explanation(of: error, path))
      console.complain(error.advice)
      throw error.exitStatus.code
    }
  }

  /// Prints what will happen, and asks the user unless `isConfirmed` is true.
  ///
  /// Ends the command if the user does not agree.
  func ask(_ question: String, after lines: [String], isConfirmed: Bool) throws {
    if isConfirmed { return console.note(lines) }
    console.complain(lines)
    guard console.isInteractive else {
      let reason = "not confirmed; give --yes to begin without being asked"
      try output.printFailure(path, [reason])
      throw Failure(.refused, reason)
    }
    guard console.ask("\(question) [y/N]")?.hasPrefix("y") ?? false else {
      throw Failure(.refused, "nothing was changed")
    }
  }

  /// Prints the result: `lines` as text, or a JSON object that contains `result`.
  func finish(_ result: String, _ lines: [String]) throws {
    let json: JSONObject = ["result": result, "file": path, "reasons": [String]()]
    try output.print(json, lines)
  }

  /// Prints the reasons of a failure, and ends the command.
  func fail(_ summary: String, _ reasons: [String], _ status: ExitStatus) throws -> Never {
    if output.format == .json {
      let result = status == .rolledBack ? "rolled-back" : "uncertain"
      let json: JSONObject = ["result": result, "file": path, "reasons": reasons]
      try console.output(json: json)
    } else {
      console.output(summary)
    }
    console.complain(reasons.map { "error: \($0)" })
    throw status.code
  }
}
