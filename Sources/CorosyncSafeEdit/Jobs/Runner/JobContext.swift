import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// A machine of a job, with the state in which it was seen.
typealias ParticipantState = (machine: Participant, state: MachineState)

/// The machines of a job, and the editor of their file, as the steps use them.
final class JobContext {
  let runner: JobRunner
  let folder: JobFolder

  /// The machines on which the job works.
  var machines: [Participant] = []

  /// This program's work on the job; nil until the job is on record.
  var run: JobRecord.Run?

  /// False while the job is undone or only goes forward.
  var isInterruptible = true

  /// True while the job is rolled back.
  var isRollingBack = false

  /// The changes of the file that this program has made or rolled back.
  var changes: [EditOutcome] = []

  /// The indices of the steps that this program has begun to make.
  var begunSteps: Set<Int> = []

  /// True once this program has completed a step.
  var hasMadeSteps = false

  /// The cluster with which the checks before a stop compare; nil if the members have yet to be asked.
  var views: MemberViews?

  /// True once this program has told a daemon to stop.
  var hasStoppedDaemons = false

  /// True if the checks before a stop have failed, so that no step is to blame for the rollback.
  var hasRefusedStop = false

  /// True if an earlier program has worked on the job.
  var isResumed = false

  /// True if a change has brought the file to the result of the job's first step.
  var followsChange = false

  /// The ``CheckPolicy/encodedNames`` with which an earlier program began the job.
  var checksInRecord: Set<String> = []

  /// The services that this program has started anew.
  var restarted: Set<SystemService> = []

  /// What the job has achieved besides its steps, one clause each, for the end of its summary.
  var furtherResults: [String] = []

  /// The key that this program gives to machines if the job has given none yet; never recorded.
  lazy var newKey = runner.machine.randomBytes(RenewKeyJob.size)

  private var connections: [String: ReachedMachine] = [:]

  /// The way to type a command on each machine that has been reached, even if it is lost by now.
  private var shells: [String: ShellCommandPrefix] = [:]

  /// The machines that could not be reached, with the time before which they are not tried again.
  private var unreachable: [String: (node: UnreachableNode, until: Duration)] = [:]

  init(_ runner: JobRunner) {
    self.runner = runner
    folder = JobFolder(in: runner.state, clock: runner.machine.clock)
  }

  deinit {
    // In a fixed order, so that a simulated run can be repeated.
    for name in connections.keys.sorted() { connections[name] = nil }
  }

  var members: [Participant] { machines.filter(\.isMember) }

  /// The machines that join the cluster, or leave it.
  var outsiders: [Participant] { machines.filter { !$0.isMember } }
  var interruption: String? { isInterruptible ? runner.observer.interruption : nil }

  /// The machine of the job on which this program runs; nil if it runs on none of them.
  var here: Participant? { machines.first { self[$0]?.isHere == true } }

  /// False if the members' file is known to be as it was before the job.
  var mayHaveChangedFile: Bool { isResumed || followsChange || !changes.isEmpty }

  /// False if the job is known to have stopped no daemon.
  var mayHaveStoppedDaemons: Bool { isResumed || hasStoppedDaemons }

  /// The checks that the user has overridden, now or when the job began.
  private var forced: Set<CheckName> {
    CheckName.set(of: checksInRecord.union(runner.options.forced))
  }

  /// True if the user has overridden a check, now or when the job began.
  func isForced(_ check: some RawRepresentable<String>) -> Bool {
    forced.contains(CheckName(check))
  }

  /// Throws those of the objections that the user has not overridden, and that still apply.
  func refuse(_ objections: [Objection]) throws(StepFailure) {
    let hasBegun = run != nil || isResumed
    let waived = hasBegun ? forced.union(CheckName.preventive) : forced
    let left = objections.filter { !waived.overrides($0) }
    if !left.isEmpty { throw StepFailure(left) }
  }

  // MARK: This machine

