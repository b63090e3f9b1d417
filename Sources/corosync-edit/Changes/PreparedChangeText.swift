import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// A prepared change as lines for the user.
struct PreparedChangeText {
  let edit: PreparedEdit

  /// The file whose lines are named: the changed one, or the one that the user wrote.
  let path: String

  /// True if the user wrote that file, which may then lack the line with `config_version`.
  var isOwnText = false

  private var findingText: FindingText {
    FindingText(
      path: path, document: edit.candidate.document,
      addedLine: isOwnText ? edit.addedLine : nil)
  }

  /// The changed lines.
  ///
  /// A change that takes several reloads raises `config_version` with each of them, so the
  /// candidate's number is not the final one, and is left out.
  var difference: [String] {
    var new = edit.candidate.document
    if edit.steps.count > 1 || edit.usesShortTimers {
      let reset: any EditOperation =
        if let old = edit.live.document[.configVersion] {
          SetKey(.configVersion, to: old)
        } else {
          UnsetKey(.configVersion)
        }
      new = (try? reset.apply(to: new)) ?? new
    }
    return LineDifference(from: edit.snapshot.bytes, to: new.bytes).lines
  }

  /// The ``plan``, after the changed lines if they are wanted or show more than it does.
  func preview(withLines: Bool) -> [String] {
    if case .coldStart = edit.delivery { return previewOfMove(withLines: withLines) }
    let plan = plan
    let isIncomplete = plan.isEmpty || planText.isShortened || changesComments
    return withLines || isIncomplete ? difference + plan : plan
  }

  /// The plan of a change that moves or replaces links, after the changed lines if they are wanted
  /// or show more than it does.
  func previewOfMove(withLines: Bool) -> [String] {
    let move = LinkPlanText(of: edit)
    let whole = wholeChange
    let changes = move.additions + move.moves + whole.changesInSteps(except: move.paths)
    let isIncomplete = changes.isEmpty || whole.hasShortenedItem || changesComments
    let lines = changes + planText.derivedChanges + move.interimLinks + move.traffic + stepsOfMove
    return withLines || isIncomplete ? difference + lines : lines
  }

  private var stepsOfMove: [String] {
    if case .rejoin(_, let titles) = edit.delivery { return SeriesText.steps(titles) }
    return edit.steps.isEmpty ? [] : SeriesText.steps(edit.steps.map(\.title))
  }

  private var changesComments: Bool {
    edit.live.document.comments != edit.candidate.document.comments
  }

  /// The text of all differences; the plan of a cold start has none, because nothing is reloaded.
  private var wholeChange: PlanText {
    guard case .coldStart = edit.delivery else { return planText }
    return PlanText(Plan(from: edit.live, to: edit.candidate), from: edit.live, to: edit.candidate)
  }

  private var planText: PlanText {
    var text = PlanText(edit.plan, from: edit.live, to: edit.candidate)
    text.linksShownElsewhere = Set(edit.addedLinks.map(\.number))
    return text
  }

  /// The differences, each with its effect and when it takes effect, and the steps if there are any.
  var plan: [String] {
    let links = LinkPlanText(of: edit)
    var lines = links.additions + planText.changes + links.traffic
    if !edit.steps.isEmpty { lines += SeriesText.steps(edit.steps.map(\.title)) }
    return lines
  }

  /// The objections to the change, each with advice.
  var objections: [String] {
    guard edit.obstacles.isEmpty else {
      return edit.obstacles.flatMap(\.errorLines)
    }
    let text = findingText
    return edit.objections.findings.flatMap { text.lines($0) }
      + edit.objections.independentHazards.flatMap {
        Objection($0).lines(at: $0.range.map(text.place))
      } + failedChecks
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
      + edit.objections.independentHazards.compactMap {
        Objection($0).lines(at: $0.range.map(text.place)).first
      } + failedChecks
  }

  /// The failed checks of the cluster; no override is offered if one of them has none.
  private var failedChecks: [String] {
    let objections = edit.objections.preflight.map { Objection($0) }
    return objections.allSatisfy(\.isForcible)
      ? objections.lines : objections.flatMap(\.linesWithoutOverride)
  }

  /// Findings and hazards that deserve attention, but don't stop the change.
  var warnings: [String] { warningsOnFile + warningsOnCluster }

  /// What the nodes have found or could not check.
  var warningsOfChecks: [String] { edit.warningsOfChecks.map { "warning: \($0)" } }

  /// The hazards that don't stop the change, which the user must see before it is made.
  var warningsOnCluster: [String] {
    let remaining = edit.plan.hazards.filter { hazard in
      if hazard.isRemovedBySteps, edit.takesLinkSteps { return false }
      if hazard.remedy != nil, edit.delivery.stopsAllNodes { return false }
      return !edit.objections.hazards.contains(hazard)
    }
    let lines = remaining.map { hazard in
      let remedy = hazard.id == .votesJump && !edit.steps.isEmpty ? "; steps avoid that" : ""
      let word = hazard.kind == .notice && !hazard.isWarning ? "note" : "warning"
      return "\(word): \(hazard.message)\(remedy) [\(hazard.id)]"
    }
    guard edit.addsConfigVersion else { return lines }
    return lines + ["note: config_version will be added, to verify which file each node runs"]
  }

