import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// A change that every node has recorded, and was told to write.
///
/// In the end all nodes run the new file, or all run the old one. On Proxmox VE this program has
/// the lock of the shared file until it has given that the same content.
struct ChangeOfAllNodes: WrittenChange, ReadsLocalNode {
  /// The time limit for requests that don't wait for the cluster.
  static let stepLimit = Duration.seconds(20)

  let id: EntryID
  private(set) var writeFailures: [String] = []

  let localNode: LocalNode
  private let reach: NodeReach?
  private let observer: any EditObserver
  private let confirmWithin: Int?
  private let group: [NodeConnection]
  private let edit: PreparedEdit

  /// The `config_version` of the new content; that of the rollback content is one higher.
  private let version: UInt64
  private var warnings: [String] = []

  /// True once a node was asked to load the new content.
  private var mayBeLoaded = false

  private var loadLimit: Duration { localNode.timeLimit + .seconds(10) }

  /// Tells all nodes to write the new content of a change that they have recorded.
  init(
    writing id: EntryID, _ edit: PreparedEdit, version: UInt64, on group: [NodeConnection],
    confirmWithin: Int?, _ localNode: LocalNode, reach: NodeReach?, observer: any EditObserver
  ) {
    self.id = id
    self.edit = edit
    self.version = version
    self.group = group
    self.confirmWithin = confirmWithin
    self.localNode = localNode
    self.reach = reach
    self.observer = observer
    writeFailures = failures(of: .place)
  }

  mutating func loadAndVerify() -> [String] {
    if let reason = observer.interruption { return [reason] }
    mayBeLoaded = true
    let reasons = loadAndVerify(version, isStoppable: true).map(\.description)
    return reasons.isEmpty ? share(.new).map { [$0] } ?? [] : reasons
  }

  /// Writes a content that the nodes run to the shared file, if there is one; returns the failure.
  private func share(_ content: RecordedContent) -> String? {
    guard store.backend.distributes else { return nil }
    do throws(StoreError) {
      let entry = try store.journal.entry(id)
      let update = SharedFileUpdate(store: store)
      let isWritten = try update.write(content, of: entry, waiting: .seconds(5))
      return isWritten ? nil : "someone else has changed the shared file"
    } catch {
      return "the shared file could not be written: \(error)"
    }
  }

  private func unlockSharedFile() {
    if store.backend.distributes { try? SharedFile(of: store)?.unlock() }
  }

  mutating func keep() -> EditOutcome {
    unlockSharedFile()
    if let seconds = confirmWithin {
      let reasons = failures(of: .awaitWord(seconds: seconds))
      guard reasons.isEmpty else { return rollBack(for: reasons) }
      return outcome(.unconfirmed(seconds: seconds), version)
    }
    let reasons = failures(of: .stand)
    // Some nodes may already have recorded the change as final, so the guards must complete it.
    guard reasons.isEmpty else { return uncertain(reasons, version) }
    _ = group.ask(.close, within: Self.stepLimit)
    reach?.keep(group)
    return outcome(.verified, version)
  }

  /// Sends a request to all nodes; returns the reasons of those that did not carry it out.
  private mutating func failures(of task: NodeTask) -> [String] {
    failures(group.ask(task, within: Self.stepLimit)).map(\.description)
  }

  /// Returns the reasons of nodes that did not carry out a request; empty if all did.
  private mutating func failures(
    _ answers: [(node: NodeConnection, answer: NodeAnswer)]
  ) -> [Objection] {
    var reasons: [Objection] = []
    for (node, answer) in answers {
      if case .done(let new) = answer {
        warnings += new.map { "\(node.label): \($0)" }
      } else {
        reasons.append(
          Objection(node: node.label, message: answer.refusal ?? NodeAnswer.makesNoSense))
      }
    }
    return reasons
  }

