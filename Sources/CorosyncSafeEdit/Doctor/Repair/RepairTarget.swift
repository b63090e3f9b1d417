import CorosyncConf

/// The file that a cluster should run, and the reason.
struct RepairTarget {
  var file: Configuration

  /// The machine that runs the file, or else has it.
  let source: String

  /// The reason for the choice, as one clause.
  let reason: String

  /// The partition that keeps working during the repair; nil if there is none.
  var working: Partition?

  /// True if the file's `config_version` has been raised.
  var isRaised = false

  /// True if the file has won over one that is not older, which absent nodes may have too.
  var isContested = false

  /// True if the machine is a member of the ``working`` partition.
  func hasMember(_ machine: SurveyedMachine) -> Bool { working?.contains(machine) == true }
}

/// The choice of a ``RepairTarget``; it never guesses between two sensible answers.
struct RepairTargetChooser {
  enum Answer {
    case target(RepairTarget)
    /// The user has to choose between these, for this reason.
    case ambiguous([RepairTarget], reason: String)
    /// No machine has a file with which corosync starts.
    case none
  }

  let survey: Survey
  let contents: KnownContents

  /// The label of the machine that the user has chosen; nil for none.
  let choice: String?

  func choose() -> Answer {
    // A partition without any of its addresses only has quorum because it is alone.
    let partitions = survey.quoratePartitions.filter { partition in
      partition.machines.contains { machine in
        machine.running.map { !machine.links(in: $0.configuration).isEmpty } ?? false
      }
    }
    guard partitions.count > 1 else {
      return partitions.first.map(choose(in:)) ?? chooseWithoutQuorum()
    }
    if let chosen = partitions.first(where: { $0.machines.contains { $0.label == choice } }) {
      guard case .target(var target) = choose(in: chosen) else { return choose(in: chosen) }
      target.isContested = partitions.contains {
        $0.ids != chosen.ids && $0.version >= chosen.version
          && $0.machines.first?.runs(target.file) == false
      }
      return .target(target)
    }
    return .ambiguous(
      partitions.flatMap(targets(in:)),
      reason: "split brain: \(partitions.count) partitions are quorate")
  }

  // MARK: With quorum

  private func choose(in partition: Partition) -> Answer {
    let targets = targets(in: partition)
    let rivals = rivals(of: partition)
    if targets.count == 1, rivals.isEmpty { return .target(targets[0]) }
    if let chosen = choice.flatMap({ survey[$0] }), let target = target(of: chosen, in: partition) {
      return .target(target)
    }
    guard rivals.isEmpty else {
      let reason = "the quorate partition would not be quorate under the other nodes' newer file"
      return .ambiguous(targets + rivals, reason: reason)
    }
    if let newest = targets.first, othersMissedReload(of: newest, targets, in: partition) {
      return .target(newest)
    }
    guard targets.isEmpty else {
      return .ambiguous(targets, reason: "the members run different configurations")
    }
    let files = contents.ofFiles.map { target(for: $0, reason: "chosen with --from") }
    if files.isEmpty { return .none }
    return .ambiguous(files, reason: "no node has a file that matches the running configuration")
  }

  /// Returns the newer files with which other nodes would have quorum, and the partition would not.
  private func rivals(of partition: Partition) -> [RepairTarget] {
    contents.ofFiles.filter { $0.file.version > partition.version }.compactMap { content in
      let holders = content.holders.compactMap { survey[$0] }.filter { !partition.contains($0) }
      let ids = Set(holders.compactMap { $0.node(in: content.file)?.id?.value })
      let votes = QuorumSettings(content.file)
      guard votes.canBeQuorate(ids, withDevice: false),
        !votes.canBeQuorate(partition.ids, withDevice: true)
      else { return nil }
      return holders.first.flatMap { target(of: $0, in: partition) }
    }
  }

  /// True if the newest of the running configurations is the cluster's, and not one node's change:
  /// most members run it, or all have it as their file.
  private func othersMissedReload(
    of newest: RepairTarget, _ targets: [RepairTarget], in partition: Partition
  ) -> Bool {
    let file = newest.file
    guard targets.dropFirst().allSatisfy({ $0.file.version < file.version }) else { return false }
    return partition.machines.count { $0.runs(file) } * 2 > partition.ids.count
      || partition.machines.allSatisfy { $0.state.bytes == file.document.bytes }
  }

  /// Returns a target for each configuration that members of a partition run.
  private func targets(in partition: Partition) -> [RepairTarget] {
    var targets: [RepairTarget] = []
    let newestFirst = partition.machines.sorted {
      $0.state.cluster?.version ?? 0 > $1.state.cluster?.version ?? 0
    }
    for machine in newestFirst {
      let isCovered = targets.contains { target in
        let match = machine.running?.match(target.file)
        return match == .exact
          || match == .incomplete && machine.state.cluster?.version ?? 0 == target.file.version
      }
      guard !isCovered, let file = contents.content(runBy: machine) else { continue }
      let runners = partition.machines.filter {
        $0.running?.match(file) != .different && $0.state.cluster?.version ?? 0 == file.version
      }
      let names = list(runners.map { escaped($0.label) })
      targets.append(
        RepairTarget(
          file: file, source: machine.label,
          reason: "\(names) \(runners.count == 1 ? "runs" : "run") it with quorum",
          working: partition))
    }
    return targets
  }

