import CorosyncConf

/// Decides from ``MemberFiles`` which file the cluster runs; it reads and asks nothing.
struct RunningFileChoice {
  enum Answer {
    case found(RunningFile)

    /// Every known file is the one that the members run.
    case nothingToDo

    /// The members run different files, and a reload can't safely bring them to one of these.
    case noMajority

    /// No copy of the running file is left, and the keys of the daemon are too few to rebuild it.
    case lost
  }

  /// A file, with the members that run it.
  private struct Vote {
    let file: Configuration
    let mayLackKeys: Bool
    var voters: [NodeID]
  }

  private let files: MemberFiles
  private let path: String

  /// The usable contents that a daemon may run: first those that most nodes have.
  private let candidates: [Configuration]

  /// Takes the files of the members, and the `stored` ones from the journal and the backup.
  init(_ files: MemberFiles, stored: [Configuration], path: String) {
    self.files = files
    self.path = path
    let onDisk = [files.here.file] + files.filesOfNodes.map(\.file)
    let counts = Dictionary(files.filesOfNodes.map { ($0.file.document.bytes, 1) }) { $0 + $1 }
    let common = onDisk.sorted {
      counts[$0.document.bytes, default: 0] > counts[$1.document.bytes, default: 0]
    }
    candidates = (common + stored).uniqued(on: \.document.bytes).filter(\.isUsable)
  }

  var answer: Answer {
    guard let members = files.members else { return answerOfThisNode }
    let votes = votes(of: members)
    guard !votes.isEmpty else { return isOnlyFile(files.here.file) ? .nothingToDo : .lost }
    guard let winner = majority(among: votes), votes.allSatisfy({ canLoad(winner, over: $0) })
    else { return .noMajority }
    let running = runningFile(winner, isRunByAll: votes.count == 1)
    return running.edits.isEmpty && running.isRunByAll ? .nothingToDo : .found(running)
  }

  /// The answer if only this node's daemon could be asked.
  private var answerOfThisNode: Answer {
    let here = files.here
    if here.runsFile { return .nothingToDo }
    let version = here.state.loadedVersion ?? 0
    guard here.state.joined.allSatisfy({ $0.configVersion ?? 0 == version }) else {
      return .noMajority
    }
    guard let vote = vote(of: here.state.localNode, here.keys, having: here.file, version) else {
      return .lost
    }
    let running = runningFile(vote, isRunByAll: true)
    return running.ownEdit == nil ? .nothingToDo : .found(running)
  }

  /// True if this node runs a file, and no member has another one.
  private func isOnlyFile(_ file: Configuration) -> Bool {
    files.here.runsFile
      && files.filesOfNodes.allSatisfy { $0.file.document.bytes == file.document.bytes }
  }

  // MARK: What each member runs

  private func votes(of members: [MemberFiles.Member]) -> [Vote] {
    let all = members.compactMap { member in
      vote(of: member.id, member.keys, having: member.file, files.version(of: member.id))
    }
    var votes: [Vote] = []
    // A member with a damaged map agrees with a complete file, even if it can't name that itself.
    for vote in all.filter({ !$0.mayLackKeys }) + all.filter(\.mayLackKeys) {
      let keys = members.first { vote.voters == [$0.id] }?.keys
      let index = votes.firstIndex { other in
        other.file.runsLike(vote.file, isExact: true)
          || vote.mayLackKeys && other.file.version == vote.file.version
            && keys?.match(other.file) != .different
      }
      if let index { votes[index].voters += vote.voters } else { votes.append(vote) }
    }
    return votes
  }

