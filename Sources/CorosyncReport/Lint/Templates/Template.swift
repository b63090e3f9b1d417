import CorosyncConf

/// A template as a tree of text, placeholders, and blocks with branches.
struct Template {
  /// The deepest nesting of conditions and loops that is checked.
  static let depthLimit = 32

  /// The most variants that are checked; with it the time is in proportion to the template.
  static let variantLimit = 32

  enum Part {
    case text(Range<Int>)
    case placeholder(TemplatePlaceholder)
    /// The variables may have other values from here on.
    case assignment(Set<String>)
    case loopAssignment(JinjaLoopAssignment)
    /// A newline that the tag at this range removes.
    case trimmedNewline(Range<Int>)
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

    /// Like ``openedSections``, if each block within takes its first branch.
    fileprivate var balance = 0

    /// A hash of the code that selects the branch within its block.
    var conditionHash = 0

    /// Nil unless the branch is the body of a loop.
    var loop: TemplateLoop?

    /// The variables that decide whether the branch is written; nil if they are not known.
    var inputs: Set<String>?

    /// The tag that ends the branch's block.
    var endTag = 0..<0

    /// What the tags in this branch and in those within it do.
    fileprivate var assignedVariables: Set<String> = []
    fileprivate var skipsIteration = false

    /// The variables with which every iteration starts anew: only loop assignments change them.
    var iterationVariables: Set<String> {
      var variables: Set<String> = []
      for case .loopAssignment(let assignment) in parts { variables.insert(assignment.variable) }
      for case .assignment(let others) in parts { variables.subtract(others) }
      return variables
    }
  }

  let bytes: [UInt8]
  private(set) var root = Branch(id: 0)
  private(set) var hasLoop = false

  /// The variables with which a loop of Jinja tries to count.
  private(set) var lostCounters: Set<String> = []

  /// True if a condition decides how many sections are open after it.
  private(set) var hasUnevenCondition = false

  /// The highest number of literals that a placeholder has.
  private(set) var literalCount = 0

  /// The number of places at which the text opens a section `node`.
  private(set) var nodeSectionCount = 0

  /// True if sections may be opened under one condition and closed under another one.
  ///
  /// A variant with a missing brace may then be one that the conditions never make.
  var hasConditionalBraces: Bool {
    let counts = unevenBlocks.joined() + [root.openedSections]
    return unevenBlocks.count > 1 && counts.contains { $0 > 0 } && counts.contains { $0 < 0 }
  }

  /// A condition whose branches leave different numbers of sections open.
  struct UnbalancedCondition {
    let tag: Range<Int>

    /// True if the first branch leaves fewer sections open than another path.
    let closesSection: Bool

    /// True if it seems to select the first or last iteration of a loop.
    let selectsIteration: Bool
  }

  private(set) var unbalancedConditions: [UnbalancedCondition] = []

  /// For each block whose branches open different numbers of sections, these numbers.
  private var unevenBlocks: [[Int]] = []

  private struct OpenBlock {
    let tag: TemplateToken
    let kind: TemplateToken.BlockKind
    var branches: [Branch] = []
    var hasElse = false
    /// The code of the tags that start the branches.
    var conditions: [TemplateCode]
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
    for token in tokens {
      if open.last?.kind == .loop, let assignment = JinjaLoopAssignment(token) {
        addLoopAssignment(assignment)
        continue
      }
      // Code in a tag that opens or closes a block may run on either side of it.
      addEffects(of: token.code)
      try add(token)
      addEffects(of: token.code)
    }
    if let block = open.last {
      throw TemplateError(
        range: block.tag.range, message: "this template block is never closed; add its end tag")
    }
  }

  /// Adds a token to `root`, which is the innermost open branch while the tree is built.
  private mutating func add(_ token: TemplateToken) throws(TemplateError) {
    func fault(_ message: String) -> TemplateError {
      TemplateError(range: token.range, message: message)
    }
    switch token.kind {
    case .text: addText(token.range)
    case .placeholder:
      let placeholder = TemplatePlaceholder(at: token.range, token.code)
      literalCount = max(literalCount, placeholder.literals.count)
      root.parts.append(.placeholder(placeholder))
    case .trimmedNewline: root.parts.append(.trimmedNewline(token.range))
    case .silent: break
    case .inherits: throw fault("the template is part of another one; lint the rendered file")
    case .open(let kind):
      guard open.count < Self.depthLimit else {
        throw fault("more than \(Self.depthLimit) blocks are nested; lint the rendered file")
      }
      open.append(OpenBlock(tag: token, kind: kind, conditions: [token.code]))
      outerBranches.append(root)
      startBranch()
      // A Ruby block that is no known loop still sets its parameters.
      if kind == .loop, TemplateLoop(token.code) == nil {
        addAssignment(to: TemplateCode.variables(in: token.code.lexemes[...]))
      }
    case .branch(let isLast):
      guard !open.isEmpty else {
        throw fault("this branch is outside any conditional; remove it, or open one above")
      }
      open[open.count - 1].branches.append(root)
      open[open.count - 1].hasElse = isLast
      open[open.count - 1].conditions.append(token.code)
      startBranch()
    case .close(let name):
      guard let block = open.popLast() else {
        throw fault("this tag has no matching block; remove it, or open one above")
      }
      if let name, name != block.tag.name {
        throw fault(
          "this tag does not close the open \"\(block.tag.name)\"; add \"end\(block.tag.name)\" "
            + "first"
        )
      }
      try close(block, at: token.range)
    }
  }

