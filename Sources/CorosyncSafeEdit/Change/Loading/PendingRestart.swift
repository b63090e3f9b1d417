import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The values of a node's file that its corosync will use only after a restart.
///
/// The daemon's map shows most of them as if they were in use. So the file is compared with the
/// content that it had when the daemon started, which the journal has.
struct PendingRestart: Codable, Hashable, Sendable {
  /// The names of the keys, sorted; at least one.
  let keys: [String]

  /// True if nodes with these values and nodes with the former ones don't work together.
  let needsAllStopped: Bool

  /// The file with the values that the daemon uses; nil if it can't be made.
  let formerFile: Data?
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

  /// Returns the values of a file that a daemon with this map will use only after a restart.
  func pendingRestart(of file: Configuration, in map: [CmapKey: CmapValue]) throws(SafeEditError)
    -> PendingRestart?
  {
    // A change by hand is not in the journal, but the map keeps the former values of some keys.
    let waiting = Set(ExpectedCmap(reloading: file, over: file).waiting(in: map))
    var running: Configuration?
    if !waiting.isEmpty {
      running = Configuration(cmap: map, release: localNode.release, besides: file)
    }
    let started = try rethrowing(contentAtStart()).flatMap {
      $0 == file.document.bytes ? nil : configuration($0)
    }
    func plan(from old: Configuration?) -> Plan? {
      old.map { Plan(from: $0, to: file, rules: HazardRuleSet([])) }
    }
    let recorded = plan(from: started)
    let seen = plan(from: running)
    let steps =
      (recorded?.steps.filter(\.effect.isRestart) ?? [])
      + (seen?.steps.filter { waiting.contains($0.change.key) && $0.effect != .alreadyInEffect }
        ?? [])
    guard !steps.isEmpty else { return nil }
    let changes = steps.map(\.change).keyed(by: \.name)
    // Another transport takes other links and another encryption with it.
    let changesTransport = changes["totem.transport"] != nil
    let former = changesTransport ? started?.document : try? file.document.undoing(changes.values)
    return PendingRestart(
      keys: changes.values.map(\.key.description).sorted(),
      needsAllStopped: [recorded, seen].contains { $0?.restart?.manner == .allStopped },
      formerFile: former.map { Data($0.bytes) })
  }

  /// Returns the content that the first change after the daemon's start replaced; nil if there was
  /// no such change.
  private func contentAtStart() throws(StoreError) -> [UInt8]? {
    guard let start = localNode.host?.daemonStart() else { return nil }
    let journal = store.journal
    // The id of an entry has only whole seconds, and a restart can follow a change sooner.
    let later = try journal.list().entries.prefix { entry in
      let path = journal.path(of: entry.id).appending(RecordedContent.old.rawValue)
      return (try? journal.directory.fileSystem.status(at: path).modified) ?? .zero > start
    }
    guard let first = later.last(where: store.isAbout) else { return nil }
    // A repair replaces an edit that was never loaded with the content that the daemon runs.
    let isRepair = first.change.job == JournalEntry.repairJob
    return try? journal.content(isRepair ? .new : .old, of: first)
  }
}
