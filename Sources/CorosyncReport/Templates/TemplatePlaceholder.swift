/// A tag that writes a value, and what its code reveals about that value.
struct TemplatePlaceholder {
  let range: Range<Int>

  /// The code without blanks; empty for the placeholders of scripts.
  let expression: String

  /// See ``TemplateCode/inputs``.
  let inputs: Set<String>?

  /// See ``TemplateCode/literals``.
  let literals: [String]

  /// The expression as a sum, in case that its first term is a loop counter.
  private let term: String
  private let offset: Int

  init(at range: Range<Int>, _ code: TemplateCode = TemplateCode()) {
    self.range = range
    expression = code.lexemes.joined()
    inputs = code.inputs
    literals = code.literals
    var sum = code.lexemes[...]
    if sum.suffix(2) == ["|", "int"] || sum.suffix(2) == [".", "to_s"] { sum.removeLast(2) }
    let summand = Int32(sum.suffix(2).joined())
    term = sum.dropLast(summand == nil ? 0 : 2).joined()
    offset = Int(summand ?? 0)
  }

  /// Returns the value if the expression is a loop counter, plus or minus a number.
  func value(counters: [String: Int]) -> Int? { counters[term].map { $0 + offset } }
}