  /// Returns what the chosen machine runs as a member, or else its file.
  private func target(of machine: SurveyedMachine, in partition: Partition) -> RepairTarget? {
    let running = partition.contains(machine) ? contents.content(runBy: machine) : nil
    guard let file = running ?? ownContent(of: machine)?.file else { return nil }
    return RepairTarget(
      file: file, source: machine.label, reason: "chosen with --from", working: partition,
      isContested: true)
  }

  private func ownContent(of machine: SurveyedMachine) -> KnownContents.Content? {
    contents.ofFiles.first { $0.bytes == machine.state.bytes }
      ?? contents.ofFiles.first { $0.holders.contains(machine.label) }
  }

  // MARK: Without quorum

  private func chooseWithoutQuorum() -> Answer {
    let candidates = candidatesWithoutQuorum()
    guard let highest = candidates.map(\.file.version).max() else { return .none }
    var best = candidates.filter { $0.file.version == highest }
    best.prefer { contents.hasRun($0.file) }
    // A node that has lost its addresses may still have quorum.
    best.prefer { survey.isRunWithQuorum($0.file) }
    best.prefer { content in
      content.holders.contains { survey[$0]?.node(in: content.file) != nil }
    }
    // Files that differ only in comments or layout are one answer.
    best = best.reduce(into: []) { kept, content in
      if !kept.contains(where: { $0.file.runsLike(content.file) }) { kept.append(content) }
    }
    let diverged = candidates.filter { lower in
      lower.file.version < highest && best.contains { contents.haveDiverged(lower, $0) }
    }
    let answers = best + diverged
    // The user may have named the node only to find the cluster, and can't mean dead addresses.
    let connected = answers.map { contents.machinesConnected(by: $0.file) }.min() ?? 0
    if let chosen = choice.flatMap({ survey[$0] }),
      let content = answers.first(where: { $0.holders.contains(chosen.label) })
        ?? ownContent(of: chosen), contents.machinesConnected(by: content.file) >= connected
    {
      return .target(
        RepairTarget(
          file: content.file, source: chosen.label, reason: "chosen with --from",
          isContested: candidates.contains {
            $0.file.version >= content.file.version && !$0.file.runsLike(content.file)
          }))
    }
    let reason = "no partition is quorate, and it is the newest usable file"
    if answers.count == 1 { return .target(target(for: answers[0], reason: reason)) }
    return .ambiguous(
      answers.map { target(for: $0, reason: reason) },
      reason: diverged.isEmpty
        ? "no partition is quorate, and different files have config_version \(highest)"
        : "the configuration was changed in two partitions")
  }

  /// Returns the contents that could be the cluster's file, without those that are known to be wrong.
  private func candidatesWithoutQuorum() -> [KnownContents.Content] {
    var candidates = contents.ofFiles
    for machine in survey.machines where machine.runsOwnCluster {
      guard let file = contents.content(runBy: machine) else { continue }
      let index = candidates.firstIndex { $0.bytes == file.document.bytes }
      let holders = (index.map { candidates.remove(at: $0).holders } ?? []) + [machine.label]
      candidates.insert(.init(file: file, holders: holders), at: index ?? candidates.endIndex)
    }
    if candidates.isEmpty { candidates = contents.ofJournals.filter { contents.hasRun($0.file) } }

    if candidates.allSatisfy({ contents.wasRolledBack($0.file) }) {
      candidates += contents.ofJournals.filter { !contents.wasRolledBack($0.file) }.prefix(1)
    }
    candidates.prefer { !contents.wasRolledBack($0.file) }
    let all = candidates.map { (nodes: Set($0.file.nodes.map(\.label)), file: $0.file) }
    candidates.prefer { content in
      let connected = contents.machinesConnected(by: content.file)
      let nodes = Set(content.file.nodes.map(\.label))
      return connected > 0
        && !all.contains {
          $0.nodes == nodes && contents.machinesConnected(by: $0.file) > connected
        }
    }
    candidates.prefer { !contents.wasNeverLoaded($0) }
    return candidates
  }

  private func target(for content: KnownContents.Content, reason: String) -> RepairTarget {
    // `--from` must select this content, so the source is a machine that has no other one.
    let source =
      content.holders.first { survey[$0]?.state.bytes == content.bytes } ?? content.holders.first
    return RepairTarget(
      file: content.file, source: source ?? survey.machines.first?.label ?? "", reason: reason)
  }
}

extension Array {
  /// Keeps only the elements that pass a test, unless none does.
  fileprivate mutating func prefer(where isGood: (Element) -> Bool) {
    let good = filter(isGood)
    if !good.isEmpty { self = good }
  }
}
