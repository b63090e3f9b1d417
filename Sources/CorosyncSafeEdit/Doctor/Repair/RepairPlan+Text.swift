import CorosyncConf
import CorosyncStore
import SystemPackage

extension RepairPlan {
  /// The plan for people: the file and why, and the steps of each machine; empty if there are none.
  ///
  /// `showsDifferences` adds the lines that each replaced file loses and gains.
  package func lines(showsDifferences: Bool) -> [String] {
    if let question { return Self.lines(asking: question) }
    guard hasWork else { return [] }
    var lines: [String] = []
    if let target {
      lines += ["repair plan: use \(Self.name(of: target))", "  (\(target.reason))"]
    }
    // Machines with the same steps and the same difference are shown together.
    func shown(_ entry: Entry) -> [[String]] {
      [entry.steps, showsDifferences ? entry.difference : []]
    }
    let entries = entries
    for entry in entries.uniqued(on: shown) {
      let nodes = entries.filter { shown($0) == shown(entry) }.map { escaped($0.node) }
      lines.append("  \(nodes.joined(separator: ", ")):")
      for step in entry.steps {
        lines.append("    \(step)")
        guard showsDifferences, step == entry.stepWithDifference else { continue }
        lines += entry.difference.map { "      \($0)" }
      }
    }
    if !mayReloadKey.isEmpty {
      let names = list(mayReloadKey.map { escaped($0) })
      lines.append("note: if decryption errors occur, corosync reloads its key file on \(names)")
    }
    if !edits.isEmpty {
      lines.append(
        "note: \(counted(edits.count, "edit")) that the cluster has not loaded will be saved")
    }
    return lines + warnings.map { "warning: \($0)" }
  }

  fileprivate static func name(of target: RepairTarget) -> String {
    let kind = target.isRunning ? "running configuration" : "configuration"
    let version = target.file.configVersion.map { version in
      target.isRaised ? ", with config_version raised to \(version)" : ", config_version \(version)"
    }
    return "the \(kind) of \(escaped(target.source))\(version ?? "")"
  }

  private static func lines(asking question: Question) -> [String] {
    let candidates = question.candidates
    var lines = ["cannot choose a \(question.subject.rawValue): \(question.reason)"]
    guard let first = candidates.first else { return lines }
    for other in candidates.dropFirst() {
      let difference = LineDifference(
        from: first.file.document.bytes, to: other.file.document.bytes
      ).lines
      if difference.isEmpty { continue }
      lines.append("  from \(escaped(first.source)) to \(escaped(other.source)):")
      lines += difference.map { "    \($0)" }
    }
    return lines
  }

  /// The steps of one machine in the imperative, with the lines that change in its file.
  struct Entry: Encodable, Sendable {
    let node: String
    let steps: [String]
    let difference: [String]

    /// The step that replaces the file.
    var stepWithDifference: String? { steps.first { $0 == RepairPlan.replaceTitle } ?? steps.first }
  }

  private static let replaceTitle = "replace corosync.conf"

  /// The steps of all machines.
  var entries: [Entry] {
    func difference(from bytes: [UInt8]?) -> [String] {
      guard let bytes, !bytes.isEmpty, let target else { return [] }
      return LineDifference(from: bytes, to: target.file.document.bytes).lines
    }
    var entries = machines.map { steps in
      Entry(
        node: steps.label, steps: titles(of: steps),
        difference: difference(from: steps.replacedFile)
      )
    }
    if let (writer, bytes) = sharedFile {
      entries.append(
        Entry(
          node: writer, steps: ["replace \(Pmxcfs().sharedFile)"],
          difference: difference(from: bytes)))
    }
    return entries
      + staleRecords.filter { self[$0] == nil }.map {
        Entry(node: $0, steps: ["close the record of an earlier repair"], difference: [])
      }
  }

  private func titles(of steps: MachineSteps) -> [String] {
    func names(_ services: [SystemService]) -> String { list(services.map { escaped($0.name) }) }
    var titles: [String] = []
    if steps.closesChanges { titles.append("close the unfinished change") }
    if steps.savesDatabase { titles.append("back up the pmxcfs database") }
    if steps.daemon == .restart {
      titles.append("stop \(names(steps.stoppedServices + [.corosync]))")
    }
    if steps.putsPacemakerAside { titles.append("move the CIB of another cluster aside") }
    if steps.replacesKey { titles.append("copy the authkey from \(escaped(keyHolder ?? ""))") }
    if let bytes = steps.replacedFile {
      titles.append(bytes.isEmpty ? "create corosync.conf" : Self.replaceTitle)
    }
    if steps.daemon == .reload {
      titles.append("reload corosync, to make sure that it uses this file and key")
    }
    let started = (steps.startsCorosync ? [.corosync] : []) + steps.startedServices
    if !started.isEmpty { titles.append("start \(names(started))") }
    return titles
  }
}

extension RepairPlan.Question {
  /// Returns what the user keeps with one of the ``candidates``, such as "the key of uno".
  func name(of candidate: RepairTarget) -> String {
    if subject == .key { return "the key of \(escaped(candidate.source))" }
    let isSplit = Set(candidates.map(\.working?.ids)).count > 1
    guard isSplit, let partition = candidate.working else { return RepairPlan.name(of: candidate) }
    return "the partition of \(partition.names)"
  }
}

extension RepairPlan: Encodable {
  /// Encodes the plan as the field `plan` of `doctor`.
  package func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "source": target?.source, "configVersion": target?.file.configVersion,
      "reason": target?.reason ?? question?.reason, "choices": choices, "machines": entries,
      "interruptsQuorum": interruptsQuorum, "warnings": warnings,
    ]
    try json.encode(to: encoder)
  }
}
