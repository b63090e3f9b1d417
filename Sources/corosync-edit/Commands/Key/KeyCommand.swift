import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

struct KeyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "key", abstract: "Renew the key that encrypts the traffic of the cluster.",
    discussion: """
      All nodes have the same key, in /etc/corosync/authkey unless totem.keyfile names another file.

        corosync-edit key renew
      """,
    subcommands: [KeyRenewCommand.self])
}

struct KeyRenewCommand: ResultCommand {
  static let configuration = CommandConfiguration(
    commandName: "renew", abstract: "Give all nodes a new key while the cluster runs.",
    discussion: """
      No node leaves the cluster: all nodes accept both keys until every node uses the new one. If \
      a node does not accept the new key, all nodes go back to the old one. If the cluster has no \
      encryption, this command switches it on. A node that has lost its key file gets the new one. \
      A node that is away gets the key if ssh reaches it, and its file and addresses show that \
      it is that node. The key is never printed, and its file can be read by root only.

      If the command is interrupted, type it again to continue.
      """)

  @Flag(help: "Reach and check all nodes; change nothing.")
  var dryRun = false

  @Flag(name: .shortAndLong, help: "Don't ask before the key is renewed.")
  var yes = false

  @OptionGroup var nodes: NodeOptions
  @OptionGroup var overridden: ForceOptions
  @OptionGroup var proof: ProofOptions
  @OptionGroup var files: FileOptions
  @OptionGroup var output: OutputOptions

  func validate() throws { try overridden.check(against: ForceOptions.ofChanges) }

  func run() throws {
    outliveTerminal()
    let workspace = try Workspace(files)
    var options = EditOptions()
    options.forced = Set(overridden.force)
    options.proofLimit = proof.limit
    options.reach = nodes.reach(for: console)
    let signals = StopSignals(workspace, console, finalLines: ["nothing was changed"])
    let editor = workspace.editor(options, console: console, isConfirmed: true, signals: signals)
    let job = Job(workspace, output)
    let renewal = try job.reportingErrors { () throws(SafeEditError) in try KeyRenewal(editor) }
    let members = list(renewal.members.map { escaped($0) })
    let lines = plan(renewal, members)
    if dryRun {
      try job.finish("dry-run", lines + ["dry run: nothing was changed"])
      return
    }
    try job.ask("Renew the key?", after: lines, isConfirmed: yes)
    let request = EditRequest(.operations([]))
    // From here on, Ctrl-C waits until the new key files are removed.
    signals.willWrite()
    let ending = try job.reportingErrors { () throws(SafeEditError) in try renewal.run(request) }
    switch ending {
    case .done(let outcome):
      console.note(outcome.warnings.map { "warning: \($0)" })
      let version = outcome.version.map { "\($0)" } ?? "none"
      try job.finish(
        "done", ["done: \(members) \(verb(renewal)) the new key, config_version \(version)"])
      let own = outcome.edit.candidate.node(outcome.state?.localNode)?.label ?? hostName()
      console.note(renewal.away.flatMap { advice(for: $0, besides: own, editor) })
    case .failed(let outcome):
      let text = OutcomeText(outcome: outcome, path: workspace.path)
      let (_, reasons) = outcome.result.nameAndReasons
      try job.fail(text.summary, reasons, outcome.result.exitStatus)
    case .unfinished(let reasons):
      let force = workspace.store.backend.distributes ? ["--force", KeyRenewal.consent] : []
      let renew: ShellCommand = "corosync-edit key renew"
      try job.fail(
        "\(members) \(verb(renewal)) the new key, but the key file is not in place yet; to go on: "
          + "\(here: renew.appending(force))", reasons, .uncertain)
    }
  }

  private func verb(_ renewal: KeyRenewal) -> String { renewal.members.count == 1 ? "uses" : "use" }

  /// Returns the steps that will follow, for the user's confirmation.
  private func plan(_ renewal: KeyRenewal, _ members: String) -> [String] {
    let first =
      renewal.isResumed
      ? "\(members) \(verb(renewal)) a new key already; the key file will be put in place"
      : "\(members) \(renewal.members.count == 1 ? "gets" : "get") a new key, and no member leaves"
    return [first]
      + (renewal.wasEncrypted
        ? [] : ["traffic is not encrypted now: aes256 and sha256 are switched on"])
      + renewal.away.map { absent in
        let label = escaped(absent.node.label)
        guard let obstacle = absent.obstacle else {
          return "\(label) is away; it gets the new key and the file for its next start"
        }
        return "\(label) is away, and does not get the key that it needs to join again: "
          + escaped(obstacle)
      }
  }

  /// Returns the remaining steps for a node that is not a member; `own` is the name of this node.
  private func advice(for absent: AbsentNode, besides own: String, _ editor: SafeEditor) -> [String]
  {
    let label = escaped(absent.node.label)
    guard let check = editor.joinCheck(of: absent, besides: own) else {
      return [
        "\(label) can't join without the new key; when ssh reaches that node, this says what to "
          + "type: \(here: "corosync-edit doctor \(absent.node.label)")"
      ]
    }
    return ["\(label) is away: \(check.problems.joined(separator: "; "))"]
      + JoinText(check, on: absent.node.label).steps
  }
}
