import CorosyncConf

/// The style sheet of a picture, with colors for a light page and for readers who prefer a dark
/// one.
///
/// Color is never the only difference: lines also differ in width and dashes, and signs in shape.
enum SVGStyle {
  /// The color of each link on a light and on a dark page; people with color blindness can tell
  /// them apart.
  private static let links: [(light: String, dark: String)] = [
    ("#0b62b0", "#6cb6ff"), ("#b35c00", "#ffa94d"), ("#00795c", "#4fd1ab"),
    ("#a3246d", "#ff8cc6"), ("#6a4bc4", "#b9a3ff"), ("#7a6200", "#e3c64a"),
    ("#9c2b1f", "#ff9a8c"), ("#3d5a6c", "#9cc3d8"),
  ]

  static let sheet = """
      text { font-family: \(sans); fill: #1f2530; }
      .mono { font-family: \(mono); font-size: 13px; }
      .title { font-size: 20px; font-weight: 700; }
      .name { font-size: 14px; font-weight: 600; }
      .head { font-size: 13px; font-weight: 700; }
      .small { font-size: 12px; fill: #566070; }
      .alarm { font-size: 12px; font-weight: 600; fill: #b3261e; }
      .page { fill: #ffffff; stroke: #d5dae1; }
      .card { fill: #f4f6f9; stroke: #aab3c0; stroke-width: 1.25; }
      .own { stroke: #1f2530; stroke-width: 2.25; }
      .away { stroke: #b3261e; stroke-dasharray: 5 4; }
      .wire { stroke: #aab3c0; stroke-width: 1.25; fill: none; }
      .votes { stroke: #566070; stroke-width: 1.5; stroke-dasharray: 1.5 4; fill: none; }
      .rail, .sign { fill: none; stroke-linecap: round; }
      .sign { stroke-width: 2.5; }
      .hollow { fill: #ffffff; }
      .down { stroke: #b3261e; }
    \(links.enumerated().map { colors(of: $0.offset, $0.element.light) }.joined(separator: "\n"))
      @media (prefers-color-scheme: dark) {
        text { fill: #e6eaf0; }
        .small { fill: #a3adbb; }
        .alarm { fill: #ff8a80; }
        .page { fill: #12161c; stroke: #323a46; }
        .card { fill: #1c222b; stroke: #5a6575; }
        .own { stroke: #e6eaf0; }
        .away { stroke: #ff8a80; }
        .wire { stroke: #5a6575; }
        .votes { stroke: #a3adbb; }
        .hollow { fill: #12161c; }
        .down { stroke: #ff8a80; }
    \(links.enumerated().map { "  " + colors(of: $0.offset, $0.element.dark) }.joined(separator: "\n"))
      }

    """

  private static let sans =
    "system-ui, -apple-system, 'Segoe UI', 'Liberation Sans', 'DejaVu Sans', sans-serif"
  private static let mono =
    "ui-monospace, 'SFMono-Regular', Menlo, Consolas, 'DejaVu Sans Mono', monospace"

  private static func colors(of link: Int, _ color: String) -> String {
    "  .link\(link) { stroke: \(color); } .full\(link) { fill: \(color); }"
  }

  /// Returns the CSS class for a link's lines; `fill` returns the class for shapes in its color.
  static func line(_ link: DrawnLink) -> String { "link\(Int(link.number.rawValue) % links.count)" }
  static func fill(_ link: DrawnLink) -> String { "full\(Int(link.number.rawValue) % links.count)" }

  /// Returns the line of a link from a point; `end` is the rest of the path.
  static func rail(_ link: DrawnLink, _ x: Double, _ y: Double, to end: String) -> String {
    "<path class=\"rail \(line(link))\" \(stroke(link)) d=\"M\(number(x)) \(number(y))\(end)\"/>"
  }

  /// Returns the width and dashes of a link's line, by its position in the order of failover.
  private static func stroke(_ link: DrawnLink) -> String {
    switch link.rank {
    case 1: "stroke-width=\"5\""
    case 2: "stroke-width=\"3\" stroke-dasharray=\"9 7\""
    default: "stroke-width=\"3\" stroke-dasharray=\"2 7\""
    }
  }
}

/// Text in a picture whose width is known well enough to leave room for it.
struct SVGLabel {
  enum TextClass: String { case title, name, head, small, alarm, mono }

