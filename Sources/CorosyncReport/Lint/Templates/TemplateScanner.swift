import CorosyncConf

/// Splits a template into text and tags, in one pass.
///
/// The marks of the template languages differ, so the scanner knows all of them at once.
struct TemplateScanner {
  private(set) var tokens: [TemplateToken] = []

  /// True if a tag affects more than a comment of the file.
  private(set) var hasEffectiveTag = false

  private let bytes: [UInt8]
  private let bare: ScriptPlaceholderMatcher
  private let isMako: Bool
  private let isPuppet: Bool
  private let trimsBlocks: Bool

  /// True if `{{` and `}}` stand for braces, as in the format strings of Python.
  private let doublesBraces: Bool

  private var position = 0
  private var textStart = 0
  private var isAtLineStart = true
  private var isInComment = false

  /// The first mark of each kind that is never closed; later ones are not followed again.
  private var unclosed: [String: Range<Int>] = [:]

  /// Scans a template; `<name>` is a placeholder only if the path has a template's extension.
  init(_ bytes: [UInt8], path: String) throws(TemplateError) {
    self.bytes = bytes
    trimsBlocks = JinjaWhitespace.trimsBlocks(in: bytes, path: path)
    let takesAngles = TemplateCheck.withoutExtension(path) != nil
    let lines = bytes.split(separator: .lineFeed).map(\.trimmed)
    doublesBraces = lines.contains { $0.has("totem {{") } && lines.contains { $0.equals("}}") }
    let hasBraceTags = !doublesBraces && (bytes[...].includes("{{") || bytes[...].includes("{%"))
    bare = ScriptPlaceholderMatcher(takesAngles: takesAngles, takesBraces: !hasBraceTags)
    let hasRubyEnd = lines.contains { line in
      ["<% end", "<%- end", "<%end", "<%-end", "; end "].contains { line.includes($0) }
        || line.has("end -%>") || line.has("end %>")
    }
    isMako = !hasRubyEnd && bytes[...].includes("${") && !bytes[...].includes("<%=")
    isPuppet =
      !hasRubyEnd && ["<%= $", "<%=$", "if $", "if !$"].contains { bytes[...].includes($0) }
    if let first = lines.first, first.has("#jinja2:"), first.includes("_string") {
      throw TemplateError(
        range: first.indices,
        message:
          "the template uses custom tag delimiters; lint the rendered file"
      )
    }
    while position < bytes.count { if try !readTag() { readByte() } }
    endText(at: bytes.count)
  }

  private var rest: ArraySlice<UInt8> { bytes[position...] }

  private mutating func readByte() {
    let byte = bytes[position]
    position += 1
    if byte == .lineFeed {
      isAtLineStart = true
      isInComment = false
    } else if isAtLineStart, !byte.isBlank {
      isAtLineStart = false
      isInComment = byte == .numberSign
    }
  }

  /// Reads the tag at the position; returns false if there is none.
  private mutating func readTag() throws(TemplateError) -> Bool {
    guard !bytes[position].isAlphanumeric, !bytes[position].isBlank else { return false }
    if doublesBraces, rest.has("{{") || rest.has("}}") {
      position += 1
      add([.silent], upTo: position + 1)
      return true
    }
    if rest.has("{%") { return try readStatement() }
    if rest.has("{#") { return try read("{#", "#}", isCode: false) { _ in [.silent] } }
    if rest.has("{{") {
      let isComment = ["{{/*", "{{- /*", "{{!"].contains { rest.has($0) }
      return try read("{{", "}}", isCode: !isComment) { [isComment ? .silent : .ofBraces($0)] }
    }
    if rest.has("<%") {
      if isMako || rest.has("<%#") { return try read("<%", "%>", isCode: false) { _ in [.silent] } }
      return try read("<%", "%>", isCode: false) { [isPuppet] in
        TemplateToken.Kind.ofEmbeddedCode($0, isPuppet: isPuppet)
      }
    }
    if rest.has("%{") { return try read("%{", "}") { [.ofStatement($0) ?? .placeholder] } }
    return isInComment ? false : try readTagOutsideOfComments()
  }

  private mutating func readTagOutsideOfComments() throws(TemplateError) -> Bool {
    if rest.has("${") { return try read("${", "}") { _ in [.placeholder] } }
    if rest.has("#{"), !isAtLineStart, !["#{{", "#{%", "#{#"].contains(where: rest.has) {
      return try read("#{", "}") { _ in [.placeholder] }
    }
    if let length = bare.length(at: rest) {
      add([.placeholder], upTo: position + length)
      return true
    }
    // Mako has its conditions and loops on lines that begin with a percent sign.
    guard isAtLineStart, rest.has("%"), !rest.has("%%") else { return false }
    let line = rest.prefix { $0 != .lineFeed }
    let code = line.dropFirst().trimmed
    guard let kind = TemplateToken.Kind.ofStatement(code) else { return false }
    add([kind], upTo: line.endIndex, code: code)
    return true
  }

