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
