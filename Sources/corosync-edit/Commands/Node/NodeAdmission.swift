import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The admission of a machine to the running cluster; if it fails, the previous state is restored.
struct NodeAdmission {
  /// The number of seconds after which the members remove a node that has not joined, if this
  /// program is gone.
  private static let patience = 180

  private let workspace: Workspace
  private let change: ChangeOptions
  private let output: OutputOptions
  private let machine: ReachedMachine
  private let name: String
  private var console: Console { output.console }

  /// Prepares the admission of a machine that has answered and passed all checks; `name` is that of
  /// its node.
  init(
    _ machine: ReachedMachine, as name: String, _ workspace: Workspace, _ change: ChangeOptions,
    _ output: OutputOptions
  ) {
    (self.machine, self.name, self.workspace) = (machine, name, workspace)
    (self.change, self.output) = (change, output)
  }

  private var label: String { escaped(name) }

  /// The lines before the question that describe the changes on the machine.
  private var announcement: [String] {
    let isMember = (try? machine.report.runs(workspace.configuration())) ?? false
    let own =
      machine.report.isRunning && !isMember
      ? ["\(label) runs \(machine.report.clusterText), which is stopped first"] : []
    let hasConfiguration = machine.report.pacemaker != nil && !isMember
    return own + (hasConfiguration ? [Pacemaker.announcement(for: name)] : []) + [
      "\(label) gets the file and the key, and its corosync is started, now and at boot"
    ]
  }

  /// Adds the node to the file and makes the machine join.
  ///
  /// - Parameters:
  ///   - operations: The operations that add the node; nil if the file already has it.
  ///   - beforehand: Other notes for the user before the question.
  ///   - origin: An earlier change that is undone too if the machine can't join; nil if there is
  ///     none.
  /// - Throws: The exit status, after the reasons were printed.
  func run(
    _ operations: [any EditOperation]?, beforehand: [String], undoing origin: EntryID? = nil
  ) throws {
    outliveTerminal()
    guard let state = try workspace.clusterState() else {
      throw Failure(.daemon, workspace.reasonForNoCluster ?? "corosync gives no answer")
    }
    var isGuarded = operations != nil && state.joined.count > 1
    var change = change
    change.confirmWithin = isGuarded ? Self.patience : nil
    var runner = ChangeRunner(workspace, change, output)
    runner.beforehand = beforehand + announcement
    let editor = runner.editor
    let job = Job(workspace, output)
    var outcome: EditOutcome?
    if let operations {
      do {
        outcome = try write(operations, runner, editor)
      } catch {
        // An earlier change has removed the node that the new one replaces; undo that too.
        if origin != nil, !takeBack(0, nil, isGuarded: false, editor, origin) {
          console.complain("error: \(label) is not in the file now; run the same command again")
        }
        throw error
      }
    } else {
      try job.ask("Start \(label)?", after: runner.beforehand, isConfirmed: change.yes)
      // If an interrupted run has added the node, the members still wait for it. This restarts
      // their time limit.
      isGuarded = try editor.decide(.wait(seconds: Self.patience)) != nil
    }
    let bytes = try outcome?.edit.bytes ?? workspace.store.read().bytes
    let configuration = Configuration(Document(bytes, release: workspace.release))
    let node = configuration.nodes.first { $0.name?.value == name }
    guard let id = node?.id?.value else { throw Failure(.refused, "\(label) has no nodeid") }

    console.note("\(label): taking the file and the key, and starting corosync")
    let admission = Admission([machine])
    var failures = admission.enter(
      bytes, key: configuration.keyPath.flatMap { try? FileContent.read($0) },
      members: state.joinedIDs.union([id]), command: Person.command, within: change.proof.limit)
    if failures.isEmpty { failures = admission.stay() }
    if failures.isEmpty, isGuarded {
      do {
        if try editor.decide(.confirmed) == nil {
          failures = ["it took more than \(Self.patience) s, and the members remove it again"]
        }
      } catch {
        failures = ["\(error)"]
      }
    }
    let version = configuration.totem.configVersion?.value ?? 0
    guard failures.isEmpty else {
      let remains = admission.goBack()
      failures += remains.filter { !failures.contains($0) }
      let rest =
        remains.isEmpty
        ? "everything is as before" : "may still have the files; the same command tries again"
      let isBack = takeBack(
        version, outcome?.entry, isGuarded: isGuarded, editor, origin)
      try job.fail(
        isBack
          ? "rolled back: \(label) has not joined, and \(rest)"
          : "\(label) has not joined, and the file still has it: "
            + "\(command: "corosync-edit node remove \(name)")", failures,
        isBack ? .rolledBack : .uncertain)
    }
    console.note(
      admission.bringKeyOfPacemaker().map { "warning: it lacks the key of Pacemaker: \($0)" })
    let count = state.joinedIDs.union([id]).count
    try job.finish(
      "done", ["done: \(label) is a member; all \(count) run config_version \(version)"])
  }