  /// Reads a statement of Jinja.
  private mutating func readStatement() throws(TemplateError) -> Bool {
    guard try read("{%", "%}", { [.ofStatement($0) ?? .silent] }) else { return false }
    guard tokens.last(where: { $0.kind != .trimmedNewline })?.name == "raw" else { return true }
    let end = rest.firstRange(of: "endraw".utf8)?.lowerBound ?? bytes.count
    position = bytes[position..<end].lastIndex(of: .openBrace) ?? end
    return true
  }

  /// Reads a tag between two marks; strings and braces in it are skipped if `isCode` is true.
  private mutating func read(
    _ open: String, _ close: String, isCode: Bool = true,
    _ kinds: (ArraySlice<UInt8>) -> [TemplateToken.Kind]
  ) throws(TemplateError) -> Bool {
    let start = position + 2
    guard unclosed[open] == nil, let end = place(of: close, from: start, isCode: isCode) else {
      let mark = unclosed[open] ?? position..<start
      unclosed[open] = mark
      // A comment can have the marks of another language, and `{#` can be a brace and a comment.
      if isInComment || open == "{#" { return false }
      throw TemplateError(range: mark, message: "\"\(open)\" is never closed; add \"\(close)\"")
    }
    let content = bytes[start..<end]
    let code = content.trimming { $0.isSpace || "-+~".utf8.contains($0) }
    let found = kinds(code)
    let tag = position..<end + close.utf8.count
    let isComment = found == [.silent] && (open == "{#" || content.has("#"))
    // A placeholder may begin with a newline of its own, so the one before it is kept.
    let trimsBefore = open.hasPrefix("{") && content.has("-") && found != [.placeholder]
    let expression = code.dropFirst(code.has("=") ? 1 : 0)
    add(found, upTo: tag.upperBound, code: isComment ? [] : expression, trimsBefore: trimsBefore)
    skip(trimmedText(afterTag: open, lastByte: content.suffix(1)), trimmedBy: tag)
    return true
  }

  /// Returns the white space at the position that the tag before it removes.
  private func trimmedText(afterTag open: String, lastByte: ArraySlice<UInt8>) -> ArraySlice<UInt8>
  {
    if open.hasPrefix("{"), lastByte.has("-") { return rest.prefix(while: \.isSpace) }
    let trimsNewline =
      switch open {
      case "<%": lastByte.has("-")
      case "{%", "{#": trimsBlocks && !lastByte.has("+")
      default: false
      }
    guard trimsNewline, let newline = ["\n", "\r\n"].first(where: rest.has) else { return [] }
    return rest.prefix(newline.utf8.count)
  }

  private mutating func skip(_ space: ArraySlice<UInt8>, trimmedBy tag: Range<Int>) {
    for _ in space { readByte() }
    textStart = position
    if space.contains(.lineFeed) { tokens.append(TemplateToken(kind: .trimmedNewline, range: tag)) }
  }

  private func place(of close: String, from start: Int, isCode: Bool) -> Int? {
    var index = start
    var depth = 0
    while index < bytes.count {
      if depth == 0, bytes[index...].has(close) { return index }
      // The end of a later tag is not the end of this one.
      if close == "%>", bytes[start] != .numberSign, bytes[index...].has("<%"),
        !bytes[index...].has("<%%")
      {
        return nil
      }
      if isCode {
        if bytes[index].isQuote {
          index = bytes[index...].endOfString - 1
        } else if bytes[index] == .openBrace {
          depth += 1
        } else if bytes[index] == .closeBrace {
          depth -= 1
        }
        if depth < 0 { return nil }
      }
      index += 1
    }
    return nil
  }

  private mutating func add(
    _ kinds: [TemplateToken.Kind], upTo end: Int, code: ArraySlice<UInt8> = [],
    trimsBefore: Bool = false
  ) {
    let range = position..<end
    let lastVisible = trimsBefore ? bytes[textStart..<position].lastIndex { !$0.isSpace } : nil
    let textEnd = trimsBefore ? lastVisible.map { $0 + 1 } ?? textStart : position
    endText(at: textEnd)
    if bytes[textEnd..<position].contains(.lineFeed) {
      tokens.append(TemplateToken(kind: .trimmedNewline, range: range))
    }
    let name = code.firstWord
    let owner = kinds.lastIndex(of: .open(.loop)) ?? 0
    for (index, kind) in kinds.enumerated() {
      let ownCode = TemplateCode(index == owner ? code : [])
      tokens.append(TemplateToken(kind: kind, range: range, name: name, code: ownCode))
    }
    let hasBlock = kinds.contains { $0 != .placeholder && $0 != .silent }
    if !isInComment || hasBlock || bytes[range].contains(.lineFeed) { hasEffectiveTag = true }
    if kinds.contains(.placeholder) { isAtLineStart = false }
    position = end
    textStart = position
  }

  private mutating func endText(at end: Int) {
    if end > textStart { tokens.append(TemplateToken(kind: .text, range: textStart..<end)) }
  }
}
