import CorosyncConf

/// The section about nodes and links: a picture, and a table for readers who can't see it.
struct PicturePageSection {
  let drawing: Drawing

  /// The greatest width, in pixels, at which a picture still has another section beside it.
  private static let columnWidth = 580.0

  var html: HTML {
    if drawing.nodes.isEmpty {
      return section("nodes", "Nodes and links", "<p>The file lists no nodes.</p>")
    }
    let layout = SVGLayout(drawing, hasHead: false)
    return section(
      "nodes", "Nodes and links", "\(picture(layout))\n\(table)",
      look: layout.width > Self.columnWidth ? "wide" : "")
  }

  /// Returns the picture, which shrinks a little on a narrow page and then scrolls sideways.
  private func picture(_ layout: SVGLayout) -> HTML {
    let least = Int(layout.width * 0.68)
    let failover = drawing.failover.map { "<figcaption>\($0)</figcaption>\n" as HTML }
    return """
      <figure>
      <div class="scroll" role="group" aria-label="Picture" tabindex="0" style="--least: \(least)px">
      \(HTML(markup: drawing.svg(layout)))</div>
      \(failover ?? "")</figure>
      """
  }

  private var table: HTML {
    let heads = drawing.links.map { link -> HTML in
      let lines = drawing.facts(about: link).joined(separator: ", ")
      return "<th scope=\"col\">Link \(link.number.description)\(remark(lines))</th>"
    }
    return """
      <details>
      <summary>Nodes and addresses as a table</summary>
      <div class="scroll" role="group" aria-label="Table" tabindex="0">
      <table>
      <thead><tr><th scope="col">Node</th><th scope="col">Votes</th>\(heads)</tr></thead>
      <tbody>
      \(drawing.nodes.map { row($0) })
      </tbody>
      </table>
      </div>
      </details>
      """
  }

  private func row(_ node: DrawnNode) -> HTML {
    let cells = node.stations.map { station -> HTML in
      let state = drawing.isLive && !node.isLocal ? drawing.meaning(of: station.state) : nil
      return "<td>\(escaped(station.address ?? "not on it"))\(remark(state ?? ""))</td>"
    }
    return """
      <tr><th scope="row">\(escaped(node.label))\
      \(remark(node.facts(withVotes: false).joined(separator: ", ")))</th>\
      <td>\(Int(node.votes))</td>\(cells)</tr>
      """
  }
}

/// The section about the timers in effect, in words.
struct TimerPageSection {
  private struct Row {
    let what: String
    let value: String
    let key: String
    var reason = ""
  }

  let configuration: Configuration

  var html: HTML {
    section(
      "timers", "Timers in effect",
      """
      <table class="timers">
      <thead><tr><th scope="col">What happens</th><th scope="col">After</th></tr></thead>
      <tbody>
      \((totem + pings + device).map { row in
        """
        <tr><th scope="row">\(row.what) <code>\(row.key)</code>\(remark(row.reason))</th>\
        <td>\(row.value)</td></tr>
        """
      })
      </tbody>
      </table>
      """)
  }

  private var totem: [Row] {
    let timers = configuration.timers
    let surcharge = timers.tokenSurcharge.rawValue
    let reason = surcharge == 0 ? "" : "token_coefficient adds \(surcharge) ms"
    let warning = UInt64(timers.token.rawValue) * UInt64(timers.tokenWarning) / 100
    return [
      Row(
        what: "an unresponsive node is declared failed", value: "\(timers.token)", key: "token",
        reason: reason
      ),
      Row(
        what: "a new membership round starts if there is no consensus",
        value: "\(timers.consensus)", key: "consensus"),
      Row(
        what: "a lost token is retransmitted", value: "\(timers.tokenRetransmit)",
        key: "token_retransmit"),
      Row(
        what: "a late token is logged", value: timers.tokenWarning == 0 ? "never" : "\(warning) ms",
        key: "token_warning"),
    ]
  }

  /// The rows about pings; links with the same timers share their rows.
  private var pings: [Row] {
    guard configuration.totem.transport == .knet else { return [] }
    let pings = configuration.timers.pings.sorted { $0.key < $1.key }
    return pings.map(\.value).uniqued().flatMap { ping in
      let links = pings.filter { $0.value == ping }.map(\.key).phrase
      return [
        Row(what: "\(links): next ping", value: "\(ping.interval)", key: "knet_ping_interval"),
        Row(
          what: "\(links): marked down without a pong", value: "\(ping.timeout)",
          key: "knet_ping_timeout"),
        Row(
          what: "\(links): marked up again", value: counted(ping.pongCount, "answer"),
          key: "knet_pong_count"),
      ]
    }
  }

  private var device: [Row] {
    guard let device = configuration.quorum.device else { return [] }
    func row(_ what: String, _ written: Milliseconds?, _ name: String) -> Row {
      let key = Catalogue.key(name, inSection: "quorum.device")
      var value = written.map { "\($0)" }
      if case .literal(let text)? = key?.defaultValue(in: configuration.document.release) {
        value = value ?? "\(text) ms"
      }
      return Row(what: what, value: value ?? "", key: name)
    }
    return [
      row("an unresponsive quorum device loses its vote", device.timeout?.value, "timeout"),
      row("the same during a membership change", device.syncTimeout?.value, "sync_timeout"),
    ]
  }
}
