import CorosyncConf

/// The choice if no partition is quorate.
extension RepairTargetChooser {
  func chooseWithoutQuorum() -> Answer {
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
    if answers.count == 1 {
      let target = target(for: answers[0], reason: reason)
      // An edit that a daemon has refused would take the place of settings that nobody knows.
      if let file = running.all.first(where: { !$0.isComplete })?.reconstruction,
        !contents.hasRun(target.file)
      {
        let advice =
          "add that to corosync.conf on \(escaped(target.source)), if it is missing there"
        return .ambiguous([target], reason: "\(file.problem); \(advice)")
      }
      // The peers in such a copy may exist, and only be out of reach.
      if let stale = survey.possibleNodes.first(where: \.hasStaleCopy) {
        return .ambiguous(
          [target], reason: "on \(escaped(stale.label)), \(SurveyedMachine.copyContradiction)")
      }
      return askingIfChangeIsUndone(by: target)
    }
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
    for running in running.all.filter(canBeTarget).map(KnownContents.Content.init) {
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
}
