import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The part of a key renewal that concerns stopped nodes.
struct KeyRenewal {
  /// The checksums of the keys that are replaced; a node with any other key keeps it.
  let formerKeys: Set<String>

  /// The labels of the nodes that the user has seen in the plan; no other one gets the key.
  var recipients: Set<String> = []
}

/// Gives the members' file to nodes whose corosync is stopped, and which ssh reaches.
///
/// It stores nothing, so any later program can do what a killed one has left undone.
struct StoppedNodeSupplier: UsesEditContext {
  let context: EditContext

  /// Nil if the nodes get no key.
  var renewal: KeyRenewal?

  /// The labels of the nodes whose files a job sees to itself.
  var excluded: [String] = []

  /// Finds out which of the nodes that are not members can be given a new file.
  func survey(from live: Configuration, to wanted: Configuration, in state: ClusterState)
    -> StoppedNodes
  {
    var nodes = StoppedNodes()
    let absent = live.nodes(in: wanted.nodeIDs.subtracting(state.joinedIDs))
    for (label, machine) in connect(to: absent) {
      do throws(Objection) {
        let machine = try machine.get()
        try check(machine, for: wanted, over: live)
        nodes.recipients.append(label)
      } catch {
        nodes.obstacles.append(error.on(label))
      }
    }
    return nodes
  }

  /// True if corosync is still stopped on the nodes that are to get a change.
  ///
  /// A daemon that has just started is no member yet, but may join before the reload.
  func areStillStopped(recipientsOf edit: PreparedEdit) -> Bool {
    let nodes = edit.live.nodes.filter { edit.stoppedNodes.recipients.contains($0.label) }
    return connect(to: nodes).allSatisfy { _, machine in
      (try? machine.get())?.report.isRunning == false
    }
  }

  /// Gives nodes the file that the members run, if that is final.
  ///
  /// `labels` are the nodes that a plan has named; nil for all that are not members.
  func supply(_ labels: [String]? = nil) -> SuppliedNodes {
    var result = SuppliedNodes(includesKey: renewal != nil)
    if labels == [] { return result }
    guard let live = try? liveConfiguration(), let state = try? clusterState() else {
      return postponing(labels ?? [])
    }
    guard isFinal(live, in: state) else {
      let members = lastingMembers(of: state, with: live).map(\.label)
      return postponing((labels ?? []).filter { !members.contains($0) })
    }
    let nodes = live.nodes(awayFrom: state).filter { labels?.contains($0.label) ?? true }
    lazy var missed = MissedChange.reminders(running: live, in: state, store)
    for (label, machine) in connect(to: nodes) {
      do throws(Objection) {
        if try give(live, to: machine.get()) { result.labels.append(label) }
      } catch {
        let task = missed.first { $0.labels.contains(label) }
          .map { "\($0.consequence); \($0.instruction)" }
        // Without a plan, nothing was promised to a node that may well have the file.
        if task == nil, labels == nil, renewal == nil { continue }
        let advice = task ?? "to bring it back, run: \(here: "corosync-edit doctor --fix")"
        result.failures.append(failure(of: label, error.message, advice))
      }
    }
    return result
  }

  /// Leaves out members that have just started with an older file, and are about to exit.
  ///
  /// A node whose joining has caused a rollback stays a member, although its file is older.
  private func lastingMembers(of state: ClusterState, with live: Configuration) -> [Node] {
    let last = try? store.entries().first
    let undone = last?.stage == .rolledBack ? last : nil
    let members = state.joined.filter { member in
      member.configVersion == live.version
        || undone?.isLatecomer(member.id, running: member.configVersion) == true
    }
    return live.nodes(in: Set(members.map(\.id)))
  }

  /// Returns the result for nodes that get nothing, because the members' file may still change.
  private func postponing(_ labels: [String]) -> SuppliedNodes {
    let advice =
      "keep its corosync stopped until the change has ended, and then run: "
      + "\(here: "corosync-edit recover")"
    var result = SuppliedNodes(includesKey: renewal != nil)
    result.failures = labels.map { failure(of: $0, "the change is not final", advice) }
    return result
  }

  private func failure(of label: String, _ reason: String, _ advice: String) -> Objection {
    let gift = renewal == nil ? "the members' file" : "the new key"
    return Objection(node: label, message: "it did not get \(gift): \(reason)", advice: advice)
  }

  /// True if all members run a file, and can no longer roll it back or replace it.
  private func isFinal(_ live: Configuration, in state: ClusterState) -> Bool {
    state.versionsOfMembers.allSatisfy { $0 == live.version }
      && (try? store.openEntries())?.isEmpty == true
      && (try? context.seriesRecords.open())?.isEmpty == true
  }

  /// Returns false if the machine has the file already.
  private func give(_ file: Configuration, to machine: ReachedMachine) throws(Objection) -> Bool {
    if machine.report.bytes == file.document.bytes, renewal == nil { return false }
    if renewal?.recipients.contains(machine.label) == false {
      throw Objection(message: "the plan has left it out")
    }
    try check(machine, for: file, over: file)
    if renewal != nil, let path = file.keyPath {
      try machine.ask(PutKey(key: Data(try key(at: path)), path: path))
    }
    try machine.ask(PutFiles(file.document.bytes, by: store.journal.process.command))
    return true
  }

  // MARK: The machines

