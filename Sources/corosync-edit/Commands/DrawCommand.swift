import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

struct DrawCommand: ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "draw", abstract: "Draw the nodes and the links between them.",
    discussion: """
      The drawing is text or an SVG picture. Text is as wide as the terminal, or 80 columns. The \
      picture adapts to the reader's light or dark theme. If corosync runs with this file, the \
      drawing also shows which links are connected, which one carries the traffic from this \
      node, and a quorum device that does not vote.

        corosync-edit draw
        corosync-edit draw --format svg --output cluster.svg
      """)

  enum Format: String, OutputFormat, CaseIterable {
    case text
    case svg
    case json
  }

  @OptionGroup var input: InputFileOptions

  @OptionGroup var formats: FormatOptions<Format>
  var format: Format { formats.chosen }

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp(
      "Write to this file, which must not exist. Default: the standard output.",
      valueName: "path"),
    completion: .file())
  var output: String?

  @Flag(help: "Draw text with ASCII characters only.")
  var ascii = false

  @Option(
    help: ArgumentHelp(
      "The width of the text, 30 to 10000 columns.",
      discussion: "Default: the width of the terminal, else 80.", valueName: "columns"))
  var width: Int?

  @Flag(help: "Don't query the running corosync.")
  var offline = false

  @OptionGroup var shown: ConsoleOptions

  var console: Console { shown.console }

  func validate() throws {
    if let width, !(Drawing.leastTextWidth...10_000).contains(width) {
      throw ValidationError(
        "--width takes \(Drawing.leastTextWidth) to 10000 columns, not \(width)")
    }
  }

  func run() throws {
    let loaded = try ConfigurationWithUidgid(input.files)
    let state = offline ? nil : try loaded.runningState(console)
    let drawing = Drawing(loaded.configuration, state: state)
    try NewFileWriter.write(try content(drawing), to: output ?? "-", console)
    try loaded.report(to: console)
  }

  /// Returns the text picture; only on a terminal is it shortened to fit.
  private func lines(of drawing: Drawing) -> [String] {
    let style: TextStyle = ascii ? .ascii : .boxes
    guard output == nil, let columns = console.columns else {
      return drawing.lines(width: width ?? 80, style: style)
    }
    return console.fitted { limit in
      drawing.lines(width: width ?? columns, style: style, limit: limit)
    }
  }

  private func content(_ drawing: Drawing) throws -> [UInt8] {
    switch format {
    case .text: return lines(of: drawing).flatMap { Array("\($0)\n".utf8) }
    case .svg: return Array(drawing.svg.utf8)
    case .json: return try JSONWriter.bytes(of: drawing.json)
    }
  }
}

extension Drawing {
  fileprivate var json: JSONObject {
    let nodes = self.nodes.map { node -> JSONObject in
      let links = zip(self.links, node.stations).map { link, station -> JSONObject in
        ["link": link.number.rawValue, "address": station.address, "state": station.state]
      }
      return [
        "name": node.label, "nodeid": node.id?.rawValue, "votes": node.votes,
        "local": node.isLocal, "presence": node.presence, "links": links,
      ]
    }
    let quorum = quorum.map { quorum -> JSONObject in
      [
        "expected": quorum.expected, "needed": quorum.needed, "present": quorum.present,
        "quorate": quorum.isQuorate,
      ]
    }
    let device = device.map { device -> JSONObject in
      [
        "model": device.model, "host": device.host, "port": device.port,
        "algorithm": device.algorithm, "votes": device.votes, "voting": device.isVoting,
      ]
    }
    let links = self.links.map { link -> JSONObject in
      [
        "link": link.number.rawValue, "port": link.port, "protocol": link.isSCTP ? "sctp" : "udp",
        "priority": link.priority, "rank": link.rank,
      ]
    }
    return [
      "cluster": clusterName, "transport": transport, "linkMode": mode, "cipher": cipher,
      "hash": hash, "live": isLive, "links": links, "nodes": nodes, "quorum": quorum,
      "device": device,
      // The links in the order of failover; empty unless in passive mode.
      "failover": failoverOrder.map(\.number.rawValue),
    ]
  }
}