  /// The findings that don't stop the change.
  var warningsOnFile: [String] {
    let text = findingText
    let refused = Set(edit.objections.findings)
    let new = edit.newFindings.filter { !refused.contains($0) }.flatMap { text.lines($0) }
    let old = edit.oldFindings.filter { !refused.contains($0) }
    let errors = old.filter { $0.severity == .error }.flatMap { text.lines($0) }
    let warnings = edit.oldLintWarningCount
    var lines = new
    if !errors.isEmpty { lines += ["the file had these errors before:"] + errors }
    if warnings > 0 {
      lines.append("note: the file already had \(counted(warnings, "lint warning"))")
    }
    return lines
  }
}

/// Lines that are printed with an error, besides its own text.
extension SafeEditError {
  /// The reason why a step or a job could not begin, with all objections.
  ///
  /// If a change was made before it, `state` takes the place of "nothing was written".
  func lines(for path: String, state: String? = nil) -> [String] {
    if let state { return reasons.lines + ["error: \(state)"] }
    let nodes = reasons.compactMap(\.nodeRefusingLogin)
    if nodes.count == reasons.count, let login = RefusedLoginText(nodes) { return login.lines }
    let details =
      switch self {
      case .refused(let edit): PreparedChangeText(edit: edit, path: path).objections
      case .unfinished(_, let recovery): recovery.result.reasons.map { "error: \($0)" }
      default: self.details
      }
    return details + ["error: \(self)"]
  }

  /// The lines above the error itself.
  var details: [String] {
    switch self {
    case .unreachable(let nodes, _):
      (nodes.refusedLogins.map { ["error: \($0.problem)"] + $0.hints } ?? [])
        + nodes.filter { $0.refusedLogin == nil }.flatMap(\.errorLines)
    case .differentFiles(let files): files.uniqued(on: \.bytes).flatMap { $0.lines(among: files) }
    case .objected(let objections): objections.lines
    default: []
    }
  }

  /// Advice that is not in the text of the error.
  var advice: [String] {
    switch self {
    case .unfinishedSeries: SeriesText.advice
    case .seriesElsewhere(_, let node):
      [
        "to finish or undo it, "
          + CommandPlace(name: node, shell: nil).advice(toRun: "corosync-edit recover")
      ]
    case .unfinished(_, let recovery): recovery.result.advice
    case .store(.otherHardLinks): ["  to override: --force hard-links"]
    case .edit(.conflicts(let conflicts)):
      conflicts.map { conflict in
        "  to take your value: \(command: "--mine \(conflict.path)"); to keep the one in the file: "
          + "\(command: "--theirs \(conflict.path)")"
      }
    case .differentFiles(let files) where files.allSatisfy { $0.edit == nil }:
      ([files.first?.ownLabel].compactMap(\.self) + files.uniqued(on: \.bytes).map(\.label)).map {
        "to give all nodes the file of \(escaped($0)): \(here: "corosync-edit sync --from \($0)")"
      }
    case .awaitsWord:
      [
        "to keep it: \(here: "corosync-edit confirm")",
        "to roll it back: \(here: "corosync-edit rollback")",
      ]
    default: []
    }
  }

  /// The way to make a change whose nodes ssh can't reach; empty for other errors.
  ///
  /// The instructions contain the whole file, so they are only named unless `inFull` is true.
  func adviceWithoutSSH(inFull: Bool) -> [String] {
    // Copying the new file by hand would skip the steps.
    guard case .unreachable(let nodes, let edit) = self, !nodes.contains(where: \.isReached),
      edit.steps.isEmpty
    else { return [] }
    if inFull { return Self.byHand(edit) }
    return [hintLine("to see how to make this change without ssh, add --verbose")]
  }

  /// Instructions to copy the content to all nodes without ssh.
  private static func byHand(_ edit: PreparedEdit) -> [String] {
    let text = String(decoding: edit.bytes, as: UTF8.self)
    let isPlain = Array(text.utf8) == edit.bytes && printable(text) == text
    let hasSecrets = Secrets(in: edit.bytes).start(inLine: 0..<edit.bytes.count) != nil
    guard isPlain, !hasSecrets, text.hasSuffix("\n") else {
      return [
        "without ssh: write the new content with --output FILE, and copy FILE to every node",
        "  on every node: corosync-edit apply --here --no-reload FILE",
        "  on a node without corosync-edit: cp FILE \(LocalDaemonProcess.defaultFile)",
        "  then here: \(here: "corosync-edit reload")",
      ]
    }
    return [
      "without ssh: paste this on every node as root, then run here: \(here: "corosync-edit reload")",
      "  on a node without corosync-edit, the first line is: cat >\(LocalDaemonProcess.defaultFile) <<'END'",
    ]
      + ["corosync-edit apply --here --no-reload --yes - <<'END'\n\(text)END"]
  }
}

extension DifferentFile {
  /// The lines that show the content, once for all of the `files` that have it.
  fileprivate func lines(among files: [DifferentFile]) -> [String] {
    if let edit { return edit.errorLines }
    let nodes = list(files.filter { $0.bytes == bytes }.map { escaped($0.label) })
    return ["the file of \(nodes) differs from this node's:"]
      + LineDifference(from: own, to: bytes).lines
  }
}

extension UnreachableNode {
  fileprivate var errorLines: [String] {
    if isReached { return ["error: \(escaped(label)): \(escaped(reason))"] }
    return ["error: \(escaped(label)): \(failure)", hintLine(solution)]
  }
}
