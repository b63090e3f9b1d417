import CorosyncConf

/// The blocks that a piece of Ruby or Puppet code leaves open, continues or closes.
///
/// The code is only split into words; it is never run.
struct RubyTemplateBlocks {
  /// The effects in their order, without blocks that begin and end within the code.
  private(set) var kinds: [TemplateToken.Kind] = []

  private var rest: ArraySlice<UInt8>

  /// True where a value or a statement can begin, and false directly behind a value.
  ///
  /// Behind a value, as in `puts x if y`, `if` is a modifier and opens no block.
  private var expectsValue = true

  /// True between a keyword that has opened a block and the body of that block, as in `while x do`.
  ///
  /// The next `do`, or in Puppet the next `{`, then only begins the body and opens no second block.
  private var isInHead = false

  /// True for code of Puppet, whose conditions have braces and no `end`; false for Ruby.
  private let isPuppet: Bool

  init(_ code: ArraySlice<UInt8>, isPuppet: Bool) {
    self.isPuppet = isPuppet
    rest = code
    while let byte = rest.first {
      if byte.isOfWord {
        readWord()
      } else if opensLiteral(byte) {
        rest = rest[rest.endOfString...]
        expectsValue = false
      } else if byte == .numberSign {
        rest = rest.drop { $0 != .lineFeed }
      } else {
        rest = rest.dropFirst()
        read(sign: byte)
      }
    }
  }

  /// Returns true for the first byte of a string or a regular expression.
  private func opensLiteral(_ byte: UInt8) -> Bool {
    if byte.isQuote { return true }
    // Behind a value, a slash is a division.
    return byte == UInt8(ascii: "/") && expectsValue
  }

  /// True if the innermost open block began within this code.
  private var isInOwnBlock: Bool {
    if case .open = kinds.last { return true }
    return false
  }

  private mutating func readWord() {
    let word = rest.firstWord
    rest = rest.drop(while: \.isOfWord)
    let startsStatement = expectsValue
    expectsValue = ["do", "then", "else", "begin", "and", "or", "not", "if", "when"].contains(word)
    let isKeyOfHash = rest.has(":")
    if isKeyOfHash { return }
    switch word {
    case "if", "unless":
      // Puppet has no modifiers.
      if startsStatement || isPuppet { open(.optional, hasHead: isPuppet) }
    case "for" where startsStatement: open(.loop, hasHead: true)
    case "while" where startsStatement, "until" where startsStatement:
      open(.optional, hasHead: true)
    case "case": open(isPuppet ? .plain : .choice, hasHead: isPuppet)
    case "begin": open(.optional)
    case "def": open(.captured)
    // Any block that is passed to a method may run any number of times, as that of `each` does.
    case "do": if isInHead { isInHead = false } else { open(.loop) }
    case "else", "elsif", "when", "rescue":
      let isModifier = word == "rescue" && !startsStatement
      if isModifier { return }
      // The branches of a block that begins within this code have no text of the template.
      if !isInOwnBlock { kinds.append(.branch(isLast: word == "else")) }
      isInHead = isPuppet
    case "end": close()
    default: break
    }
  }

  /// Reads a byte that belongs to no word, literal or comment.
  private mutating func read(sign: UInt8) {
    switch Unicode.Scalar(sign) {
    case " ", "\t", "\r": return
    case "\n", ";": if !isPuppet { isInHead = false }
    case "{": if isPuppet, isInHead { isInHead = false } else { open(.loop) }
    case "}":
      // Puppet continues a condition with `} else {`.
      let next = rest.drop(while: \.isSpace).firstWord
      let continuesCondition = isPuppet && ["elsif", "else"].contains(next)
      if !continuesCondition { close() }
    case ".", ":", "@", "$":
      // Keywords are plain names behind these signs.
      guard rest.first?.isOfWord == true else { break }
      rest = rest.drop(while: \.isOfWord)
      expectsValue = false
      return
    default: break
    }
    // A value ends with a closing bracket, or with the `?` of a method such as `empty?`.
    let endsPuppetBlock = isPuppet && sign == .closeBrace
    let endsValue = ")]}?".utf8.contains(sign) && !endsPuppetBlock
    expectsValue = !endsValue
  }

  private mutating func open(_ block: TemplateToken.BlockKind, hasHead: Bool = false) {
    kinds.append(.open(block))
    isInHead = hasHead
  }

  /// Ends a block; one that began within this code leaves no trace.
  private mutating func close() {
    if isInOwnBlock { kinds.removeLast() } else { kinds.append(.close()) }
  }
}
