import CorosyncConf

func section(_ id: String, _ title: String, _ content: HTML, look: String = "") -> HTML {
  """
  <section aria-labelledby="\(id)" class="\(look)">
  <h2 id="\(id)">\(title)</h2>
  \(content)
  </section>
  """
}

/// Returns a space and the text in a `<small>` element; empty if the text is empty.
func remark(_ text: String) -> HTML { text.isEmpty ? "" : " <small>\(text)</small>" }

/// A piece of a page: literals are markup, and every text that is interpolated is escaped.
struct HTML: ExpressibleByStringInterpolation {
  let markup: String

  /// Creates a piece from markup, without escaping it.
  init(markup: String) { self.markup = markup }

  init(stringLiteral markup: String) { self.markup = markup }

  init(stringInterpolation pieces: Interpolation) { markup = pieces.markup }

  struct Interpolation: StringInterpolationProtocol {
    fileprivate var markup = ""

    init(literalCapacity: Int, interpolationCount: Int) {
      markup.reserveCapacity(2 * literalCapacity)
    }

    mutating func appendLiteral(_ literal: String) { markup += literal }

    /// Appends text and escapes it; escapes for terminals stay as they are.
    mutating func appendInterpolation(_ text: String) {
      markup += XMLText.escape(printable(text, asOneLine: true))
    }

    mutating func appendInterpolation(_ number: Int) { markup += String(number) }

    mutating func appendInterpolation(_ html: HTML) { markup += html.markup }

    /// Appends pieces, each on a line of its own.
    mutating func appendInterpolation(_ pieces: [HTML]) {
      markup += pieces.map(\.markup).joined(separator: "\n")
    }
  }
}
