import CorosyncConf

/// The positions and sizes of everything in a picture, in pixels.
///
/// Nodes are cards below each other, links are rails from top to bottom, and a dot marks a node on
/// a link.
struct SVGLayout {
  static let margin = 28.0
  static let rowHeight = 64.0
  static let cardHeight = 46.0

  /// The distance from a rail to the texts beside it.
  static let lead = 15.0

  /// The texts at the top of the picture, with the height of each.
  let head: [(text: SVGLabel, height: Double)]

  /// The lines of text above each link.
  let linkHeads: [[SVGLabel]]

  let cardX: Double
  let cardWidth: Double
  let deviceWidth: Double

  /// The x position of each link.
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
    var head = [(text: SVGLabel(drawing.title, .title, limit: 48), height: 18.0)]
    for (line, detail) in drawing.details.enumerated() {
      head.append((text: SVGLabel(detail, .small, limit: 110), height: line == 0 ? 24 : 18))
    }
    return head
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
