import CorosyncConf

/// The files that some daemons run, and the one that counts as the cluster's.
///
/// This is the only judge of that, for changes, reports and repairs. It reads and asks nothing.
struct RunningContents {
  /// A file, with the daemons that run it.
  struct Content {
    let file: Configuration

    /// Nil unless the file was rebuilt from a damaged map.
    let reconstruction: Reconstruction?
    var daemons: [RunningDaemon]

    /// False if the file only stands for what runs, and must not be written or loaded.
    var isComplete: Bool { reconstruction?.isComplete ?? true }
  }

  /// The members that run the same settings, whatever their `config_version` is.
  struct Faction {
    /// The content with the highest `config_version`.
    let newest: Content
    let size: Int
  }

  /// The result of an election.
  enum Winner {
    /// More than half of the members run the content, or no member is known to run another one.
    case majority(Content)

    /// The largest factions are equally large. The content is the oldest of theirs, and so the last
    /// one that they had in common.
    case tie(Content)
  }

  /// The different contents.
  ///
  /// A daemon whose file can't be established is in none of them.
  private(set) var all: [Content] = []

  /// Finds the file of each daemon.
  ///
  /// - Parameters:
  ///   - daemons: The daemons.
  ///   - onDisk: The usable files on the disks of the nodes, the most likely one first.
  ///   - stored: The usable contents of journals and backups, which are seldom needed.
  ///   - isVerified: The test of whether a journal says that the cluster has run a content.
  init(
    of daemons: [RunningDaemon], onDisk: [Configuration], stored: () -> [Configuration],
    isVerified: (Configuration) -> Bool
  ) {
    var daemonsWithoutFile: [RunningDaemon] = []
    var found: [Content] = []
    // Nil until a daemon needs them, so that they are read at most once.
    var storedFiles: [Configuration]?
    let names = daemons.contains(where: \.keys.isDamaged) ? daemons.nodeNames : [:]
    for daemon in daemons {
      var copy = daemon.startedFile(among: onDisk)
      if copy == nil {
        storedFiles = storedFiles ?? stored()
        copy = daemon.copy(onDisk: onDisk, stored: storedFiles ?? [], isVerified: isVerified)
      }
      if let copy {
        found.append(Content(file: copy, reconstruction: nil, daemons: [daemon]))
      } else if let content = daemon.rebuiltContent(like: daemon.file ?? onDisk.first, names) {
        found.append(content)
      } else {
        daemonsWithoutFile.append(daemon)
      }
    }
    for content in Self.sorted(found) { add(content) }
    // A daemon with a damaged map and no file of its own counts for the first one that it may run.
    for daemon in daemonsWithoutFile where daemon.keys.isDamaged {
      if let index = all.firstIndex(where: { daemon.mayRun($0.file) }) {
        all[index].daemons.append(daemon)
      }
    }
  }

  /// Sorts contents by their evidence, and never by the names or the order of the nodes.
  private static func sorted(_ contents: [Content]) -> [Content] {
    let copies = Dictionary(contents.map { ($0.file.document.bytes, 1) }, uniquingKeysWith: +)
    let ranked = contents.map { content in
      let copyCount = copies[content.file.document.bytes, default: 0]
      return (content: content, rank: Rank(of: content, copyCount: copyCount))
    }
    return ranked.sorted { $0.rank < $1.rank }.map(\.content)
  }

  /// Adds the daemons of a content to a known content that they run, or else adds the content.
  private mutating func add(_ content: Content) {
    let index = all.firstIndex { other in
      if other.file.runsLike(content.file, isExact: true) { return true }
      // A file that was rebuilt from a damaged map may lack keys. Its daemons count for a file with
      // better evidence, unless they contradict it.
      return content.reconstruction != nil && content.daemons.allSatisfy { $0.mayRun(other.file) }
    }
    if let index { all[index].daemons += content.daemons } else { all.append(content) }
  }

  /// Returns the content that the daemon of a node runs; nil if that can't be established.
  func content(runBy label: String) -> Content? {
    all.first { $0.daemons.contains { $0.label == label } }
  }

  /// Returns the contents of only some daemons, such as the members of one partition.
  func filter(_ isIncluded: (RunningDaemon) -> Bool) -> RunningContents {
    var contents = self
    for index in all.indices { contents.all[index].daemons.removeAll { !isIncluded($0) } }
    contents.all.removeAll(where: \.daemons.isEmpty)
    return contents
  }
}

// MARK: The ranking

extension RunningContents {
  /// The position of a content among others; the one with the best evidence comes first.
  private struct Rank: Comparable {
    let isRebuilt: Bool
    let missingSettingCount: Int

    /// The number of keys of a rebuilt file; 0 for other files.
    let rebuiltKeyCount: Int

    /// The number of daemons for which exactly these bytes were found.
    let copyCount: Int
    let bytes: [UInt8]

    init(of content: Content, copyCount: Int) {
      isRebuilt = content.reconstruction != nil
      missingSettingCount = content.reconstruction?.missing.count ?? 0
      rebuiltKeyCount = isRebuilt ? content.file.projection.entries.count : 0
      self.copyCount = copyCount
      bytes = content.file.document.bytes
    }

