import CorosyncConf

/// Splits a template into text and tags, in one pass.
///
/// The delimiters of the template languages differ, so the scanner knows all of them at once.
struct TemplateScanner {
  /// What the current line of the rendered file is so far.
  private enum LineState {
    /// Nothing but blanks.
    case indentation
    /// A comment of corosync, which begins with `#`.
    case comment
    /// A key, a section or a placeholder.
    case statement
  }

  private(set) var tokens: [TemplateToken] = []

  /// True if a tag affects more than a comment of the file.
  private(set) var hasEffectiveTag = false

  private let bytes: [UInt8]
  private let dialect: TemplateDialect

  private var position = 0
  private var line = LineState.indentation

  /// The start of the text before `position` that is in no token yet.
  private var textStart = 0

  /// The first place of each opening delimiter that is never closed.
  ///
  /// Later ones count as unclosed too, so that the rest of the file isn't searched for each.
  private var unclosedDelimiters: [String: Range<Int>] = [:]

  private var rest: ArraySlice<UInt8> { bytes[position...] }

  private var lastTag: TemplateToken? { tokens.last { $0.kind != .trimmedNewline } }

  /// Scans a template; `<name>` is a placeholder only if the path has a template's extension.
  init(_ bytes: [UInt8], path: String) throws(TemplateError) {
    self.bytes = bytes
    dialect = try TemplateDialect(of: bytes, path: path)
    while position < bytes.count {
      let foundTag = try readTag()
      if !foundTag { readByte() }
    }
    endText(at: bytes.count)
  }

  private mutating func readByte() {
    let byte = bytes[position]
    position += 1
    if byte == .lineFeed {
      line = .indentation
    } else if line == .indentation, !byte.isBlank {
      line = byte == .numberSign ? .comment : .statement
    }
  }

  // MARK: Reading tags

  /// Reads the tag at the position; returns false if there is none.
  private mutating func readTag() throws(TemplateError) -> Bool {
    // A quick test: no tag begins with a letter, a digit or a blank.
    guard !bytes[position].isAlphanumeric, !bytes[position].isBlank else { return false }
    if dialect.doublesBraces, readDoubledBrace() { return true }
    if let syntax = syntaxAtPosition() { return try readDelimitedTag(syntax) }
    if line == .comment { return false }
    return readScriptPlaceholder() || readMakoControlLine()
  }

  /// Returns the form of the tag whose opening delimiter is at the position; nil if there is none.
  private func syntaxAtPosition() -> TemplateTagSyntax? {
    if rest.has("{%") { return .jinjaStatement }
    if rest.has("{#") { return .jinjaComment }
    if rest.has("{{") {
      let isComment = ["{{/*", "{{- /*", "{{!"].contains(where: rest.has)
      return isComment ? .doubleBracesComment : .doubleBraces
    }
    if rest.has("<%") {
      let isSilent = dialect.embeddedLanguage == .mako || rest.has("<%#")
      return isSilent ? .silentEmbeddedCode : .embeddedCode
    }
    if rest.has("%{") { return .terraformDirective }

    // The remaining forms only write a value, which has no effect in a comment.
    if line == .comment { return nil }
    if rest.has("${") { return .dollarInterpolation }
    // At the start of a line, or before a tag of Jinja, the `#` begins a comment.
    if rest.has("#{"), line == .statement {
      let precedesJinjaTag = ["#{{", "#{%", "#{#"].contains(where: rest.has)
      return precedesJinjaTag ? nil : .rubyInterpolation
    }
    return nil
  }

  /// Reads `{{` or `}}` in a dialect where that stands for a single brace.
  ///
  /// The first brace stays in the text, and the second one becomes a tag that writes nothing.
  private mutating func readDoubledBrace() -> Bool {
    guard rest.has("{{") || rest.has("}}") else { return false }
    position += 1
    addTag([.silent], upTo: position + 1)
    return true
  }

  private mutating func readScriptPlaceholder() -> Bool {
    guard let length = dialect.scriptPlaceholders.length(at: rest) else { return false }
    addTag([.placeholder], upTo: position + length)
    return true
  }

  /// Reads a line such as `% for node in nodes:`, on which Mako has its conditions and loops.
  private mutating func readMakoControlLine() -> Bool {
    guard line == .indentation, rest.has("%"), !rest.has("%%") else { return false }
    let controlLine = rest.prefix { $0 != .lineFeed }
    let code = controlLine.dropFirst().trimmed
    guard let kind = TemplateToken.Kind.ofStatement(code) else { return false }
    addTag([kind], upTo: controlLine.endIndex, code: code)
    return true
  }

