import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import CorosyncStore

struct ReportCommand: ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "report",
    abstract: "Write an HTML page about links, fault tolerance and lint findings.",
    discussion: """
      Writes one HTML file for a browser, a ticket or a printer. It needs no network and has no \
      secrets. If corosync runs with this file, the fault tolerance counts the nodes, links and \
      quorum device that are down now.

        corosync-edit report --html cluster.html
        corosync-edit report --candidate new.conf --html change.html
      """)

  @OptionGroup var input: InputFileOptions

  @Option(
    help: ArgumentHelp(
      "Write the page to this file, which must not exist; - prints it.", valueName: "path"),
    completion: .file())
  var html: String

  @Option(
    help: ArgumentHelp("Also show what this file would change.", valueName: "file"),
    completion: .file())
  var candidate: String?

  @Flag(help: "Don't query the running corosync.")
  var offline = false

  @OptionGroup var shown: ConsoleOptions

  var console: Console { shown.console }

  func validate() throws {
    if candidate != nil, input.files.file == "-" {
      throw ValidationError("--candidate needs the other file by its name, not -")
    }
  }

  func run() throws {
    let loaded = try ConfigurationWithUidgid(input.files)
    let state = offline ? nil : try loaded.runningState(console)
    let report = findings(loaded.configuration, at: loaded.path)
    var page = ClusterPage(
      loaded.configuration, report: report, state: state,
      change: try candidate.map { try change(to: $0, from: loaded, report) },
      time: "\(SystemClock().now())".prefix(16).replacing("T", with: " ") + " UTC")
    if state != nil {
      // Without the votes that the daemons run, the page still starts from their members and links.
      let target = try? TargetFile(input.filesForReading, console)
      page.live = (try? target?.dryRunEditor().liveQuorum()) ?? page.live
    } else if let reason = reasonForUnaskedDaemon {
      page.noteUnaskedDaemon(because: reason)
      console.complain("warning: reporting from the file alone, as if nothing were down: \(reason)")
    }
    try NewFileWriter.write(Array(page.html.utf8), to: html, console)
    try loaded.report(to: console)
  }

  /// The reason why no corosync was asked about this node's own file; nil for any other file.
  private var reasonForUnaskedDaemon: String? {
    guard !offline, input.files.path == LocalDaemonProcess.file() else { return nil }
    return (try? TargetFile(input.filesForReading, console))?.reasonForNoCluster
  }

  /// The findings in a file.
  ///
  /// The fingerprints do not include the path, so a finding that is in both the current file and
  /// the candidate is recognized as the same.
  private func findings(_ configuration: Configuration, at path: String) -> FileReport {
    var options = LintOptions()
    options.release = configuration.document.release
    options.rules.profile = .here(of: path)
    return Linter(options).lint(
      LintSource(name: path, identity: "", bytes: configuration.document.bytes))
  }

  private func change(
    to candidate: String, from loaded: ConfigurationWithUidgid, _ report: FileReport
  ) throws -> ClusterPage.Change {
    let sides = try DiffSide.read(
      loaded.path, candidate, for: loaded.configuration.document.release)
    var difference = DiffReport(from: sides.old, to: sides.new)
    difference.width = .max
    return ClusterPage.Change(
      difference.plan, lines: difference.lines, from: report,
      to: findings(sides.new.configuration, at: sides.new.name))
  }
}