    static func < (left: Rank, right: Rank) -> Bool {
      if left.isRebuilt != right.isRebuilt { return right.isRebuilt }
      if left.missingSettingCount != right.missingSettingCount {
        return left.missingSettingCount < right.missingSettingCount
      }
      // Of two rebuilt files, the one with more keys has lost fewer.
      if left.rebuiltKeyCount != right.rebuiltKeyCount {
        return left.rebuiltKeyCount > right.rebuiltKeyCount
      }
      if left.copyCount != right.copyCount { return left.copyCount > right.copyCount }
      // The longer file may have comments that the other one lacks.
      if left.bytes.count != right.bytes.count { return left.bytes.count > right.bytes.count }
      return left.bytes.lexicographicallyPrecedes(right.bytes)
    }
  }
}

// MARK: The election

extension RunningContents {
  /// The factions, the highest `config_version` first.
  var factions: [Faction] {
    var rest = all.sorted { $0.file.version > $1.file.version }
    var factions: [Faction] = []
    while let newest = rest.first {
      let alike = rest.filter { $0.file.runsLike(newest.file) }
      rest.removeAll { $0.file.runsLike(newest.file) }
      factions.append(Faction(newest: newest, size: alike.flatMap(\.daemons).count))
    }
    return factions
  }

  /// Returns the file of a partition with this number of members; nil if there is none.
  func winner(among memberCount: Int) -> Winner? {
    let factions = factions
    if factions.count == 1 { return .majority(factions[0].newest) }
    if let majority = factions.first(where: { $0.size * 2 > memberCount }) {
      return .majority(majority.newest)
    }
    // Without a majority, only a tie has a winner: the single oldest content of the largest
    // factions, if all daemons can load it.
    let largest = factions.map(\.size).max()
    let tied = factions.filter { $0.size == largest }.map(\.newest)
    let lowest = tied.map(\.file.version).min()
    let oldest = tied.filter { $0.file.version == lowest }
    guard tied.count > 1, oldest.count == 1, canAllLoad(oldest[0].file) else { return nil }
    return .tie(oldest[0])
  }

  /// True if a reload brings every daemon to a file, without any hazard beyond a notice.
  func canAllLoad(_ file: Configuration) -> Bool {
    all.allSatisfy { content in
      if content.file.runsLike(file) { return true }
      let rules = HazardRuleSet.standard.without(Hazard.ID.ofNewChangesOnly)
      let plan = Plan(from: content.file, to: file, rules: rules)
      return plan.refusals.isEmpty && plan.hazards.allSatisfy { $0.kind == .notice }
    }
  }
}

extension RunningContents.Winner {
  var content: RunningContents.Content {
    switch self {
    case .majority(let content), .tie(let content): content
    }
  }
}

// MARK: The file of one daemon

extension RunningDaemon {
  /// True if nothing that the daemon shows contradicts a file, which is no proof that it runs it.
  func mayRun(_ file: Configuration) -> Bool {
    file.version == version && keys.match(file) != .different
  }

  /// Returns a file that has exactly the keys of an intact map; this is the usual case.
  fileprivate func startedFile(among files: [Configuration]) -> Configuration? {
    if keys.isDamaged { return nil }
    return files.first { mayRun($0) && keys.hasStarted(with: $0) }
  }

  /// Returns the first of some files that the daemon runs; nil if it runs none of them.
  fileprivate func copy(
    onDisk: [Configuration], stored: [Configuration], isVerified: (Configuration) -> Bool
  ) -> Configuration? {
    let possible = (onDisk + stored).filter(mayRun)
    if keys.isDamaged {
      // A damaged map fits many files, so a record that the cluster has run one comes first.
      if let verified = possible.first(where: isVerified) { return verified }
      // Without the settings that the daemon is seen to use, the files can't be told apart.
      if keys.observed == nil { return nil }
    }
    var exact = possible.filter { keys.match($0) == .exact }
    // `prefer` drops the files that fail a test, unless all do. Files on disk and verified ones are
    // preferred, because a journal also keeps the wrong files that a repair has replaced.
    exact.prefer { file in onDisk.contains { $0 === file } || isVerified(file) }
    // A file that the daemon has started with is better evidence than one that waits for a restart.
    exact.prefer(where: keys.hasStarted)
    if let best = exact.first { return best }
    guard let own = file else { return nil }
    // A refused reload deletes the keys that the refused file lacks. So a file that has just these
    // keys more than the map is the one that ran before.
    if let earlier = possible.first(where: { keys.hasAllKeys(of: $0, apartFrom: own) }) {
      return earlier
    }
    return hasLoadedFile ? own : nil
  }

  /// Returns a file that is made from the daemon's keys, with the layout of `edited`.
  fileprivate func rebuiltContent(like edited: Configuration?, _ names: [NodeID: String])
    -> RunningContents.Content?
  {
    var keys = keys
    keys.recoverKeys(names: names, refused: file)
    guard let (rebuilt, reconstruction) = edited.flatMap(keys.rebuiltFile(like:)),
      let file = rebuilt.withVersion(version)
    else { return nil }
    return .init(file: file, reconstruction: reconstruction, daemons: [self])
  }
}
