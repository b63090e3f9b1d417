import ArgumentParser
import CorosyncSafeEdit

/// The options of all commands that run a job.
struct JobOptions: ParsableArguments, JobOptionsProtocol {
  @Flag(help: "Check all machines, and show the steps; change nothing.")
  var dryRun = false

  @Flag(name: .shortAndLong, help: "Don't ask for confirmation.")
  var yes = false

  @OptionGroup var ssh: SSHOptions
  @OptionGroup var overridden: ForceOptions
  @OptionGroup var timeouts: TimeoutOptions

  func validate() throws { try overridden.check() }
}

/// The options of single changes, which commands that run a job once listed and still parse.
struct ObsoleteJobOptions: ParsableArguments {
  @Flag var noReload = false
  @Flag var inSteps = false
  @Flag var oneStepAtATime = false
  @Flag var here = false
  @Option(name: .shortAndLong) var output: String?
  @Option var confirmWithin: String?

  func validate() throws {
    try Self.refuse(
      noReload: noReload, output: output != nil, confirmWithin: confirmWithin != nil, here: here)
  }

  /// Refuses options that would keep a job from changing all machines.
  static func refuse(
    noReload: Bool, output: Bool, confirmWithin: Bool, here: Bool, by job: String = "this command"
  ) throws {
    let options = [
      ("--no-reload", noReload), ("--output", output), ("--confirm-within", confirmWithin),
      ("--here", here),
    ]
    if let (option, _) = options.first(where: \.1) {
      throw ValidationError("\(job) changes all machines at once, and takes no \(option)")
    }
  }
}

/// The options with which a job is run.
protocol JobOptionsProtocol {
  var dryRun: Bool { get }
  var yes: Bool { get }
  var ssh: SSHOptions { get }
  var overridden: ForceOptions { get }
  var timeouts: TimeoutOptions { get }
}

/// `node add` is a job only with `--start`.
extension ChangeOptions: JobOptionsProtocol {
  var ssh: SSHOptions { nodes.ssh }
}