  let text: String
  let look: TextClass

  /// The whole text if `text` was shortened; nil otherwise.
  private let full: String?

  init(_ text: String, _ look: TextClass, limit: Int? = nil) {
    let pieces = limit.map { LineWrapping.pieces(text, width: $0 - 1) } ?? []
    let isCut = pieces.count > 1 && displayWidth(text) > limit ?? 0
    self.text = isCut ? "\(pieces[0])…" : text
    full = isCut ? text : nil
    self.look = look
  }

  /// The estimated width, which is too large rather than too small.
  var width: Double { Double(displayWidth(text)) * advance }

  /// The width of a character, measured in common fonts.
  private var advance: Double {
    switch look {
    case .title: 12.6
    case .name: 8.8
    case .head: 8.2
    case .small, .alarm: 7.0
    case .mono: 7.9
    }
  }

  /// Returns the SVG element; `x` and `y` are the start of the text's baseline.
  func element(x: Double, y: Double) -> String {
    let tip = full.map { "<title>\(XMLText.escape($0))</title>" } ?? ""
    return "<text class=\"\(look.rawValue)\" x=\"\(number(x))\" y=\"\(number(y))\">"
      + "\(tip)\(XMLText.escape(text))</text>"
  }
}

/// Returns a number for an attribute, with one decimal at most.
func number(_ value: Double) -> String {
  let tenths = Int((value * 10).rounded())
  if tenths % 10 == 0 { return String(tenths / 10) }
  let sign = tenths < 0 ? "-" : ""
  return "\(sign)\(abs(tenths) / 10).\(abs(tenths) % 10)"
}

/// A node's place on a link: its sign and its address.
struct SVGLinkEndpoint {
  /// The address, and below it the state of the link; empty if the node is not on the link.
  let texts: [SVGLabel]

  private let state: LinkState

  init(_ station: DrawnNode.Station) {
    state = station.state
    let address = station.address.map { SVGLabel(escaped($0), .mono, limit: 46) }
    texts = [address, Self.remark(state)].compactMap(\.self)
  }

  private static func remark(_ state: LinkState) -> SVGLabel? {
    switch state {
    case .carrying: SVGLabel("carries traffic", .small)
    case .standby: SVGLabel("standby", .small)
    case .down: SVGLabel("NOT connected", .alarm)
    case .unknown: SVGLabel("unknown", .small)
    case .absent, .first, .next, .own: nil
    }
  }

  /// Returns the elements at a place on a rail.
  func elements(x: Double, y: Double, _ link: DrawnLink) -> [String] {
    guard state != .absent else { return [] }
    return Self.sign(state, x: x, y: y, link)
      + texts.enumerated().map {
        $1.element(x: x + SVGLayout.lead, y: y + ($0 == 0 ? -7 : 17))
      }
  }

  /// Returns the sign of a state: full, hollow, a square or a cross.
  static func sign(_ state: LinkState, x: Double, y: Double, _ link: DrawnLink) -> [String] {
    let line = SVGStyle.line(link)
    switch state {
    case .absent: return []
    case .first, .carrying: return [circle("sign \(line) \(SVGStyle.fill(link))", x, y)]
    case .next, .standby: return [circle("sign hollow \(line)", x, y)]
    case .own:
      return [
        "<rect class=\"sign \(line) \(SVGStyle.fill(link))\" x=\"\(number(x - 6))\" "
          + "y=\"\(number(y - 6))\" width=\"12\" height=\"12\" rx=\"2\"/>"
      ]
    case .down:
      let cross = "M\(number(x - 3.5)) \(number(y - 3.5))l7 7m0 -7l-7 7"
      return [
        circle("sign hollow down", x, y, radius: 8), "<path class=\"sign down\" d=\"\(cross)\"/>",
      ]
    case .unknown:
      return [circle("sign hollow \(line)", x, y, radius: 8)]
        + [SVGLabel("?", .small).element(x: x - 3, y: y + 4)]
    }
  }

  private static func circle(_ look: String, _ x: Double, _ y: Double, radius: Double = 6.5)
    -> String
  {
    "<circle class=\"\(look)\" cx=\"\(number(x))\" cy=\"\(number(y))\" r=\"\(number(radius))\"/>"
  }
}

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
    return [card] + texts.enumerated().map { $1.element(x: x + 14, y: top + 20 + Double($0) * 17) }
  }
}
