import CorosyncConf
public import CorosyncStore
import FoundationEssentials
import Glibc
package import SystemPackage

/// Runs jobs on the machines of a cluster: adds a node, renews the key, and so on.
///
/// A job ends with all of its steps done, or with all of them undone. If neither is possible, or if
/// the program dies, the job stays on record on all of its machines, and ``resume(_:)`` ends it.
public struct JobRunner: Sendable {
  let machine: any MachineEnvironment
  let state: StateDirectory
  let options: EditOptions
  var observer: any EditObserver
  package let reach: NodeReach

  /// The path of the file; nil for the one that the running corosync uses.
  let path: String?

  /// True if the jobs are phases of a change, which has checked the members' pmxcfs before it began.
  var isPartOfChange = false

  /// The command and the user, for the journal.
  private let origin: EditRequest

  /// Creates a runner for the cluster of this machine; changes nothing yet.
  ///
  /// - Parameters:
  ///   - command: The name of the program that runs the jobs, for the journal and for messages.
  ///   - options: The options of all jobs. Other machines are reached with ssh, as
  ///     ``EditOptions/reach`` says if you set it.
  ///   - observer: The receiver of events; it can interrupt a job. It is asked once before each
  ///     job: see ``EditObserver/confirm(_:)``.
  /// - Throws: `StoreError` if this user has no state directory.
  public init(
    command: String, options: EditOptions = EditOptions(),
    observer: any EditObserver = SilentObserver()
  ) throws(StoreError) {
    let origin = EditRequest(.operations([]), command: command, user: geteuid())
    try self.init(for: origin, path: nil, state: nil, options: options, observer: observer)
  }

  package init(
    for origin: EditRequest, path: String?, state: FilePath?, options: EditOptions,
    observer: any EditObserver
  ) throws(StoreError) {
    StandardDescriptors.reserve()
    let machine = options.reach?.machine ?? RealMachineEnvironment()
    let options = options.allowingForTimers(
      inFileAt: machine.fileOfRunningDaemon?.string, on: machine)
    try self.init(on: machine, for: origin, path: path, state: state, options, observer)
  }

  init(
    on machine: any MachineEnvironment, for origin: EditRequest, path: String? = nil,
    state: FilePath? = nil, _ options: EditOptions, _ observer: any EditObserver
  ) throws(StoreError) {
    self.machine = machine
    self.origin = origin
    self.path = path
    self.observer = observer
    self.state = try machine.stateDirectory(at: state)
    var options = options
    var reach = options.reach ?? NodeReach()
    reach.machine = machine
    options.reach = reach
    self.options = options
    self.reach = reach
  }

  func live() throws(StoreError) -> StoreAndDaemon {
    try machine.live(path: path, state: state.path, command: origin.command)
  }

  var command: String { origin.command }

  func request(_ content: EditRequest.Content) -> EditRequest { origin.with(content) }

  /// Runs a job; if the same job was interrupted, it is continued.
  ///
  /// - Throws: ``SafeEditError`` if the job is refused or declined, and nothing was changed.
  public func run(_ job: ClusterJob) throws(SafeEditError) -> JobOutcome {
    let work = try prepareWork(for: job)
    guard work.hasWork else { return try work.run() }
    let preview = ChangePreview(plan(of: work), edit: work.edit)
    try requireConfirmation(of: preview)
    var outcome = try work.run()
    outcome.preview = outcome.preview ?? preview
    return outcome
  }

  /// Returns the whole plan of a job, with that of its change of the file.
  package func plan(of work: some PreparedWork, by composer: PlanComposer = PlanComposer())
    -> ShownPlan
  {
    composer.plan(ofJob: work.shownPlan, changing: work.edit, beside: machine.workloads())
  }

  /// Prepares a job, or the repair that takes its place if the cluster is too broken for it.
  package func prepareWork(for job: ClusterJob) throws(SafeEditError) -> any PreparedWork {
    if job.restartsAllNodes {
      let context = JobContext(self)
      if try storedRecord(context) == nil, isSplit(context) {
        return try RestartOfSplitCluster.prepare(self)
      }
    }
    return try prepare(job)
  }

  /// Connects to the machines of a job and checks them, without changing anything.
  package func prepare(_ job: ClusterJob) throws(SafeEditError) -> PreparedJob {
    let context = JobContext(self)
    let stored = try storedRecord(context)
    do throws(StepFailure) {
      let record = stored ?? recordOnMachines(of: job, context)
      reach.logins.recall(record?.logins)
      if let record, try canResume(record, as: job, context) {
        return try PreparedJob(resuming: record, .onward, context)
      }
      var plan = try job.plan(context)
      let hasWork = plan.whyUnchanged == nil
      // A job that is past its point of no return has to go on, whatever these checks would say.
      if hasWork, !plan.isPastReturn {
        if !isPartOfChange { plan.shown.warn(try context.checkPmxcfs()) }
        plan.shown.warn(try context.checkNameLookups(of: plan.job))
        try context.rehearse(plan)
        try context.addAbsentNodes(to: &plan)
      }
      return PreparedJob(plan, for: job, try newRecord(of: plan, job.subject, context), context)
    } catch {
      throw error.error
    }
  }

