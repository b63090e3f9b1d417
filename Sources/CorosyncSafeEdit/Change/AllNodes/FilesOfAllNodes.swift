import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The files of all members, each of which the ``NodeAgent`` of its node replaces.
final class FilesOfAllNodes: ChangedFiles {
  private let editor: SafeEditor
  private let request: EditRequest
  private let group: [NodeConnection]

  /// True if an earlier attempt has reported the nodes.
  private let isRepeated: Bool

  /// The number of the change, which no node has used yet.
  private var number = 1

  /// Starts the agents; returns nil if the change replaces only this node's file.
  init?(
    for draft: PreparedEdit, _ request: EditRequest, in editor: SafeEditor, isRepeated: Bool
  ) throws(SafeEditError) {
    let nodes = editor.nodesToChange(draft)
    guard !nodes.isEmpty, let reach = editor.options.reach, let local = draft.state?.localNode
    else { return nil }
    let (group, missing) = reach.connect(
      to: nodes, from: local, state: editor.store.journal.directory.path)
    guard missing.isEmpty else { throw .unreachable(missing, draft) }
    if let reason = editor.observer.interruption { throw .interrupted(reason) }
    (self.editor, self.request, self.group) = (editor, request, group)
    self.isRepeated = isRepeated
  }

  var nodes: [String] { group.map(\.label) }

  func compare(
    with draft: PreparedEdit
  ) throws(SafeEditError) -> (edit: PreparedEdit, isNeeded: Bool) {
    let views = try editor.viewsAfterOpenChanges(of: group)
    try editor.refuseDuringSeries(of: zip(group, views))
    number = views.map(\.nextNumber).max() ?? 1
    let usedVersion = views.map(\.highestVersion).max() ?? 0
    let isCurrent =
      try editor.clusterState() == draft.state
      && views.allSatisfy { $0.file.elementsEqual(draft.snapshot.bytes) }
      && (draft.candidate.configVersion ?? 0) > usedVersion
    var edit = isCurrent ? draft : try editor.prepare(request, above: usedVersion)
    if edit.isUnchanged {
      if views.allSatisfy({ $0.file.elementsEqual(edit.bytes) }) { return (edit, false) }
      edit = try editor.prepare(raisingVersion(of: edit, above: usedVersion), above: usedVersion)
    }
    guard edit.objections.isEmpty else { throw .refused(edit) }
    if !isRepeated {
      let haveOneFile = views.allSatisfy { $0.file == views.first?.file }
      editor.observer.report(
        .reached(nodes, version: edit.live.configVersion, haveOneFile: haveOneFile))
    }
    return (edit, true)
  }

  /// Returns a change of only `config_version`, for nodes whose files differ from this one's.
  private func raisingVersion(
    of edit: PreparedEdit, above usedVersion: UInt64
  ) throws(SafeEditError) -> EditRequest {
    let inUse =
      [usedVersion, edit.live.configVersion ?? 0]
      + (edit.state?.joined.compactMap(\.configVersion) ?? [])
    let operation = try rethrowing(SetConfigVersion.after(inUse), as: SafeEditError.edit)
    return request.with(.operations([operation]))
  }

  func check(_ edit: PreparedEdit) throws(SafeEditError) -> [String] {
    // These hazards don't apply if all nodes change at the same time and use the same key file.
    let forced = editor.options.forced.union(Hazard.ID.harmlessTogether.map(\.rawValue))
    let candidate = NodeCandidate(bytes: Data(edit.bytes), forced: forced.sorted())
    var findings: [Objection] = []
    var keyFile: String??
    for (node, answer) in group.ask(.check(candidate), within: .seconds(30)) {
      guard case .objections(let objections, let key) = answer else {
        throw .nodeRefused(node.label, reason: answer.refusal ?? "it can't check the change now")
      }
      guard key == keyFile ?? key else {
        throw .nodeRefused(node.label, reason: SafeEditor.otherKey)
      }
      keyFile = key
      findings += objections.map { $0.on(node.label) }
    }
    if !findings.isEmpty { throw .objected(findings) }
    return []
  }

  func write(_ edit: PreparedEdit) throws(SafeEditError) -> (any WrittenChange)? {
    let id = EntryID(time: editor.clock.now(), number: number)
    guard let version = edit.candidate.configVersion, version < UInt64(Int64.max) else {
      throw .edit(.versionAtMaximum(UInt64.max))
    }
    editor.observer.willWrite()
    guard try stage(edit, as: id, wayBackVersion: version + 1) else { return nil }
    return ChangeOfAllNodes(writing: id, edit, version: version, on: group, in: editor)
  }

  func waitForOtherChange() throws(SafeEditError) {
    _ = try editor.viewsAfterOpenChanges(of: group)
    editor.options.reach?.keep(group)
  }

  /// Records the change on every node; returns false if another program has a change on one of
  /// them.
  ///
  /// The node with the lowest id comes first, so one of two simultaneous changes gets all nodes.
  private func stage(
    _ edit: PreparedEdit, as id: EntryID, wayBackVersion: UInt64
  ) throws(SafeEditError) -> Bool {
    let (options, limit) = (editor.options, ChangeOfAllNodes.stepLimit)
    let staging = NodeStaging(
      entry: id.description, bytes: Data(edit.bytes), wayBackVersion: wayBackVersion,
      command: request.command, user: request.user, login: request.login,
      forced: options.forced.sorted(), proofSeconds: Int(options.proofLimit.components.seconds),
      starter: edit.state?.localNode.rawValue ?? 0, members: group.map(\.node.rawValue).sorted(),
      needsWord: options.confirmWithin != nil, series: editor.series.map { NodeSeries($0) })
    let ordered = group.sorted { $0.node < $1.node }
    for part in [ordered.prefix(1), ordered.dropFirst()] {
      for (node, answer) in Array(part).ask(.stage(staging), within: limit) {
        if case .done = answer { continue }
        abandon()
        if let reason = answer.refusal { throw .nodeRefused(node.label, reason: reason) }
        return false
      }
    }
    // If this program was stopped meanwhile, a node may have given the change up.
    let isComplete = group.ask(.look, within: limit).allSatisfy { _, answer in
      if case .view(let view) = answer { view.open?.entry == id.description } else { false }
    }
    if !isComplete { abandon() }
    return isComplete
  }

  /// Closes the records of a change that no node has begun.
  private func abandon() {
    _ = group.ask(.goBack(isPlaced: false), within: ChangeOfAllNodes.stepLimit)
    _ = group.ask(.close, within: ChangeOfAllNodes.stepLimit)
  }
}
