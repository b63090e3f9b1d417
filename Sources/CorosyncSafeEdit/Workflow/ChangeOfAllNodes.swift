import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// A change that is made on all nodes.
struct ChangeOfAllNodes {
  let editor: SafeEditor
  let group: [NodeConnection]
  let edit: PreparedEdit
  let request: EditRequest

  private var options: EditOptions { editor.options }

  /// The time limit for requests that don't wait for the cluster.
  private static let stepLimit = Duration.seconds(20)

  private var proofLimit: Duration { options.proofLimit + .seconds(10) }

  /// Makes the change; returns nil if another program changed the file first, so nothing was
  /// written.
  func run(number: Int) throws(SafeEditError) -> EditOutcome? {
    let id = EntryID(time: editor.clock.now(), number: number)
    guard let version = edit.candidate.configVersion, version < UInt64(Int64.max) else {
      throw .edit(.versionAtMaximum(UInt64.max))
    }
    editor.observer.willWrite()
    guard try stage(id, wayBackVersion: version + 1) else { return nil }
    var doubts: [String] = []
    func back(_ reasons: [String]) -> EditOutcome { goBack(id, reasons, version: version + 1) }

    var reasons = failures(group.ask(.place, within: Self.stepLimit), &doubts)
    if reasons.isEmpty { reasons = [editor.observer.interruption].compactMap(\.self) }
    guard reasons.isEmpty else {
      return goBack(id, reasons, version: version + 1, isLoaded: false)
    }
    editor.observer.report(.written(id))
    let proof = loadAndProve(version, &doubts)
    guard proof.reasons.isEmpty else { return back(proof.reasons) }
    if let seconds = options.confirmWithin {
      reasons = failures(group.ask(.awaitWord(seconds: seconds), within: Self.stepLimit), &doubts)
      guard reasons.isEmpty else { return back(reasons) }
      return outcome(.unconfirmed(seconds: seconds), id, version, doubts)
    }
    reasons = failures(group.ask(.stand, within: Self.stepLimit), &doubts)
    // Some nodes may already have recorded the change as final, so the guards must complete it.
    guard reasons.isEmpty else { return uncertain(reasons, id, version, doubts) }
    _ = group.ask(.close, within: Self.stepLimit)
    return outcome(.verified, id, version, doubts)
  }

  /// Records the change on every node; returns false if another program has a change on one of
  /// them.
  ///
  /// The node with the lowest id comes first, so one of two simultaneous changes gets all nodes.
  private func stage(_ id: EntryID, wayBackVersion: UInt64) throws(SafeEditError) -> Bool {
    let staging = NodeStaging(
      entry: id.description, bytes: Data(edit.bytes), wayBackVersion: wayBackVersion,
      command: request.command, user: request.user, login: request.login,
      forced: options.forced.sorted(), proofSeconds: Int(options.proofLimit.components.seconds),
      starter: edit.state?.localNode.rawValue ?? 0, members: group.map(\.node.rawValue).sorted(),
      needsWord: options.confirmWithin != nil, series: editor.series.map { NodeSeries($0) })
    let ordered = group.sorted { $0.node < $1.node }
    for part in [ordered.prefix(1), ordered.dropFirst()] {
      for (node, answer) in Array(part).ask(.stage(staging), within: Self.stepLimit) {
        if case .done = answer { continue }
        abandon()
        if let reason = answer.refusal { throw .nodeRefused(node.label, reason: reason) }
        return false
      }
    }
    // If this program was stopped meanwhile, a node may have given the change up.
    let isComplete = group.ask(.look, within: Self.stepLimit).allSatisfy { _, answer in
      if case .view(let view) = answer { view.open?.entry == id.description } else { false }
    }
    if !isComplete { abandon() }
    return isComplete
  }

  /// Closes the records of a change that no node has begun.
  private func abandon() {
    _ = group.ask(.goBack(isPlaced: false), within: Self.stepLimit)
    _ = group.ask(.close, within: Self.stepLimit)
  }

