import CorosyncConf

/// One block of a text picture: as many links side by side as fit into the width, with all nodes
/// below each other.
///
/// Each link is a column with a vertical line, its *rail*. A horizontal *wire* leads from the name
/// of each node across the columns, and has a *sign* for the node's state where it meets a rail.
struct TextPictureBlock {
  private let drawing: Drawing
  private let style: TextStyle

  /// The indices in ``Drawing/links`` of the links in this block.
  private let links: Range<Int>
  private let nameWidth: Int

  /// The width of the column of each link in this block.
  private let widths: [Int]

  /// True if there is an empty line between two nodes.
  private let isLoose: Bool

  /// The number of columns from the sign of a node to its address.
  private static let addressOffset = 3

  /// The number of columns of the wire from a name to the first link.
  private static let wireWidth = 3

  /// Up to this many nodes are drawn with empty lines between them.
  private static let looseNodes = 10

  /// The fewest blanks between the texts of two links.
  private static let columnGap = 3

  /// Divides the links among as few blocks as the width allows; each block has at least one.
  ///
  /// `isLoose` asks for empty lines between the nodes, if there are only a few.
  static func bands(_ drawing: Drawing, width: Int, style: TextStyle, isLoose: Bool)
    -> [TextPictureBlock]
  {
    let widestName = drawing.nodes.flatMap { names($0, style).map(displayWidth) }.max() ?? 0
    // The names get at least 4 columns, and at most a third of the width, or 8 if that is more.
    let nameLimit = max(8, width / 3)
    let nameWidth = min(max(widestName, 4), nameLimit)
    let room = width - nameWidth - wireWidth
    let columnWidths = drawing.links.indices.map { min(room, columnWidth($0, drawing, style)) }
    var bands: [TextPictureBlock] = []
    var start = 0
    while start < columnWidths.count {
      var end = start + 1
      var taken = columnWidths[start]
      while end < columnWidths.count, taken + columnWidths[end] <= room {
        taken += columnWidths[end]
        end += 1
      }
      bands.append(
        TextPictureBlock(
          drawing: drawing, style: style, links: start..<end, nameWidth: nameWidth,
          widths: Array(columnWidths[start..<end]),
          isLoose: isLoose && drawing.nodes.count <= looseNodes))
      start = end
    }
    return bands
  }

  /// Returns the width of a link's column, including the blanks before the next one.
  private static func columnWidth(_ link: Int, _ drawing: Drawing, _ style: TextStyle) -> Int {
    let addresses = drawing.nodes.map { address($0.stations[link], style) }
    let head = header(drawing.links[link], in: drawing)
    let addressWidth = addresses.map { addressOffset + displayWidth($0) }.max() ?? 0
    let headWidth = head.map(displayWidth).max() ?? 0
    return max(addressWidth, headWidth) + columnGap
  }

  private static func header(_ link: DrawnLink, in drawing: Drawing) -> [String] {
    ["link \(link.number)"] + drawing.facts(about: link)
  }

  /// Returns the name of a node with its id, and other facts about it, line by line.
  private static func names(_ node: DrawnNode, _ style: TextStyle) -> [String] {
    let id = node.id.map { " (\($0))" } ?? ""
    var lines = [style.text(escaped(node.label)) + id]
    if node.votes != 1 { lines.append("  " + counted(node.votes, "vote")) }
    if node.presence == .away { lines.append("  AWAY") }
    return lines
  }

  private static func address(_ station: DrawnNode.Station, _ style: TextStyle) -> String {
    let address = style.text(station.address.map { escaped($0) } ?? "")
    return station.state == .down ? "\(address) NOT connected" : address
  }

  /// The lines, with blanks at their ends.
  var lines: [String] {
    var lines = heading
    for (number, node) in drawing.nodes.enumerated() {
      if isLoose && number > 0 { lines.append(row(name: "", cells: rails)) }
      lines += rows(node)
    }
    return lines
  }

  private var heading: [String] {
    let heads = links.enumerated().map { column, link in
      Self.header(drawing.links[link], in: drawing).flatMap {
        LineWrapping.words($0, width: widths[column] - 1)
      }
    }
    let height = heads.map(\.count).max() ?? 0
    let texts = (0..<height).map { line in
      row(name: "", cells: heads.map { line < $0.count ? $0[line] : "" })
    }
    return texts + [row(name: "", cells: rails)]
  }

  private var rails: [String] { links.map { style.rail(drawing.links[$0]) } }

  private func row(name: String, cells: [String]) -> String {
    LineWrapping.padded(name, to: nameWidth + Self.wireWidth)
      + zip(cells, widths).map { LineWrapping.padded($0, to: $1) }.joined()
  }

  /// Returns the lines of a node: the first one has the signs, and the next ones the text that
  /// didn't fit.
  private func rows(_ node: DrawnNode) -> [String] {
    let names = Self.names(node, style).flatMap { LineWrapping.pieces($0, width: nameWidth) }
    let cells = links.enumerated().map { column, link in
      LineWrapping.pieces(
        Self.address(node.stations[link], style), width: widths[column] - Self.addressOffset - 1)
    }
    let height = max(names.count, cells.map(\.count).max() ?? 1)
    return (0..<height).map { line in
      line == 0 ? firstRow(of: node, names[0], cells) : continuationRow(line, names, cells)
    }
  }

  /// Returns the line with a node's signs, and the wire from its name to the last link it is on.
  private func firstRow(of node: DrawnNode, _ name: String, _ cells: [[String]]) -> String {
    // The wire ends at the last link on which the node has an address; without one there is none.
    let lastLink = links.last { node.stations[$0].address != nil }
    var line = LineWrapping.padded(
      "\(name) ", to: nameWidth + Self.wireWidth, with: lastLink == nil ? " " : style.wire)
    for (column, link) in links.enumerated() {
      let state = node.stations[link].state
      let gap = link == lastLink ? "" : " "
      let text =
        if state == .absent {
          style.rail(drawing.links[link])
        } else {
          "\(style.sign(state))\(style.wire) \(cells[column][0])\(gap)"
        }
      let wireContinues = lastLink.map { link < $0 } ?? false
      line += LineWrapping.padded(text, to: widths[column], with: wireContinues ? style.wire : " ")
    }
    return line
  }

  private func continuationRow(_ line: Int, _ names: [String], _ cells: [[String]]) -> String {
    let texts = zip(rails, cells).map { rail, pieces in
      line < pieces.count ? "\(rail)  \(pieces[line])" : rail
    }
    return row(name: line < names.count ? names[line] : "", cells: texts)
  }
}
