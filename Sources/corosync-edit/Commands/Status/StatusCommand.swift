import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import Glibc

struct StatusCommand: ResultCommand, LookingCommand {
  static let configuration = CommandConfiguration(
    commandName: "status", abstract: "Show the file and the running cluster side by side.")

  @Flag(help: "Also ask the other members what they see, with ssh.")
  var all = false

  @Flag(help: "Keep running, and update the output when something changes; Ctrl-C ends it.")
  var watch = false

  @OptionGroup var nodes: NodeOptions
  @OptionGroup var input: InputOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    var shown: [String] = []
    while true {
      let lines = try lines()
      if lines != shown {
        if watch, ColorChoice.canSteer(STDOUT_FILENO) {
          console.output(bytes: Array("\u{1B}[H\u{1B}[2J".utf8))
        }
        console.output(lines)
        shown = lines
      }
      guard watch else { return }
      try StandardOutput.check()
      sleep(all ? 5 : 1)
    }
  }

  private func lines() throws -> [String] {
    let files = input.files
    let inspection = try Inspection(files, console)
    let report = try StatusReport(
      inspection, KeptCopy.all(in: inspection.workspace, files),
      nodes: all ? others(inspection) : nil, joinCheck: watch ? nil : joinCheck(inspection))
    guard output.format == .json else { return console.fitted(report.lines) }
    return [String(decoding: try JSON.bytes(of: report.json).dropLast(), as: UTF8.self)]
  }

  /// The reason why this machine's corosync does not run; nil if it runs, or if it uses another
  /// file.
  private func joinCheck(_ inspection: Inspection) throws -> JoinCheck? {
    if inspection.workspace.cluster != nil { return nil }
    guard let found = try inspection.editor(reaching: nodes).joinCheck() else { return nil }
    console.note(
      found.missing.map { "note: \(escaped($0.label)) was not asked: \(escaped($0.reason))" })
    return found.check
  }

  private func others(_ inspection: Inspection) throws -> [StatusReport.ReportedNode] {
    let (others, missing) = try inspection.editor(reaching: nodes).otherNodes()
    let file = try inspection.workspace.store.read().bytes
    return others.map { StatusReport.ReportedNode($0, besides: file) }
      + missing.map { StatusReport.ReportedNode($0) }
  }
}
