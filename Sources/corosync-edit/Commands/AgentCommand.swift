public import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
public import CorosyncStore
import SystemPackage

/// The part of a change of all nodes that runs on each node.
///
/// This program starts the command over ssh; users don't type it.
struct AgentCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "agent", abstract: "Make a change on this node at the request of another node.",
    shouldDisplay: false)

  @Argument(help: "The version of the protocol.")
  var version: Int

  @Flag(help: "Answer as a machine outside the cluster, even if corosync runs here.")
  var machine = false

  @Option(help: "The directory of the lock and the journal.")
  var stateDir: String?

  @Option(help: "Answer only if this is the version of the program.")
  var ifVersion: String?

  /// The version of this program; nil if it can't talk to corosync, and so can't work on a node.
  private static var usableVersion: String? {
    RuntimeTrait.isEnabled ? CorosyncEditCommand.configuration.version : nil
  }

  func validate() throws {
    guard ifVersion == nil || ifVersion == Self.usableVersion else {
      throw ValidationError("this program has another version")
    }
  }

  func run() throws {
    Invocation.current.outliveTerminal()
    // This is no error of usage, which the script of ssh would answer with a copy of this program.
    let release = CorosyncEditCommand.configuration.version
    if let problem = Agent.refuse(callerWith: version, release: release) {
      throw CommandError(.refused, problem)
    }
    Agent.run(isForMachine: machine, state: stateDir.map { FilePath($0) }) {
      DaemonMessage.advice(for: $0)
    }
  }
}

/// Finishes a change if the program that makes it dies.
///
/// It is started by `agent`, and when the machine starts.
struct GuardCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "guard",
    abstract: "Complete or roll back a change of all nodes if its program dies.",
    shouldDisplay: false)

  @Argument(help: "The change. Default: the one that is open.")
  var id: EntryID?

  @Option(help: "The directory of the lock and the journal.")
  var stateDir: String?

  func run() throws {
    Invocation.current.outliveTerminal()
    let state = stateDir.map { FilePath($0) }
    guard let id = try id ?? ChangeGuard.openChange(state: state) else { return }
    try ChangeGuard.watch(over: id, state: state)
  }
}

extension EntryID: ExpressibleByArgument {
  public init?(argument: String) { self.init(argument) }
}