  /// Returns an editor for changes that belong to the job, about which nobody is asked.
  ///
  /// `managesShortTimers` is false if the contents of the change add and remove ``ShortTimers``
  /// themselves. Throws if no corosync runs here, because the editor would change only this node's
  /// file then.
  func editor(managesShortTimers: Bool = true, _ adjust: (inout EditOptions) -> Void = { _ in })
    throws(StepFailure) -> SafeEditor
  {
    var options = runner.options
    options.confirmWithin = nil
    options.checks.add(encodedNames: checksInRecord)
    if isRollingBack { options.waiveChecksForRollback() }
    // ``checkNameLookups(of:)`` has checked the job as a whole.
    options.checks.alreadyChecked.insert(.nameLookups)
    adjust(&options)
    let observer = ConfirmedObserver(
      base: runner.observer, isInterruptible: isInterruptible,
      // These speak of the change as if it were all that the program does.
      hiding: [.willWrite, .reached, .recovering, .startingOver, .rollingBack])
    let live = try refusing(rethrowing(runner.live()))
    guard live.cluster != nil else { throw Self.noCluster }
    return live.editor(options, observer: observer)
      .acting(as: .jobStep(id: run?.job, managesShortTimers: managesShortTimers))
  }

  static let noCluster = StepFailure(
    refused: .impossible(
      "corosync is not running here", instead: "start it, or run this on a member"))

  /// Returns this node's file and its cluster; throws if no corosync runs here.
  func cluster() throws(StepFailure) -> (live: Configuration, state: ClusterState) {
    let editor = try editor()
    guard let state = try refusing(editor.clusterState()) else { throw Self.noCluster }
    return (editor.configuration(try refusing(rethrowing(editor.store.read())).bytes), state)
  }

  /// Returns the cluster after the nodes have finished or undone an interrupted change.
  func settledCluster() throws(StepFailure) -> (live: Configuration, state: ClusterState) {
    let editor = try editor()
    try refusing(editor.awaitOpenChange())
    try refusing(editor.refuseDuringSeries())
    return try cluster()
  }

  /// Checks a change of the file on this node, without making it.
  func dryRun(
    _ operations: [any EditOperation], _ adjust: (inout EditOptions) -> Void = { _ in }
  ) throws(StepFailure) -> EditOutcome {
    var editor = try editor { options in
      options.isDryRun = true
      adjust(&options)
    }
    // A refusal has to say truly what would become of the nodes that are not members.
    if !isForced(CheckName.members), let (live, state) = try? cluster(),
      let wanted = try? live.document.applying(operations),
      let context = editor.context.findingStoppedNodes(
        from: live, to: Configuration(wanted), in: state)
    {
      editor = SafeEditor(context)
    }
    editor = editor.previewing
    try refusing(editor.refuseUnloadedEdit())
    let live = try refusing(editor.liveConfiguration())
    let new = (try? live.document.applying(operations)).map { Configuration($0) } ?? live
    let lookupCheck = try nameLookupCheck()
    try refusing(lookupCheck.refuseUnansweredNames(of: live, keptIn: new))
    return try refusing(editor.applyUnattended(runner.request(.operations(operations))))
  }

  /// Throws if a member would take too long to load the files of a new job; returns warnings.
  func checkNameLookups(of job: any Job) throws(StepFailure) -> [String] {
    let reloaded = (job.steps + job.finalSteps).flatMap(\.reloadedContents)
    if reloaded.isEmpty { return [] }
    let check = try nameLookupCheck()
    let live = try refusing(check.liveConfiguration())
    return try refusing(
      check.run(loading: reloaded.map { check.configuration(Array($0)) }, over: live))
  }

  /// Throws if the pmxcfs of one of the ``members`` hangs or has left the cluster; returns warnings.
  func checkPmxcfs() throws(StepFailure) -> [String] {
    // A job that needs a running Proxmox VE cluster has refused by now if there is none.
    guard !members.isEmpty, let live = try? runner.live(), live.store.backend.distributes else {
      return []
    }
    let check = live.editor(runner.options).context.pmxcfsMemberCheck
    return try refusing(check.run(keeping: Set(members.map { NodeID(rawValue: $0.id) })))
  }

  private func nameLookupCheck() throws(StepFailure) -> NameLookupCheck {
    NameLookupCheck(
      localNode: try editor().localNode, reach: runner.reach,
      perChange: PerChangeOptions(runner.options))
  }

  /// Adds a change to ``changes``; throws if it has failed.
  func note(_ change: EditOutcome) throws(StepFailure) {
    changes.append(change)
    // The change has had checks of its own, and may have moved votes on purpose.
    views = nil
    if change.hasFailed { throw StepFailure(change.reasons.map { Objection(message: $0) }) }
  }

