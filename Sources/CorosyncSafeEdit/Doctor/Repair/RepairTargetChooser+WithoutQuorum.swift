import CorosyncConf

/// The choice if no partition is quorate.
extension RepairTargetChooser {
  func chooseWithoutQuorum() -> Answer {
    let candidates = candidatesWithoutQuorum()
    guard let highest = candidates.map(\.file.version).max() else { return .none }
    let best = mostCredible(among: candidates.filter { $0.file.version == highest })
    // A lower version is an answer too if its change was made in another partition.
    let diverged = candidates.filter { lower in
      lower.file.version < highest && best.contains { contents.haveDiverged(lower, $0) }
    }
    let answers = best + diverged
    if let target = targetChosenByUser(among: answers, candidates: candidates) {
      return .target(target)
    }

    let reason = "no partition is quorate, and it is the newest usable file"
    if answers.count == 1 {
      return questionOfNodeIDs(in: answers[0], among: candidates, reason: reason)
        ?? questionOfRefusal(of: answers[0], among: candidates, reason: reason)
        ?? askingIfInDoubt(about: target(for: answers[0], reason: reason))
    }
    return .ambiguous(
      answers.map { target(for: $0, among: answers, reason: reason) },
      reason: diverged.isEmpty
        ? "no partition is quorate, and different files have config_version \(highest)"
        : "the configuration was changed in two partitions")
  }

  /// Returns nil if the user has named no machine, or one without a file that could work.
  private func targetChosenByUser(
    among answers: [KnownContents.Content], candidates: [KnownContents.Content]
  ) -> RepairTarget? {
    guard let chosen = chosenMachine, let file = file(of: chosen, among: answers) else {
      return nil
    }
    let isContested = candidates.contains { other in
      other.file.version >= file.version && !other.file.runsLike(file)
    }
    let edit = contents.ofFiles.first { $0.bytes == file.document.bytes }
      .flatMap { RefusedEdit($0, among: candidates, contents, survey) }
    return RepairTarget(
      file: file, source: chosen.label, reason: "chosen with --from", isContested: isContested,
      isChosenByUser: true, refusal: edit?.objection)
  }

  /// Returns a question if the newest file gives a node another nodeid than other files do.
  ///
  /// That may be a typo. It would stall the cluster as soon as a node with the former file returns.
  private func questionOfNodeIDs(
    in newest: KnownContents.Content, among candidates: [KnownContents.Content], reason: String
  ) -> Answer? {
    if contents.isVerified(newest.file) { return nil }
    let disagreeing = candidates.filter { newest.file.firstNode(withOtherIDIn: $0.file) != nil }
    guard let rival = disagreeing.max(by: { $0.file.version < $1.file.version }),
      let (node, id, otherID) = newest.file.firstNode(withOtherIDIn: rival.file)
    else { return nil }
    let answers = [newest, rival]
    let targets = answers.map { target(for: $0, among: answers, reason: reason) }
    return .ambiguous(
      targets,
      reason: "\(escaped(node)) has nodeid \(id) in the file of \(escaped(targets[0].source)), but "
        + "nodeid \(otherID) in that of \(escaped(targets[1].source))")
  }

  /// Returns a question if the newest file is not known to have run, and a change may refuse it.
  private func questionOfRefusal(
    of newest: KnownContents.Content, among candidates: [KnownContents.Content], reason: String
  ) -> Answer? {
    guard let refused = RefusedEdit(newest, among: candidates, contents, survey) else { return nil }
    let answers = [refused.ran, newest]
    let targets = answers.map { target(for: $0, among: answers, reason: reason) }
    return .ambiguous(
      targets,
      reason: "the file of \(escaped(targets[1].source)) is not known to have run, and a change "
        + "may refuse it: \(refused.reason)")
  }

  /// Returns the only possible target, or a question if there are signs that it is wrong.
  private func askingIfInDoubt(about target: RepairTarget) -> Answer {
    // If a daemon has refused an edit and lost keys by that, the edit may lack those settings too.
    let incomplete = running.all.first { !$0.isComplete }
    if let rebuilt = incomplete?.reconstruction, !contents.hasRun(target.file) {
      let advice = "add that to corosync.conf on \(escaped(target.source)), if it is missing there"
      return .ambiguous([target], reason: "\(rebuilt.problem); \(advice)")
    }
    // The peers in a stale local copy may exist, and only be out of reach.
    if let stale = survey.possibleNodes.first(where: \.hasStaleCopy) {
      return .ambiguous(
        [target], reason: "on \(escaped(stale.label)), \(SurveyedMachine.copyContradiction)")
    }
    return askingIfChangeIsUndone(by: target)
  }