  /// Makes all nodes load their files and check that the cluster runs them.
  ///
  /// The nodes load them twice if links still use the ping timers of the previous token timeout.
  private mutating func loadAndVerify(_ version: UInt64, isStoppable: Bool) -> [Objection] {
    var load = loadOnce(version, as: .reloading, isStoppable: isStoppable)
    if load.reasons.isEmpty, load.needsReload {
      load = loadOnce(version, as: .reloadingForPings, isStoppable: isStoppable)
    }
    warnings += load.warnings
    return load.reasons
  }

  private mutating func loadOnce(
    _ version: UInt64, as event: EditEvent, isStoppable: Bool
  ) -> (reasons: [Objection], needsReload: Bool, warnings: [String]) {
    let observer = observer
    let clock = clock
    var interruption: String? { isStoppable ? observer.interruption : nil }
    var result = (reasons: [Objection](), needsReload: false, warnings: [String]())
    if let interruption { return ([Objection(message: interruption)], false, []) }
    observer.report(event)
    // This node tells all others to load their files. In a rollback, the next node is asked if this
    // one fails.
    for connection in group.prefix(isStoppable ? 1 : group.count) {
      let reasons = failures([connection].ask(.reload, within: loadLimit))
      // The reasons of all nodes are kept, so that a lost node does not hide the failure of a node
      // that answers.
      result.reasons = reasons.isEmpty ? [] : result.reasons + reasons
      if reasons.isEmpty { break }
    }
    guard result.reasons.isEmpty else { return result }
    if !isStoppable { reloadNodesThatAreCutOff() }
    observer.report(.proving(version: version))
    let start = clock.uptime()
    var isTold = false
    let answers = group.ask(.prove, within: loadLimit) { node in
      if !isTold, clock.uptime() - start > .seconds(3) {
        isTold = true
        observer.report(.waitingFor(node.label))
      }
      return interruption != nil
    }
    if let interruption { return ([Objection(message: interruption)], false, []) }
    for (node, answer) in answers {
      guard case .proof(let load) = answer else {
        result.reasons += failures([(node, answer)])
        continue
      }
      result.reasons += load.reasons.map { Objection(node: node.label, message: $0) }
      result.needsReload = result.needsReload || load.needsReload
      result.warnings += load.doubts.map { "\(node.label): \($0)" }
    }
    return result
  }

  /// Makes the nodes load their files that this node's reload does not reach.
  ///
  /// They join again only then, and a watchdog may be running on them.
  private func reloadNodesThatAreCutOff() {
    guard let members = try? cluster?.state(within: .seconds(2)).joinedIDs else { return }
    _ = group.filter { !members.contains($0.node) }.ask(.reload, within: Self.stepLimit)
  }

  /// Restores the old content on all nodes at the same time; on a lost node, that node's guard
  /// restores it.
  ///
  /// If no node was asked to load the new content, the exact old content is restored. If this
  /// fails, or a node may have loaded the new content, the old content gets a higher
  /// `config_version` than the new one.
  mutating func rollBack(for reasons: [String]) -> EditOutcome {
    observer.report(.rollingBack(reasons))
    defer { unlockSharedFile() }
    warnings = []
    if !mayBeLoaded, restoresExactContent() {
      _ = group.ask(.close, within: Self.stepLimit)
      return outcome(.rolledBack(reasons: reasons), edit.live.configVersion)
    }
    let version = version + 1
    let answers = group.ask(.goBack(isPlaced: true), within: Self.stepLimit)
    let lost = failures(answers)
    let broken = group.filter(\.isBroken).map(\.label)
    var unverified = loadAndVerify(version, isStoppable: false)
    let ready = answers.filter(\.answer.isDone).map(\.node)
    if !unverified.isEmpty, ready.count > 1 {
      // The first node's reload reaches only members. So every other node is asked to reload too: a
      // node that was cut off joins again once it has loaded its own file.
      for node in ready.dropFirst() { _ = [node].ask(.reload, within: Self.stepLimit) }
      unverified = loadAndVerify(version, isStoppable: false)
    }
    let living = unverified.filter { !broken.contains($0.node) }.map(\.description)
    // If no node answers any more, none was seen to run the old content, and the guards may have
    // kept the new content.
    guard living.isEmpty, lost.count < group.count else {
      return uncertain(reasons + living, version)
    }
    if let failure = share(.wayBack) {
      // The change stays open, so the guards take over when the connections end.
      warnings.append(
        "\(failure); the nodes write it as soon as they can, unless someone edits it first")
    } else {
      _ = group.ask(.close, within: Self.stepLimit)
    }
    warnings += lost.map(\.description)
    var outcome = outcome(.rolledBack(reasons: reasons), version)
    outcome.lostNodes = lost.map(\.node)
    return outcome
  }

