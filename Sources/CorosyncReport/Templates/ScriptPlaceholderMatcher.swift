import CorosyncConf

/// The placeholders that scripts replace, without a template language: `$NAME`, `@NAME@` and others.
struct ScriptPlaceholderMatcher {
  /// The most bytes that are searched for the end of a placeholder.
  private static let lengthLimit = 100

  /// True if `<name>` is a placeholder.
  let takesAngles: Bool

  /// True if `{name}` is a placeholder.
  let takesBraces: Bool

  /// Returns the length of the placeholder with which a text begins; nil if there is none.
  func length(at text: ArraySlice<UInt8>) -> Int? {
    let line = text.prefix(Self.lengthLimit).prefix { $0 != .lineFeed }
    return end(of: line).map { $0 - text.startIndex }
  }

  private func end(of text: ArraySlice<UInt8>) -> Int? {
    let rest = text.dropFirst()
    func behind(_ sign: Unicode.Scalar) -> Int? {
      rest.firstIndex(of: UInt8(ascii: sign)).map { $0 + 1 }
    }
    switch text.first.map(Unicode.Scalar.init) {
    case "$" where rest.has("("): return behind(")")
    case "$":
      let name = rest.prefix(while: \.isOfWord)
      return name.isEmpty ? nil : name.endIndex
    case "`": return behind("`")
    case "@": return endBetweenSigns(text)
    case "%" where rest.has("("): return behind(")").map { min($0 + 1, text.endIndex) }
    case "%":
      if let end = endBetweenSigns(text) { return end }
      let isPrintfConversion = ["s", "d"].contains(rest.firstWord)
      return isPrintfConversion ? rest.startIndex + 1 : nil
    case "_" where rest.has("_"):
      let name = text.prefix(while: \.isOfWord)
      return name.count > 4 && name.suffix(2).has("__") ? name.endIndex : nil
    case "<" where takesAngles: return text.lastIndex(of: UInt8(ascii: ">")).map { $0 + 1 }
    case "{" where takesBraces:
      let name = rest.prefix { $0.isOfWord || ".-[]".utf8.contains($0) }
      return text[name.endIndex...].has("}") ? name.endIndex + 1 : nil
    default: return nil
    }
  }

  /// The end of a name with the same sign before and behind it, once or several times.
  private func endBetweenSigns(_ text: ArraySlice<UInt8>) -> Int? {
    let signs = text.prefix { $0 == text.first }
    let name = text[signs.endIndex...].prefix { $0.isOfWord || ".-".utf8.contains($0) }
    guard !name.isEmpty && text[name.endIndex...].starts(with: signs) else { return nil }
    return name.endIndex + signs.count
  }
}
