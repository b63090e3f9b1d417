import CorosyncConf

/// Builds the tree of a ``Template`` from its tokens.
struct TemplateBuilder {
  /// A block whose end tag has not been read yet.
  private struct OpenBlock {
    let tag: TemplateToken
    let kind: TemplateToken.BlockKind

    /// The code of the tags that start the branches.
    var conditions: [TemplateCode]
    var finishedBranches: [Template.Branch] = []
    var hasElse = false
  }

  private var template: Template

  /// The innermost open branch, which gets the next part.
  private var current = Template.Branch(id: 0)

  /// The blocks around `current`, the outermost first.
  private var openBlocks: [OpenBlock] = []

  /// The branch around each open block, which continues after the end tag.
  ///
  /// These are no part of `OpenBlock`: a second reference would make each end tag copy the branch.
  private var outerBranches: [Template.Branch] = []
  private var branchCount = 0

  /// The first byte of the current line that is no blank.
  private var firstByteOfLine: UInt8?

  /// Builds the tree; throws if the blocks don't fit together, or exceed a limit.
  static func build(_ bytes: [UInt8], _ tokens: [TemplateToken]) throws(TemplateError) -> Template {
    var builder = TemplateBuilder(bytes)
    for token in tokens { try builder.read(token) }
    return try builder.finish()
  }

  private init(_ bytes: [UInt8]) { template = Template(bytes: bytes) }

  private mutating func read(_ token: TemplateToken) throws(TemplateError) {
    if openBlocks.last?.kind == .loop, let assignment = JinjaLoopAssignment(token) {
      addLoopAssignment(assignment)
      return
    }
    // Code in a tag that opens or closes a block may run on either side of it.
    addEffects(of: token.code)
    try add(token)
    addEffects(of: token.code)
  }

  private mutating func finish() throws(TemplateError) -> Template {
    if let block = openBlocks.last {
      throw error(at: block.tag, "this template block is never closed; add its end tag")
    }
    template.root = current
    return template
  }

  private mutating func add(_ token: TemplateToken) throws(TemplateError) {
    switch token.kind {
    case .text: addText(token.range)
    case .placeholder: addPlaceholder(token)
    case .trimmedNewline: current.parts.append(.trimmedNewline(token.range))
    case .silent: break
    case .inherits:
      throw error(at: token, "the template is part of another one; lint the rendered file")
    case .open(let kind): try openBlock(kind, at: token)
    case .branch(let isLast): try continueBlock(at: token, isElse: isLast)
    case .close(let name): try closeBlock(at: token, named: name)
    }
  }

  private func error(at token: TemplateToken, _ message: String) -> TemplateError {
    TemplateError(range: token.range, message: message)
  }

  // MARK: Text and variables

  private mutating func addText(_ range: Range<Int>) {
    current.parts.append(.text(range))
    let text = template.bytes[range]
    template.nodeSectionCount += text.split(separator: .lineFeed).count { line in
      line.trimmed.firstWord == "node" && line.contains(.openBrace)
    }
    countBraces(in: text)
  }

  /// Counts the sections that a text opens and closes; braces in comments don't count.
  private mutating func countBraces(in text: ArraySlice<UInt8>) {
    for byte in text where !byte.isBlank {
      if byte == .lineFeed {
        firstByteOfLine = nil
      } else if firstByteOfLine == nil {
        firstByteOfLine = byte
      }
      if firstByteOfLine == .numberSign { continue }
      guard byte == .openBrace || byte == .closeBrace else { continue }
      let change = byte == .openBrace ? 1 : -1
      current.openedSections += change
      current.openedSectionsOnFirstPath += change
    }
  }

  private mutating func addPlaceholder(_ token: TemplateToken) {
    let placeholder = TemplatePlaceholder(at: token.range, token.code)
    template.literalCount = max(template.literalCount, placeholder.literals.count)
    current.parts.append(.placeholder(placeholder))
  }

  private mutating func addEffects(of code: TemplateCode) {
    addAssignment(to: code.assignedVariables)
    if code.skipsIteration { current.skipsIteration = true }
  }

  private mutating func addAssignment(to variables: Set<String>) {
    if variables.isEmpty { return }
    current.parts.append(.assignment(variables))
    current.assignedVariables.formUnion(variables)
  }

  private mutating func addLoopAssignment(_ assignment: JinjaLoopAssignment) {
    current.parts.append(.loopAssignment(assignment))
    current.assignedVariables.insert(assignment.variable)
    if assignment.isCounter { template.lostCounters.insert(assignment.variable) }
  }

  // MARK: Blocks

  private mutating func openBlock(
    _ kind: TemplateToken.BlockKind, at tag: TemplateToken
  ) throws(TemplateError) {
    guard openBlocks.count < Template.depthLimit else {
      throw error(
        at: tag, "more than \(Template.depthLimit) blocks are nested; lint the rendered file")
    }
    openBlocks.append(OpenBlock(tag: tag, kind: kind, conditions: [tag.code]))
    outerBranches.append(current)
    startBranch()
    // A Ruby block that is no known loop still sets its parameters. It is not known which of the
    // names in the tag these are, so all count as assigned.
    if kind == .loop, TemplateLoop(tag.code) == nil {
      addAssignment(to: TemplateCode.variables(in: tag.code.lexemes[...]))
    }
  }