  private mutating func addEffects(of code: TemplateCode) {
    addAssignment(to: code.assignedVariables)
    if code.skipsIteration { root.skipsIteration = true }
  }

  private mutating func addAssignment(to variables: Set<String>) {
    if variables.isEmpty { return }
    root.parts.append(.assignment(variables))
    root.assignedVariables.formUnion(variables)
  }

  private mutating func addLoopAssignment(_ assignment: JinjaLoopAssignment) {
    root.parts.append(.loopAssignment(assignment))
    root.assignedVariables.insert(assignment.variable)
    if assignment.isCounter { lostCounters.insert(assignment.variable) }
  }

  private mutating func startBranch() {
    branchCount += 1
    root = Branch(id: branchCount)
  }

  private mutating func addText(_ range: Range<Int>) {
    root.parts.append(.text(range))
    nodeSectionCount += bytes[range].split(separator: .lineFeed).count { line in
      line.trimmed.firstWord == "node" && line.contains(.openBrace)
    }
    for byte in bytes[range] where !byte.isBlank {
      lineStart = byte == .lineFeed ? nil : lineStart ?? byte
      if lineStart == .numberSign { continue }
      guard byte == .openBrace || byte == .closeBrace else { continue }
      let change = byte == .openBrace ? 1 : -1
      root.openedSections += change
      root.balance += change
    }
  }

  /// Returns the branches of a block that ends now, with what its tags say about them.
  private func branches(of block: OpenBlock, endingAt endTag: Range<Int>) -> [Branch] {
    var branches = block.branches + [root]
    let known = block.conditions.compactMap(\.inputs)
    let inputs = known.count == block.conditions.count ? Set(known.joined()) : nil
    var conditions = Hasher()
    for index in branches.indices {
      conditions.combine(block.conditions[index].lexemes)
      branches[index].conditionHash = conditions.finalize()
      branches[index].inputs = inputs
      branches[index].endTag = endTag
    }
    guard block.kind == .loop, var loop = TemplateLoop(block.tag.code) else { return branches }
    let body = branches[0]
    loop.isSelective = loop.isSelective || body.skipsIteration
    loop.counters = loop.counters.filter {
      !body.skipsIteration && !body.assignedVariables.contains($0.key)
    }
    branches[0].loop = loop
    branches[0].skipsIteration = false
    return branches
  }

  private mutating func addBalance(of branches: [Branch], in block: OpenBlock) {
    let first = branches[0].balance
    root.balance += first
    guard block.kind == .optional || block.kind == .choice else { return }
    // Several branches without an `else` may still cover all cases.
    let others = branches.count == 1 ? [0] : branches.dropFirst().map(\.balance)
    guard let other = others.first(where: { $0 != first }) else { return }
    let positions: Set = ["first", "last", "loop", "length", "size", "count"]
    let isInLoop = open.contains { $0.kind == .loop }
    unbalancedConditions.append(
      UnbalancedCondition(
        tag: block.tag.range, closesSection: first < other,
        selectsIteration: isInLoop && !positions.isDisjoint(with: block.tag.code.lexemes)))
  }

  private mutating func close(_ block: OpenBlock, at endTag: Range<Int>) throws(TemplateError) {
    var branches = branches(of: block, endingAt: endTag)
    let tag = block.tag
    let kind = block.kind
    let hasElse = block.hasElse
    root = outerBranches.removeLast()
    // A variant takes the same branch in both iterations of a loop, but the template need not.
    addAssignment(to: Set(branches.flatMap(\.assignedVariables)))
    if branches.contains(where: \.skipsIteration) { root.skipsIteration = true }
    if branches[0].loop != nil { hasLoop = true }
    if kind == .captured {
      root.parts.append(.placeholder(TemplatePlaceholder(at: tag.range)))
      return
    }
    if kind == .choice, branches.count > 1 { branches.removeFirst() }
    addBalance(of: branches, in: block)
    var counts = branches.map(\.openedSections)
    if !hasElse, kind != .plain { counts.append(0) }
    if Set(counts).count > 1 {
      unevenBlocks.append(counts)
      if branches[0].loop == nil { hasUnevenCondition = true }
    } else {
      root.openedSections += counts[0]
    }
    root.parts.append(.block(branches))
    root.variantCount = max(root.variantCount, branches.reduce(0) { $0 + $1.variantCount })
    guard root.variantCount <= Self.variantLimit else {
      throw TemplateError(
        range: tag.range,
        message:
          "more than \(Self.variantLimit) branches are mutually exclusive; lint the rendered file"
      )
    }
  }
}