  private func vote(
    of id: NodeID, _ keys: RunningConfiguration, having own: Configuration, _ version: UInt64
  ) -> Vote? {
    if let file = keys.file(among: candidates, version: version, refused: own) {
      return Vote(file: file, mayLackKeys: false, voters: [id])
    }
    // Values that were set through cmap don't count against a file that is known to be loaded.
    let here = files.here
    if here.runsFile, own.document.bytes == here.file.document.bytes, own.version == version {
      return Vote(file: own, mayLackKeys: false, voters: [id])
    }
    guard let rebuilt = keys.rebuiltFile(from: own, in: here.state),
      here.state.joinedIDs.isSubset(of: rebuilt.nodeIDs)
    else { return nil }
    let file = rebuilt.version == version ? rebuilt : rebuilt.withVersion(version)
    return file.map { Vote(file: $0, mayLackKeys: keys.isDamaged, voters: [id]) }
  }

  /// Returns the file that most members run; in a tie the one with the lowest `config_version`,
  /// because that was the last one that they had in common.
  private func majority(among votes: [Vote]) -> Vote? {
    let most = votes.map(\.voters.count).max()
    let leading = votes.filter { $0.voters.count == most }
    let lowest = leading.map(\.file.version).min()
    let oldest = leading.filter { $0.file.version == lowest }
    return oldest.count == 1 ? oldest.first : nil
  }

  /// True if daemons that run one file load another one without any risk.
  private func canLoad(_ winner: Vote, over other: Vote) -> Bool {
    other.voters == winner.voters || Plan(from: other.file, to: winner.file).isHarmless
  }

  // MARK: The other contents

  private func runningFile(_ winner: Vote, isRunByAll: Bool) -> RunningFile {
    let bytes = winner.file.document.bytes
    let contents = ([files.here.file] + files.filesOfNodes.map(\.file))
      .uniqued(on: \.document.bytes).filter { $0.document.bytes != bytes }
    let holder = files.members?.first {
      $0.file.document.bytes == bytes && winner.voters.contains($0.id)
    }
    return RunningFile(
      configuration: winner.file, mayLackKeys: winner.mayLackKeys,
      edits: contents.map { edit($0, besides: winner.file) },
      filesOfMembers: files.members.map { members in
        Dictionary(keepingFirst: members.map { ($0.id, $0.file.document.bytes) })
      },
      unreachable: files.unreachable, holder: holder?.label, isRunByAll: isRunByAll)
  }

  private func edit(_ file: Configuration, besides running: Configuration) -> UnloadedEdit {
    let bytes = file.document.bytes
    let nodes = files.filesOfNodes.filter { $0.file.document.bytes == bytes }.map(\.label)
    let isOwn = files.here.file.document.bytes == bytes
    let isWholeFile = isOwn && (files.isShared || files.members == nil)
    let name = files.isShared ? "the local copy of corosync.conf" : "corosync.conf"
    return UnloadedEdit(
      file: file,
      place: isWholeFile ? escaped(path) : "\(name) on \(list(nodes.map { escaped($0) }))",
      nodes: nodes, isOwn: isOwn,
      isEverywhere: isWholeFile || nodes.count == files.members?.count,
      isOutdated: isOutdated(file, isOwn: isOwn, besides: running),
      running: running.document.bytes)
  }

  private func isOutdated(_ file: Configuration, isOwn: Bool, besides running: Configuration)
    -> Bool
  {
    guard file.version < running.version else { return false }
    // pmxcfs would replace such a copy by itself.
    if files.isShared { return !isOwn }
    let holders = (files.members ?? []).filter { $0.file.document.bytes == file.document.bytes }
    return !holders.isEmpty
      && holders.allSatisfy {
        files.version(of: $0.id) == file.version && $0.keys.match(file) == .exact
      }
  }
}

extension Configuration {
  /// Returns the configuration with another `config_version`; nil if that can't be set.
  func withVersion(_ version: UInt64) -> Configuration? {
    (try? SetConfigVersion(version).apply(to: document)).map { Configuration($0) }
  }
}

extension Plan {
  /// True if the daemons accept the reload, and it has no hazard beyond a notice.
  var isHarmless: Bool { refusals.isEmpty && hazards.allSatisfy { $0.kind == .notice } }
}
