import ArgumentParser
import CorosyncSafeEdit

struct RestartCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "restart",
    abstract: "Restart corosync on all nodes, while resources keep running.",
    discussion: """
      Corosync reads some keys only when it starts. This restarts one node after the other, with \
      Pacemaker in maintenance mode. It is refused if it could get a machine fenced.

        corosync-edit restart --if-needed
        corosync-edit set quorum.wait_for_all 1 --restart
      """)

  @Flag(help: "Stop all nodes before the first one starts, as another transport needs it.")
  var all = false

  @Flag(help: "Restart only if a value of the file waits for it, and in the way that it needs.")
  var ifNeeded = false

  @OptionGroup var job: JobOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    // An interrupted restart is continued even if it has left this node's corosync stopped.
    let reporter = try JobReporter(EditOptions(job, console), files, console, isConfirmed: job.yes)
    try reporter.perform(.restart(allAtOnce: all, onlyIfNeeded: ifNeeded), asking: "Restart?")
  }
}
