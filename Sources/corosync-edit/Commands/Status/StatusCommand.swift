import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import Glibc

struct StatusCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "status",
    abstract: "Show quorum, fault tolerance, and the state of nodes and links.",
    discussion: """
        corosync-edit status
        corosync-edit doctor tres    # examine one node
      """)

  @Flag(help: "Also show each other member's view, over ssh.")
  var all = false

  @Flag(help: "Keep running, and update the output when something changes; Ctrl-C ends it.")
  var watch = false

  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var input: InputFileOptions
  @OptionGroup var output: OutputOptions

  /// What one look at the cluster prints; the warnings come last, so that the verdict is first.
  private struct Screen: Equatable {
    let report: [ColoredLine]
    let warnings: [String]
  }

  func run() throws {
    var shown: Screen?
    while true {
      let screen = try screen()
      if screen != shown {
        if watch, ColorChoice.canSteer(STDOUT_FILENO) {
          console.output(bytes: Array("\u{1B}[H\u{1B}[2J".utf8))
        }
        // A script that watches gets a value only if it has changed.
        if console.isTerminal || screen.report != shown?.report {
          console.output(colored: screen.report)
        }
        console.complain(screen.warnings)
        shown = screen
      }
      guard watch else { return }
      try StandardOutput.check()
      sleep(all ? 5 : 1)
    }
  }

  private var isBlockedByPmxcfs: Bool { StoreAndDaemon.isBlockedByPmxcfs(path: input.files.file) }

  private func screen() throws -> Screen {
    if isBlockedByPmxcfs { return try screenOfLocalCopy() }
    var warnings: [String] = []
    do {
      let target = try TargetFile(input.filesForReading, console)
      let work = try target.dryRunEditor().unfinishedWork()
      warnings = target.warnings(about: work)
      return Screen(report: try report(on: target, with: work), warnings: warnings)
    } catch {
      // /etc/pve may have stopped answering in the meantime.
      if isBlockedByPmxcfs { return try screenOfLocalCopy() }
      console.complain(warnings)
      throw error
    }
  }

  /// When a node fails, /etc/pve waits for the new membership, just when the status is wanted.
  private func screenOfLocalCopy() throws -> Screen {
    let target = try TargetFile(localCopyFor: input.filesForReading, console)
    let warnings = [
      "warning: /etc/pve does not answer, so only this node's corosync and local copy were read",
      hintLine("if that lasts for more than a minute: \(here: "corosync-edit doctor")"),
    ]
    return Screen(report: try report(on: target, usesSSH: false), warnings: warnings)
  }

  private func report(on target: TargetFile, with work: UnfinishedWork? = nil, usesSSH: Bool = true)
    throws -> [ColoredLine]
  {
    let status = try ClusterStatus.collect(
      of: target.view(), by: target.dryRunEditor(reaching: usesSSH ? nodes : nil),
      workloads: Invocation.machine.workloads, unfinishedWork: work, asksMembers: all && usesSSH,
      investigates: !watch)
    console.note(status.joinCheck?.notAsked.notCheckedLines ?? [])
    let copies = UnfinishedEditCopy.all(in: target)
    guard console.format == .json else {
      let width = console.columns ?? TextTable.width
      return console.fitted({ status.lines($0, width: width, keptCopies: copies) }, text: \.text)
    }
    let json = try JSONWriter.bytes(of: status.json.adding(["keptCopies": copies]))
    return [ColoredLine(String(decoding: json.dropLast(), as: UTF8.self), nil)]
  }
}
