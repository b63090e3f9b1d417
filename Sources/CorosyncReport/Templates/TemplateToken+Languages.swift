/// The meaning of tags in the template languages; `code` is the text between the marks of a tag.
extension TemplateToken.Kind {
  /// The meaning of a statement of Jinja, Terraform or Mako; nil for one that is not known.
  static func ofStatement(_ code: ArraySlice<UInt8>) -> Self? {
    let word = code.firstWord
    switch word {
    case "for": return .open(.loop)
    case "if", "while", "block": return .open(.optional)
    case "elif", "elseif": return .branch(isLast: false)
    case "else": return .branch(isLast: true)
    case "with", "raw", "autoescape": return .open(.plain)
    case "macro", "call", "filter", "load_yaml", "load_json", "load_text", "profile":
      return .open(.captured)
    case "set":
      return code.prefix { $0 != UInt8(ascii: "|") }.includes("=") ? .silent : .open(.captured)
    case "extends": return .inherits
    case "include", "print": return .placeholder
    case "endload": return .close()
    default: return word.hasPrefix("end") ? .close(name: String(word.dropFirst(3))) : nil
    }
  }

  /// The meaning of a tag in double braces: an expression of Jinja, or any tag of Go or Mustache.
  static func ofBraces(_ code: ArraySlice<UInt8>) -> Self {
    if code.has("#each ") { return .open(.loop) }
    if code.has("#") || code.has("^") { return .open(.optional) }
    if code.has("/") || code.equals("end") { return .close() }
    let word = code.firstWord
    let rest = code.dropFirst(word.utf8.count)
    if word == "else" { return .branch(isLast: rest.isEmpty) }
    if code.has("$") {
      let behindName = code.dropFirst().drop(while: \.isOfWord).trimmed
      return behindName.has(":=") || behindName.has("=") ? .silent : .placeholder
    }
    // In Jinja most of these words can be variables.
    guard let next = rest.first, next.isSpace else { return .placeholder }
    let isFiltered = rest.trimmed.has("|")
    if isFiltered { return .placeholder }
    switch word {
    case "range": return .open(.loop)
    case "if", "with", "block": return .open(.optional)
    case "define": return .open(.captured)
    default: return .placeholder
    }
  }

  /// The meaning of a tag of ERB or EPP, which can open and close several blocks.
  static func ofEmbeddedCode(_ code: ArraySlice<UInt8>, isPuppet: Bool) -> [Self] {
    if code.has("=") {
      return [.placeholder] + RubyTemplateBlocks(code.dropFirst(), isPuppet: isPuppet).kinds
    }
    let kinds = RubyTemplateBlocks(code, isPuppet: isPuppet).kinds
    return kinds.isEmpty ? [.silent] : kinds
  }
}
