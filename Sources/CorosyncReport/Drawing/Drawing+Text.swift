import CorosyncConf

extension Drawing {
  /// The minimum width of a text picture, in columns.
  public static let leastTextWidth = 30

  /// Returns the picture as text for a terminal, with a newline after every line.
  ///
  /// No line is wider than `width` columns, or than ``leastTextWidth`` if that is more. Links that
  /// don't fit side by side are drawn below each other. Addresses and names that don't fit are
  /// split, and nothing is left out. Takes time linear in the nodes' addresses.
  public func text(width: Int = 80, style: TextStyle = .boxes) -> String {
    lines(width: width, style: style).map { "\($0)\n" }.joined()
  }

  /// Returns the lines of the text.
  ///
  /// Of the nodes in the same state, only the first `limit` are drawn, and the others are counted.
  /// Nil draws all.
  package func lines(width: Int, style: TextStyle, limit: Int? = nil) -> [String] {
    let width = max(width, Self.leastTextWidth)
    func wrapped(_ text: String) -> [String] {
      LineWrapping.words(style.text(text), width: width, indentation: "  ")
    }
    var lines = ([title] + details).flatMap(wrapped)
    let nodes = ShortenedList(nodes, limit: limit) { node in
      node.stations.compactMap { meaning(of: $0.state) }.joined(separator: "; ")
    }
    var picture = self
    picture.nodes = nodes.shown
    for band in TextPictureBlock.bands(picture, width: width, style: style, isLoose: limit == nil) {
      lines += [""] + band.lines
    }
    lines += nodes.rest
    if let deviceLines {
      lines += [""] + wrapped("\(deviceTitle): \(deviceLines.joined(separator: ", "))")
    }
    let legend = legendEntries.map { "\(style.sign($0.state)) \($0.meaning)" }
    if !legend.isEmpty { lines += [""] + wrapped(legend.joined(separator: ", ")) }
    return lines.map { String($0.trimmingEnd { $0 == " " }) }
  }
}

/// One block of a text picture: as many links side by side as fit into the width, with all nodes
/// below each other.
struct TextPictureBlock {
  private let drawing: Drawing
  private let style: TextStyle
  private let links: Range<Int>
  private let nameWidth: Int
  private let widths: [Int]
  private let isLoose: Bool

  /// The number of columns from the sign of a node to its address.
  private static let lead = 3

  /// The number of columns of the wire from a name to the first link.
  private static let wireWidth = 3

  /// Up to this many nodes are drawn with empty lines between them.
  private static let looseNodes = 10

  static func bands(_ drawing: Drawing, width: Int, style: TextStyle, isLoose: Bool)
    -> [TextPictureBlock]
  {
    let names = drawing.nodes.flatMap { self.names($0, style).map(displayWidth) }.max() ?? 0
    let nameWidth = min(max(names, 4), max(8, width / 3))
    let room = width - nameWidth - wireWidth
    let wanted = drawing.links.indices.map { min(room, columnWidth($0, drawing, style)) }
    var bands: [TextPictureBlock] = []
    var start = 0
    while start < wanted.count {
      var end = start
      var taken = 0
      while end < wanted.count, end == start || taken + wanted[end] <= room {
        taken += wanted[end]
        end += 1
      }
      bands.append(
        TextPictureBlock(
          drawing: drawing, style: style, links: start..<end, nameWidth: nameWidth,
          widths: Array(wanted[start..<end]),
          isLoose: isLoose && drawing.nodes.count <= looseNodes))
      start = end
    }
    return bands
  }

  /// Returns the width of a link's column, including the blanks before the next one.
  private static func columnWidth(_ link: Int, _ drawing: Drawing, _ style: TextStyle) -> Int {
    let addresses = drawing.nodes.map { address($0.stations[link], style) }
    let head = header(drawing.links[link], in: drawing)
    let widest = max(
      addresses.map(displayWidth).max().map { $0 + lead } ?? 0, head.map(displayWidth).max() ?? 0)
    return widest + 3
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
        Self.address(node.stations[link], style), width: widths[column] - Self.lead - 1)
    }
    let height = max(names.count, cells.map(\.count).max() ?? 1)
    return (0..<height).map { line in
      line == 0 ? first(node, names[0], cells) : next(line, names, cells)
    }
  }

  private func first(_ node: DrawnNode, _ name: String, _ cells: [[String]]) -> String {
    let last = links.last { node.stations[$0].address != nil }
    var line = LineWrapping.padded(
      "\(name) ", to: nameWidth + Self.wireWidth, with: last == nil ? " " : style.wire)
    for (column, link) in links.enumerated() {
      let state = node.stations[link].state
      let gap = link == last ? "" : " "
      let text =
        if state == .absent {
          style.rail(drawing.links[link])
        } else {
          "\(style.sign(state))\(style.wire) \(cells[column][0])\(gap)"
        }
      let isCrossed = last.map { link < $0 } ?? false
      line += LineWrapping.padded(text, to: widths[column], with: isCrossed ? style.wire : " ")
    }
    return line
  }

  private func next(_ line: Int, _ names: [String], _ cells: [[String]]) -> String {
    let texts = zip(rails, cells).map { rail, pieces in
      line < pieces.count ? "\(rail)  \(pieces[line])" : rail
    }
    return row(name: line < names.count ? names[line] : "", cells: texts)
  }
}
