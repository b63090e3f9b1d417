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
