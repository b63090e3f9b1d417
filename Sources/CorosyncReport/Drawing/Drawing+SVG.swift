import CorosyncConf

extension Drawing {
  /// The picture as an independent SVG document, which follows the reader's choice of a light or a
  /// dark page.
  ///
  /// Long names and addresses are shortened, and their tooltips have them in full. Takes time
  /// linear in the nodes' addresses.
  public var svg: String { svg(SVGLayout(self)) }

  func svg(_ layout: SVGLayout) -> String {
    let legend = SVGLegend(self, layout)
    let height = layout.legendY + legend.height + SVGLayout.margin - 8
    let size = "width=\"\(number(layout.width))\" height=\"\(number(height))\""
    let page =
      "<rect class=\"page\" x=\"0.5\" y=\"0.5\" width=\"\(number(layout.width - 1))\" "
      + "height=\"\(number(height - 1))\" rx=\"12\"/>"
    let start = [
      "<svg xmlns=\"http://www.w3.org/2000/svg\" \(size) "
        + "viewBox=\"0 0 \(number(layout.width)) \(number(height))\" role=\"img\">",
      "<title>\(XMLText.escape(title))</title>",
      // For readers who can't see the picture.
      "<desc>\(XMLText.escape(details.joined(separator: ". ")))</desc>",
      "<style>\n\(SVGStyle.sheet)</style>", page,
    ]
    let body = heading(layout) + rails(layout) + deviceElements(layout) + rows(layout)
    return (start + body + legend.elements + ["</svg>"]).map { "\($0)\n" }.joined()
  }

  private func heading(_ layout: SVGLayout) -> [String] {
    var y = SVGLayout.margin
    let head = layout.head.map { text, height in
      y += height
      return text.element(x: SVGLayout.margin, y: y)
    }
    let links = zip(layout.rails, layout.linkHeads).flatMap { x, texts in
      texts.enumerated().map { line, text in
        text.element(x: x + SVGLayout.lead, y: layout.linkHeadY + Double(line) * 17)
      }
    }
    return head + links
  }

  private func rails(_ layout: SVGLayout) -> [String] {
    zip(links, layout.rails).map { link, x in
      SVGStyle.rail(link, x, layout.linkHeadY - 10, to: "V\(number(layout.deviceY - 10))")
    }
  }

  private func rows(_ layout: SVGLayout) -> [String] {
    nodes.enumerated().flatMap { row, node in
      let y = layout.middle(ofRow: row)
      let stations = links.indices.flatMap {
        SVGLinkEndpoint(node.stations[$0]).elements(x: layout.rails[$0], y: y, links[$0])
      }
      let card = SVGNodeBox(node: node).elements(
        x: layout.cardX, middle: y, width: layout.cardWidth)
      return wire(node, y, layout) + card + stations
    }
  }

  /// Returns the line from a node's card to the last link that the node is on.
  private func wire(_ node: DrawnNode, _ y: Double, _ layout: SVGLayout) -> [String] {
    guard let last = links.indices.last(where: { node.stations[$0].address != nil }) else {
      return []
    }
    let start = "M\(number(layout.cardX + layout.cardWidth)) \(number(y))"
    return ["<path class=\"wire\" d=\"\(start)H\(number(layout.rails[last]))\"/>"]
  }

  /// Returns the quorum device below the nodes, and the line that connects each node with it.
  private func deviceElements(_ layout: SVGLayout) -> [String] {
    guard device != nil else { return [] }
    let x = SVGLayout.margin + 4
    let middles = nodes.indices.map { layout.middle(ofRow: $0) } + [layout.deviceMiddle]
    let start = "M\(number(x)) \(number(middles[0]))V\(number(layout.deviceMiddle))"
    let arms = middles.map { "M\(number(x)) \(number($0))H\(number(layout.cardX))" }.joined()
    return ["<path class=\"votes\" d=\"\(start)\(arms)\"/>"]
      + SVGNodeBox(deviceOf: self).elements(
        x: layout.cardX, middle: layout.deviceMiddle, width: layout.deviceWidth)
  }
}
