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
      texts.enumerated().map {
        $1.element(x: x + SVGLayout.lead, y: layout.linkHeadY + Double($0) * 17)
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

/// The positions and sizes of everything in a picture, in pixels.
///
/// Nodes are cards below each other, links are rails from top to bottom, and a dot marks a node on
/// a link.
struct SVGLayout {
  static let margin = 28.0
  static let rowHeight = 64.0
  static let cardHeight = 46.0
  static let lead = 15.0

  /// The texts at the top of the picture, with the height of each.
  let head: [(text: SVGLabel, height: Double)]

  /// The lines of text above each link.
  let linkHeads: [[SVGLabel]]

  let cardX: Double
  let cardWidth: Double
  let deviceWidth: Double
  let rails: [Double]

  /// The y position of the baseline of the first text above the links.
  let linkHeadY: Double
  let rowsY: Double

  /// The top of the quorum device's row, if the cluster has a device.
  let deviceY: Double
  let legendY: Double

  let width: Double

  /// Lays out a picture; `hasHead` is false if the web page already shows the title and summary.
  init(_ drawing: Drawing, hasHead: Bool = true) {
    head = hasHead ? Self.head(drawing) : []
    linkHeads = drawing.links.map { link in
      [SVGLabel("Link \(link.number)", .head)]
        + drawing.facts(about: link).map { SVGLabel($0, .small) }
    }
    cardX = Self.margin + (drawing.device == nil ? 0 : 22)
    cardWidth = Self.cardWidth(drawing.nodes.flatMap { SVGNodeBox(node: $0).texts })
    deviceWidth =
      drawing.device.map { _ in Self.cardWidth(SVGNodeBox(deviceOf: drawing).texts) } ?? 0
    var x = cardX + cardWidth + 52
    rails = drawing.links.indices.map { [linkHeads] link in
      let place = x
      x += Self.lead + Self.columnWidth(link, drawing, linkHeads[link]) + 30
      return place
    }
    linkHeadY = Self.margin + head.reduce(0) { $0 + $1.height } + (hasHead ? 34 : 12)
    rowsY = linkHeadY + Double(linkHeads.map(\.count).max() ?? 0) * 17 + 6
    deviceY = rowsY + Double(drawing.nodes.count) * Self.rowHeight
    legendY = deviceY + (drawing.device == nil ? 0 : Self.rowHeight + 8) + 14
    let texts = head.map { $0.text.width }.max() ?? 0
    width = max(
      x - 30 + Self.margin, texts + 2 * Self.margin, cardX + deviceWidth + Self.margin, 480)
  }

  private static func head(_ drawing: Drawing) -> [(text: SVGLabel, height: Double)] {
    [(SVGLabel(drawing.title, .title, limit: 48), 18)]
      + drawing.details.enumerated().map { (SVGLabel($1, .small, limit: 110), $0 == 0 ? 24 : 18) }
  }

  private static func cardWidth(_ texts: [SVGLabel]) -> Double {
    max(140, (texts.map(\.width).max() ?? 0) + 28)
  }

  private static func columnWidth(_ link: Int, _ drawing: Drawing, _ head: [SVGLabel]) -> Double {
    let stations = drawing.nodes.flatMap { SVGLinkEndpoint($0.stations[link]).texts }
    return (stations + head).map(\.width).max() ?? 0
  }

  func middle(ofRow row: Int) -> Double {
    rowsY + Double(row) * Self.rowHeight + Self.rowHeight / 2
  }

  var deviceMiddle: Double { deviceY + 8 + Self.rowHeight / 2 }
}

/// The explanation of a picture's signs and lines.
struct SVGLegend {
  /// The elements, starting at the top of the legend; `height` is the room that they take.
  let elements: [String]
  let height: Double

  private static let signWidth = 44.0
  private static let lineHeight = 24.0

  init(_ drawing: Drawing, _ layout: SVGLayout) {
    var elements: [String] = []
    var x = SVGLayout.margin
    var y = layout.legendY + 14
    for (sign, text) in Self.entries(drawing) {
      let width = Self.signWidth + text.width + 22
      if x > SVGLayout.margin, x + width > layout.width - SVGLayout.margin + 22 {
        x = SVGLayout.margin
        y += Self.lineHeight
      }
      elements += sign(x, y) + [text.element(x: x + Self.signWidth, y: y + 4)]
      x += width
    }
    self.elements = elements
    height = elements.isEmpty ? 0 : y + 12 - layout.legendY
  }

  private typealias Sign = (_ x: Double, _ y: Double) -> [String]

  private static func entries(_ drawing: Drawing) -> [(Sign, SVGLabel)] {
    guard let first = drawing.links.first(where: \.isFirstChoice) else { return [] }
    let next = drawing.links.first { !$0.isFirstChoice }
    var entries: [(Sign, SVGLabel)] = drawing.legendEntries.map { state, meaning in
      let isSpare = state == .next || state == .standby
      let link = isSpare ? (next ?? first) : first
      let sign: Sign = { x, y in
        [SVGStyle.rail(link, x, y, to: "h34")] + SVGLinkEndpoint.sign(state, x: x + 17, y: y, link)
      }
      return (sign, SVGLabel(meaning, .small))
    }
    if let later = drawing.links.first(where: { $0.rank > 2 }) {
      entries.append(
        ({ [SVGStyle.rail(later, $0, $1, to: "h34")] }, SVGLabel("3rd choice and later", .small)))
    }
    if drawing.device != nil {
      let sign: Sign = { x, y in ["<path class=\"votes\" d=\"M\(number(x)) \(number(y))h34\"/>"] }
      entries.append((sign, SVGLabel("quorum device connection", .small)))
    }
    return entries
  }
}