  /// Adds the node to the file of all members, which count its vote from then on.
  private func write(
    _ operations: [any EditOperation], _ runner: ChangeRunner, _ editor: SafeEditor
  ) throws -> EditOutcome {
    let request = EditRequest(.operations(operations))
    let outcome: EditOutcome
    do throws(SafeEditError) {
      outcome = try editor.run(request)
    } catch {
      try runner.show(error, workspace.path)
      throw error.exitStatus.code
    }
    // Without --yes, the remarks were printed before the question.
    if change.yes {
      console.note(EditText(edit: outcome.edit, path: workspace.path).warningsOnFile)
    }
    console.note(outcome.warnings.map { "warning: \($0)" })
    let (_, reasons) = outcome.result.nameAndReasons
    guard reasons.isEmpty else {
      let summary = OutcomeText(outcome: outcome, path: workspace.path).summary
      try Job(workspace, output).fail(summary, reasons, outcome.result.exitStatus)
    }
    return outcome
  }

  /// Removes the node from the file again; returns false if not all members were seen to run the
  /// file without it.
  private func takeBack(
    _ version: UInt64, _ entry: EntryID?, isGuarded: Bool, _ editor: SafeEditor,
    _ origin: EntryID?
  ) -> Bool {
    if isGuarded {
      // If no change waits any more, the members remove the node by themselves.
      _ = try? editor.decide(.back)
      if !isBack(from: version) { return false }
    }
    guard let first = origin ?? (isGuarded ? nil : entry) else { return true }
    var options = change
    options.yes = true
    options.confirmWithin = nil
    let request = EditRequest(.restore(first))
    let result = try? ChangeRunner(workspace, options, output).editor.run(request).result
    return result == .verified || result == .unchanged
  }

  /// Waits until all members run a `config_version` above that of the change that added the node;
  /// returns false if the time is up.
  private func isBack(from version: UInt64) -> Bool {
    SystemClock().poll(every: .milliseconds(300), within: change.proof.limit) {
      guard let state = try? workspace.clusterState() else { return nil }
      return state.joined.allSatisfy { $0.configVersion ?? 0 > version } ? true : nil
    } ?? false
  }
}

extension NodeAdmission {
  /// Refuses options that can't be combined with `--start`.
  static func check(_ change: ChangeOptions) throws {
    let options = [
      ("--no-reload", change.noReload), ("--output", change.output != nil),
      ("--confirm-within", change.confirmWithin != nil), ("--here", change.nodes.here),
    ]
    if let (option, _) = options.first(where: \.1) {
      throw ValidationError("--start and \(option) exclude each other")
    }
  }

  /// Connects to the machine of a node and checks it; ends the command if it could not join.
  static func reach(
    _ node: AddNode, _ workspace: Workspace, _ change: ChangeOptions, _ output: OutputOptions
  ) throws -> ReachedMachine {
    try Job(workspace, output).reportingErrors { () throws(SafeEditError) -> ReachedMachine in
      guard let reach = change.nodes.reach(for: output.console) else {
        throw .edit(
          .refused("a machine is started with ssh", instead: "unset COROSYNC_EDIT_HERE"))
      }
      let editor = workspace.editor(EditOptions(), console: output.console)
      let addresses = node.addresses.sorted { $0.key < $1.key }.map(\.value)
      let machine: ReachedMachine
      do throws(UnreachableNode) {
        machine = try editor.newcomer(node.name, at: addresses, by: reach)
      } catch {
        throw .objected([Objection(unreachable: error)])
      }
      let check = try NewcomerCheck(
        machine, name: node.name, addresses: addresses, key: editor.ownKeyFile(),
        forced: Set(change.overridden.force), isStarted: true,
        cluster: try? workspace.configuration())
      if !check.findings.isEmpty { throw .objected(check.findings) }
      return machine
    }
  }

  /// True if an interrupted command has started the machine of a node, but has not made it a
  /// permanent member.
  static func isUnfinished(
    _ node: Node, _ workspace: Workspace, _ change: ChangeOptions, _ console: Console
  ) -> Bool {
    guard let reach = change.nodes.reach(for: console) else { return false }
    let editor = workspace.editor(EditOptions(), console: console)
    return (try? editor.machine(of: node, by: reach))?.report.isJoining == true
  }

  /// Ends the command if no running cluster uses the file.
  static func requireCluster(_ workspace: Workspace) throws {
    if let reason = workspace.reasonForNoCluster {
      throw Failure(.daemon, "\(reason); run this on a member of the cluster")
    }
  }
}

extension Configuration {
  /// True if the file has a node with this name and exactly these addresses.
  func hasNode(_ name: String, at addresses: [LinkNumber: String]) -> Bool {
    nodes.contains { $0.name?.value == name && $0.addresses.mapValues(\.value) == addresses }
  }
}
