import CorosyncConf

/// Walks one path through a template, and collects the lines that it writes.
///
/// No expression is evaluated. A logical clock dates each assignment instead: an expression that is
/// written twice has the same value both times if none of its variables was assigned in between.
struct TemplateExpansion {
  enum Mode: Equatable {
    /// Each loop body is written once, and every placeholder is unknown.
    case onePass
    /// Each loop runs twice, and its counters have their values.
    case twoIterations
    /// Like `onePass`, but placeholders write their literal with this index, if they have one.
    case literals(Int)
  }

  /// The deepest nesting of loops that run twice; each level doubles the text.
  private static let repeatedDepth = 2

  /// The position within the template's blocks.
  private struct Scope {
    /// The id of the innermost branch.
    var branch = 0
    /// The number of the innermost condition, from `conditionNumbers`; 0 outside of all conditions.
    var condition = 0
    /// The values of the expressions that count the iterations, as far as they are known.
    var counters: [String: Int] = [:]
    var loopDepth = 0
    /// The time at which the current iteration of the innermost loop began.
    var iterationStart = 0
    /// See ``Template/Branch/iterationVariables``.
    var iterationVariables: Set<String> = []
  }

  /// Two runs of an assignment with equal keys assign the same value.
  private struct AssignmentKey: Hashable {
    let tag: Range<Int>
    /// The time at which one of the variables that the assignment reads was last assigned.
    let lastChange: Int
  }

  /// Two visits of a branch with equal keys are both made, or neither is.
  private struct ConditionKey: Hashable {
    let branch: Int
    /// The number of the enclosing condition.
    let outer: Int
    /// The time at which one of the variables that the condition reads was last assigned.
    let lastChange: Int
  }

  private(set) var output: TemplateLineBuilder
  private let mode: Mode

  /// A logical clock, which advances with each assignment.
  private var time = 0

  /// The time of the last assignment to each variable.
  private var assignmentTimes: [String: Int] = [:]

  /// The time of the last assignment that may have changed any variable.
  private var lastImplicitAssignment = 0

  /// A number from 1 for each distinct condition; text with the same number is written together.
  private var conditionNumbers: [ConditionKey: Int] = [:]

  /// The time at which each distinct assignment in a loop has run.
  private var firstRunTimes: [AssignmentKey: Int] = [:]

  /// Expands the variant with a number below the template's count of variants.
  init(_ number: Int, of template: Template, mode: Mode) {
    self.mode = mode
    output = TemplateLineBuilder(source: template.bytes)
    write(template.root, variant: number, in: Scope())
    output.endLine()
  }

  private mutating func write(_ branch: Template.Branch, variant: Int, in scope: Scope) {
    for (index, part) in branch.parts.enumerated() {
      switch part {
      case .text(let range):
        var text = output.source[range]
        // If a branch begins behind the colon of a key, its value may be on the next line. Most
        // engines can drop the line end behind a tag, so that is assumed here.
        if index == 0, output.awaitsValue { text = text.drop(while: \.isSpace) }
        for place in text.indices { emit(.byte(text[place]), from: place..<place + 1, in: scope) }
      case .placeholder(let placeholder): writePlaceholder(placeholder, in: scope)
      case .assignment(let variables): assign(variables)
      case .loopAssignment(let assignment): run(assignment, in: scope)
      case .trimmedNewline(let tag): output.noteTrimmedNewline(by: tag)
      case .block(let branches): write(oneOf: branches, variant: variant, in: scope)
      }
    }
  }

  /// Writes the branch that has a variant; the variants are numbered through all branches.
  private mutating func write(oneOf branches: [Template.Branch], variant: Int, in scope: Scope) {
    let variantCount = branches.reduce(0) { $0 + $1.variantCount }
    var number = variant % variantCount
    for branch in branches {
      if number < branch.variantCount { return enter(branch, variant: number, from: scope) }
      number -= branch.variantCount
    }
  }

  private mutating func enter(_ branch: Template.Branch, variant: Int, from outer: Scope) {
    var scope = outer
    scope.branch = branch.id
    if let loop = branch.loop {
      return writeLoop(loop, body: branch, variant: variant, in: scope)
    }
    scope.iterationVariables = []
    let lastChange = lastChange(of: branch.inputs)
    // A condition that differs between iterations may exclude the first one, so the counters'
    // values are not known within it.
    let differsBetweenIterations = lastChange >= scope.iterationStart
    if differsBetweenIterations { scope.counters = [:] }
    writeConditionally(branch, variant: variant, in: scope, lastChange: lastChange)
  }

