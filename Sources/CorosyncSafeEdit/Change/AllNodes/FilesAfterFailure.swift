import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The files that the nodes have after a change whose outcome is uncertain, as they report them.
struct FilesAfterFailure {
  private struct Report {
    let node: NodeConnection

    /// Nil if the node does not respond.
    let view: NodeFileAndOpenChanges?

    /// True if the node's agent in the change does not respond.
    let isLost: Bool
  }

  private let reports: [Report]
  private let state: ClusterState?

  /// The contents of the change; nil if the journal can't be read.
  private let contents: [Data]?

  /// Asks the nodes; one that is lost is asked again with a new connection.
  static func ask(
    _ group: [NodeConnection], about edit: PreparedEdit, as id: EntryID, _ localNode: LocalNode,
    reach: NodeReach?
  ) -> FilesAfterFailure {
    let journal = localNode.store.journal
    let answers = group.ask(Settle(), within: .seconds(5))
    let lost = Set(answers.filter { $0.answer.reply == nil }.map(\.node.node))
    var again: [NodeConnection].Answers<NodeFileAndOpenChanges> = []
    if !lost.isEmpty, let reach, let local = edit.state?.localNode {
      let nodes = edit.live.nodes(in: lost)
      again = reach.connect(to: nodes, from: local, state: journal.directory.path).group
        .ask(Settle(), within: .seconds(15))
    }
    let reports = answers.map { node, answer in
      let second = again.first { $0.node.node == node.node }?.answer
      return Report(node: node, view: answer.reply ?? second?.reply, isLost: answer.reply == nil)
    }
    let state = try? localNode.cluster?.state(within: .seconds(5))
    let kinds: [RecordedContent] = [.old, .new, .rollback]
    let contents = try? kinds.map { Data(try journal.content($0, of: journal.entry(id))) }
    return FilesAfterFailure(reports: reports, state: state, contents: contents)
  }

  /// True if no node has a content of the change any more.
  var areAllReplaced: Bool { reports.allSatisfy(isReplaced) }

  /// A line for each file and for each node that hangs, and then what will happen.
  var lines: [String] {
    let answering = reports.filter { $0.view != nil && hangingProcess(of: $0) == nil }
    let files = answering.uniqued(on: \.view?.file).map { first in
      line(forFileOf: answering.filter { $0.view?.file == first.view?.file })
    }
    return files + reports.compactMap(lineIfHanging) + [prospect]
  }

  private var prospect: String {
    if reports.contains(where: isReplaced) { return "a replaced file is not rolled back" }
    return "unless a process hangs, the nodes complete or roll back the change within a minute"
  }

  private func isReplaced(_ report: Report) -> Bool {
    guard let contents, let file = report.view?.file else { return false }
    return !contents.contains(file)
  }

  /// Describes the file that these nodes have in common.
  private func line(forFileOf reports: [Report]) -> String {
    let names = list(reports.map { escaped($0.node.label) })
    let bytes = Array(reports.first?.view?.file ?? Data())
    let version = "config_version \(versionText(Configuration(Document(bytes)).configVersion))"
    if reports.contains(where: isReplaced) {
      return "someone else has replaced the file on \(names) meanwhile; it has \(version)"
    }
    return "\(names) \(reports.count == 1 ? "has" : "have") a file with \(version)"
  }

  private func hangingProcess(of report: Report) -> Int32? {
    guard report.isLost, let open = report.view?.open, !open.isGuarded else { return nil }
    return open.process
  }

  private func lineIfHanging(_ report: Report) -> String? {
    if let process = hangingProcess(of: report) {
      return line(forFileOf: [report])
        + "; if its process \(process) hangs, \(ChangeOfAllNodes.wayToEnd(process))"
    }
    guard report.view == nil else { return nil }
    let running = state?.joined.first { $0.id == report.node.node }?.configVersion
    return "\(escaped(report.node.label)) does not respond"
      + (running.map { ", and its corosync runs config_version \($0)" } ?? "")
      + "; if its disk hangs, reboot it"
  }
}
