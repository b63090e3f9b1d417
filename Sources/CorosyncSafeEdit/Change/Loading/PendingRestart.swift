import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import Glibc
import SystemPackage

/// The values of a node's file that its corosync will use only after a restart.
///
/// The daemon's map shows most of them as if they were in use. So the file is compared with the
/// content that it had when the daemon started, which the journal or ``SettingsInUse`` has.
struct PendingRestart: Codable, Hashable, Sendable {
  /// The key that libknet goes on using after it was removed.
  static let compressionKey = "totem.knet_compression_model"

  /// The names of the keys, sorted; at least one, unless there is a ``readFailure``.
  let keys: [String]

  /// True if nodes with these values and nodes with the former ones don't work together.
  let needsAllStopped: Bool

  /// The file with the values that the daemon uses; nil if it can't be made.
  let formerFile: Data?

  /// The reason why more keys may need a restart; nil if the journal could be read.
  var readFailure: String?
}

extension ReadsLocalNode {
  /// Returns what this node's daemon will use only after a restart; nil if there is nothing.
  func pendingRestart() throws(SafeEditError) -> PendingRestart? {
    guard let cluster else { return nil }
    let file = try liveConfiguration()
    let map = try rethrowing(
      cluster.configuration(within: localNode.timeLimit), as: SafeEditError.cluster)
    return try pendingRestart(of: file, in: map)
  }

  /// Like ``pendingRestart()``, but nil only if the journal shows that no restart is needed.
  func possiblyPendingRestart() throws(SafeEditError) -> PendingRestart? {
    guard cluster != nil else { return nil }
    let known = try pendingRestart()
    do throws(StoreError) {
      // `pendingRestart()` skips contents that it can't read, so this finds out if there are any.
      for entry in try entriesSinceStart() where entry.mayHaveBeenLoaded {
        for content in entry.contentsInUse { _ = try store.journal.content(content, of: entry) }
      }
      return known
    } catch {
      var pending = known ?? PendingRestart(keys: [], needsAllStopped: false, formerFile: nil)
      pending.readFailure = error.description
      return pending
    }
  }

  /// Returns the values of a file that a daemon with this map will use only after a restart.
  func pendingRestart(of file: Configuration, in map: [CmapKey: CmapValue]) throws(SafeEditError)
    -> PendingRestart?
  {
    // A change by hand is not in the journal, but the map keeps the former values of some keys.
    let keysWaitingInMap = Set(ExpectedCmap(reloading: file, over: file).waiting(in: map))
    var running: Configuration?
    if !keysWaitingInMap.isEmpty {
      running = Configuration(cmap: map, release: localNode.release, besides: file)
    }
    let entries = try rethrowing(entriesSinceStart())
    // The content with which the daemon has started; nil if it is unknown, or is still the file.
    var started: Configuration?
    if let bytes = contentAtStart(before: entries), bytes != file.document.bytes {
      started = configuration(bytes)
    }

    let sinceStart = started.map { Plan(from: $0, to: file, rules: HazardRuleSet([])) }
    let fromMap = running.map { Plan(from: $0, to: file, rules: HazardRuleSet([])) }
    var steps = sinceStart?.steps.filter(\.effect.isRestart) ?? []
    if let fromMap {
      steps += fromMap.steps.filter { step in
        keysWaitingInMap.contains(step.change.key) && step.effect != .alreadyInEffect
      }
    }

    var keys = Set(steps.map(\.change.key.description))
    // libknet goes on compressing after the key was removed.
    if file.compressionModel == nil, entries.contains(where: hadCompression) {
      keys.insert(PendingRestart.compressionKey)
    }
    keys.formUnion(quorumKeysNotInUse(of: file))
    guard !keys.isEmpty else { return nil }

    // The file with the values in use is the file without the changes that wait for the restart.
    let changes = steps.map(\.change).keyed(by: \.name)
    let former: Document?
    if changes.isEmpty {
      former = nil
    } else if changes["totem.transport"] != nil {
      // The links and the encryption depend on the transport, so undoing single keys is not enough.
      former = started?.document
    } else {
      former = try? file.document.undoing(changes.values)
    }
    // A node that restarts alone takes the tracked votes over from the others.
    let needsAllStopped =
      keys.contains(QuorumSettings.expectedVotesKey)
      || [sinceStart, fromMap].contains { $0?.restart?.manner == .allStopped }
    return PendingRestart(
      keys: keys.sorted(), needsAllStopped: needsAllStopped,
      formerFile: former.map { Data($0.bytes) })
  }

