import CorosyncConf

/// The failures that a cluster survives, as a table of 80 columns.
struct SurvivedFailuresTable {
  /// The result of an event.
  enum Outcome: Hashable, CustomStringConvertible {
    case quorate, notQuorate, neitherPart, splitBrain

    /// The larger partition of a split is quorate; its size is nil if the row covers several sizes.
    case largerPart(size: Int?)

    /// One partition of a split is quorate, which the text names.
    case part(String)

    /// Any other result, in words.
    case other(String)

    var isQuorate: Bool {
      switch self {
      case .quorate, .largerPart, .part: true
      case .notQuorate, .neitherPart, .splitBrain, .other: false
      }
    }

    /// The outcome without the part that differs between sizes.
    var kind: Outcome { if case .largerPart = self { .largerPart(size: nil) } else { self } }

    var description: String {
      switch self {
      case .quorate: "quorate"
      case .notQuorate: "NOT quorate"
      case .neitherPart: "neither is quorate"
      case .splitBrain: "BOTH quorate: split brain"
      case .largerPart(let size): "quorate: the \(size.map { "\($0)" } ?? "larger partition")"
      case .part(let text): "quorate: \(text)"
      case .other(let text): text
      }
    }
  }

  /// A row with an event and its result.
  struct Row: Hashable {
    let what: String

    /// The votes that are left and those that are needed; empty if the row covers cases with
    /// different votes.
    var votes = ""
    let result: Outcome

    /// The event in general words, by which rows of two configurations are matched; nil for
    /// the row about all larger failures.
    let key: String?

    /// True if the row stands for all cases of its size, not only for those of certain nodes.
    ///
    /// Only such a row is described in the general words of its key.
    private var coversItsSize: Bool { what == key }

    fileprivate func canBeMerged(with other: Row) -> Bool {
      coversItsSize && other.coversItsSize && result.kind == other.result.kind
    }
  }

  /// The number of rows that are shown of a long list of cases of the same size.
  private static let linesOfOneKind = 6

  private let survey: QuorumSurvey
  private let names: NodeAndRoleLabels

  init(_ survey: QuorumSurvey) {
    self.survey = survey
    names = NodeAndRoleLabels(survey.settings, roles: survey.roles)
  }

  /// The number of nodes that are online before the failures.
  private var onlineCount: Int { survey.roles.map(\.nodes.count).reduce(0, +) }

  // MARK: Failures

  /// The rows about nodes that fail while the device works.
  var failures: [Row] { rows(losingDevice: false) }

  /// The rows about nodes that fail together with the device; empty if there is no device.
  var deviceFailures: [Row] { rows(losingDevice: true) }

  /// Returns the rows by the number of nodes that fail; once all cases lose quorum, one row stands
  /// for all larger failures.
  private func rows(losingDevice: Bool) -> [Row] {
    let failures = survey.failures.filter { $0.isDeviceLost == losingDevice }
    let bySize = Dictionary(grouping: failures, by: \.size)
    var rows: [Row] = []
    for (size, ofSize) in bySize.sorted(by: { $0.key < $1.key }) {
      rows += self.rows(of: ofSize, size: size, losingDevice: losingDevice)
      let larger = failures.filter { $0.size > size }
      let isHopeless = !(ofSize + larger).contains(where: \.isSurvived)
      if isHopeless, larger.count > 1 {
        let more = what("any \(size + 1) or more nodes", losingDevice: losingDevice)
        return rows + [Row(what: more, result: .notQuorate, key: nil)]
      }
    }
    return rows
  }

  /// Returns one row if all failures of a size have the same result, otherwise one for each.
  private func rows(of failures: [QuorumSurvey.Failure], size: Int, losingDevice: Bool) -> [Row] {
    let key = what(size == 0 ? nil : names.any(size), losingDevice: losingDevice)
    let haveSameResult = Set(failures.map(\.isSurvived)).count == 1
    if haveSameResult, let example = failures.first {
      let haveSameVotes = Set(failures.map { votes($0.verdict) }).count == 1
      let shown = haveSameVotes ? votes(example.verdict) : ""
      return [Row(what: key, votes: shown, result: result(example.verdict), key: key)]
    }
    let rows = failures.map { failure in
      Row(
        what: what(names.kind(failure.counts), losingDevice: losingDevice),
        votes: votes(failure.verdict), result: result(failure.verdict), key: key)
    }
    return Self.shortened(rows) { rest in
      "\(rest.count { $0.result == .quorate }) of them quorate"
    }
  }

