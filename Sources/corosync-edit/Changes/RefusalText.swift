import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The objections to a change as lines for the user.
struct RefusalText {
  let edit: PreparedEdit

  /// The file whose lines are named: the changed one, or the one that the user wrote.
  let path: String

  /// True if the user wrote that file, which may then lack the line with `config_version`.
  var isOwnText = false

  private var findingText: FindingText {
    let document = edit.candidate.document
    guard isOwnText else { return FindingText(path: path, document: document) }
    return FindingText(path: path, document: document, addedLine: edit.addedLine)
      .withExcerpts(hiding: edit.candidate.secrets, and: edit.live.secrets)
  }

  /// Advice that replaces that of the hazards with these ids.
  var corrections: [Hazard.ID: String] = [:]

  /// Returns the lines of a hazard.
  ///
  /// Operations make a content that the user never sees, so a position is named only if the file
  /// has the same key there.
  private func lines(of hazard: Hazard) -> [String] {
    let advice = corrections[hazard.id]
    guard let range = hazard.range, isOwnText || isInLiveFile(range) else {
      return Objection(hazard).lines(advising: advice)
    }
    return Objection(hazard).lines(at: range, in: findingText, advising: advice)
  }

  private func isInLiveFile(_ range: Range<Int>) -> Bool {
    let index = edit.candidate.document.position(of: range.lowerBound).line - 1
    func name(in document: Document) -> ArraySlice<UInt8>? {
      document.lines.indices.contains(index) ? document[document.lines[index].name] : nil
    }
    return name(in: edit.live.document) == name(in: edit.candidate.document)
  }

  /// The objections to the change, each with advice.
  var objections: [String] {
    guard edit.handEdits.obstacles.isEmpty else {
      return edit.handEdits.obstacles.flatMap(\.errorLines)
    }
    let text = findingText
    return edit.objections.findings.flatMap { text.lines($0) }
      + edit.objections.independentHazards.flatMap(lines(of:)) + failedChecks
  }

  /// The line of the first of the ``objections`` that has one; nil if none has.
  var lineOfFirstObjection: Int? {
    let ranges =
      edit.objections.findings.map(\.range) + edit.objections.independentHazards.compactMap(\.range)
    return ranges.first.map(findingText.line)
  }

  /// The objections, one line each, for a change that another option or command can make.
  var objectionsWithoutAdvice: [String] {
    let text = findingText
    return edit.objections.findings.compactMap { text.lines($0).first }
      + edit.objections.independentHazards.compactMap { lines(of: $0).first } + failedChecks
  }

  /// The removal that keeps quorum, if the change would end it while nodes are offline.
  var adviceOnLostNodes: [String] {
    guard edit.objections.hazards.contains(where: { $0.id == .quorumLost }), let state = edit.state,
      let removal = LostNodeRemoval(ofOfflineNodesIn: state, from: edit.live),
      !removal.nodes.isEmpty
    else { return [] }
    let removesNodes = edit.candidate.nodes.count < edit.live.nodes.count
    guard removesNodes || removal.isNeededForQuorum else { return [] }
    return [
      "if all offline nodes are permanently gone, remove them together: \(here: removal.command)"
    ]
  }

  /// The failed checks of the cluster; no override is offered if one of them has none.
  private var failedChecks: [String] {
    let objections = edit.objections.preflight.map { Objection($0) }
    return objections.allSatisfy(\.isForcible)
      ? objections.lines : objections.flatMap(\.linesWithoutOverride)
  }
}
