/// A `{% set name = value %}` in the body of a loop, which Jinja forgets after each iteration.
struct JinjaLoopAssignment {
  let tag: Range<Int>
  let variable: String

  /// The variables that determine the value.
  let inputs: Set<String>

  /// True if the new value builds on the old one, as if that lasted from one iteration to the next.
  var isCounter: Bool { inputs.contains(variable) }

  /// Reads a tag; nil for other tags, such as an assignment to an attribute of a `namespace()`.
  init?(_ token: TemplateToken) {
    let lexemes = token.code.lexemes
    guard token.kind == .silent, lexemes.count > 3 else { return nil }
    let setsPlainVariable = lexemes[0] == "set" && lexemes[2] == "="
    guard setsPlainVariable else { return nil }
    let value = TemplateCode(lexemes: Array(lexemes[3...]))
    guard let inputs = value.inputs else { return nil }
    tag = token.range
    variable = lexemes[1]
    self.inputs = inputs
  }
}
