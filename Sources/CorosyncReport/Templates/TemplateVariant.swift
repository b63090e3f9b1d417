import CorosyncConf

/// One text that a template can make: one branch of each block, and a sample for each placeholder.
///
/// The body of a condition without `else` is always written.
struct TemplateVariant {
  /// The facts about a line that its text does not show.
  struct LineFacts {
    enum UnknownPart {
      case nothing
      case value
      /// The number in a key such as `ring{{ n }}_addr`, and maybe its value.
      case linkNumber
      case sectionName
      /// The line stands for any number of lines; it is empty in the variant.
      case everything
    }

    /// The innermost branch that writes a part of the line.
    let branch: Int
    /// See ``TemplateCell/condition``.
    let condition: Int
    let unknown: UnknownPart
    /// What follows the colon, without blanks.
    let value: [TemplateCell.Content]
    /// The place in the template of the first character or tag; nil for an empty line.
    let firstOrigin: Range<Int>?
  }

  let mode: TemplateExpansion.Mode

  /// The tags that remove the only newline between two statements.
  let joiningTags: [Range<Int>]

  private(set) var bytes: [UInt8] = []

  /// The facts about each line.
  private(set) var lines: [LineFacts] = []

  /// True if a placeholder stands for the transport.
  private(set) var hasUnknownTransport = false

  /// For each byte, the bytes of the template that it stands for.
  private var origins: [Range<Int>] = []

  private let source: [UInt8]
  private let transport: Transport

  /// Makes the variant with a number below the template's count of variants.
  ///
  /// `transport` is written where the template has a placeholder for it.
  init(
    _ number: Int, of template: Template, mode: TemplateExpansion.Mode, transport: Transport = .knet
  ) {
    self.mode = mode
    self.transport = transport
    source = template.bytes
    let output = TemplateExpansion(number, of: template, mode: mode).output
    joiningTags = output.joiningTags
    for line in output.lines { add(line) }
  }

  /// Returns the place in the template of some bytes of the variant.
  func origin(of range: Range<Int>) -> Range<Int> {
    let start =
      range.lowerBound < origins.count ? origins[range.lowerBound].lowerBound : source.count
    if range.isEmpty { return start..<start }
    return start..<max(start, origins[range.upperBound - 1].upperBound)
  }

  /// True if a byte stands for a placeholder, and not for itself.
  ///
  /// The origin of such a byte is the whole tag, while that of any other is a single byte.
  func isSample(at place: Int) -> Bool { place < origins.count && origins[place].count > 1 }

  func facts(of line: Line) -> LineFacts { lines[line.number - 1] }

  /// Adds a line; each cell is a byte of text, or a placeholder, whose `byte` is nil.
  private mutating func add(_ cells: [TemplateCell]) {
    let visible = cells.filter { !$0.isSpace }
    let (unknown, key) = classify(cells, visible: visible)
    if unknown == .value, key == "transport" { hasUnknownTransport = true }
    var isBehindName = false
    for cell in cells {
      // Of a line that is unknown as a whole, only the white space is written.
      if unknown == .everything, !cell.isSpace { continue }
      if cell.byte == .colon || cell.byte == .openBrace { isBehindName = true }
      let text =
        if let byte = cell.byte {
          [byte]
        } else {
          Array(sample(unknown, key: key, isBehindName: isBehindName).utf8)
        }
      bytes += text
      origins += repeatElement(cell.origin, count: text.count)
    }
    // Without a newline, an empty last line would not be a line of the document.
    if unknown == .everything, let last = cells.last, last.byte != .lineFeed {
      bytes.append(.lineFeed)
      origins.append(last.origin)
    }
    // Inner branches and conditions have higher numbers than those around them.
    lines.append(
      LineFacts(
        branch: visible.map(\.branch).max() ?? 0, condition: visible.map(\.condition).max() ?? 0,
        unknown: unknown, value: visible.drop { $0.byte != .colon }.dropFirst().map(\.content),
        firstOrigin: visible.first?.origin))
  }