  /// Returns the different contents of one version that have the best evidence.
  private func mostCredible(among candidates: [KnownContents.Content]) -> [KnownContents.Content] {
    var best = candidates
    // Each preference narrows the candidates, unless it would leave none.
    // A file may still run with quorum, on a node that does not count because it has lost its
    // addresses.
    best.prefer { survey.isRunWithQuorum($0.file) }
    // A file that has run wins only among those with the same nodes: a daemon without quorum may
    // have missed the addition or removal of a node.
    let haveSameNodes = Set(best.map(\.file.nodeIDs)).count == 1
    if haveSameNodes { best.prefer { contents.hasRun($0.file) } }
    best.prefer(where: listsOneOfItsHolders)
    // Files that differ only in comments or layout are one answer.
    var distinct: [KnownContents.Content] = []
    for content in best {
      let isKnown = distinct.contains { $0.file.runsLike(content.file) }
      if !isKnown { distinct.append(content) }
    }
    return distinct
  }

  private func listsOneOfItsHolders(_ content: KnownContents.Content) -> Bool {
    content.holders.contains { survey[$0]?.node(in: content.file) != nil }
  }

  /// Returns the file that the user means by naming a machine; nil if it has none that could work.
  private func file(of chosen: SurveyedMachine, among answers: [KnownContents.Content])
    -> Configuration?
  {
    var held = answers.filter { $0.holders.contains(chosen.label) }
    // A machine may run one answer and have another on disk. It then stands for the answer that
    // the user can't choose by naming a machine that has only that one.
    held.prefer { $0.exclusiveHolders(among: answers).isEmpty }
    let content = held.first { $0.bytes == chosen.state.bytes } ?? held.first
    guard let file = (content ?? ownContent(of: chosen))?.file else { return nil }
    // The user may have named the node only to find the cluster. Its file is not meant then if it
    // connects fewer machines than every answer does.
    let fewestConnected = answers.map { contents.machinesConnected(by: $0.file) }.min() ?? 0
    return contents.machinesConnected(by: file) >= fewestConnected ? file : nil
  }

  /// Returns the contents that could be the cluster's file, without those that are known to be wrong.
  private func candidatesWithoutQuorum() -> [KnownContents.Content] {
    var candidates = withoutRolledBack(contentsOfMachines())
    let files = candidates.map(\.file)
    candidates.prefer { hasBestAddresses($0.file, among: files) }
    return withoutUnloadedEdits(candidates)
  }

  /// Returns what the machines have on disk or run; if that is nothing, what they have run before.
  private func contentsOfMachines() -> [KnownContents.Content] {
    var candidates = contents.ofFiles
    for loaded in running.all.filter(canBeTarget).map(KnownContents.Content.init) {
      if let index = candidates.firstIndex(where: { $0.bytes == loaded.bytes }) {
        candidates[index].holders += loaded.holders
      } else {
        candidates.append(loaded)
      }
    }
    if candidates.isEmpty { return contents.ofJournals.filter { contents.hasRun($0.file) } }
    return candidates
  }

  /// Leaves out the files of changes that were rolled back.
  ///
  /// If that leaves none, the newest other file in a journal counts; without one, all files stay.
  private func withoutRolledBack(_ candidates: [KnownContents.Content]) -> [KnownContents.Content] {
    let kept = candidates.filter { !contents.wasRolledBack($0.file) }
    if !kept.isEmpty { return kept }
    let newestInJournals = contents.ofJournals.first { !contents.wasRolledBack($0.file) }
    guard let newestInJournals else { return candidates }
    return [newestInJournals]
  }

  /// Leaves out the edits that no daemon has loaded, unless all other files are outdated.
  private func withoutUnloadedEdits(_ candidates: [KnownContents.Content])
    -> [KnownContents.Content]
  {
    let withoutEdits = candidates.filter { content in
      !contents.wasNeverLoaded(content)
        && RefusedEdit(content, among: candidates, contents, survey)?.isOutvoted != true
    }
    let lastVersion = survey.lastVerifiedVersion ?? 0
    let hasCurrentFile = withoutEdits.contains { $0.file.version >= lastVersion }
    if hasCurrentFile { return withoutEdits }
    // The other files would undo the cluster's last verified change, so the edits stay candidates.
    // But a file that has run without any config_version is not known to be older, and wins.
    let unversioned = candidates.filter { $0.file.configVersion == nil && contents.hasRun($0.file) }
    return unversioned.isEmpty ? candidates : unversioned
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

extension Configuration {
  /// Returns the first node that has another nodeid in another file; nil if there is none.
  fileprivate func firstNode(withOtherIDIn other: Configuration)
    -> (label: String, id: NodeID, otherID: NodeID)?
  {
    for node in nodes {
      guard let id = node.id?.value, let otherID = other.node(matching: node)?.id?.value else {
        continue
      }
      if id != otherID { return (node.label, id, otherID) }
    }
    return nil
  }

  /// Returns the node with the same name, or for a node without one that with the same addresses.
  private func node(matching wanted: Node) -> Node? {
    guard let name = wanted.name?.value else {
      return nodes.first { $0.addresses.texts == wanted.addresses.texts }
    }
    return nodes.first { $0.name?.value == name }
  }
}
