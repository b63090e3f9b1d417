import ArgumentParser
import CorosyncSafeEdit

struct RestartCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "restart",
    abstract: "Restart corosync on all nodes, while resources keep running.",
    discussion: """
      corosync reads some keys only at startup. This command does a rolling restart, with \
      Pacemaker in maintenance mode. It is refused if it could get a node fenced.

        corosync-edit restart --if-needed
        corosync-edit set quorum.wait_for_all 1 --restart
      """)

  @Flag(help: "Stop all nodes before starting any, as a change of transport requires.")
  var all = false

  @Flag(help: "Restart only if a change is pending: a rolling restart, or a full one if required.")
  var ifNeeded = false

  @OptionGroup var job: JobOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    // An interrupted restart is continued even if it has left this node's corosync stopped.
    let reporter = try JobReporter(EditOptions(job, console), files, console, isConfirmed: job.yes)
    try reporter.perform(.restart(allAtOnce: all, onlyIfNeeded: ifNeeded))
  }
}
