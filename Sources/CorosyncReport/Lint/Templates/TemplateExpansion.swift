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
    var branch = 0
    var condition = 0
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
    let lastChange: Int
  }

  /// Two visits of a branch with equal keys are both made, or neither is.
  private struct ConditionKey: Hashable {
    let branch: Int
    let outer: Int
    let lastChange: Int
  }

  private(set) var output: TemplateLineBuilder
  private let mode: Mode

  /// A logical clock, which advances with each assignment.
  private var time = 0
  private var assignmentTimes: [String: Int] = [:]
  private var lastImplicitAssignment = 0
  private var conditions: [ConditionKey: Int] = [:]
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
        // Most engines can drop the line end behind a tag, and a value on the next line needs that.
        if index == 0, output.awaitsValue { text = text.drop(while: \.isSpace) }
        for place in text.indices { write(.byte(text[place]), from: place..<place + 1, in: scope) }
      case .placeholder(let placeholder): write(placeholder, in: scope)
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
      return write(loop, body: branch, variant: variant, in: scope)
    }
    scope.iterationVariables = []
    let lastChange = lastChange(of: branch.inputs)
    // A condition that differs between iterations may exclude the first one, so the counters'
    // values are not known within it.
    if lastChange >= scope.iterationStart { scope.counters = [:] }
    writeConditionally(branch, variant: variant, in: scope, lastChange: lastChange)
  }

  private mutating func write(
    _ loop: TemplateLoop, body branch: Template.Branch, variant: Int, in outer: Scope
  ) {
    var scope = outer
    scope.iterationVariables = branch.iterationVariables
    scope.loopDepth += 1
    let repeats =
      mode == .twoIterations && scope.loopDepth <= Self.repeatedDepth && !output.awaitsValue
    let timesBefore = scope.iterationVariables.map { ($0, assignmentTimes[$0]) }
    for iteration in 0..<(repeats ? 2 : 1) {
      if iteration > 0 { output.noteTrimmedNewline(by: branch.endTag) }
      // Jinja forgets the assignments of the previous iteration.
      for (variable, time) in timesBefore { assignmentTimes[variable] = time }
      assign(loop.variables)
      scope.iterationStart = time
      scope.counters = repeats ? loop.counters.mapValues { $0 + iteration } : [:]
      if loop.isSelective || !repeats {
        writeConditionally(branch, variant: variant, in: scope, lastChange: time)
      } else {
        write(branch, variant: variant, in: scope)
      }
    }
    assign(loop.variables?.union(scope.iterationVariables))
  }

  private mutating func writeConditionally(
    _ branch: Template.Branch, variant: Int, in outer: Scope, lastChange: Int
  ) {
    let key = ConditionKey(branch: branch.id, outer: outer.condition, lastChange: lastChange)
    var scope = outer
    scope.condition = conditions[key] ?? conditions.count + 1
    conditions[key] = scope.condition
    output.openConditions.append(scope.condition)
    write(branch, variant: variant, in: scope)
    output.openConditions.removeLast()
  }

  private mutating func write(_ placeholder: TemplatePlaceholder, in scope: Scope) {
    var known = placeholder.value(counters: scope.counters).map { "\($0)" }
    if case .literals(let index) = mode { known = placeholder.literals.dropFirst(index).first }
    if let known, output.isInValue {
      for byte in known.utf8 { write(.byte(byte), from: placeholder.range, in: scope) }
    } else {
      let lastChange = lastChange(of: placeholder.inputs)
      write(.unknown(placeholder.expression, at: lastChange), from: placeholder.range, in: scope)
    }
  }

  private mutating func write(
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

  /// Returns the time of the last assignment to one of the variables; a new time for nil.
  private mutating func lastChange(of variables: Set<String>?) -> Int {
    guard let variables else {
      time += 1
      return time
    }
    return variables.reduce(lastImplicitAssignment) { max($0, assignmentTimes[$1] ?? 0) }
  }
}