  /// Finds what is not known of a line, and the name of its key.
  private func classify(_ cells: [TemplateCell], visible: [TemplateCell]) -> (
    LineFacts.UnknownPart, key: String
  ) {
    guard let first = visible.first, first.byte != .numberSign else { return (.nothing, "") }
    let name = visible.prefix { $0.byte != .colon && $0.byte != .openBrace }
    guard let separator = visible.dropFirst(name.count).first else {
      return (unknown(inLineWithoutName: cells, visible: visible), "")
    }
    if separator.byte == .openBrace { return (isFixed(name) ? .nothing : .sectionName, "") }

    // In the name of a key, a placeholder is written as the link number 0.
    let key = String(decoding: name.map { $0.byte ?? UInt8(ascii: "0") }, as: UTF8.self)
    if isFixed(name) {
      let value = visible.dropFirst(name.count + 1)
      return (isFixed(value) ? .nothing : .value, key)
    }
    return (isAddressOfAnyLink(name, key: key) ? .linkNumber : .everything, key)
  }

  /// Returns true for text without placeholders that one branch writes as a whole.
  private func isFixed(_ cells: ArraySlice<TemplateCell>) -> Bool {
    cells.allSatisfy { $0.byte != nil && $0.branch == cells.first?.branch }
  }

  /// Returns true for `ring{{ n }}_addr`, even with a typo on one side of the number.
  private func isAddressOfAnyLink(_ name: ArraySlice<TemplateCell>, key: String) -> Bool {
    guard let placeholder = name.firstIndex(where: { $0.byte == nil }) else { return false }
    let before = name[..<placeholder]
    let after = name[(placeholder + 1)...]
    guard !before.isEmpty, !after.isEmpty, isFixed(after) else { return false }
    return key.hasPrefix("ring0") || key.hasSuffix("0_addr")
  }

  /// Finds what is not known of a line that has neither a colon nor an opening brace.
  private func unknown(inLineWithoutName cells: [TemplateCell], visible: [TemplateCell])
    -> LineFacts.UnknownPart
  {
    // A line without a placeholder, or with a closing brace, is taken as it is.
    guard let lastPlaceholder = cells.lastIndex(where: { $0.byte == nil }),
      !visible.contains(where: { $0.byte == .closeBrace })
    else { return .nothing }
    // A tag such as `{{ ansible_managed | comment }}`, alone on its line, writes only comments.
    if visible.count == 1,
      source[visible[0].origin].filter({ !$0.isSpace })[...].includes("|comment")
    {
      return .nothing
    }
    // `token {{ x }}` and `token={{ x }}` are a key and its value, with the colon missing. Any
    // other line may stand for anything.
    guard let firstByte = visible[0].byte, firstByte.isOfWord else { return .everything }
    let separator = cells[lastPlaceholder - 1]
    let lacksColon = separator.isSpace || separator.byte == UInt8(ascii: "=")
    return lacksColon ? .value : .everything
  }

  /// Returns the text that stands for a placeholder.
  private func sample(_ unknown: LineFacts.UnknownPart, key: String, isBehindName: Bool) -> String {
    switch unknown {
    case .nothing, .everything: ""
    case .sectionName: isBehindName ? "" : Self.anyText
    case .linkNumber where !isBehindName: "0"
    case .value where key == "transport": transport.rawValue
    case .value, .linkNumber: Self.validValues[key] ?? Self.anyText
    }
  }

  private static let anyText = "unknown"

  /// A value that corosync accepts, by the name of its key.
  private static let validValues: [String: String] = Dictionary(
    keepingFirst: Catalogue.keys.compactMap { key in
      if case .literal(let value) = key.defaultValue(in: .newest), !value.isEmpty {
        return (key.name, value)
      }
      let values = key.meantValues(in: .newest)
      if case .number(let least, _) = values { return (key.name, "\(max(least, 1))") }
      return values.words.first.map { (key.name, $0) }
    })
}

extension Template {
  /// Returns the variant with a number; twice if the transport is not known, since the rules judge
  /// only the values that the transport uses.
  func variants(_ number: Int, mode: TemplateExpansion.Mode) -> [TemplateVariant] {
    let first = TemplateVariant(number, of: self, mode: mode)
    if first.hasUnknownTransport {
      return [first, TemplateVariant(number, of: self, mode: mode, transport: .udp)]
    }
    return [first]
  }

  /// The modes that can reveal a mistake in this template, `onePass` first.
  var modes: [TemplateExpansion.Mode] {
    // Braces under conditions may be meant for only the first or last iteration.
    let repeats = hasLoop && !hasUnevenCondition && !hasConditionalBraces
    var modes: [TemplateExpansion.Mode] = [.onePass]
    if repeats { modes.append(.twoIterations) }
    return modes + (0..<literalCount).map { .literals($0) }
  }
}