  private func connect(to nodes: [Node]) -> [(String, Result<ReachedMachine, Objection>)] {
    let nodes = nodes.filter { !excluded.contains($0.label) }
    guard !nodes.isEmpty, let reach = options.reach else { return [] }
    let (machines, missing) = SafeEditor(context).machines(of: nodes, from: nil, by: reach)
    return nodes.map(\.label).map { label in
      if let machine = machines.first(where: { $0.label == label }) {
        return (label, .success(machine))
      }
      let reason = missing.first { $0.label == label }?.reasonOrSilence ?? "it does not respond"
      return (label, .failure(Objection(message: escaped(reason))))
    }
  }

  /// Throws the reason why a machine must keep its files.
  private func check(_ machine: ReachedMachine, for wanted: Configuration, over live: Configuration)
    throws(Objection)
  {
    func require(_ condition: Bool, else reason: String) throws(Objection) {
      if !condition { throw Objection(message: reason) }
    }
    try require(!machine.report.isRunning, else: "corosync is running there")
    let state = try machine.state(Read(services: [], keys: wanted.keyPath.map { [$0] } ?? []))
    try require(
      !state.mayHaveOpenChange, else: "it has unfinished work of its own")
    try require(hasUsableKey(state, for: wanted), else: "it has a different key")
    try require(
      hasClusterRun(state.bytes, before: live), else: "its file is not one that the cluster has run"
    )
    // With another name, the machine would no longer be recognized as a node of this cluster.
    try require(
      wanted.totem.clusterName?.value == live.totem.clusterName?.value,
      else: "the cluster gets another name")
    // corosync can't test a file whose key has yet to arrive.
    let awaitsKey = wanted.keyPath.map { state.keys[$0] == nil } ?? false
    if !awaitsKey { try machine.ask(CheckFile(file: Data(wanted.document.bytes))) }
  }

  private func hasUsableKey(_ machine: MachineState, for file: Configuration) -> Bool {
    guard let path = file.keyPath else { return true }
    let own = (try? key(at: path)).map { Checksum($0).text }
    guard let formerKeys = renewal?.formerKeys else {
      return own != nil && machine.keys[path] == own
    }
    return machine.keyFile?.checksum.map { formerKeys.contains($0) || $0 == own } ?? true
  }

  /// False if a content may be an edit by hand, which must not be lost.
  private func hasClusterRun(_ bytes: [UInt8], before live: Configuration) -> Bool {
    if bytes == live.document.bytes { return true }
    // A journal that can't be read is no evidence.
    return ((try? store.entries()) ?? []).contains { entry in
      (try? store.journal.oldBytes(of: entry.id)) == bytes
        || entry.stage == .verified && (try? store.journal.content(.new, of: entry)) == bytes
    }
  }

  private func key(at path: String) throws(Objection) -> [UInt8] {
    let files = store.journal.directory.fileSystem
    guard let key = try? files.contentIfPresent(of: FilePath(path)) else {
      throw Objection(message: "\(redacted(path)) can't be read here")
    }
    return key
  }
}

extension EditContext {
  /// Returns this context with the stopped nodes that can be given a new file.
  ///
  /// Returns nil if all nodes are members, or if the command will not know the final file.
  func findingStoppedNodes(
    from live: Configuration, to wanted: Configuration, in state: ClusterState
  )
    -> EditContext?
  {
    let knowsResult = options.isLoaded && !options.leavesOthers && perChange.confirmWithin == nil
    guard knowsResult, !perChange.role.isPreview else { return nil }
    let nodes = StoppedNodeSupplier(context: self).survey(from: live, to: wanted, in: state)
    if nodes == StoppedNodes() { return nil }
    // A change that is planned from the running file begins anew from the options.
    var options = options
    options.checks.stoppedNodes = nodes
    return with(options: options).adjusting { $0.checks.stoppedNodes = nodes }
  }

  /// Returns the context in which the rest of a series treats stopped nodes as its first steps did.
  ///
  /// The caller has to call ``supplyStoppedNodes()`` afterwards.
  func findingStoppedNodes(for series: ChangeSeries) -> EditContext {
    guard case .command = perChange.role, !perChange.forced.contains(.members),
      let last = series.plan.contents.last, let live = try? liveConfiguration(),
      let state = try? clusterState()
    else { return self }
    return findingStoppedNodes(from: live, to: configuration(last), in: state) ?? self
  }

  /// Gives the file to the stopped nodes that no plan has named, as after a killed command.
  func supplyStoppedNodes() -> SuppliedNodes {
    var options = options
    options.reach?.isInteractive = false
    let context = with(options: options)
    // The file must be that of a quorate cluster, and not an edit that only this node has.
    guard !options.isDryRun, !options.leavesOthers, let state = try? clusterState(),
      state.quorum?.isQuorate != false, let live = try? liveConfiguration(),
      !live.nodes(awayFrom: state).isEmpty, context.isOnAllMembers(live, in: state),
      (try? SafeEditor(context).unloadedEdits(asksAll: false))?.isEmpty == true
    else { return SuppliedNodes() }
    return StoppedNodeSupplier(context: context).supply()
  }

  private func isOnAllMembers(_ file: Configuration, in state: ClusterState) -> Bool {
    if state.joined.count == 1 { return true }
    guard let (group, missing) = try? members.connect(in: state), missing.isEmpty else {
      return false
    }
    return group.readFiles(within: localNode.timeLimit).allSatisfy { _, answer in
      answer.reply?.file.elementsEqual(file.document.bytes) == true
    }
  }
}

extension UnreachableNode {
  /// The reason, unless nothing has answered; ssh's last error may then be only about a host name.
  fileprivate var reasonOrSilence: String {
    tried.isEmpty || showsLife ? reason : "ssh gets no answer from it"
  }
}
