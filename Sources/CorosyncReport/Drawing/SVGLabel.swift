import CorosyncConf

/// Text in a picture whose width is known well enough to leave room for it.
struct SVGLabel {
  enum TextClass: String { case title, name, head, small, alarm, mono }

  let text: String
  let look: TextClass

  /// The whole text if `text` was shortened; nil otherwise.
  private let full: String?

  init(_ text: String, _ look: TextClass, limit: Int? = nil) {
    self.look = look
    if let limit, let start = Self.start(of: text, fitting: limit) {
      self.text = "\(start)…"
      full = text
    } else {
      self.text = text
      full = nil
    }
  }

  /// Returns as much of a text as leaves room for an ellipsis; nil if the whole text fits.
  private static func start(of text: String, fitting limit: Int) -> String? {
    let pieces = LineWrapping.pieces(text, width: limit - 1)
    return pieces.count > 1 && displayWidth(text) > limit ? pieces[0] : nil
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
