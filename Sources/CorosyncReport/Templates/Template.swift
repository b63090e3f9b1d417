/// A template as a tree of text, placeholders, and blocks with branches.
///
/// A block is a condition or a loop. A *variant* is one text that the template can make, with one
/// branch of each block.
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
    /// A block needs the sum of the counts of its branches. Blocks that follow each other share
    /// variants, so the block that needs the most decides.
    var variantCount = 1

    /// The number of sections that the text opens, less those that it closes.
    var openedSections = 0

    /// Like ``openedSections``, if each block within takes its first branch.
    var openedSectionsOnFirstPath = 0

    /// A hash of the code that selects the branch within its block.
    var conditionHash = 0

    /// Nil unless the branch is the body of a loop.
    var loop: TemplateLoop?

    /// The variables that decide whether the branch is written; nil if they are not known.
    var inputs: Set<String>?

    /// The tag that ends the branch's block.
    var endTag = 0..<0

    /// The variables that the tags in this branch, and in those within it, may modify.
    var assignedVariables: Set<String> = []

    /// True if one of these tags may skip the rest of the enclosing loop's body.
    var skipsIteration = false

    /// The variables that only a `set` of Jinja in this loop body changes.
    ///
    /// Jinja forgets such an assignment, so every iteration starts with their values before the
    /// loop.
    var iterationVariables: Set<String> {
      var variables: Set<String> = []
      for case .loopAssignment(let assignment) in parts { variables.insert(assignment.variable) }
      for case .assignment(let others) in parts { variables.subtract(others) }
      return variables
    }
  }

  let bytes: [UInt8]
  var root = Branch(id: 0)
  var hasLoop = false

  /// The variables with which a loop of Jinja tries to count; in vain, because Jinja forgets a
  /// `set` after each iteration.
  var lostCounters: Set<String> = []

  /// True if a condition decides how many sections are open after it.
  var hasUnevenCondition = false

  /// The highest number of literal values that the code of one placeholder may write.
  var literalCount = 0

  /// The number of places at which the text opens a section `node`.
  var nodeSectionCount = 0

  /// True if sections may be opened under one condition and closed under another one.
  ///
  /// A variant with a missing brace may then be one that the conditions never make.
  var hasConditionalBraces: Bool {
    guard unevenBlocks.count > 1 else { return false }
    let counts = unevenBlocks.joined() + [root.openedSections]
    let someOpenSections = counts.contains { $0 > 0 }
    let someCloseSections = counts.contains { $0 < 0 }
    return someOpenSections && someCloseSections
  }

  /// A condition whose branches leave different numbers of sections open.
  struct UnbalancedCondition {
    let tag: Range<Int>

    /// True if the first branch leaves fewer sections open than another path.
    let closesSection: Bool

    /// True if it seems to select the first or last iteration of a loop.
    let selectsIteration: Bool
  }

  /// The conditions whose first branch differs from another path, for findings about their tags.
  var unbalancedConditions: [UnbalancedCondition] = []

  /// For each condition or loop whose paths open different numbers of sections, these numbers.
  ///
  /// A negative number means that a path closes sections.
  var unevenBlocks: [[Int]] = []
}

extension Template {
  /// Builds the tree; throws if the blocks don't fit together, or exceed a limit.
  init(_ bytes: [UInt8], _ tokens: [TemplateToken]) throws(TemplateError) {
    self = try TemplateBuilder.build(bytes, tokens)
  }
}
