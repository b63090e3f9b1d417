package import CorosyncConf

/// The suppression comments of a file, and which of them have suppressed a finding.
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
    let isAdded = suppressions.map { comment in
      comment.hasReason && surplus[document[comment.range], default: 0] > 0
    }
    byLine = byLine.mapValues { indices in indices.filter { isAdded[$0] } }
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
  /// Rules that did not run are left out: those between files, those of `doctor`, and those in `idle`.
  func complaints(idle: @autoclosure () -> Set<RuleID>, _ names: KnownRuleNames) -> [Diagnostic] {
    if suppressions.isEmpty { return [] }
    let idle = idle().union(CrossFileRules.ids).union([.twoNodeWithoutFencing])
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

extension Document {
  /// True if a comment suppresses the findings of a rule about a place in the file.
  package func suppresses(_ rule: RuleID, at range: Range<Int>) -> Bool {
    var suppressions = SuppressionList(self)
    return suppressions.suppress(Diagnostic(rule, .warning, at: range, ""), in: self)
  }
}
