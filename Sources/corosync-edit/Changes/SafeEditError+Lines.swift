import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Lines that are printed with an error, besides its own text.
extension SafeEditError {
  /// The reason why a step or a job could not begin, with all objections.
  ///
  /// If a change was made before it, `state` takes the place of "nothing was written".
  func lines(for path: String, state: String? = nil) -> [String] {
    if let state { return reasons.lines + ["error: \(state)"] }
    return refusedLogins?.lines ?? causeLines(for: path) + ["error: \(summary)"]
  }

  /// The reason why a step could not begin, for a caller that says how far the work has got.
  func linesOfLaterStep(for path: String) -> [String] {
    if let login = refusedLogins { return ["error: \(login.problem)"] + login.hints }
    return causeLines(for: path) + [
      "error: \(hasObjections ? "the next step is refused" : problem)"
    ]
  }

  /// The text for the refused ssh logins; nil if the error has any other reason.
  private var refusedLogins: RefusedLoginText? {
    let nodes = reasons.compactMap(\.nodeRefusingLogin)
    return nodes.count == reasons.count ? RefusedLoginText(nodes) : nil
  }

  private func causeLines(for path: String) -> [String] {
    switch self {
    case .refused(let edit): RefusalText(edit: edit, path: path).objections
    case .unfinished(_, let recovery): recovery.result.reasons.map { "error: \($0)" }
    default: details
    }
  }

  /// The lines above the error itself.
  var details: [String] {
    switch self {
    case .unreachable(let nodes, _):
      var lines: [String] = []
      if let refused = nodes.refusedLogins { lines = ["error: \(refused.problem)"] + refused.hints }
      return lines + nodes.filter { $0.refusedLogin == nil }.flatMap(\.errorLines)
    case .differentFiles(let files):
      return files.uniqued(on: \.bytes).flatMap { $0.lines(among: files) }
    case .objected(let objections): return objections.lines
    default: return []
    }
  }

  /// Advice that is not in the text of the error.
  var advice: [String] {
    switch self {
    case .unfinishedSeries, .seriesElsewhere, .awaitsConfirmation:
      blockingWork.map { UnfinishedWorkAdvisor($0).lines } ?? []
    case .unfinished(_, let recovery): recovery.result.advice
    case .store(.otherHardLinks): ["  to override: --force hard-links"]
    case .edit(.conflicts(let conflicts)):
      conflicts.map { conflict in
        "  to take your value: \(command: "--mine \(conflict.path)"); to keep the one in the file: "
          + "\(command: "--theirs \(conflict.path)")"
      }
    // A file that is known to be an unloaded edit has its own advice.
    case .differentFiles(let files) where files.allSatisfy { $0.edit == nil }:
      Self.adviceToSync(files)
    default: []
    }
  }

  /// The work for which the command was refused.
  ///
  /// The error does not tell a hold or a rollback, so this machine's records are read for those.
  private var blockingWork: UnfinishedWork? {
    let recorded = Invocation.machine.unfinishedWork()
    if let recorded, recorded.awaitsConfirmation || recorded.state == .rollingBack {
      return recorded
    }
    return UnfinishedWork(blockingWith: self)
  }

  /// Returns a command for this node's file, and one for each other content.
  private static func adviceToSync(_ files: [DifferentFile]) -> [String] {
    var sources = files.uniqued(on: \.bytes).map(\.label)
    if let own = files.first?.ownLabel { sources.insert(own, at: 0) }
    return sources.map { node in
      "to give all nodes the file of \(escaped(node)): "
        + "\(here: "corosync-edit sync --from \(node)")"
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
    let isPrintable = Array(text.utf8) == edit.bytes && printable(text) == text
    let hasSecrets = Secrets(in: edit.bytes).start(inLine: 0..<edit.bytes.count) != nil
    // The content is printed for pasting only if a here-document reproduces it, and it has no
    // secret.
    guard isPrintable, !hasSecrets, text.hasSuffix("\n") else {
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
