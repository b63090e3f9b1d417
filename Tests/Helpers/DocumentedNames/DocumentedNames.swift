import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore

/// Uses the names that the guides and the articles of the reference show, so that they stay public.
///
/// This is only compiled, and without access to the `package` level. The samples of
/// Documentation/libraries.md are not repeated, because Tests/Scripts/check-samples compiles them.
enum DocumentedNames {
  static func editFile(_ bytes: [UInt8], text: String) throws {
    let document = Document(bytes, release: .newest)
    _ = try SetKey(ConfigurationPath(parsing: text), to: "5000").apply(to: document)
    _ = RuleOptions(profile: .proxmox)
    _ = Sourced<String>.self
    let cluster = Configuration(document)
    for change in ConfigurationDifference(from: cluster, to: cluster).changes {
      _ = (change.old, change.new)
    }
    let plan = Plan(from: cluster, to: cluster)
    _ = (plan.isRefused, plan.hazards.map(\.id.rawValue))
  }

  static func report(on cluster: Configuration, in state: ClusterState) throws {
    let result = try Linter().lint(paths: ["clusters"], base: "HEAD", baselineFile: "baseline.txt")
    let _: any Encodable = result
    _ = (result.files, result.hasPassed, result.findings.map { ($0.file, $0.span.start.line) })
    _ = (TextRenderer.self, SarifLog.self, GitLabIssue.self, GitHubCommands.self, JUnitReport.self)
    _ = (InputError.self, FixRun.self, LogSummary.self)
    if case .messages(let messages) = Explanation("Retransmit List: 1a 1b") {
      _ = messages.map { ($0.meaning, $0.advice) }
    }
    let drawing = Drawing(cluster, state: state)
    _ = (drawing.text(width: 80), drawing.svg)
  }

  static func keepHistory(in store: ConfigurationStore, _ held: HeldEntry, _ stage: Stage) throws {
    _ = (try store.read(), WriteLock.self)
    let _: [JournalEntry] = try store.journal.list().openEntries
    try held.advance(to: stage)
  }

  static func isChangedMeanwhile(_ error: StoreError) -> Bool {
    if case .changedMeanwhile(now: _) = error { true } else { false }
  }

  #if Runtime
  static func askDaemon() throws(RuntimeError) {
    let daemon = CorosyncDaemon()
    let limit = Duration.seconds(5)
    let quorum = try daemon.quorum(within: limit)
    _ = (quorum.isQuorate, quorum.totalVotes, quorum.expectedVotes)
    _ = try daemon.nodeStatus(of: 2, within: limit).links.map { ($0.number, $0.isConnected) }
    _ = try daemon.value(of: "totem.token", within: limit)
    _ = try daemon.entries(prefix: "totem.", within: limit)
    let _: ReloadVerdict = try daemon.reload(within: limit)
    _ = CmapWatch.self
  }
  #endif

  struct Observer: EditObserver {
    var interruption: String? { nil }
    func confirm(_ plan: ChangePreview) -> Bool { true }
    func goOn(with step: SeriesStep) -> Bool { true }
    func report(_ event: EditEvent) {}
  }

  static func changeCluster(from original: [UInt8], to bytes: [UInt8]) throws {
    var options = EditOptions()
    options.isDryRun = true
    options.leavesOthers = true
    let editor = try SafeEditor.live(command: "my-tool", options: options, observer: Observer())
    let request = EditRequest(.candidate(bytes, base: original), command: "my-tool", user: 0)
    do throws(SafeEditError) {
      read(try editor.apply(request, allowing: ChangeMethods()))
    } catch {
      for reason in error.reasons where reason.isForcible { _ = (reason.id, options.forced) }
    }
    _ = (try editor.recoverAll(), try editor.unconfirmedEntry(), try editor.unfinishedJob())
    _ = (try editor.reload(), try editor.recover())
    for series in try editor.openSeries() { _ = try editor.resume(series, .back) }
    try editor.leaveToOthers()
    _ = (Preflight.self, (any ClusterRuntime).self)
  }

  static func read(_ outcome: ChangeOutcome) {
    _ = outcome.reasons
    if let preview = outcome.preview { _ = (preview.warnings, preview.notes, preview.tasks) }
    if case .single(let single)? = outcome.file, case .held = single.result {
      let _: any Encodable = single
    }
    if case .series(let series)? = outcome.file { let _: any Encodable = series }
    if case .ran(let job)? = outcome.restart { let _: any Encodable = job }
  }

  static func runJobs(creating configuration: NewConfiguration) throws {
    let jobs = try JobRunner(command: "my-tool", observer: Observer())
    let others: [ClusterJob] = [
      .restart(onlyIfNeeded: true), .removeNodes(["tres"]), .replaceNode("tres"),
      .setUpDevice(host: "qnetd"), .createCluster(configuration),
    ]
    for job in others where try jobs.run(job).result == .uncertain {
      _ = (try jobs.resume(), try jobs.resume(.back))
    }
    let repair: RepairOutcome = try jobs.repair(from: "uno")
    _ = (repair.result == .needsChoice, repair.choices)
    _ = (repair.result == .incomplete, repair.remaining)
  }

  static func examine(with editor: SafeEditor) throws {
    let examined = try Doctor().examine("tres")
    let verified: VerifyReport = try editor.verify()
    let _: [any Encodable] = [examined, verified]
    _ = (examined.notAsked, verified.notAsked, NoClusterError.self)
  }

  static func runInTask(_ jobs: JobRunner, _ editor: SafeEditor) async throws {
    _ = try await jobs.runAsync(.renewKey)
    _ = try await jobs.repairAsync()
    _ = try await editor.recoverAllAsync()
    _ = try await editor.decideAsync(.confirmed)
    _ = try await Doctor().examineAsync()
  }
}
