import CorosyncConf

/// How the ambiguous delimiters of a template are read, guessed from its path and its whole text.
struct TemplateDialect {
  /// The languages that write their code between `<%` and `%>`.
  enum EmbeddedLanguage {
    /// ERB.
    case ruby
    /// EPP.
    case puppet
    case mako
  }

  let embeddedLanguage: EmbeddedLanguage

  /// True if Jinja removes the newline after each statement and comment.
  let trimsBlocks: Bool

  /// True if `{{` and `}}` stand for braces, as in the format strings of Python.
  let doublesBraces: Bool

  let scriptPlaceholders: ScriptPlaceholderMatcher

  /// Guesses the dialect; throws if the template's header defines delimiters of its own.
  init(of bytes: [UInt8], path: String) throws(TemplateError) {
    let text = bytes[...]
    let lines = bytes.split(separator: .lineFeed).map(\.trimmed)
    // The options are `block_start_string`, `variable_end_string` and so on.
    if let header = lines.first, header.has("#jinja2:"), header.includes("_string") {
      throw TemplateError(
        range: header.indices,
        message: "the template uses custom tag delimiters; lint the rendered file")
    }
    embeddedLanguage = Self.embeddedLanguage(of: text, lines: lines)
    trimsBlocks = JinjaWhitespace.trimsBlocks(in: bytes, path: path)
    doublesBraces = lines.contains { $0.has("totem {{") } && lines.contains { $0.equals("}}") }

    let hasTemplateExtension = TemplateCheck.withoutExtension(path) != nil
    let hasTagsInBraces = !doublesBraces && ["{{", "{%"].contains(where: text.includes)
    scriptPlaceholders = ScriptPlaceholderMatcher(
      takesAngles: hasTemplateExtension, takesBraces: !hasTagsInBraces)
  }

  private static func embeddedLanguage(
    of text: ArraySlice<UInt8>, lines: [ArraySlice<UInt8>]
  ) -> EmbeddedLanguage {
    if lines.contains(where: endsRubyBlock) { return .ruby }
    // Mako writes values with `${...}`, and has no `<%=`.
    if text.includes("${"), !text.includes("<%=") { return .mako }
    let hasPuppetVariable = ["<%= $", "<%=$", "if $", "if !$"].contains(where: text.includes)
    return hasPuppetVariable ? .puppet : .ruby
  }

  private static func endsRubyBlock(_ line: ArraySlice<UInt8>) -> Bool {
    let endTags = ["<% end", "<%- end", "<%end", "<%-end", "; end "]
    if endTags.contains(where: line.includes) { return true }
    // The last line of a tag that spans several lines.
    return line.has("end -%>") || line.has("end %>")
  }
}
