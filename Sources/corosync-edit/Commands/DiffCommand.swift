import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

struct DiffCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "diff",
    abstract: "Compare the settings of two files, and predict a reload's effect.",
    usage: "corosync-edit diff [<options>] [<old>] <new>",
    discussion: """
      The output says when each difference takes effect in a running cluster, and its risks. Each \
      argument is a file, - for the standard input, or the word "running" for the configuration \
      that corosync has loaded on this machine. A single file is compared with the live file. Like \
      diff(1), the command fails if there is a difference.

        corosync-edit diff new.conf
        corosync-edit diff old.conf new.conf
        corosync-edit history last    # show the last change
      """)

  @Argument(
    help: ArgumentHelp("The file before the change. Default: the live file.", valueName: "old"),
    completion: .file())
  var first: String

  @Argument(
    help: ArgumentHelp("The file after the change.", valueName: "new"), completion: .file())
  var second: String?

  @OptionGroup var target: ReleaseOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if first == "-", second == "-" {
      throw ValidationError("only one side can be the standard input")
    }
  }

  /// The two sides; the live file stands in for one that is left out.
  private var names: (old: String, new: String) {
    if let second { return (first, second) }
    let live = LocalDaemonProcess.file()
    // A reload leads from the running configuration to the file, never the other way.
    return first == DiffSide.running ? (first, live) : (live, first)
  }

  func run() throws {
    let (old, new) = names
    let sides = try DiffSide.read(old, new, for: target.release)
    let report = DiffReport(from: sides.old, to: sides.new)
    try console.print(report.comparison, report.lines)
    if report.comparison.difference == .meaning { throw ExitStatus.refused.code }
  }
}
