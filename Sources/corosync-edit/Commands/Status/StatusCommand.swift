import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import Glibc

struct StatusCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "status",
    abstract: "Show quorum, fault tolerance, and the state of nodes and links.")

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

  private func screen() throws -> Screen {
    let target = try TargetFile(input.filesForReading, console)
    let warnings = try target.warnings()
    do {
      return Screen(report: try report(on: target), warnings: warnings)
    } catch {
      console.complain(warnings)
      throw error
    }
  }

  private func report(on target: TargetFile) throws -> [ColoredLine] {
    let status = try ClusterStatus(
      of: target.view(), by: target.dryRunEditor(reaching: nodes),
      workloads: Invocation.machine.workloads, asksMembers: all, investigates: !watch)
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