  /// Returns the reasons of nodes that did not carry out a request; empty if all did.
  private func failures(
    _ answers: [(node: NodeConnection, answer: NodeAnswer)], _ doubts: inout [String]
  ) -> [String] {
    var reasons: [String] = []
    for (node, answer) in answers {
      if case .done(let new) = answer {
        doubts += new.map { "\(node.label): \($0)" }
      } else {
        reasons.append("\(node.label): \(answer.refusal ?? NodeAnswer.makesNoSense)")
      }
    }
    return reasons
  }

  /// Makes all nodes load their files and check that the cluster runs them.
  ///
  /// The nodes load them twice if links still use the ping timers of the previous token timeout.
  private func loadAndProve(
    _ version: UInt64, isStoppable: Bool = true, _ doubts: inout [String]
  ) -> NodeLoadResult {
    var proof = loadOnce(version, as: .reloading, isStoppable: isStoppable, &doubts)
    if proof.reasons.isEmpty, proof.needsReload {
      proof = loadOnce(version, as: .reloadingForPings, isStoppable: isStoppable, &doubts)
    }
    doubts += proof.doubts
    return proof
  }

  private func loadOnce(
    _ version: UInt64, as event: EditEvent, isStoppable: Bool, _ doubts: inout [String]
  ) -> NodeLoadResult {
    var interruption: String? { isStoppable ? editor.observer.interruption : nil }
    var result = NodeLoadResult(reasons: [], needsReload: false, doubts: [])
    if let interruption {
      result.reasons = [interruption]
      return result
    }
    editor.observer.report(event)
    // This node tells all others to load their files. In a rollback, the next node is asked if this
    // one fails.
    for connection in group.prefix(isStoppable ? 1 : group.count) {
      let reasons = failures([connection].ask(.reload, within: proofLimit), &doubts)
      // The reasons of all nodes are kept, so that a lost node does not hide the failure of a node
      // that answers.
      result.reasons = reasons.isEmpty ? [] : result.reasons + reasons
      if reasons.isEmpty { break }
    }
    guard result.reasons.isEmpty else { return result }
    editor.observer.report(.proving(version: version))
    let start = editor.clock.uptime()
    var isTold = false
    let answers = group.ask(.prove, within: proofLimit) { node in
      if !isTold, editor.clock.uptime() - start > .seconds(3) {
        isTold = true
        editor.observer.report(.waitingFor(node.label))
      }
      return interruption != nil
    }
    if let interruption {
      result.reasons = [interruption]
      return result
    }
    for (node, answer) in answers {
      guard case .proof(let proof) = answer else {
        result.reasons += failures([(node, answer)], &doubts)
        continue
      }
      result.reasons += proof.reasons.map { "\(node.label): \($0)" }
      result.needsReload = result.needsReload || proof.needsReload
      result.doubts += proof.doubts.map { "\(node.label): \($0)" }
    }
    return result
  }

  /// Restores the old content on all nodes at the same time; on a lost node, that node's guard
  /// restores it.
  ///
  /// If no node was asked to load the new content, the exact old content is restored. If this
  /// fails, or a node may have loaded the new content, the old content gets `version` as its new,
  /// higher `config_version`.
  private func goBack(
    _ id: EntryID, _ reasons: [String], version: UInt64, isLoaded: Bool = true
  ) -> EditOutcome {
    editor.observer.report(.rollingBack(reasons))
    if !isLoaded, isWithdrawn() {
      _ = group.ask(.close, within: Self.stepLimit)
      return outcome(.rolledBack(reasons: reasons), id, edit.live.configVersion, [])
    }
    var doubts: [String] = []
    let answers = group.ask(.goBack(isPlaced: true), within: Self.stepLimit)
    let lost = failures(answers, &doubts)
    var proof = loadAndProve(version, isStoppable: false, &doubts)
    let ready = answers.filter { if case .done = $0.answer { true } else { false } }.map(\.node)
    if !proof.reasons.isEmpty, ready.count > 1 {
      // The first node's reload reaches only members. So every other node is asked to reload too: a
      // node that was cut off joins again once it has loaded its own file.
      for node in ready.dropFirst() { _ = [node].ask(.reload, within: Self.stepLimit) }
      proof = loadAndProve(version, isStoppable: false, &doubts)
    }
    let living = proof.reasons.filter { !lost.contains($0) }
    // If no node answers any more, none was seen to run the old content, and the guards may have
    // kept the new content.
    guard living.isEmpty, lost.count < group.count else {
      return uncertain(reasons + living, id, version, doubts)
    }
    _ = group.ask(.close, within: Self.stepLimit)
    return outcome(.rolledBack(reasons: reasons), id, version, doubts + lost)
  }

