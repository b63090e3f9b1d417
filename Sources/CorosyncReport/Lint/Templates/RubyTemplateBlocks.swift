import CorosyncConf

/// The blocks that a piece of Ruby or Puppet code leaves open, continues or closes.
///
/// The code is only split into words; it is never run.
struct RubyTemplateBlocks {
  /// The effects in their order, without blocks that begin and end within the code.
  private(set) var kinds: [TemplateToken.Kind] = []

  private var rest: ArraySlice<UInt8>

  /// False behind a value, where `if` is a modifier and opens no block.
  private var expectsValue = true

  /// True if the next `do`, or in Puppet the next `{`, belongs to a block that is open already.
  private var isInHead = false

  /// True if conditions have braces, and no `end`.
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
    // The key of a hash.
    if rest.has(":") { return }
    switch word {
    case "if" where startsStatement || isPuppet, "unless" where startsStatement || isPuppet:
      open(.optional, hasHead: isPuppet)
    case "for" where startsStatement: open(.loop, hasHead: true)
    case "while" where startsStatement, "until" where startsStatement:
      open(.optional, hasHead: true)
    case "case": open(isPuppet ? .plain : .choice, hasHead: isPuppet)
    case "begin": open(.optional)
    case "def": open(.captured)
    case "do": if isInHead { isInHead = false } else { open(.loop) }
    case "else", "elsif", "when", "rescue":
      guard word != "rescue" || startsStatement else { return }
      if !isInOwnBlock { kinds.append(.branch(isLast: word == "else")) }
      isInHead = isPuppet
    case "end": close()
    default: break
    }
  }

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
    let endsPuppetBlock = isPuppet && sign == .closeBrace
    let endsValue = ")]}?".utf8.contains(sign) && !endsPuppetBlock
    expectsValue = !endsValue
  }

  private mutating func open(_ block: TemplateToken.BlockKind, hasHead: Bool = false) {
    kinds.append(.open(block))
    isInHead = hasHead
  }

  private mutating func close() {
    if isInOwnBlock { kinds.removeLast() } else { kinds.append(.close()) }
  }
}