  /// Writes the body of a loop twice if the mode asks for it and that is possible, otherwise once.
  private mutating func writeLoop(
    _ loop: TemplateLoop, body branch: Template.Branch, variant: Int, in outer: Scope
  ) {
    var scope = outer
    scope.iterationVariables = branch.iterationVariables
    scope.loopDepth += 1
    // A loop behind the colon of a key only writes a value, and is not repeated.
    let repeats =
      mode == .twoIterations && scope.loopDepth <= Self.repeatedDepth && !output.awaitsValue
    let timesBefore = scope.iterationVariables.map { ($0, assignmentTimes[$0]) }
    for iteration in 0..<(repeats ? 2 : 1) {
      // The end tag is between two iterations, so it is blamed if they end up on one line.
      if iteration > 0 { output.noteTrimmedNewline(by: branch.endTag) }
      // Jinja forgets the assignments of the previous iteration.
      for (variable, timeBefore) in timesBefore { assignmentTimes[variable] = timeBefore }
      assign(loop.variables)
      scope.iterationStart = time
      scope.counters = repeats ? loop.counters.mapValues { $0 + iteration } : [:]
      // Unless the body is certain to be written in both iterations, it counts like a condition.
      if loop.isSelective || !repeats {
        writeConditionally(branch, variant: variant, in: scope, lastChange: time)
      } else {
        write(branch, variant: variant, in: scope)
      }
    }
    // Behind the loop, these variables no longer have the values of its last iteration.
    assign(loop.variables?.union(scope.iterationVariables))
  }

  /// Writes a branch under the number of its condition, which is new unless an earlier visit of the
  /// branch was under the same condition.
  private mutating func writeConditionally(
    _ branch: Template.Branch, variant: Int, in outer: Scope, lastChange: Int
  ) {
    let key = ConditionKey(branch: branch.id, outer: outer.condition, lastChange: lastChange)
    var scope = outer
    scope.condition = conditionNumbers[key] ?? conditionNumbers.count + 1
    conditionNumbers[key] = scope.condition
    output.openConditions.append(scope.condition)
    write(branch, variant: variant, in: scope)
    output.openConditions.removeLast()
  }

  private mutating func writePlaceholder(_ placeholder: TemplatePlaceholder, in scope: Scope) {
    var known = placeholder.value(counters: scope.counters).map { "\($0)" }
    if case .literals(let index) = mode { known = placeholder.literals.dropFirst(index).first }
    if let known, output.isInValue {
      for byte in known.utf8 { emit(.byte(byte), from: placeholder.range, in: scope) }
    } else {
      let lastChange = lastChange(of: placeholder.inputs)
      emit(.unknown(placeholder.expression, at: lastChange), from: placeholder.range, in: scope)
    }
  }

  private mutating func emit(
    _ content: TemplateCell.Content, from origin: Range<Int>, in scope: Scope
  ) {
    output.append(
      TemplateCell(
        content: content, origin: origin, branch: scope.branch, condition: scope.condition))
  }

  /// Records an assignment; one that repeats an earlier value gets the time of that value.
  private mutating func run(_ assignment: JinjaLoopAssignment, in scope: Scope) {
    let key = AssignmentKey(tag: assignment.tag, lastChange: lastChange(of: assignment.inputs))
    if let first = firstRunTimes[key], scope.iterationVariables.contains(assignment.variable) {
      assignmentTimes[assignment.variable] = first
    } else {
      assign([assignment.variable])
      firstRunTimes[key] = time
    }
  }

  /// Records an assignment; nil stands for all variables.
  private mutating func assign(_ variables: Set<String>?) {
    time += 1
    guard let variables else {
      lastImplicitAssignment = time
      return
    }
    for variable in variables { assignmentTimes[variable] = time }
  }

  /// Returns the time of the last assignment to one of the variables.
  ///
  /// Nil stands for unknown variables, which may have changed at any time: it gets a new time.
  private mutating func lastChange(of variables: Set<String>?) -> Int {
    guard let variables else {
      time += 1
      return time
    }
    return variables.reduce(lastImplicitAssignment) { max($0, assignmentTimes[$1] ?? 0) }
  }
}