  /// Restores the exact old content; returns false unless all nodes have it and run it.
  private func isWithdrawn() -> Bool {
    var doubts: [String] = []
    let reasons = failures(group.ask(.goBack(isPlaced: false), within: Self.stepLimit), &doubts)
    guard reasons.isEmpty, let state = try? editor.cluster?.state(within: .seconds(5)) else {
      return false
    }
    let runsOld = group.allSatisfy { node in
      state.joined.contains {
        $0.id == node.node && $0.configVersion == edit.live.configVersion
      }
    }
    return runsOld
      && group.ask(.look, within: Self.stepLimit).allSatisfy { _, answer in
        guard case .view(let view) = answer else { return false }
        return Array(view.file) == edit.snapshot.bytes
      }
  }

  /// Returns an uncertain outcome, which the guards will still decide, with the current state of
  /// each node.
  private func uncertain(
    _ reasons: [String], _ id: EntryID, _ version: UInt64, _ doubts: [String]
  ) -> EditOutcome {
    let state = try? editor.cluster?.state(within: .seconds(5))
    let states = views().map { node, view, isLost in
      guard let view else {
        let running = state?.joined.first { $0.id == node.node }?.configVersion
        return "\(node.label) can't be asked"
          + (running.map { ", and its corosync runs config_version \($0)" } ?? "")
          + "; if its disk hangs, restart the machine"
      }
      let version = Configuration(Document(Array(view.file))).versionText ?? "none"
      let process = isLost ? view.open.flatMap { $0.isGuarded ? nil : $0.process } : nil
      return "\(node.label) has a file with config_version \(version)"
        + (process.map { "; if its process \($0) hangs, \(Self.wayToEnd($0))" } ?? "")
    }
    let advice =
      "the nodes finish or undo the change by themselves within a minute, as soon as no process hangs; "
      + "\"corosync-edit verify\" tells how it ended"
    return outcome(.uncertain(reasons: reasons + states + [advice]), id, version, doubts)
  }

  /// Returns advice on how to end a process on another node, as a clause.
  static func wayToEnd(_ process: Int32) -> String {
    "\"kill -9 \(process)\" there ends it; if its disk hangs, restart the machine"
  }

  /// Returns the file and record of each node; a lost node is asked again with a new connection.
  private func views() -> [(node: NodeConnection, view: NodeView?, isLost: Bool)] {
    func view(_ answer: NodeAnswer) -> NodeView? {
      if case .view(let view) = answer { view } else { nil }
    }
    let views = group.ask(.look, within: .seconds(5)).map {
      (node: $0.node, view: view($0.answer), isLost: view($0.answer) == nil)
    }
    let lost = Set(views.filter(\.isLost).map(\.node.node))
    guard !lost.isEmpty, let reach = options.reach, let local = edit.state?.localNode else {
      return views
    }
    let again = reach.connect(
      to: edit.live.nodes(in: lost), from: local, state: editor.store.journal.directory.path
    ).group.ask(.look, within: .seconds(15))
    return views.map { node, seen, isLost in
      let answer = again.first { $0.node.node == node.node }?.answer
      return (node, seen ?? answer.flatMap { view($0) }, isLost)
    }
  }

  private func outcome(
    _ result: EditOutcome.Result, _ id: EntryID, _ version: UInt64?, _ doubts: [String]
  ) -> EditOutcome {
    var outcome = editor.outcome(
      result, edit, entry: id, version: version,
      state: try? editor.cluster?.state(within: .seconds(5)), warnings: doubts)
    outcome.nodes = group.map(\.label)
    return outcome
  }
}
