import CorosyncConf

/// The code inside a tag, split into lexemes; it is never evaluated.
struct TemplateCode {
  /// Words, strings with their quotes, line feeds and single punctuation characters.
  let lexemes: [String]

  init(lexemes: [String]) { self.lexemes = lexemes }

  init(_ code: ArraySlice<UInt8> = []) {
    var lexemes: [String] = []
    var rest = code.trimmed
    while let first = rest.first {
      let end =
        if first.isQuote {
          rest.endOfString
        } else if first.isOfWord || first == UInt8(ascii: "@") {
          rest.dropFirst().prefix(while: \.isOfWord).endIndex
        } else {
          rest.startIndex + 1
        }
      lexemes.append(String(decoding: rest[..<end], as: UTF8.self))
      rest = rest[end...].drop { $0.isBlank || $0 == .carriageReturn }
    }
    self.lexemes = lexemes
  }

  /// Methods and filters that modify their receiver, or whose result differs from call to call.
  private static let impureWords: Set<String> = [
    "add", "append", "clear", "concat", "delete", "delete_at", "extend", "include", "insert",
    "next", "pop", "push", "rand", "random", "remove", "replace", "reverse", "sample", "setdefault",
    "shift", "shuffle", "store", "unshift", "update", "SecureRandom", "`",
  ]

  /// The variables that determine the value; nil if anything else may affect it.
  var inputs: Set<String>? {
    // In Go a leading dot is the current element.
    let readsCurrentElement = lexemes.first == "."
    if readsCurrentElement || hasInterpolation || callsFunction { return nil }
    if hasSideEffect || !assignedVariables.isEmpty { return nil }
    // The length of a Jinja loop is the same in all of its iterations.
    if lexemes == ["loop", ".", "length"] { return [] }
    return lexemes.isEmpty ? nil : Self.variables(in: lexemes[...])
  }

  /// The variables that the code may modify; if in doubt, a variable is included.
  var assignedVariables: Set<String> {
    if hasSideEffect { return Self.variables(in: lexemes[...]) }
    if let lastEqualsSign = lexemes.indices.last(where: isAssignment) {
      return Self.variables(in: lexemes[..<lastEqualsSign])
    }
    let isDefinition = ["set", "def", "macro", "do", "import", "from"].contains(lexemes.first)
    return isDefinition ? Self.variables(in: lexemes[...]) : []
  }

  /// True if the code may skip the rest of a loop's body.
  var skipsIteration: Bool { lexemes.contains { ["next", "continue", "break"].contains($0) } }

  /// Returns the variable names among some lexemes, without attributes and methods.
  static func variables(in lexemes: ArraySlice<String>) -> Set<String> {
    var variables: Set<String> = []
    for index in lexemes.indices where isName(lexemes[index]) {
      let before = lexemes[..<index].suffix(2)
      // A name behind a dot is an attribute or method, but two dots make a range, as in `1..n`.
      let isMember = before.last == "." && before != [".", "."]
      if !isMember { variables.insert(lexemes[index]) }
    }
    return variables
  }

  static func isName(_ lexeme: String) -> Bool {
    lexeme.first.map { $0.isLetter || $0 == "_" || $0 == "@" } ?? false
  }

  /// True if a string has code in it, as in Ruby's `"#{name}"` or Puppet's `"$name"`.
  private var hasInterpolation: Bool {
    lexemes.contains { lexeme in
      if lexeme.contains("#{") { return true }
      return lexeme.hasPrefix("\"") && lexeme.contains("$")
    }
  }

  private var hasSideEffect: Bool {
    if lexemes.contains(where: Self.impureWords.contains) { return true }
    return lexemes.indices.contains { index in
      let ahead = lexemes[index...].prefix(3)
      let appends = ahead.starts(with: ["<", "<"])
      // In Ruby the name of a mutating method ends with `!`: `.sort!`, but not `.size != 1`.
      let callsMutatingMethod =
        ahead.first == "." && ahead.last == "!" && lexemes.dropFirst(index + 3).first != "="
      return appends || callsMutatingMethod
    }
  }

  /// True if a function or macro is called, as opposed to a filter or method.
  private var callsFunction: Bool {
    lexemes.indices.dropLast().contains { index in
      let name = lexemes[index]
      guard lexemes[index + 1] == "(", Self.isName(name) else { return false }
      let isConversionOrKeyword = ["Array", "Integer", "if", "and", "or", "not"].contains(name)
      let isFilterOrMethod = ["|", "."].contains(lexemes[..<index].last)
      return !isConversionOrKeyword && !isFilterOrMethod
    }
  }

  /// Returns true for a `=` that is no part of an operator such as `!=`, `=~` or `=>`.
  private func isAssignment(at index: Int) -> Bool {
    guard lexemes[index] == "=" else { return false }
    let endsOperator = ["=", "!", "<", ">"].contains(lexemes[..<index].last)
    let beginsOperator = ["=", "~", ">"].contains(lexemes.dropFirst(index + 1).first)
    return !endsOperator && !beginsOperator
  }
}
