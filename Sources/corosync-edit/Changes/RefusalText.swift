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
    FindingText(
      path: path, document: edit.candidate.document,
      addedLine: isOwnText ? edit.addedLine : nil)
  }

  /// Advice that replaces that of the hazards with these ids.
  var corrections: [Hazard.ID: String] = [:]

  /// Returns the lines of a hazard.
  ///
  /// Operations make a content that the user never sees, so a position is named only if the file
  /// has the same key there.
  private func lines(of hazard: Hazard) -> [String] {
    let range = hazard.range.flatMap { isOwnText || isInLiveFile($0) ? $0 : nil }
    return Objection(hazard).lines(
      at: range.map(findingText.place), advising: corrections[hazard.id])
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
    guard edit.obstacles.isEmpty else {
      return edit.obstacles.flatMap(\.errorLines)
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

  /// The failed checks of the cluster; no override is offered if one of them has none.
  private var failedChecks: [String] {
    let objections = edit.objections.preflight.map { Objection($0) }
    return objections.allSatisfy(\.isForcible)
      ? objections.lines : objections.flatMap(\.linesWithoutOverride)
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
      case .refused(let edit): RefusalText(edit: edit, path: path).objections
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
