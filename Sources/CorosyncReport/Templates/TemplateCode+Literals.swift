/// The literals that an expression can write as its whole value.
extension TemplateCode {
  /// The fallback of `a | default(1)` or `a || 1`, or the alternatives of `1 if a else 2`.
  var literals: [String] {
    let filter = lexemes.dropLast().last == "|" ? lexemes.last : nil
    let isConverted = ["int", "string", "lower"].contains(filter)
    let found = Self.results(of: lexemes.dropLast(isConverted ? 2 : 0)).compactMap(Self.text)
    switch filter {
    case "int": return found.filter { Int($0) != nil }
    case "lower": return found.map { $0.lowercased() }
    default: return found
    }
  }

  /// Returns the operands that can become the value of the expression.
  private static func results(of expression: ArraySlice<String>) -> [ArraySlice<String>] {
    let outer = outermostIndices(of: expression)
    func last(_ lexeme: String) -> Int? { outer.last { expression[$0] == lexeme } }
    if let condition = last("if"), let other = last("else") {
      return [expression[..<condition], expression[(other + 1)...]]
    }
    if let condition = last("?"), let other = last(":"), condition < other {
      return [expression[(condition + 1)..<other], expression[(other + 1)...]]
    }
    let beforeLast = expression.dropLast().suffix(2)
    if beforeLast.last == "or" || beforeLast == ["|", "|"] || beforeLast == ["|", "default"] {
      return [expression.suffix(1)]
    }
    // After an operator, as in `100 * a | default(1)`, the call is only a part of the value.
    let isChain = outer.allSatisfy {
      isName(expression[$0]) || ["|", ".", "(", "[", "$"].contains(expression[$0])
    }
    guard isChain, last("if") == nil, expression.last == ")", let open = last("(") else {
      return [expression]
    }
    return results(ofCall: expression[..<open], expression[(open + 1)...].dropLast())
  }

  private static func results(
    ofCall callee: ArraySlice<String>, _ list: ArraySlice<String>
  ) -> [ArraySlice<String>] {
    let comma = outermostIndices(of: list).first { list[$0] == "," } ?? list.endIndex
    let first = list[..<comma]
    let second = list[comma...].dropFirst()
    switch callee.last {
    case "default", "d":
      // Jinja writes booleans as Python does.
      if first == ["true"] || first == ["True"] { return [["'True'"]] }
      if first == ["false"] || first == ["False"] { return [["'False'"]] }
      return first == ["loop", ".", "index0"] ? [["0"]] : [first]
    case "ternary": return [first, second]
    case "get", "fetch", "pick": return [second]
    default: return callee.suffix(2) == ["'pillar.get'", "]"] ? [second] : []
    }
  }

  /// The indices of the lexemes outside of all brackets, and of the outermost opening brackets.
  private static func outermostIndices(of lexemes: ArraySlice<String>) -> [Int] {
    var depth = 0
    var found: [Int] = []
    for index in lexemes.indices {
      if depth == 0 { found.append(index) }
      if ["(", "[", "{"].contains(lexemes[index]) { depth += 1 }
      if [")", "]", "}"].contains(lexemes[index]) { depth -= 1 }
    }
    return found
  }

  /// The text of a number, or of a string without escapes and interpolation; nil for anything else.
  private static func text(of operand: ArraySlice<String>) -> String? {
    if let number = Int(operand.joined()) { return "\(number)" }
    guard operand.count == 1, let string = operand.first?.utf8 else { return nil }
    let isQuoted = string.first?.isQuote == true
    let hasContent = string.count > 2
    guard isQuoted, hasContent, !string.contains(where: "\\{}$\n".utf8.contains) else { return nil }
    return String(decoding: string.dropFirst().dropLast(), as: UTF8.self)
  }
}