  /// Returns the first record that one of the job's machines has, other than that of a repair.
  private func recordOnMachines(of job: ClusterJob, _ context: JobContext) -> JobRecord? {
    let records = context.look(at: job.machines).compactMap { try? $0.get().record }
    return records.first { !$0.isOfRepair }
  }

  /// Returns false if the recorded job is over; throws if it is still running, or is another job.
  private func canResume(_ record: JobRecord, as job: ClusterJob, _ context: JobContext)
    throws(StepFailure) -> Bool
  {
    let survey = JobRecordsOfMachines.ask(record.machines, context)
    if survey.isOver(record) { return false }
    try survey.refuseIfRunning()
    guard record.subject == job.subject else {
      // On a machine outside of the job, the advice has to name one on which it can be finished.
      let place = context.here == nil ? record.machines.first.map { context.place($0.name) } : nil
      throw StepFailure([UnfinishedJob(record, isRunning: false).objection(on: place)])
    }
    return true
  }

  /// Finishes the job that is on record on this machine, undoes it, or only removes its record.
  ///
  /// - Returns: The result; nil if no job is unfinished.
  /// - Throws: ``SafeEditError`` if the job is still running, is declined, or can't go this way.
  public func resume(_ direction: SeriesDirection = .onward) throws(SafeEditError) -> JobOutcome? {
    guard let job = try prepareResumption(direction) else { return nil }
    try requireConfirmation(toResume: job, direction)
    return try job.run()
  }

  /// Returns the job that ``resume(_:)`` runs; nil if there is none.
  func prepareResumption(_ direction: SeriesDirection) throws(SafeEditError) -> PreparedJob? {
    let context = JobContext(self)
    if let record = try storedRecord(context) {
      return try rethrowing(
        PreparedJob(resuming: record, direction, context), as: \StepFailure.error)
    }
    // A key renewal can be finished even without its record, if the file names its temporary key.
    guard direction == .onward, let live = try? context.cluster().live, live.namesNewKeyFile else {
      return nil
    }
    return try prepare(.renewKey)
  }

  /// True if ``resume(_:)`` has something to do.
  ///
  /// `path` is the file that the user has named; nil for that of the running corosync.
  static func hasWork(
    path: String?, state: FilePath?, _ direction: SeriesDirection,
    on machine: any MachineEnvironment = RealMachineEnvironment()
  ) -> Bool {
    let live = try? machine.live(path: path, state: state, command: "")
    let isRunning = live?.cluster != nil
    // Jobs have nothing to do with a named file that no corosync runs.
    if path != nil, !isRunning { return false }
    guard let directory = try? machine.stateDirectory(at: state) else { return false }
    let folder = JobFolder(in: directory, clock: machine.clock)
    // The running file shows a key renewal that has no record, which can only go onward.
    var runningFile: Configuration?
    if let live, direction == .onward {
      if isRunning {
        runningFile = (try? live.store.read().bytes).map { Configuration(Document($0)) }
      } else if let open = try? live.store.openEntries(), !open.isEmpty {
        // With corosync stopped, an interrupted change of the file comes before the job, except on
        // a machine that has got its files from the job.
        let hasReplacedFiles = (try? folder.replacedFiles()) != nil
        if !hasReplacedFiles { return false }
      }
    }
    do {
      return try folder.unfinishedJob(besides: runningFile) != nil
    } catch {
      // The resumption reports a record that can't be read.
      return true
    }
  }

  /// True if corosync runs here without some nodes, and is alone or has no quorum.
  private func isSplit(_ context: JobContext) -> Bool {
    guard let (live, state) = try? context.cluster() else { return false }
    return state.isSplit(from: live)
  }

  /// Returns this machine's record of a job; nil if it has none, or only that of a repair.
  private func storedRecord(_ context: JobContext) throws(SafeEditError) -> JobRecord? {
    let record = try rethrowing(context.folder.record()) { SafeEditError.objected([Objection($0)]) }
    return record?.isOfRepair == true ? nil : record
  }

  func newJobID() -> String {
    // The leading 1 gives all ids the same length.
    let number = machine.randomBytes(6).reduce(UInt64(1)) { number, byte in
      number << 8 | UInt64(byte)
    }
    return String(number, radix: 36)
  }

  private func newRecord(
    of plan: JobPlan, _ subject: String, _ context: JobContext
  ) throws(StepFailure) -> JobRecord {
    guard let details = try? JSONEncoder().encode(plan.job) else {
      throw StepFailure("the job can't be recorded")
    }
    return JobRecord(
      run: JobRecord.Run(job: newJobID(), number: 0, node: "", process: 0),
      kind: type(of: plan.job).name,
      details: details, subject: subject, command: origin.command, machines: context.machines,
      forced: options.checks.encodedNames, isPastReturn: plan.isPastReturn)
  }
}