  /// Returns the quorum options that votequorum reports otherwise than a loaded file has them.
  private func quorumKeysNotInUse(of file: Configuration) -> [String] {
    // The caller has just read the map, and reports a daemon that does not answer.
    guard let state = try? cluster?.state(within: localNode.timeLimit), let quorum = state.quorum,
      state.loadedVersion ?? 0 == file.version
    else { return [] }
    return QuorumSettings(file).keysNotInUse(by: quorum)
  }

  /// Returns the changes of the file since the daemon started, the latest first.
  private func entriesSinceStart() throws(StoreError) -> [JournalEntry] {
    guard let start = localNode.host?.daemonStart() else { return [] }
    let journal = store.journal
    let recent = try journal.list().entries.prefix { entry in
      // The id of an entry has only whole seconds, and a restart can follow a change sooner. So the
      // time of the entry's file is preferred.
      let path = journal.path(of: entry.id).appending(RecordedContent.old.rawValue)
      let fileTime = try? journal.directory.fileSystem.status(at: path).modified
      // Without that time, the end of the id's second is assumed.
      let written = fileTime ?? .seconds(entry.id.time.secondsSince1970 + 1)
      return written > start
    }
    return recent.filter(store.isAbout)
  }

  /// True if a record says with which content the daemon has started.
  func knowsContentAtStart() throws(StoreError) -> Bool {
    contentAtStart(before: try entriesSinceStart()) != nil
  }

  /// Returns the file with which the daemon has started; nil unless a record has it.
  func fileAtStart() -> Configuration? {
    contentAtStart(before: (try? entriesSinceStart()) ?? []).map(configuration)
  }

  /// Returns the content from before the first reload that is on record; nil if there is none.
  private func contentAtStart(before entries: [JournalEntry]) -> [UInt8]? {
    if let start = localNode.host?.daemonStart(),
      let bytes = SettingsInUse(in: store.journal.directory).content(since: start)
    {
      return bytes
    }
    // The oldest change has replaced what the daemon started with. But a repair replaces a file
    // that the daemon does not run, so there the new content counts.
    for entry in entries.reversed() {
      if let bytes = try? store.journal.content(entry.isRepair ? .new : .old, of: entry) {
        return bytes
      }
    }
    return nil
  }

  /// Returns true if the daemon compressed before or after a change, and so does until it restarts.
  private func hadCompression(_ entry: JournalEntry) -> Bool {
    guard entry.mayHaveBeenLoaded else { return false }
    return entry.contentsInUse.contains { content in
      guard let bytes = try? store.journal.content(content, of: entry) else { return false }
      // A search is much faster than parsing each content of a long history.
      let hasKey = strstr(String(decoding: bytes, as: UTF8.self), "knet_compression_model") != nil
      return hasKey && configuration(bytes).compressionModel != nil
    }
  }
}

extension JournalEntry {
  fileprivate var mayHaveBeenLoaded: Bool { stage != .abandoned && stage != .staged }

  /// The contents that the daemon has run; the file that a repair replaces is not among them.
  fileprivate var contentsInUse: [RecordedContent] { isRepair ? [.new] : [.old, .new] }
}

/// Returns nil if no key of the machine waits for a restart.
struct ReadPendingRestart: NodeRequest {
  typealias Reply = PendingRestart?
}
