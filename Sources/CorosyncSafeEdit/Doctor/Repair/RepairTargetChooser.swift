import CorosyncConf

/// The choice of a ``RepairTarget``; it never guesses between two sensible answers.
struct RepairTargetChooser {
  enum Answer {
    case target(RepairTarget)
    /// The user has to choose between these, for this reason.
    case ambiguous([RepairTarget], reason: String)
    /// No machine has a file with which corosync starts.
    case none
  }

  /// The members of a partition that run the same settings.
  private struct Faction {
    let target: RepairTarget
    let size: Int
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
      let notOlder = partitions.filter { $0.ids != chosen.ids && $0.version >= chosen.version }
      target.isContested = notOlder.flatMap(\.machines).contains { !$0.runs(target.file) }
      return .target(target)
    }
    return .ambiguous(
      partitions.flatMap(factions(in:)).map(\.target),
      reason: "split brain: \(partitions.count) partitions are quorate")
  }

  // MARK: With quorum

  private func choose(in partition: Partition) -> Answer {
    let factions = factions(in: partition)
    let targets = factions.map(\.target)
    let rivals = rivals(of: partition)
    if targets.count == 1, rivals.isEmpty { return .target(targets[0]) }
    if let chosen = choice.flatMap({ survey[$0] }), let target = target(of: chosen, in: partition) {
      return .target(target)
    }
    guard rivals.isEmpty else {
      let reason = "the quorate partition would not be quorate under the other nodes' newer file"
      return .ambiguous(targets + rivals, reason: reason)
    }
    if let majority = majority(among: factions, in: partition) { return .target(majority.target) }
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
      // On a single node, a file that has never run is only an edit.
      guard ids.count > 1 || contents.hasRun(content.file) else { return nil }
      let votes = QuorumSettings(content.file)
      guard votes.canBeQuorate(ids, withDevice: false),
        !votes.canBeQuorate(partition.ids, withDevice: true)
      else { return nil }
      return holders.first.flatMap { target(of: $0, in: partition) }
    }
  }

  /// Returns the faction of most members; nil if there is none, or if they have only missed a reload.
  private func majority(among factions: [Faction], in partition: Partition) -> Faction? {
    guard let majority = factions.first(where: { $0.size * 2 > partition.ids.count }) else {
      return nil
    }
    let haveFileOfMinority = factions.contains { faction in
      faction.size < majority.size
        && partition.machines.allSatisfy { $0.file?.runsLike(faction.target.file) == true }
    }
    return haveFileOfMinority ? nil : majority
  }

  /// Groups the members by what they run, the highest `config_version` first.
  private func factions(in partition: Partition) -> [Faction] {
    var rest = runningContents(of: partition.machines).sorted { $0.file.version > $1.file.version }
    var factions: [Faction] = []
    while let newest = rest.first {
      let alike = rest.filter { $0.file.runsLike(newest.file) }
      rest.removeAll { $0.file.runsLike(newest.file) }
      let runners = alike.filter { $0.file.version == newest.file.version }.flatMap(\.holders)
      let names = list(runners.map { escaped($0) })
      var target = target(
        for: newest, reason: "\(names) \(runners.count == 1 ? "runs" : "run") it with quorum")
      target.working = partition
      factions.append(Faction(target: target, size: alike.flatMap(\.holders).count))
    }
    return factions
  }

  /// Returns the contents that machines run, each with these machines as its holders.
  private func runningContents(of machines: [SurveyedMachine]) -> [KnownContents.Content] {
    var running: [[UInt8]: KnownContents.Content] = [:]
    for machine in machines {
      guard let file = contents.content(runBy: machine) else { continue }
      let holders = running[file.document.bytes]?.holders ?? []
      running[file.document.bytes] = .init(file: file, holders: holders + [machine.label])
    }
    return running.values.sorted { $0.precedes($1) }
  }

  /// Returns what the chosen machine runs as a member, or else its file.
  private func target(of machine: SurveyedMachine, in partition: Partition) -> RepairTarget? {
    let running = partition.contains(machine) ? contents.content(runBy: machine) : nil
    guard let file = running ?? ownContent(of: machine)?.file else { return nil }
    return RepairTarget(
      file: file, source: machine.label, reason: "chosen with --from", working: partition,
      isContested: true, isChosenByUser: true)
  }

  private func ownContent(of machine: SurveyedMachine) -> KnownContents.Content? {
    contents.ofFiles.first { $0.bytes == machine.state.bytes }
      ?? contents.ofFiles.first { $0.holders.contains(machine.label) }
  }

  // MARK: Without quorum

  private func chooseWithoutQuorum() -> Answer {
    let candidates = candidatesWithoutQuorum()
    guard let highest = candidates.map(\.file.version).max() else { return .none }
    let best = mostCredible(among: candidates.filter { $0.file.version == highest })
    let diverged = candidates.filter { lower in
      lower.file.version < highest && best.contains { contents.haveDiverged(lower, $0) }
    }
    let answers = best + diverged
    if let chosen = choice.flatMap({ survey[$0] }), let file = file(of: chosen, among: answers) {
      let isContested = candidates.contains { other in
        other.file.version >= file.version && !other.file.runsLike(file)
      }
      return .target(
        RepairTarget(
          file: file, source: chosen.label, reason: "chosen with --from", isContested: isContested,
          isChosenByUser: true))
    }
    let reason = "no partition is quorate, and it is the newest usable file"
    if answers.count == 1 { return .target(target(for: answers[0], reason: reason)) }
    return .ambiguous(
      answers.map { target(for: $0, among: answers, reason: reason) },
      reason: diverged.isEmpty
        ? "no partition is quorate, and different files have config_version \(highest)"
        : "the configuration was changed in two partitions")
  }

  /// Returns the different contents of one version that have the best evidence.
  private func mostCredible(among candidates: [KnownContents.Content]) -> [KnownContents.Content] {
    var best = candidates
    // A node that has lost its addresses may still have quorum.
    best.prefer { survey.isRunWithQuorum($0.file) }
    // A daemon without quorum may have missed the addition or removal of a node.
    if Set(best.map(\.file.nodeIDs)).count == 1 { best.prefer { contents.hasRun($0.file) } }
    best.prefer { content in
      content.holders.contains { survey[$0]?.node(in: content.file) != nil }
    }
    // Files that differ only in comments or layout are one answer.
    return best.reduce(into: []) { kept, content in
      if !kept.contains(where: { $0.file.runsLike(content.file) }) { kept.append(content) }
    }
  }

  /// Returns the file that the user means by naming a machine; nil if it has none that could work.
  private func file(of chosen: SurveyedMachine, among answers: [KnownContents.Content])
    -> Configuration?
  {
    var held = answers.filter { $0.holders.contains(chosen.label) }
    // A machine may run one answer and have another on disk, which a different machine stands for.
    held.prefer { $0.exclusiveHolders(among: answers).isEmpty }
    let content = held.first { $0.bytes == chosen.state.bytes } ?? held.first
    guard let file = (content ?? ownContent(of: chosen))?.file else { return nil }
    // The user may have named the node only to find the cluster, and can't mean dead addresses.
    let connected = answers.map { contents.machinesConnected(by: $0.file) }.min() ?? 0
    return contents.machinesConnected(by: file) >= connected ? file : nil
  }

  /// Returns the contents that could be the cluster's file, without those that are known to be wrong.
  private func candidatesWithoutQuorum() -> [KnownContents.Content] {
    var candidates = contents.ofFiles
    for running in runningContents(of: survey.machines.filter(\.runsOwnCluster)) {
      if let index = candidates.firstIndex(where: { $0.bytes == running.bytes }) {
        candidates[index].holders += running.holders
      } else {
        candidates.append(running)
      }
    }
    if candidates.isEmpty { candidates = contents.ofJournals.filter { contents.hasRun($0.file) } }

    if candidates.allSatisfy({ contents.wasRolledBack($0.file) }) {
      candidates += contents.ofJournals.filter { !contents.wasRolledBack($0.file) }.prefix(1)
    }
    candidates.prefer { !contents.wasRolledBack($0.file) }
    let all = candidates.map(\.file)
    candidates.prefer { hasBestAddresses($0.file, among: all) }
    let loaded = candidates.filter { !contents.wasNeverLoaded($0) }
    let lastVersion = survey.lastVerifiedVersion ?? 0
    if loaded.contains(where: { $0.file.version >= lastVersion }) { return loaded }
    // A lower version would undo the cluster's last verified change, so even an unloaded edit is
    // better. But a file that has run without any version is not known to be older.
    candidates.prefer { $0.file.configVersion == nil && contents.hasRun($0.file) }
    return candidates
  }

  /// True if a file connects some machines, and no other one with its nodes connects more.
  private func hasBestAddresses(_ file: Configuration, among all: [Configuration]) -> Bool {
    let connected = contents.machinesConnected(by: file)
    let nodes = Set(file.nodes.map(\.label))
    let alternatives = all.filter { Set($0.nodes.map(\.label)) == nodes }
    return connected > 0
      && alternatives.allSatisfy { contents.machinesConnected(by: $0) <= connected }
  }

  private func target(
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
  /// Returns the machines that have or run this content, but none of the others.
  fileprivate func exclusiveHolders(among all: [Self]) -> Set<String> {
    Set(holders).subtracting(all.filter { $0.bytes != bytes }.flatMap(\.holders))
  }
}

extension Array {
  /// Keeps only the elements that pass a test, unless none does.
  mutating func prefer(where isGood: (Element) -> Bool) {
    let good = filter(isGood)
    if !good.isEmpty { self = good }
  }
}
