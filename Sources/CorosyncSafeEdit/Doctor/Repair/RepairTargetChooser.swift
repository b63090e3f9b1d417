import CorosyncConf

/// The choice of a ``RepairTarget``; it never guesses between two sensible answers.
struct RepairTargetChooser {
  enum Answer {
    case target(RepairTarget)
    /// The user has to choose between these, for this reason.
    case ambiguous([RepairTarget], reason: String)
    /// The members run a file that lacks settings which only the user can supply.
    case incomplete(member: String, Reconstruction)
    /// No machine has a file with which corosync starts.
    case none
  }

  let survey: Survey
  let contents: KnownContents
  let running: RunningContents

  /// The label of the machine that the user has chosen; nil for none.
  var choice: String?

  var chosenMachine: SurveyedMachine? { choice.flatMap { survey[$0] } }

  func choose() -> Answer {
    let partitions = survey.quoratePartitions.filter { !$0.hasLostAddresses }
    guard let first = partitions.first else { return chooseWithoutQuorum() }
    return partitions.count == 1 ? choose(in: first) : choose(inSplitBrainOf: partitions)
  }

  /// Of several quorate partitions, only the user can choose one.
  private func choose(inSplitBrainOf partitions: [Partition]) -> Answer {
    let chosen = partitions.first { partition in
      partition.machines.contains { $0.label == choice }
    }
    guard let chosen else {
      return .ambiguous(
        partitions.flatMap(targets(in:)),
        reason: "split brain: \(partitions.count) partitions are quorate")
    }
    let answer = choose(in: chosen)
    guard case .target(var target) = answer else { return answer }
    // The file is contested if another partition runs a different one that is at least as new.
    let atLeastAsNew = partitions.filter { $0.ids != chosen.ids && $0.version >= chosen.version }
    target.isContested = atLeastAsNew.flatMap(\.machines).contains { !$0.runs(target.file) }
    return .target(target)
  }

  // MARK: With quorum

  private func choose(in partition: Partition) -> Answer {
    let answer = evidentAnswer(in: partition)
    // If the members agree on an evident target, `--from` does not override it: the user may have
    // named a node only to find the cluster.
    let membersAgree = runningContents(of: partition).factions.count == 1
    if case .target = answer, membersAgree { return answer }
    guard let chosenMachine, let chosen = target(of: chosenMachine, in: partition) else {
      return answer
    }
    return .target(chosen)
  }

  /// Returns the answer that the evidence gives, whatever machine the user has named.
  private func evidentAnswer(in partition: Partition) -> Answer {
    let targets = targets(in: partition)
    let rivals = rivals(of: partition)
    guard rivals.isEmpty else {
      let reason = "the quorate partition would not be quorate under the other nodes' newer file"
      return .ambiguous(targets + rivals, reason: reason)
    }
    if let confirmed = confirmedContent(in: partition) {
      return .target(target(running: confirmed, in: partition))
    }
    // A repair replaces what the others run without a rollback, so the user has to break a tie.
    let winner = runningContents(of: partition).winner(among: partition.ids.count)
    if case .majority(let content) = winner {
      if let file = content.reconstruction, !file.isComplete, let member = content.daemons.first {
        return .incomplete(member: member.label, file)
      }
      if canBeTarget(content), !hasOnlyMissedReload(content, in: partition) {
        return askingIfChangeIsUndone(by: target(running: content, in: partition))
      }
    }
    guard targets.isEmpty else {
      return .ambiguous(targets, reason: "the members run different configurations")
    }
    // The user has to pick one of the files on disk; the reason is shown once that has happened.
    let files = contents.ofFiles.map { target(for: $0, reason: "chosen with --from") }
    if files.isEmpty { return .none }
    return .ambiguous(files, reason: "no node has a file that matches the running configuration")
  }

  /// Returns the file of a forced confirmation, if the other members have returned with its rollback.
  private func confirmedContent(in partition: Partition) -> RunningContents.Content? {
    let all = runningContents(of: partition).all
    guard all.count == 2 else { return nil }
    return all.first { content in
      all.contains { contents.isConfirmed(content.file, over: $0.file) }
    }
  }

  /// Returns the newer files with which other nodes would have quorum, and the partition would not.
  private func rivals(of partition: Partition) -> [RepairTarget] {
    contents.ofFiles.filter { $0.file.version > partition.version }.compactMap { content in
      let holders = content.holders.compactMap { survey[$0] }.filter { !partition.contains($0) }
      let ids = Set(holders.compactMap { $0.node(in: content.file)?.id?.value })
      // On a single node, a file that has never run is only an edit.
      guard ids.count > 1 || contents.hasRun(content.file) else { return nil }
      let votes = QuorumSettings(content.file)
      guard votes.canBeQuorate(ids, withDevice: false),
        !votes.canBeQuorate(partition.ids, withDevice: true)
      else { return nil }
      return holders.first.flatMap { target(of: $0, in: partition) }
    }
  }

