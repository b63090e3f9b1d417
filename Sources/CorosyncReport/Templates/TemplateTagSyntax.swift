import CorosyncConf

/// A form of tag that has an opening and a closing delimiter, in any of the template languages.
enum TemplateTagSyntax {
  case jinjaStatement
  case jinjaComment
  /// An expression of Jinja, or any tag of Go or Mustache except a comment.
  case doubleBraces
  /// A comment of Go or Mustache.
  case doubleBracesComment
  /// Code of ERB or EPP.
  case embeddedCode
  /// A comment of ERB or EPP, or a block of Python in Mako; neither writes anything.
  case silentEmbeddedCode
  case terraformDirective
  /// A value in Terraform, Mako or a shell script.
  case dollarInterpolation
  /// A value in a string of Ruby.
  case rubyInterpolation

  var opening: String {
    switch self {
    case .jinjaStatement: "{%"
    case .jinjaComment: "{#"
    case .doubleBraces, .doubleBracesComment: "{{"
    case .embeddedCode, .silentEmbeddedCode: "<%"
    case .terraformDirective: "%{"
    case .dollarInterpolation: "${"
    case .rubyInterpolation: "#{"
    }
  }

  var closing: String {
    switch self {
    case .jinjaStatement: "%}"
    case .jinjaComment: "#}"
    case .doubleBraces, .doubleBracesComment: "}}"
    case .embeddedCode, .silentEmbeddedCode: "%>"
    case .terraformDirective, .dollarInterpolation, .rubyInterpolation: "}"
    }
  }

  /// True if a `-` next to a delimiter removes all white space on that side of the tag.
  var hasWhitespaceControl: Bool {
    switch self {
    case .jinjaStatement, .jinjaComment, .doubleBraces, .doubleBracesComment: true
    default: false
    }
  }

  /// Returns what a tag does; `code` is its content without the signs for white space control.
  func meaning(of code: ArraySlice<UInt8>, in dialect: TemplateDialect) -> [TemplateToken.Kind] {
    switch self {
    case .jinjaStatement: [.ofStatement(code) ?? .silent]
    case .terraformDirective: [.ofStatement(code) ?? .placeholder]
    case .doubleBraces: [.ofBraces(code)]
    case .embeddedCode:
      TemplateToken.Kind.ofEmbeddedCode(code, isPuppet: dialect.embeddedLanguage == .puppet)
    case .dollarInterpolation, .rubyInterpolation: [.placeholder]
    case .jinjaComment, .doubleBracesComment, .silentEmbeddedCode: [.silent]
    }
  }

  /// Returns the bytes before the closing delimiter; nil if the tag is never closed.
  ///
  /// `text` is everything after the opening delimiter.
  func content(atStartOf text: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    let end =
      switch self {
      case .jinjaComment, .doubleBracesComment: endOfComment(in: text)
      case .embeddedCode, .silentEmbeddedCode: endOfEmbeddedCode(in: text)
      default: endOfExpression(in: text)
      }
    return end.map { text[..<$0] }
  }

  private func endOfComment(in text: ArraySlice<UInt8>) -> Int? {
    text.indices.first { text[$0...].has(closing) }
  }

  private func endOfEmbeddedCode(in text: ArraySlice<UInt8>) -> Int? {
    let isComment = text.first == .numberSign
    for index in text.indices {
      let rest = text[index...]
      if rest.has(closing) { return index }
      // If another tag opens first, the next `%>` belongs to that tag. `<%%` is a literal `<%`.
      let opensNextTag = rest.has("<%") && !rest.has("<%%")
      if opensNextTag, !isComment { return nil }
    }
    return nil
  }

  /// Finds the first closing delimiter outside of the expression's strings and braces.
  private func endOfExpression(in text: ArraySlice<UInt8>) -> Int? {
    var rest = text
    var openBraces = 0
    while let byte = rest.first {
      if openBraces == 0, rest.has(closing) { return rest.startIndex }
      if byte == .openBrace { openBraces += 1 }
      if byte == .closeBrace { openBraces -= 1 }
      if openBraces < 0 { return nil }
      rest = byte.isQuote ? rest[rest.endOfString...] : rest.dropFirst()
    }
    return nil
  }
}
