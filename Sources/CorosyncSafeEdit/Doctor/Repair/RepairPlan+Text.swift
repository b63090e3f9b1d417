import CorosyncConf
import CorosyncStore
import SystemPackage

extension RepairPlan {
  /// The plan for people: the file and why, and what happens on each machine.
  ///
  /// If the user has to choose, it has only the question; if there is nothing to do, it is empty.
  package var shown: ShownPlan {
    if let question { return Self.shown(asking: question) }
    var shown = ShownPlan()
    guard hasWork else { return shown }
    shown.heading = "repair plan"
    if let target { shown.changes = ["use \(Self.name(of: target))", "  (\(target.reason))"] }
    shown.changes += changesOnMachines
    shown.differences = differences
    shown.daemons = daemons
    shown.steps = ShownPlan.Steps(phases.map(title))
    shown.configVersion = target?.file.configVersion
    if !mayReloadKey.isEmpty {
      let names = list(mayReloadKey.map { escaped($0) })
      shown.notes.append("if decryption errors occur, corosync reloads its key file on \(names)")
    }
    if !edits.isEmpty {
      shown.notes.append(
        "\(counted(edits.count, "edit")) that the cluster has not loaded will be saved")
    }
    shown.warn(warnings)
    return shown
  }

  /// The daemons that the repair reloads, stops and starts.
  var daemons: [DaemonEffect] {
    func labels(where condition: (MachineSteps) -> Bool) -> [String] {
      machines.filter(condition).map(\.label)
    }
    let restarted = labels { $0.daemon == .restart }
    let restart = DaemonEffect.Action.restart(ofGroupWith: restarted.count)
    var effects =
      SystemService.corosync.effects(.reload, on: labels { $0.daemon == .reload })
      + SystemService.corosync.effects(restart, on: restarted)
      + SystemService.corosync.effects(.stop, on: labels { $0.daemon == .stop })
      + SystemService.corosync.effects(.start, on: labels { $0.daemon == .start })
    for machine in machines {
      let stopped = machine.stopsCorosync ? machine.stoppedServices : []
      let started = servicesExpectedToStart(machine)
      for service in stopped {
        let action = started.contains(service) ? restart : .stop
        effects += service.effects(action, on: [machine.label])
      }
      for service in started where !stopped.contains(service) {
        effects += service.effects(.start, on: [machine.label])
      }
    }
    return effects.merged
  }

  private func servicesExpectedToStart(_ steps: MachineSteps) -> [SystemService] {
    let isHeld = heldPacemakers.contains(steps.label)
    return steps.startedServices.filter { !(isHeld && $0 == .pacemaker) }
  }

  /// What changes on the machines besides their daemons; machines with the same change share a line.
  private var changesOnMachines: [String] {
    var changes: [(node: String, title: String)] = []
    for steps in machines {
      for title in preparations(of: steps) + replacements(of: steps) {
        changes.append((steps.label, title))
      }
    }
    for entry in otherEntries {
      for title in entry.steps { changes.append((entry.node, title)) }
    }
    return changes.map(\.title).uniqued().map { title in
      let nodes = changes.filter { $0.title == title }.map { escaped($0.node) }
      return "\(list(nodes)): \(title)"
    }
  }

  /// The lines that the replaced files lose and gain; machines with the same file share them.
  private var differences: [ShownPlan.Difference] {
    guard let new = target?.file.document.bytes else { return [] }
    var files = machines.compactMap { steps in
      steps.replacedFile.map { (place: escaped(steps.label), bytes: $0) }
    }
    if let sharedFile { files.append((place: "\(Pmxcfs().root)", bytes: sharedFile.bytes)) }
    // A missing file has no bytes, and gets no difference.
    let oldContents = files.map(\.bytes).uniqued().filter { !$0.isEmpty }
    return oldContents.compactMap { old in
      let places = files.filter { $0.bytes == old }.map(\.place)
      return ShownPlan.Difference("changed lines on \(list(places))", from: old, to: new)
    }
  }

