import CorosyncConf

/// The card of a node or of the quorum device.
struct SVGNodeBox {
  /// The text of the card, line by line.
  let texts: [SVGLabel]

  private let look: String

  init(node: DrawnNode) {
    let facts = node.facts(withVotes: true)
    texts = [
      SVGLabel(escaped(node.label), .name, limit: 28),
      SVGLabel(facts.joined(separator: " · "), node.presence == .away ? .alarm : .small),
    ]
    look =
      if node.presence == .away {
        "card away"
      } else if node.isLocal {
        "card own"
      } else {
        "card"
      }
  }

  init(deviceOf drawing: Drawing) {
    let lines = drawing.deviceLines ?? []
    let isSilent = drawing.device?.isVoting == false
    texts = [
      SVGLabel(drawing.deviceTitle, .name),
      SVGLabel(lines.joined(separator: ": "), isSilent ? .alarm : .small, limit: 64),
    ]
    look = isSilent ? "card away" : "card"
  }

  /// Returns the elements of the card, centred vertically at `middle`.
  func elements(x: Double, middle: Double, width: Double) -> [String] {
    let top = middle - SVGLayout.cardHeight / 2
    let card =
      "<rect class=\"\(look)\" x=\"\(number(x))\" y=\"\(number(top))\" width=\"\(number(width))\" "
      + "height=\"\(number(SVGLayout.cardHeight))\" rx=\"9\"/>"
    let labels = texts.enumerated().map { line, text in
      text.element(x: x + 14, y: top + 20 + Double(line) * 17)
    }
    return [card] + labels
  }
}
