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