  fileprivate static func name(of target: RepairTarget) -> String {
    let kind = target.isRunning ? "running configuration" : "configuration"
    let name = "the \(kind) of \(escaped(target.source))"
    guard let version = target.file.configVersion else { return name }
    if target.isRaised { return "\(name), with config_version raised to \(version)" }
    return "\(name), config_version \(version)"
  }

  private static func shown(asking question: Question) -> ShownPlan {
    var shown = ShownPlan()
    shown.causes = ["cannot choose a \(question.subject.rawValue): \(question.reason)"]
    guard let first = question.candidates.first else { return shown }
    shown.differences = question.candidates.dropFirst().compactMap { other in
      ShownPlan.Difference(
        "from \(escaped(first.source)) to \(escaped(other.source))",
        from: first.file.document.bytes, to: other.file.document.bytes)
    }
    return shown
  }

  /// The steps of one machine in the imperative, with the lines that change in its file.
  struct Entry: Encodable, Sendable {
    let node: String
    let steps: [String]
    let difference: [String]
  }

  /// The steps of all machines.
  var entries: [Entry] {
    let ofMachines = machines.map { steps in
      Entry(
        node: steps.label, steps: titles(of: steps),
        difference: difference(from: steps.replacedFile))
    }
    return ofMachines + otherEntries
  }

  /// The steps for the shared file and for old records.
  private var otherEntries: [Entry] {
    var entries: [Entry] = []
    if let (writer, bytes) = sharedFile {
      entries.append(
        Entry(
          node: writer, steps: ["replace \(Pmxcfs().sharedFile)"],
          difference: difference(from: bytes)))
    }
    let withoutSteps = staleRecords.filter { self[$0] == nil }
    for label in withoutSteps {
      entries.append(
        Entry(node: label, steps: ["close the record of an earlier repair"], difference: []))
    }
    return entries
  }

  private func difference(from bytes: [UInt8]?) -> [String] {
    guard let bytes, !bytes.isEmpty, let target else { return [] }
    return LineDifference(from: bytes, to: target.file.document.bytes).lines
  }

  private func titles(of steps: MachineSteps) -> [String] {
    func names(_ services: [SystemService]) -> String { list(services.map { escaped($0.name) }) }
    var titles = preparations(of: steps)
    if steps.stopsCorosync {
      titles.append("stop \(names(steps.stoppedServices + [.corosync]))")
    }
    titles += replacements(of: steps)
    if steps.daemon == .reload {
      titles.append("reload corosync, to make sure that it uses this file and key")
    }
    let started = (steps.startsCorosync ? [.corosync] : []) + servicesExpectedToStart(steps)
    if !started.isEmpty { titles.append("start \(names(started))") }
    return titles
  }

  /// Returns the titles of what is done before the daemons stop.
  private func preparations(of steps: MachineSteps) -> [String] {
    var titles: [String] = []
    if steps.closesChanges { titles.append("close the unfinished change") }
    if steps.savesDatabase { titles.append("back up the pmxcfs database") }
    return titles
  }

  /// Returns the titles of what is done before the daemons start or reload.
  private func replacements(of steps: MachineSteps) -> [String] {
    var titles: [String] = []
    if steps.putsPacemakerAside { titles.append("move the CIB of another cluster aside") }
    if steps.replacesKey { titles.append("copy the authkey from \(escaped(keyHolder ?? ""))") }
    if let bytes = steps.replacedFile {
      titles.append(bytes.isEmpty ? "create corosync.conf" : "replace corosync.conf")
    }
    return titles
  }
}

extension RepairPlan.Question {
  /// Returns what the user keeps with one of the ``candidates``, such as "the key of uno".
  func name(of candidate: RepairTarget) -> String {
    if subject == .key { return "the key of \(escaped(candidate.source))" }
    var file = RepairPlan.name(of: candidate)
    if let conflict = candidate.conflict {
      file += ", in which \(escaped(conflict.label)) has nodeid \(conflict.written)"
    }
    let isChoiceOfPartition = Set(candidates.map(\.working?.ids)).count > 1
    guard isChoiceOfPartition, let partition = candidate.working else { return file }
    let areFilesAlike = candidates.allSatisfy { $0.file.runsLike(candidate.file, isExact: true) }
    return "the partition of \(partition.names)" + (areFilesAlike ? "" : ", with \(file)")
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