  /// True if all members have the file that a minority runs, so that the majority lags behind.
  private func hasOnlyMissedReload(_ majority: RunningContents.Content, in partition: Partition)
    -> Bool
  {
    runningContents(of: partition).all.contains { other in
      !other.file.runsLike(majority.file)
        && partition.machines.allSatisfy { $0.file?.runsLike(other.file) == true }
    }
  }

  private func runningContents(of partition: Partition) -> RunningContents {
    let labels = Set(partition.machines.map(\.label))
    return running.filter { labels.contains($0.label) }
  }

  /// True if the file that some daemons run is known well enough to give it to all machines.
  ///
  /// If no copy of it is left, it was rebuilt from their maps. It then has to be complete, and no
  /// file on disk may fit those maps, because that file could be the original.
  func canBeTarget(_ content: RunningContents.Content) -> Bool {
    let isRebuilt = content.reconstruction != nil
    guard isRebuilt else { return true }
    let mayBeOnDisk = contents.ofFiles.contains { other in
      content.daemons.contains { $0.mayRun(other.file) }
    }
    return content.isComplete && !mayBeOnDisk
  }

  /// Returns one target for each faction of the members, the highest `config_version` first.
  private func targets(in partition: Partition) -> [RepairTarget] {
    runningContents(of: partition).factions.map(\.newest).filter(canBeTarget)
      .map { target(running: $0, in: partition) }
  }

  private func target(running loaded: RunningContents.Content, in partition: Partition)
    -> RepairTarget
  {
    let content = KnownContents.Content(loaded)
    let names = list(content.holders.map { escaped($0) })
    let verb = content.holders.count == 1 ? "runs" : "run"
    var target = target(for: content, reason: "\(names) \(verb) it with quorum")
    target.working = partition
    return target
  }

  /// Returns what the chosen machine runs as a member, or else its file.
  private func target(of machine: SurveyedMachine, in partition: Partition) -> RepairTarget? {
    let file: Configuration
    if let loaded = runningContents(of: partition).content(runBy: machine.label),
      canBeTarget(loaded)
    {
      file = loaded.file
    } else if let onDisk = ownContent(of: machine) {
      file = onDisk.file
    } else {
      return nil
    }
    return RepairTarget(
      file: file, source: machine.label, reason: "chosen with --from", working: partition,
      isContested: true, isChosenByUser: true)
  }

  /// Returns the usable content of a machine's own file, or else that of its shared file.
  func ownContent(of machine: SurveyedMachine) -> KnownContents.Content? {
    contents.ofFiles.first { $0.bytes == machine.state.bytes }
      ?? contents.ofFiles.first { $0.holders.contains(machine.label) }
  }

  // MARK: Verified changes

  /// Returns a question if the target would replace the newer file of a verified change.
  func askingIfChangeIsUndone(by target: RepairTarget) -> Answer {
    let undone = contents.ofFiles.filter { content in
      content.file.version > target.file.version && !content.file.runsLike(target.file)
        && contents.isVerified(content.file)
    }
    guard let newest = undone.max(by: { $0.file.version < $1.file.version }) else {
      return .target(target)
    }
    var candidates = [target]
    if let alternative = alternative(to: target, keeping: newest) { candidates.append(alternative) }
    return .ambiguous(
      candidates,
      reason: "the file of \(escaped(target.source)) would undo the verified change to "
        + "config_version \(newest.file.version)")
  }

  /// Returns a newer file as a target; nil if it can't work, or if no outsider has it.
  private func alternative(to target: RepairTarget, keeping newer: KnownContents.Content)
    -> RepairTarget?
  {
    // A file whose addresses the machines have lost is no alternative.
    let needed = min(contents.machinesConnected(by: target.file), newer.file.nodes.count)
    guard contents.machinesConnected(by: newer.file) >= needed else { return nil }
    let members = Set(target.working?.machines.map(\.label) ?? [])
    guard let outsider = newer.holders.first(where: { !members.contains($0) }) else { return nil }
    return RepairTarget(file: newer.file, source: outsider, reason: target.reason)
  }

  // MARK: Targets

  /// Returns a content as a target; `answers` are all contents between which the user has to
  /// choose.
  func target(
    for content: KnownContents.Content, among answers: [KnownContents.Content] = [], reason: String
  ) -> RepairTarget {
    // `--from` must select this content, so the source is a machine that has no other one.
    var sources = content.holders
    sources.prefer(where: content.exclusiveHolders(among: answers).contains)
    sources.prefer { survey[$0]?.state.bytes == content.bytes }
    return RepairTarget(
      file: content.file, source: sources.first ?? survey.machines.first?.label ?? "",
      reason: reason)
  }
}

extension KnownContents.Content {
  /// Takes a running file, with the machines that run it as its holders.
  init(_ running: RunningContents.Content) {
    self.init(file: running.file, holders: running.daemons.map(\.label).sorted())
  }

  /// Returns the machines that have or run this content, but none of the others.
  func exclusiveHolders(among all: [Self]) -> Set<String> {
    Set(holders).subtracting(all.filter { $0.bytes != bytes }.flatMap(\.holders))
  }
}
