import CorosyncConf

/// A template as a tree of text, placeholders, and blocks with branches.
struct Template {
  /// The deepest nesting of conditions and loops that is checked.
  static let depthLimit = 32

  /// The most variants that are checked; with it the time is in proportion to the template.
  static let variantLimit = 32

  enum Part {
    case text(Range<Int>)
    case placeholder(Range<Int>)
    /// Branches that exclude each other; at least one.
    case block([Branch])
  }

  /// Parts that are written together.
  struct Branch {
    /// A number that is higher than those of the branches around it; 0 for the whole template.
    let id: Int
    var parts: [Part] = []

    /// The number of variants that are needed to write each branch within this one once.
    ///
    /// Blocks that follow each other share variants, so the number is a sum and not a product.
    var variantCount = 1

    /// The number of sections that the text opens, less those that it closes.
    var openedSections = 0
  }

  let bytes: [UInt8]
  private(set) var root = Branch(id: 0)

  /// True if sections may be opened under one condition and closed under another one.
  ///
  /// A variant with a missing brace may then be one that the conditions never make.
  var hasConditionalBraces: Bool {
    let counts = unevenBlocks.joined() + [root.openedSections]
    return unevenBlocks.count > 1 && counts.contains { $0 > 0 } && counts.contains { $0 < 0 }
  }

  /// For each block whose branches open different numbers of sections, these numbers.
  private var unevenBlocks: [[Int]] = []

  private struct OpenBlock {
    let tag: TemplateToken
    let kind: TemplateToken.BlockKind
    var branches: [Branch] = []
    var hasElse = false
  }

  private var open: [OpenBlock] = []

  /// For each open block, the branch that goes on behind it.
  private var outerBranches: [Branch] = []
  private var branchCount = 0

  /// The first byte of the current line that is no blank.
  private var lineStart: UInt8?

  /// Builds the tree; throws if the blocks don't fit together, or exceed a limit.
  init(_ bytes: [UInt8], _ tokens: [TemplateToken]) throws(TemplateError) {
    self.bytes = bytes
    for token in tokens { try add(token) }
    if let block = open.last {
      throw TemplateError(
        range: block.tag.range, message: "this block of the template is never ended; add its end")
    }
  }

  /// Adds a token to `root`, which is the innermost open branch while the tree is built.
  private mutating func add(_ token: TemplateToken) throws(TemplateError) {
    func fault(_ message: String) -> TemplateError {
      TemplateError(range: token.range, message: message)
    }
    switch token.kind {
    case .text: addText(token.range)
    case .placeholder: root.parts.append(.placeholder(token.range))
    case .silent: break
    case .inherits: throw fault("the template is part of another one; lint what they make")
    case .open(let kind):
      guard open.count < Self.depthLimit else {
        throw fault("more than \(Self.depthLimit) blocks are nested; lint what the template makes")
      }
      open.append(OpenBlock(tag: token, kind: kind))
      outerBranches.append(root)
      startBranch()
    case .branch(let isLast):
      guard !open.isEmpty else {
        throw fault("this branch is in no condition; remove it, or open one above")
      }
      open[open.count - 1].branches.append(root)
      open[open.count - 1].hasElse = isLast
      startBranch()
    case .close(let name):
      guard let block = open.popLast() else {
        throw fault("this tag ends no block; remove it, or open one above")
      }
      if let name, name != block.tag.name {
        throw fault(
          "this tag does not end the open \"\(block.tag.name)\"; write \"end\(block.tag.name)\" first"
        )
      }
      try close(block)
    }
  }

  private mutating func startBranch() {
    branchCount += 1
    root = Branch(id: branchCount)
  }

  private mutating func addText(_ range: Range<Int>) {
    root.parts.append(.text(range))
    for byte in bytes[range] where !byte.isBlank {
      lineStart = byte == .lineFeed ? nil : lineStart ?? byte
      if lineStart == .numberSign { continue }
      root.openedSections += byte == .openBrace ? 1 : byte == .closeBrace ? -1 : 0
    }
  }

  private mutating func close(_ block: OpenBlock) throws(TemplateError) {
    var branches = block.branches + [root]
    let (tag, kind, hasElse) = (block.tag, block.kind, block.hasElse)
    root = outerBranches.removeLast()
    if kind == .captured {
      root.parts.append(.placeholder(tag.range))
      return
    }
    if kind == .choice, branches.count > 1 { branches.removeFirst() }
    let counts = branches.map(\.openedSections) + (hasElse || kind == .plain ? [] : [0])
    if Set(counts).count > 1 {
      unevenBlocks.append(counts)
    } else {
      root.openedSections += counts[0]
    }
    root.parts.append(.block(branches))
    root.variantCount = max(root.variantCount, branches.reduce(0) { $0 + $1.variantCount })
    guard root.variantCount <= Self.variantLimit else {
      throw TemplateError(
        range: tag.range,
        message:
          "more than \(Self.variantLimit) branches exclude each other; lint what the template makes"
      )
    }
  }
}