  /// Repeats `problems` until it returns none; throws the last ones after the time limit.
  ///
  /// `extra` is added to the limit.
  func wait(
    extra: Duration = .zero, for problems: () throws(StepFailure) -> [Objection]
  ) throws(StepFailure) {
    var last: [Objection] = []
    let isOver: Bool? = try runner.machine.clock.poll(
      every: .milliseconds(300), within: runner.options.verificationLimit + extra
    ) { () throws(StepFailure) in
      if let interruption { throw StepFailure(interruption) }
      last = try problems()
      return last.isEmpty ? true : nil
    }
    let hasTimedOut = isOver == nil
    if hasTimedOut { throw StepFailure(last) }
  }

  // MARK: All machines

  /// Connects to machines that have no working connection; returns those that can't be reached.
  @discardableResult
  func connect(_ machines: [Participant]) -> [UnreachableNode] {
    let clock = runner.machine.clock
    let start = clock.uptime()
    unreachable = unreachable.filter { $0.value.until > start }
    let lost = machines.filter { machine in
      let isConnected = connections[machine.name]?.isAlive == true
      return !isConnected && unreachable[machine.name] == nil
    }
    if !lost.isEmpty {
      for node in open(lost) {
        // A machine that is off takes seconds for each attempt, and every step would wait for it.
        // So the pause before the next attempt is twice as long as this one has taken.
        let timeOfAttempt = clock.uptime() - start
        unreachable[node.label] = (node, until: start + timeOfAttempt * 3)
      }
    }
    return machines.compactMap { unreachable[$0.name]?.node }
  }

  /// Opens new connections to machines; returns those that can't be reached.
  private func open(_ lost: [Participant]) -> [UnreachableNode] {
    let reach = runner.reach
    // To recognize a member, its identity is read from this node's file and daemon.
    // All of these are nil if no member is lost, or if they can't be read.
    let storeAndDaemon = lost.contains(where: \.isMember) ? try? runner.live() : nil
    let editor = storeAndDaemon?.editor(runner.options, observer: SilentObserver())
    let live = (try? editor?.store.read()).flatMap { editor?.configuration($0.bytes) }
    let identityOfNode = editor?.identities()
    let local = (try? editor?.clusterState())?.localNode
    let here = findThisMachine(among: lost, localNode: local)
    let isThisMachineKnown = here != nil || connections.values.contains(where: \.isHere)
    let destinations = lost.map { machine in
      let id = NodeID(rawValue: machine.id)
      var destination = reach.destination(
        label: machine.name, id: id, name: machine.name, addresses: machine.addresses)
      if machine.isMember {
        let node = live?.nodes(in: [id]).first
        destination.identity = node.flatMap { identityOfNode?($0) }
        destination.isElsewhere = isThisMachineKnown && machine.name != here?.name
      }
      return destination
    }
    let (reached, missing) = reach.machines(
      at: destinations, from: here.map { NodeID(rawValue: $0.id) }, state: runner.state.path)
    for machine in lost { connections[machine.name] = reached.first { $0.label == machine.name } }
    for machine in reached {
      shells[machine.label] = machine.report.shell
      reach.logins.note(machine.target, of: machine.label)
    }
    return missing
  }

  /// Returns the machine on which this program runs; `local` is nil if no corosync runs here.
  private func findThisMachine(among machines: [Participant], localNode local: NodeID?)
    -> Participant?
  {
    let own = ThisMachine(
      nodeID: local,
      // While corosync is stopped, a member is known by its name, as corosync itself finds it.
      hostName: local == nil ? runner.machine.identity.host : nil,
      addresses: runner.machine.addresses.filter { !$0.isLoopback })
    return own.find(among: machines) { machine in
      // A machine that joins or leaves is recognized by its addresses alone.
      guard machine.isMember else { return .init(addresses: machine.addresses) }
      return .init(
        id: NodeID(rawValue: machine.id), names: [machine.name], addresses: machine.addresses)
    }
  }

  /// Returns a machine of the job as a place to run commands.
  func place(_ name: String) -> CommandPlace { CommandPlace(name: name, shell: shells[name]) }

  /// Returns a node outside the job as such a place; asking it also gives it a copy of the program.
  func place(asking node: Node) -> CommandPlace {
    let answer = runner.reach.reports(of: [runner.reach.destination(of: node)]).first
    return CommandPlace(name: node.label, shell: try? answer?.get().shell)
  }

  /// Makes these the machines of the job, and connects to them; throws if one can't be reached.
  func reach(_ machines: [Participant]) throws(StepFailure) {
    self.machines = machines
    let missing = connect(machines)
    if !missing.isEmpty { throw StepFailure(missing.map { Objection(unreachable: $0) }) }
    // This comes before the checks of the machines, so that a fault during these is noticed.
    if !runner.options.isDryRun { views = MemberViews(askingMembersOf: self) }
    // The later checks compare with the views, so they would miss a node that has left by now.
    if let absence = views?.objection(toAbsenceOf: members) { throw StepFailure([absence]) }
  }