  /// Restores the exact old content; returns false unless all nodes have it and run it.
  private mutating func restoresExactContent() -> Bool {
    let reasons = failures(of: .goBack(isPlaced: false))
    guard reasons.isEmpty, let state = try? cluster?.state(within: .seconds(5)) else {
      return false
    }
    let runsOld = group.allSatisfy { node in
      state.joined.contains {
        $0.id == node.node && $0.configVersion == edit.live.configVersion ?? 0
      }
    }
    return runsOld
      && group.ask(.look(), within: Self.stepLimit).allSatisfy {
        $0.answer.view?.file.elementsEqual(edit.snapshot.bytes) == true
      }
  }

  /// Returns an uncertain outcome, which the guards will still decide, with the current state of
  /// each node.
  private func uncertain(_ reasons: [String], _ version: UInt64) -> EditOutcome {
    let state = try? cluster?.state(within: .seconds(5))
    let states = views().map { node, view, isLost in
      guard let view else {
        let running = state?.joined.first { $0.id == node.node }?.configVersion
        return "\(node.label) does not respond"
          + (running.map { ", and its corosync runs config_version \($0)" } ?? "")
          + "; if its disk hangs, reboot it"
      }
      let version = Configuration(Document(Array(view.file))).versionText ?? "none"
      let mayHang = isLost && view.open?.isGuarded == false
      let process = mayHang ? view.open?.process : nil
      return "\(node.label) has a file with config_version \(version)"
        + (process.map { "; if its process \($0) hangs, \(Self.wayToEnd($0))" } ?? "")
    }
    let advice =
      "unless a process hangs, the nodes complete or roll back the change within a minute; to "
      + "check the result: \(here: "corosync-edit verify")"
    return outcome(.uncertain(reasons: reasons + states + [advice]), version)
  }

  /// Returns advice on how to end a process on another node, as a clause.
  static func wayToEnd(_ process: Int32) -> String {
    "run \"kill -9 \(process)\" there, or reboot the node if its disk hangs"
  }

  /// Returns the file and record of each node; a lost node is asked again with a new connection.
  private func views() -> [(node: NodeConnection, view: NodeFileAndOpenChanges?, isLost: Bool)] {
    let views = group.ask(.look(), within: .seconds(5)).map {
      (node: $0.node, view: $0.answer.view, isLost: $0.answer.view == nil)
    }
    let lost = Set(views.filter(\.isLost).map(\.node.node))
    guard !lost.isEmpty, let reach, let local = edit.state?.localNode else {
      return views
    }
    let again = reach.connect(
      to: edit.live.nodes(in: lost), from: local, state: store.journal.directory.path
    ).group.ask(.look(), within: .seconds(15))
    return views.map { node, seen, isLost in
      (node, seen ?? again.first { $0.node.node == node.node }?.answer.view, isLost)
    }
  }

  private func outcome(_ result: EditOutcome.Result, _ version: UInt64?) -> EditOutcome {
    EditOutcome(
      result, edit, entry: id, version: version, nodes: group.map(\.label),
      state: try? cluster?.state(within: .seconds(5)), warnings: warnings)
  }
}
