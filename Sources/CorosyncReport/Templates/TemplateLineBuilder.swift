import CorosyncConf

/// Splits the output of a template into lines, and finds the tags that join two statements.
///
/// Such statements still get a line each, so that the mistake causes only one finding.
///
/// The output arrives as cells: each is a byte of text, or a placeholder, whose `byte` is nil.
struct TemplateLineBuilder {
  /// What the current line is so far.
  private enum State {
    case empty
    /// A placeholder, which may stand for whole lines.
    case unknown
    case name
    case pair
    case brace
    case comment
  }

  /// The bytes of the template.
  let source: [UInt8]
  private(set) var lines: [[TemplateCell]] = []

  /// The tags that remove the only newline between two statements.
  private(set) var joiningTags: [Range<Int>] = []

  /// The conditions around the next cell, the outermost first.
  var openConditions: [Int] = []

  /// The cells of the current line.
  private var cells: [TemplateCell] = []
  private var state = State.empty

  /// The last cell that is no white space, and the conditions around it.
  private var lastVisible: TemplateCell?
  private var conditionsOfLastVisible: [Int] = []

  /// The first tag after `lastVisible` that removed a newline.
  private var trimmingTag: Range<Int>?

  init(source: [UInt8]) { self.source = source }

  /// True if the line so far ends with the colon of a key.
  var awaitsValue: Bool { isInValue && lastVisible?.byte == .colon }

  var isInValue: Bool { state == .pair }

  mutating func noteTrimmedNewline(by tag: Range<Int>) { trimmingTag = trimmingTag ?? tag }

  mutating func append(_ cell: TemplateCell) {
    if !cell.isSpace {
      if let tag = trimmingTag { restoreNewline(before: cell, trimmedBy: tag) }
      trimmingTag = nil
      state = state(after: cell)
      lastVisible = cell
      conditionsOfLastVisible = openConditions
    }
    cells.append(cell)
    if cell.byte == .lineFeed { endLine() }
  }

  mutating func endLine() {
    lines.append(cells)
    cells = []
    state = .empty
  }

  private func state(after cell: TemplateCell) -> State {
    // These states last until the end of the line.
    if state == .pair || state == .brace || state == .comment { return state }
    if cell.byte == .colon { return .pair }
    if cell.byte == .openBrace || cell.byte == .closeBrace { return .brace }
    guard state == .empty else { return state }
    if cell.byte == .numberSign { return .comment }
    return cell.byte == nil ? .unknown : .name
  }

  /// Puts back the newline that a tag has removed, unless the cell continues the statement.
  ///
  /// If the tag is certain to join two statements, it is added to ``joiningTags``.
  private mutating func restoreNewline(before cell: TemplateCell, trimmedBy tag: Range<Int>) {
    switch state {
    case .empty, .name: return
    // A placeholder on either side may write a newline itself, so the tag is not blamed.
    case .unknown: break
    case .brace where cell.byte == nil: break
    case .pair, .brace, .comment:
      guard startsStatement(cell) else { return }
      // Unrelated conditions may exclude each other. So both statements are known to be written
      // together only if the conditions of one include those of the other.
      let areBothWritten =
        openConditions.starts(with: conditionsOfLastVisible)
        || conditionsOfLastVisible.starts(with: openConditions)
      // The output of a shell command ends with a newline of its own.
      let isAfterCommand = lastVisible.map { source[$0.origin].includes("`") } ?? false
      if areBothWritten, !isAfterCommand { joiningTags.append(tag) }
    }
    append(
      TemplateCell(
        content: .byte(.lineFeed), origin: tag, branch: cell.branch, condition: cell.condition))
  }

  /// Returns true if the template has a comment, a `}`, `name: ` or `name {` from a cell on.
  private func startsStatement(_ cell: TemplateCell) -> Bool {
    // Two comments on one line do no harm.
    if cell.byte == .numberSign { return state != .comment }
    if cell.byte == .closeBrace { return true }
    let text = source[cell.origin.lowerBound...]
    let name = text.prefix(while: \.isOfWord)
    guard cell.byte != nil, !name.isEmpty else { return false }
    let rest = text[name.endIndex...].drop(while: \.isBlank)
    // In `ring{{ n }}_addr`, the word ends at the placeholder for the link number.
    if name.equals("ring") { return true }
    let endsName = rest.has(":") || rest.has("{")
    return endsName && rest.dropFirst().first?.isSpace == true
  }
}