  /// Describes what fails; `nodes` is nil if no node does.
  private func what(_ nodes: String?, losingDevice: Bool) -> String {
    guard losingDevice else { return nodes ?? "nothing" }
    return nodes.map { "the device, \($0)" } ?? "the device alone"
  }

  private func votes(_ verdict: QuorumVerdict?) -> String {
    verdict.map { "\($0.votes)/\($0.quorum)" } ?? ""
  }

  private func result(_ verdict: QuorumVerdict?) -> Outcome {
    guard let verdict else { return .notQuorate }
    if verdict.isDivided { return .other("only \(names.list(verdict.quorate)) quorate") }
    return verdict.isQuorate ? .quorate : .notQuorate
  }

  /// Shortens a long list to its first rows and one row about the rest.
  ///
  /// `summary` returns the result to show in that last row.
  private static func shortened(_ rows: [Row], _ summary: (ArraySlice<Row>) -> String) -> [Row] {
    // A single further row would take as much room as its summary.
    guard rows.count > linesOfOneKind + 1, let first = rows.first else { return rows }
    let rest = rows.dropFirst(linesOfOneKind)
    return rows.prefix(linesOfOneKind)
      + [Row(what: "… \(rest.count) other cases", result: .other(summary(rest)), key: first.key)]
  }

  /// The smallest failure that loses quorum, as a sentence.
  var smallestLoss: String {
    if survey.live?.state.quorum?.isQuorate == false { return "quorum is lost already" }
    let withDevice = survey.smallestLosses.filter(\.isDeviceLost)
    let ofNodesOnly = survey.smallestLosses.filter { !$0.isDeviceLost }
    let texts = [ofNodesOnly, withDevice].compactMap(text(ofLosses:))
    let start = "quorum is lost on failure of"
    if !texts.isEmpty { return "\(start) \(texts.joined(separator: "; or "))" }
    // `lookedAt` is the largest failure that was simulated. That of all nodes needs no simulation.
    let hasUnsimulatedFailures = survey.lookedAt + 1 < onlineCount
    if hasUnsimulatedFailures {
      return "\(start) more than \(counted(survey.lookedAt, "node")); the exact number was not "
        + "determined"
    }
    let isLastNode = survey.live != nil && onlineCount == 1
    return isLastNode ? "\(start) the last node" : "quorum is lost only if all nodes fail"
  }

  /// Describes failures of the same number of nodes; nil if there are none.
  ///
  /// The device fails in all of them or in none.
  private func text(ofLosses losses: [QuorumSurvey.Failure]) -> String? {
    guard let first = losses.first else { return nil }
    if first.size == 0 { return "the device alone" }
    let alike = survey.failures.filter { other in
      other.isDeviceLost == first.isDeviceLost && other.size == first.size
    }
    var nodes: String
    let doAllLoseQuorum = losses.count == alike.count
    if doAllLoseQuorum {
      nodes = names.any(first.size)
    } else {
      nodes = losses.prefix(3).map { names.kind($0.counts) }.joined(separator: ", or ")
      if losses.count > 3 { nodes += ", …" }
    }
    return first.isDeviceLost ? "the device and \(nodes)" : nodes
  }

  // MARK: Splits

  /// The rows about splits into two partitions, by the size of the smaller one, which is the
  /// second.
  var splits: [Row] {
    let bySize = Dictionary(grouping: survey.splits) { $0.groups[1].count }
    return bySize.keys.sorted().flatMap { size in rows(splits: bySize[size] ?? []) }
  }

  /// Returns the rows; if there are many, neighbouring sizes with the same result become one row.
  static func merged(_ rows: [Row]) -> [Row] {
    let mostUnmergedRows = 8
    guard rows.count > mostUnmergedRows else { return rows }
    var merged: [[Row]] = []
    for row in rows {
      if let previous = merged.last?.last, row.canBeMerged(with: previous) {
        merged[merged.count - 1].append(row)
      } else {
        merged.append([row])
      }
    }
    return merged.flatMap { group -> [Row] in
      // Only three or more rows are worth merging.
      guard group.count > 2, let first = group.first, let last = group.last else { return group }
      let what = "\(first.what) … \(last.what.replacing("any ", with: ""))"
      return [Row(what: what, result: first.result.kind, key: first.key)]
    }
  }

