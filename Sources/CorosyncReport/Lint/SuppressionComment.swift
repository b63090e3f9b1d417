import CorosyncConf

/// A comment that suppresses findings about the next line: `# corosync-edit: ignore RULE reason`.
struct SuppressionComment: Sendable, Hashable {
  struct SuppressedRule: Sendable, Hashable {
    let rule: RuleID
    let range: Range<Int>
    var isUsed = false
  }

  /// The highest number of rules in a comment; further ones are ignored.
  private static let targetLimit = 32

  /// The comment, without the blanks around it.
  let range: Range<Int>

  /// The whole line of the comment.
  let lineRange: Range<Int>

  /// The rules in the order of the comment; empty if the comment can't be understood.
  var targets: [SuppressedRule] = []

  /// True if a text follows the rules.
  private(set) var hasReason = false

  /// Reads a comment; nil for a comment that is not meant for this program.
  init?(_ line: Line, in document: Document) {
    guard line.kind == .comment, document.bytes.firstIndex(of: .colon, in: line.range) != nil else {
      return nil
    }
    let comment = document[line.content].drop(while: \.isBlank)
    let text = comment.dropFirst().drop(while: \.isBlank)
    let name = text.prefix { !$0.isBlank }
    guard comment.first == .numberSign, name.last == .colon,
      String(decoding: name, as: UTF8.self).lowercased() == "corosync-edit:"
    else { return nil }
    lineRange = line.range
    range = comment.startIndex..<line.contentEnd
    let words = text[name.endIndex...].split(whereSeparator: \.isBlank)
    guard let verb = words.first, verb.equals("ignore") else { return }
    // The text behind the last rule is the reason.
    for word in words.dropFirst() {
      targets += word.split(separator: UInt8(ascii: ",")).prefix(Self.targetLimit).map {
        SuppressedRule(
          rule: RuleID(rawValue: String(decoding: $0, as: UTF8.self)), range: $0.indices)
      }
      if word.last != UInt8(ascii: ",") || targets.count >= Self.targetLimit { break }
    }
    hasReason = targets.last.map { $0.range.upperBound < words.last?.endIndex ?? 0 } ?? false
  }
}

struct SuppressionList: Sendable {
  private var suppressions: [SuppressionComment] = []

  /// The indices of the suppressions that apply to each line, by line number.
  private var byLine: [Int: [Int]] = [:]

  init() {}

  /// Finds the suppressions in a document.
  ///
  /// Several suppressions in a row all apply to the line below the last of them.
  init(_ document: Document) {
    var waiting: [Int] = []
    for line in document.lines where line.kind == .comment || !waiting.isEmpty {
      if let suppression = SuppressionComment(line, in: document) {
        suppressions.append(suppression)
        waiting.append(suppressions.count - 1)
        // A finding about the whole file may be placed at the comment itself.
        byLine[line.number, default: []].append(suppressions.count - 1)
      } else if !waiting.isEmpty {
        byLine[line.number, default: []] += waiting
        waiting = []
      }
    }
  }

  /// Finds the suppressions with a reason that a document has more often than its former content.
  init(_ document: Document, addedSince former: Document) {
    self.init(document)
    var surplus: [ArraySlice<UInt8>: Int] = [:]
    for own in suppressions { surplus[document[own.range], default: 0] += 1 }
    for old in SuppressionList(former).suppressions { surplus[former[old.range], default: 0] -= 1 }
    let isAdded = suppressions.map { $0.hasReason && surplus[document[$0.range], default: 0] > 0 }
    byLine = byLine.mapValues { $0.filter { isAdded[$0] } }
  }

  /// Returns true if a finding is suppressed, and marks the suppression as used.
  mutating func suppress(_ finding: Diagnostic, in document: Document) -> Bool {
    guard !suppressions.isEmpty else { return false }
    let line = document.position(of: finding.range.lowerBound).line
    var isSuppressed = false
    for index in byLine[line] ?? [] {
      for target in suppressions[index].targets.indices
      where suppressions[index].targets[target].rule == finding.rule {
        suppressions[index].targets[target].isUsed = true
        isSuppressed = true
      }
    }
    return isSuppressed
  }

  /// Returns the findings about suppressions that name no rule, an unknown rule, or one that finds
  /// nothing.
  ///
  /// Rules that did not run are left out: those between files, and those in `idle`.
  func complaints(idle: @autoclosure () -> Set<RuleID>, _ names: KnownRuleNames) -> [Diagnostic] {
    if suppressions.isEmpty { return [] }
    let idle = idle().union(CrossFileRules.ids)
    return suppressions.flatMap { complaints(about: $0, idle: idle, names) }
  }

  private func complaints(
    about suppression: SuppressionComment, idle: Set<RuleID>, _ names: KnownRuleNames
  ) -> [Diagnostic] {
    if suppression.targets.isEmpty {
      return [
        complaint(
          suppression.range,
          "the comment suppresses nothing; use \"# corosync-edit: ignore RULE reason\"")
      ]
    }
    let unused = suppression.targets.filter { !$0.isUsed && !idle.contains($0.rule) }
    let isWholeUnused = unused.count == suppression.targets.count
    let removal = Diagnostic.FixIt(
      "remove the comment", isSafe: true, changesMap: false, edits: [.remove(suppression.lineRange)]
    )
    return unused.map { target in
      let name = redacted(target.rule.rawValue)
      guard names.contains(target.rule) else {
        let suggestion = names.suggestion(for: target.rule.rawValue)
        return complaint(target.range, "there is no rule \"\(name)\" to suppress\(suggestion)")
      }
      return complaint(
        target.range, "rule \"\(name)\" has no finding here to suppress",
        fixIts: isWholeUnused ? [removal] : [])
    }
  }

  private func complaint(
    _ range: Range<Int>, _ message: String, fixIts: [Diagnostic.FixIt] = []
  ) -> Diagnostic {
    Diagnostic(LintRules.unusedSuppression, .warning, at: range, message, fixIts: fixIts)
  }
}
