import CorosyncConf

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
    let spare = drawing.links.first { !$0.isFirstChoice } ?? first
    var entries: [(Sign, SVGLabel)] = drawing.legendEntries.map { state, meaning in
      let isSpare = state == .next || state == .standby
      let link = isSpare ? spare : first
      let sign: Sign = { x, y in
        [SVGStyle.rail(link, x, y, to: "h34")] + SVGLinkEndpoint.sign(state, x: x + 17, y: y, link)
      }
      return (sign, SVGLabel(meaning, .small))
    }
    if let later = drawing.links.first(where: { $0.rank > 2 }) {
      let sign: Sign = { x, y in [SVGStyle.rail(later, x, y, to: "h34")] }
      entries.append((sign, SVGLabel("3rd choice and later", .small)))
    }
    if drawing.device != nil {
      let sign: Sign = { x, y in ["<path class=\"votes\" d=\"M\(number(x)) \(number(y))h34\"/>"] }
      entries.append((sign, SVGLabel("quorum device connection", .small)))
    }
    return entries
  }
}