  /// Ends the current branch of the innermost block, and starts its next one.
  private mutating func continueBlock(at tag: TemplateToken, isElse: Bool) throws(TemplateError) {
    guard var block = openBlocks.popLast() else {
      throw error(at: tag, "this branch is outside any conditional; remove it, or open one above")
    }
    block.finishedBranches.append(current)
    block.hasElse = isElse
    block.conditions.append(tag.code)
    openBlocks.append(block)
    startBranch()
  }

  private mutating func startBranch() {
    branchCount += 1
    current = Template.Branch(id: branchCount)
  }

  private mutating func closeBlock(at tag: TemplateToken, named name: String?) throws(TemplateError)
  {
    guard let block = openBlocks.popLast() else {
      throw error(at: tag, "this tag has no matching block; remove it, or open one above")
    }
    if let name, name != block.tag.name {
      throw error(
        at: tag,
        "this tag does not close the open \"\(block.tag.name)\"; add \"end\(block.tag.name)\" first"
      )
    }
    let branches = branches(of: block, endingAt: tag.range)
    current = outerBranches.removeLast()
    // After the block, the variables of all its branches count as assigned, not only those of the
    // branch that a variant takes: in a loop, each iteration may take another branch.
    addAssignment(to: Set(branches.flatMap(\.assignedVariables)))
    if branches.contains(where: \.skipsIteration) { current.skipsIteration = true }
    if branches[0].loop != nil { template.hasLoop = true }

    switch block.kind {
    // The body is written elsewhere or in another form, so the block counts as unknown text.
    case .captured: current.parts.append(.placeholder(TemplatePlaceholder(at: block.tag.range)))
    // The text between `case` and the first `when` is never written.
    case .choice where branches.count > 1: try addBlock(block, Array(branches.dropFirst()))
    default: try addBlock(block, branches)
    }
  }

  /// Returns the branches of a block that ends now, with what its tags say about them.
  private func branches(of block: OpenBlock, endingAt endTag: Range<Int>) -> [Template.Branch] {
    var branches = block.finishedBranches + [current]
    let knownInputs = block.conditions.compactMap(\.inputs)
    let areAllInputsKnown = knownInputs.count == block.conditions.count
    let inputs = areAllInputsKnown ? Set(knownInputs.joined()) : nil
    // A branch is selected by its own condition, and by the failure of all those before it.
    var conditionsSoFar = Hasher()
    for index in branches.indices {
      conditionsSoFar.combine(block.conditions[index].lexemes)
      branches[index].conditionHash = conditionsSoFar.finalize()
      branches[index].inputs = inputs
      branches[index].endTag = endTag
    }
    if block.kind == .loop, let loop = TemplateLoop(block.tag.code) {
      branches[0].becomeBody(of: loop)
    }
    return branches
  }

  private mutating func addBlock(
    _ block: OpenBlock, _ branches: [Template.Branch]
  ) throws(TemplateError) {
    current.openedSectionsOnFirstPath += branches[0].openedSectionsOnFirstPath
    noteUnbalancedCondition(in: block, branches)
    countOpenedSections(in: block, branches)
    current.parts.append(.block(branches))
    let variantsOfBlock = branches.reduce(0) { $0 + $1.variantCount }
    current.variantCount = max(current.variantCount, variantsOfBlock)
    guard current.variantCount <= Template.variantLimit else {
      throw error(
        at: block.tag,
        "more than \(Template.variantLimit) branches are mutually exclusive; lint the rendered file"
      )
    }
  }

  // MARK: Braces in blocks

  /// The words with which a condition asks for the first or last iteration of a loop.
  private static let iterationWords: Set = ["first", "last", "loop", "length", "size", "count"]

  /// Records a condition whose first branch leaves another number of sections open than the rest.
  private mutating func noteUnbalancedCondition(in block: OpenBlock, _ branches: [Template.Branch])
  {
    guard block.kind == .optional || block.kind == .choice else { return }
    let first = branches[0].openedSectionsOnFirstPath
    // A single branch is compared with writing nothing, which opens 0 sections. Several branches
    // are only compared with each other, since they may cover all cases even without an `else`.
    let others = branches.count == 1 ? [0] : branches.dropFirst().map(\.openedSectionsOnFirstPath)
    guard let other = others.first(where: { $0 != first }) else { return }
    let isInLoop = openBlocks.contains { $0.kind == .loop }
    template.unbalancedConditions.append(
      Template.UnbalancedCondition(
        tag: block.tag.range, closesSection: first < other,
        selectsIteration: isInLoop && !Self.iterationWords.isDisjoint(with: block.tag.code.lexemes)
      ))
  }

  /// Adds the sections that a block opens to the current branch, if all of its paths agree.
  private mutating func countOpenedSections(in block: OpenBlock, _ branches: [Template.Branch]) {
    var counts = branches.map(\.openedSections)
    let mayWriteNothing = !block.hasElse && block.kind != .plain
    if mayWriteNothing { counts.append(0) }
    if counts.allSatisfy({ $0 == counts[0] }) {
      current.openedSections += counts[0]
    } else {
      template.unevenBlocks.append(counts)
      let isCondition = branches[0].loop == nil
      if isCondition { template.hasUnevenCondition = true }
    }
  }
}

extension Template.Branch {
  /// Attaches a loop, without the counters that the tags in this branch make unpredictable.
  fileprivate mutating func becomeBody(of header: TemplateLoop) {
    var loop = header
    if skipsIteration {
      loop.isSelective = true
      loop.counters = [:]
    } else {
      loop.counters = loop.counters.filter { !assignedVariables.contains($0.key) }
    }
    self.loop = loop
    // A `next` or `break` has no effect on the loops further out.
    skipsIteration = false
  }
}