  /// Returns one row if all splits of a size have the same result, otherwise one for each split.
  private func rows(splits: [QuorumSurvey.Split]) -> [Row] {
    guard let first = splits.first else { return [] }
    let key = "\(first.groups[0].count) + \(first.groups[1].count)"
    let results = splits.map(result)
    if Set(results).count == 1 { return [Row(what: key, result: results[0], key: key)] }
    let rows = zip(splits, results).map { split, result in
      Row(what: "\(key): \(names.kind(split.counts)) apart", result: result, key: key)
    }
    return Self.shortened(rows) { rest in
      let acting = rest.count { $0.result != .neitherPart }
      let both = rest.count { $0.result == .splitBrain }
      var text = "a partition is quorate in \(acting)"
      if both > 0 { text += "; \(Outcome.splitBrain) in \(both)" }
      return text
    }
  }

  private func result(_ split: QuorumSurvey.Split) -> Outcome {
    if split.isSplitBrain { return .splitBrain }
    if let winner = split.quorate.first {
      let isHalf = split.groups[0].count == split.groups[1].count
      if isHalf { return .part("the half with \(mark(of: winner, in: split))") }
      return .largerPart(size: split.groups[winner].count)
    }
    // A device may vote for only some nodes of a part.
    let quorate = split.verdicts.flatMap(\.quorate)
    return quorate.isEmpty ? .neitherPart : .part(names.list(quorate.sorted()))
  }

  /// Returns words that identify one half: the kinds of nodes that it has more of than the other
  /// half, or else its first node.
  private func mark(of half: Int, in split: QuorumSurvey.Split) -> String {
    // `split.counts` has the number of nodes of each role in the second half.
    // The result has the half's number of nodes for each role in which it leads, and 0 for others.
    let leadingCounts = zip(survey.roles, split.counts).map { role, inSecond in
      let inFirst = role.nodes.count - inSecond
      let (own, other) = half == 1 ? (inSecond, inFirst) : (inFirst, inSecond)
      return own > other ? own : 0
    }
    let areHalvesAlike = leadingCounts.allSatisfy { $0 == 0 }
    return areHalvesAlike ? names.name(split.groups[half][0]) : names.kind(leadingCounts)
  }
}

// MARK: Text

extension SurvivedFailuresTable {
  /// The conclusions from the table, a sentence each.
  var sums: [String] { [smallestLoss, inARow, start] + limits }

  private var inARow: String {
    let areAllOnline = onlineCount == survey.settings.members.count
    let count = areAllOnline ? "\(onlineCount)" : "the \(onlineCount) online"
    if survey.survivedInARow == 0 {
      let survivesSome = survey.failures.contains { $0.nodes.count == 1 && $0.isSurvived }
      let nodes = survivesSome ? "only some nodes" : "no node"
      return "sequential failures: \(nodes) of \(count) can fail"
    }
    let nodes = names.any(survey.survivedInARow)
    let least = survey.isComplete ? "" : "at least "
    return "sequential failures: \(least)\(nodes) of \(count) can fail"
  }

  private var start: String {
    guard let group = survey.smallestStart else {
      return "cold start: " + (survey.isComplete ? "never quorate" : "not determined")
    }
    if group.size == survey.settings.members.count {
      return "cold start: quorate when all nodes have started and see each other"
    }
    guard group.holdsForAnyNodes else {
      let example = NodeAndRoleLabels(survey.settings).kind(group.counts)
      return "cold start: depends on which nodes start; the smallest quorate group has "
        + "\(counted(group.size, "node")), such as \(example)"
    }
    let nodes = counted(group.size, "node has", "nodes have")
    return "cold start: quorate when at least \(nodes) started"
  }

  private var limits: [String] {
    if survey.isComplete { return [] }
    return [
      "note: there are too many cases, so simultaneous failures of only up to \(survey.lookedAt) "
        + "nodes were simulated"
    ]
  }

  /// Returns rows as lines; the first column is as wide as needed.
  static func lines(_ rows: [Row]) -> [String] {
    let width = min(max(rows.map(\.what.count).max() ?? 0, 20), 44)
    return rows.map { row in
      let what = LineWrapping.padded(row.what, to: width)
      return "  \(what)  \(LineWrapping.padded(row.votes, to: 8))  \(row.result)"
    }
  }
}

extension QuorumSurvey.Failure {
  /// The number of nodes that fail.
  fileprivate var size: Int { counts.reduce(0, +) }
}