  /// Reads the tag that opens at the position; returns false if the delimiter is only text.
  private mutating func readDelimitedTag(_ syntax: TemplateTagSyntax) throws(TemplateError) -> Bool
  {
    guard let content = try contentOfTag(syntax) else { return false }
    let tag = position..<content.endIndex + syntax.closing.utf8.count
    let code = content.trimming { $0.isSpace || "-+~".utf8.contains($0) }
    let kinds = syntax.meaning(of: code, in: dialect)

    // `{%-` removes the white space before the tag. Before a placeholder it is kept anyway, since
    // the value may begin with a newline of its own.
    let startsWithMinus = content.has("-")
    if syntax.hasWhitespaceControl, startsWithMinus, kinds != [.placeholder] {
      trimWhitespace(before: tag)
    }
    let hasCommentSign = syntax == .jinjaComment || content.has("#")
    if hasCommentSign, kinds == [.silent] {
      // The words of a comment are not passed on as code.
      addTag(kinds, upTo: tag.upperBound)
    } else {
      // The sign in `<%= name %>` is no part of the expression.
      addTag(kinds, upTo: tag.upperBound, code: code.has("=") ? code.dropFirst() : code)
    }
    skip(whitespaceTrimmed(after: syntax, content: content), trimmedBy: tag)

    if syntax == .jinjaStatement, lastTag?.name == "raw" { skipToEndOfRawBlock() }
    return true
  }

  /// Returns the bytes between the delimiters of the tag at the position.
  ///
  /// If the tag is never closed, returns nil where its delimiter can be text, and throws elsewhere.
  private mutating func contentOfTag(
    _ syntax: TemplateTagSyntax
  ) throws(TemplateError) -> ArraySlice<UInt8>? {
    let opening = position..<position + syntax.opening.utf8.count
    if unclosedDelimiters[syntax.opening] == nil {
      if let content = syntax.content(atStartOf: bytes[opening.upperBound...]) { return content }
      unclosedDelimiters[syntax.opening] = opening
    }
    // In a comment of corosync, the delimiter may be plain text. And `{#` may be the brace of a
    // section with such a comment behind it.
    if line == .comment || syntax == .jinjaComment { return nil }
    throw TemplateError(
      range: unclosedDelimiters[syntax.opening, default: opening],
      message: "\"\(syntax.opening)\" is never closed; add \"\(syntax.closing)\"")
  }

  /// Moves on to `{% endraw %}`, so that everything before it is text.
  private mutating func skipToEndOfRawBlock() {
    let keyword = rest.firstRange(of: "endraw".utf8)?.lowerBound ?? bytes.count
    position = bytes[position..<keyword].lastIndex(of: .openBrace) ?? keyword
  }

  // MARK: White space control

  /// Ends the text before a tag such as `{%-`, and leaves out the white space at its end.
  private mutating func trimWhitespace(before tag: Range<Int>) {
    var textEnd = tag.lowerBound
    while textEnd > textStart, bytes[textEnd - 1].isSpace { textEnd -= 1 }
    endText(at: textEnd)
    drop(bytes[textEnd..<tag.lowerBound], trimmedBy: tag)
  }

  /// Returns the white space at the position that the tag before it removes.
  private func whitespaceTrimmed(
    after syntax: TemplateTagSyntax, content: ArraySlice<UInt8>
  ) -> ArraySlice<UInt8> {
    let endsWithMinus = content.last == UInt8(ascii: "-")
    let endsWithPlus = content.last == UInt8(ascii: "+")
    if syntax.hasWhitespaceControl, endsWithMinus { return rest.prefix(while: \.isSpace) }
    let trimsNewline =
      switch syntax {
      case .embeddedCode, .silentEmbeddedCode: endsWithMinus
      case .jinjaStatement, .jinjaComment: dialect.trimsBlocks && !endsWithPlus
      default: false
      }
    guard trimsNewline, let newline = ["\n", "\r\n"].first(where: rest.has) else { return [] }
    return rest.prefix(newline.utf8.count)
  }

  private mutating func skip(_ whitespace: ArraySlice<UInt8>, trimmedBy tag: Range<Int>) {
    for _ in whitespace { readByte() }
    drop(whitespace, trimmedBy: tag)
  }

  /// Keeps the white space just before the position out of the text, and records a lost newline.
  private mutating func drop(_ whitespace: ArraySlice<UInt8>, trimmedBy tag: Range<Int>) {
    textStart = position
    if whitespace.contains(.lineFeed) {
      tokens.append(TemplateToken(kind: .trimmedNewline, range: tag))
    }
  }

  // MARK: Making tokens

  /// Adds a token for each effect of the tag at the position, and moves behind the tag.
  private mutating func addTag(
    _ kinds: [TemplateToken.Kind], upTo end: Int, code: ArraySlice<UInt8> = []
  ) {
    endText(at: position)
    let tag = position..<end
    let name = code.firstWord
    // Only one of the tokens gets the code, and a loop needs it for its variables.
    let indexWithCode = kinds.lastIndex(of: .open(.loop)) ?? 0
    for (index, kind) in kinds.enumerated() {
      let ownCode = TemplateCode(index == indexWithCode ? code : [])
      tokens.append(TemplateToken(kind: kind, range: tag, name: name, code: ownCode))
    }
    if !affectsOnlyComment(kinds, at: tag) { hasEffectiveTag = true }
    if line == .indentation, kinds.contains(.placeholder) { line = .statement }
    position = end
    textStart = end
  }

  private func affectsOnlyComment(_ kinds: [TemplateToken.Kind], at tag: Range<Int>) -> Bool {
    let isPartOfBlock = kinds.contains { $0 != .placeholder && $0 != .silent }
    return line == .comment && !isPartOfBlock && !bytes[tag].contains(.lineFeed)
  }

  private mutating func endText(at end: Int) {
    if end > textStart { tokens.append(TemplateToken(kind: .text, range: textStart..<end)) }
  }
}