  /// Makes the members of the cluster the machines of the job, and connects to them.
  func reachMembers() throws(StepFailure) {
    let (live, state) = try cluster()
    let members = try editor().pinningUnansweredNames(of: live.nodes(in: state.joinedIDs))
    try reach(members.map { Participant($0, isMember: true) })
  }

  /// Lets the next request try the machines again that could not be reached.
  func forgetUnreachable() { unreachable = [:] }

  /// Gives up the connections on which machines don't answer, so that ``connect(_:)`` tries them anew.
  ///
  /// A connection looks alive for long after the cable was cut.
  func dropSilentConnections(to machines: [Participant]) {
    _ = machines.compactMap { self[$0]?.connection }.ask(Read(.hasTurn), within: .seconds(5))
  }

  /// The connection to a machine; nil if there is none.
  subscript(machine: Participant) -> ReachedMachine? { connections[machine.name] }

  /// Sends a request to machines at the same time; returns the replies in their order.
  func answers<Request: NodeRequest>(of machines: [Participant], to request: Request)
    -> [Result<Request.Reply, Objection>]
  {
    results(of: machines) { $0.ask(request, in: run) }
  }

  /// Asks those of the machines that can be reached; the result of each other one says why not.
  private func results<Value>(
    of machines: [Participant], _ ask: ([ReachedMachine]) -> [Result<Value, Objection>]
  ) -> [Result<Value, Objection>] {
    let missing = connect(machines)
    var answers = ask(machines.compactMap { self[$0] })[...]
    return machines.map { machine in
      if let node = missing.first(where: { $0.label == machine.name }) {
        return .failure(Objection(unreachable: node))
      }
      return answers.removeFirst()
    }
  }

  /// Makes machines carry out a request; waits for all of them, and throws all failures.
  @discardableResult
  func perform<Request: NodeRequest>(_ request: Request, on machines: [Participant])
    throws(StepFailure) -> [Request.Reply]
  {
    try answers(of: machines, to: request).all()
  }

  /// Makes machines run a script or a tool; returns what it has printed on each.
  func outputs<Request: NodeRequest>(of request: Request, on machines: [Participant])
    throws(StepFailure) -> [[UInt8]] where Request.Reply == Data
  {
    try perform(request, on: machines).map { Array($0) }
  }

  /// Returns the content of a key file on a machine; nil if no machine is given.
  func key(at path: String, on holder: Participant?) throws(StepFailure) -> [UInt8]? {
    try outputs(of: ReadKey(path: path), on: holder.map { [$0] } ?? []).first
  }

  /// Returns one part of the state of each machine.
  func read<Value>(
    _ part: KeyPath<NodeState, Fetched<Value>>, by request: Read, on machines: [Participant]
  ) throws(StepFailure) -> [Value] {
    try results(of: machines) { $0.read(part, by: request, in: run) }.all()
  }

  /// Returns the state of each machine, or the reason why it can't be asked.
  func look(
    at machines: [Participant], for request: Read = Read(.job)
  ) -> [Result<MachineState, Objection>] {
    results(of: machines) { $0.states(request, in: run) }
  }

  /// Returns machines with their states; throws unless all the named parts are known.
  func states(
    of machines: [Participant], services: [SystemService] = [], keys: [String]? = nil,
    with parts: [Read.Part] = []
  ) throws(StepFailure) -> [ParticipantState] {
    let request = Read(services: services, keys: keys, with: parts)
    let states = try look(at: machines, for: request).all()
    let failures = states.compactMap { $0.workloads.failure ?? $0.dependents.failure }
    guard failures.isEmpty else { throw StepFailure(failures) }
    return Array(zip(machines, states))
  }

  /// Returns machines with their states; also throws if a file exists but can't be read.
  func statesWithFiles(of machines: [Participant]) throws(StepFailure) -> [ParticipantState] {
    let states = try states(of: machines)
    try refuse(states.compactMap { $0.state.unreadableFile?.on($0.machine.name) })
    return states
  }
}

extension Array {
  /// Returns the values of results; throws all errors.
  func all<Value>() throws(StepFailure) -> [Value] where Element == Result<Value, Objection> {
    let (values, failures) = valuesAndErrors()
    guard failures.isEmpty else { throw StepFailure(failures) }
    return values
  }
}
