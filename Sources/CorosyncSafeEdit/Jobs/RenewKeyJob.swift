import CorosyncConf
import CorosyncStore
import FoundationEssentials

extension ClusterJob {
  /// Rotates the key of a running cluster, and enables encryption if it is off.
  ///
  /// No member leaves the cluster. A stopped node gets the key if it is reachable over ssh; beside
  /// any other offline node, the check `members` refuses the job.
  public static var renewKey: ClusterJob {
    ClusterJob(subject: RenewKeyJob.name, plan: RenewKeyJob.plan)
  }

  /// Returns a new key of random bytes from the system.
  package static func makeKey() -> [UInt8] {
    RealMachineEnvironment().randomBytes(RenewKeyJob.size)
  }
}

/// The renewal of the encryption key of a running cluster, without the loss of a node.
///
/// At a reload each daemon reads its key file again, and accepts both keys until all nodes send
/// with the new one. The new key first gets its own file on every node, and the configuration names
/// this file until the key has replaced the old one. So all nodes have the same key at any reload.
struct RenewKeyJob: Job {
  static let name = "key renew"

  /// The length of a key in bytes, as corosync-keygen(8) makes it.
  static let size = 256

  /// The temporary path of the new key.
  let path: String

  /// The final path of the new key, where it replaces the old one.
  let place: String

  /// Three contents of corosync.conf: before the job, while it names ``path``, and after the job.
  let contents: [Data]

  /// The names of the checks that don't apply to the changes of the file.
  let forced: Set<String>

  /// The checksums of the former key files; only a node that has one of them gets the new key.
  let formerKeys: Set<String>

  /// The names of the nodes that are offline and get the new key.
  let recipients: Set<String>

  var keyRenewal: KeyRenewal? { KeyRenewal(formerKeys: formerKeys, recipients: recipients) }

  var steps: [any JobStep] {
    [
      WriteTemporaryKey(job: self),
      ChangeFile(
        title: "use the new key", contents: Array(contents.prefix(2)),
        forced: CheckName.set(of: forced)),
    ]
  }

  var finalSteps: [any JobStep] {
    [
      ReplaceOldKey(job: self),
      ChangeFile(
        title: "read the key from its usual file", contents: contents.suffix(2),
        forced: CheckName.set(of: forced)),
      RemoveTemporaryKey(job: self),
    ]
  }

  /// None of the ``steps`` stays done: the final steps remove the temporary key file again.
  var lastingSteps: [any JobStep] { [] }

  func summary(on names: [String]) -> String {
    "\(list(names)) \(names.count == 1 ? "uses" : "use") the new key"
  }
}

// MARK: The plan

extension RenewKeyJob {
  fileprivate static func plan(_ context: JobContext) throws(StepFailure) -> JobPlan {
    let editor = try context.editor()
    try refusing(editor.awaitOpenChange())
    let (live, state) = try context.cluster()
    try refusing(check(live, state, editor))
    try context.reachMembers()

    let interruptedKey = interruptedRenewal(in: live)
    let isResumed = interruptedKey != nil
    let freshKey = newTemporaryPath(for: live, context)
    let key = interruptedKey ?? freshKey
    // During a renewal, nodes that are offline still have the key at its final path.
    let paths = [live.keyPath, key.place].compactMap(\.self)
    let states = try context.states(of: context.members, keys: paths)
    try WriteTemporaryKey.requireUsualKey(of: live, states, context)
    let formerKeys = Set(states.filter { $0.machine == context.here }.flatMap(\.state.keys.values))
    let contents = try refusing(rethrowing(contents(of: live, key, editor), as: SafeEditError.edit))
    let stopped = try context.supplier(for: KeyRenewal(formerKeys: formerKeys))
      .survey(from: live, to: Configuration(ofClusterNode: contents[2]), in: state)
    var forced = CheckName.harmlessTogether.union(ShortTimers.checksWaivedAtEnd)
    // An interrupted renewal has to go on, and has locked the other nodes out already.
    if stopped.obstacles.isEmpty ? !stopped.recipients.isEmpty : isResumed {
      forced.insert(.members)
    }
    let job = RenewKeyJob(
      path: key.path, place: key.place, contents: contents, forced: forced.rawValues,
      formerKeys: formerKeys, recipients: Set(stopped.recipients))
    if !forced.contains(.members) {
      try job.refuseAbsentNodes(of: live, in: state, besides: stopped, context)
    }
    let names = context.members.map { escaped($0.name) }
    var shown = ShownPlan()
    shown.changes =
      if isResumed {
        ["\(job.summary(on: names)) already; put the key file in place"]
      } else {
        ["replace the authkey, without downtime"]
      }
    if live.totem.crypto.effectiveCipher == "none" {
      let hash = Configuration(ofClusterNode: job.contents[2]).totem.crypto.effectiveHash
      shown.changes.append("enable encryption with aes256 and \(hash)")
    }
    if !isResumed { shown.warn(try checkHazards(of: job, live, state, context)) }
    let ofCsync2 = csync2Objections(of: states, in: live)
    if !isResumed { try context.refuse(ofCsync2) }
    shown.warn(ofCsync2.map { "\($0.message); \($0.advice)" })
    shown.notes = stopped.notes(giving: "the new key and file")
    shown.warn(
      stopped.obstacles.map {
        "\(escaped($0.node)) won't get the key that it needs to rejoin: \($0.message)"
      })
    // The first step gives the usual key file to members that have another one.
    let haveSameKey = Set(states.map(\.state.keys)).count == 1
    // An installed corosync that always encrypts refuses any test with the present file.
    let isUpgraded =
      live.upgradeTask != nil
      && states.contains { $0.state.installedRelease?.isAlwaysEncrypted == true }
    return JobPlan(
      job: job, shown: shown, rehearsal: haveSameKey && !isUpgraded ? .emptyChange : .none,
      stoppedNodes: stopped, isPastReturn: isResumed)
  }

  /// Throws if nodes are not members; unlike the rehearsal, this knows what becomes of them.
  private func refuseAbsentNodes(
    of live: Configuration, in state: ClusterState, besides stopped: StoppedNodes,
    _ context: JobContext
  ) throws(StepFailure) {
    // Without the key, a node has no effect on the members, on Proxmox VE or elsewhere.
    let finding = Preflight.checkMembers(
      from: live, to: Configuration(ofClusterNode: contents[1]), in: state, isOfProxmox: false,
      besides: stopped)
    try context.refuse(finding.map { [Objection($0)] } ?? [])
  }

  /// Returns the temporary key file that an interrupted renewal has left in use; nil for none.
  private static func interruptedRenewal(in live: Configuration) -> TemporaryKeyFilePath? {
    let crypto = live.totem.crypto
    guard crypto.isOn, let keyFile = crypto.keyFile else { return nil }
    return TemporaryKeyFilePath(path: keyFile.value)
  }

  private static func newTemporaryPath(for live: Configuration, _ context: JobContext)
    -> TemporaryKeyFilePath
  {
    let random = context.runner.machine.randomBytes(4).reduce(UInt32(0)) { number, byte in
      number << 8 | UInt32(byte)
    }
    // With this bit, the eight hexadecimal digits in the name never begin with 0.
    let highBit: UInt32 = 1 << 28
    let place = live.namedKeyPath() ?? Configuration.usualKeyPath
    return TemporaryKeyFilePath(for: place, number: random | highBit)
  }

  /// Throws if the new key could split the cluster, or if a split could get nodes fenced and that can
  /// be avoided; otherwise returns warnings.
  private static func checkHazards(
    of job: RenewKeyJob, _ live: Configuration, _ state: ClusterState, _ context: JobContext
  ) throws(StepFailure) -> [String] {
    let editor = try context.editor()
    let withTemporaryKey = editor.configuration(Array(job.contents[1]))
    let subject = HazardSubject(
      from: live, to: withTemporaryKey, cluster: state,
      host: HostFacts(machine: editor.options.host?.machine()))
    let rules = editor.options.hazardRules
    let withoutCipher = rules.hazards(of: subject).filter { $0.id == .hashWithoutCipher }
    let ofWatchdog = rules.ofSplit.hazards(of: subject)
    try context.refuse(
      withoutCipher.map { advisingCipher($0, isOfProxmox: editor.store.isOfProxmox) }
        + ofWatchdog.filter { $0.kind != .notice }.map { Objection($0) })
    return (withoutCipher + ofWatchdog).map { "\($0.message) [\($0.id)]" }
  }

  /// Returns the objection of a hazard that asks for a stop of all nodes, which a renewal can't make.
  private static func advisingCipher(_ hazard: Hazard, isOfProxmox: Bool) -> Objection {
    let advice =
      isOfProxmox
      ? "first set totem.crypto_cipher, while corosync is stopped on all nodes"
      : "enable encryption first: \(here: UpgradeTask.addCipher.command)"
    return Objection(forcedBy: hazard.id, hazard.message, advice: advice)
  }

  private static func check(
    _ live: Configuration, _ state: ClusterState, _ editor: SafeEditor
  ) throws(SafeEditError) {
    let forced = editor.options.checks.forcedByCaller
    // The other nodes may have undone an interrupted renewal, and then this node needs its old key.
    if let quorum = state.quorum, !quorum.isQuorate, !forced.contains(.quorum) {
      throw .impossible(
        "the cluster is not quorate, and other nodes may use a different key",
        instead: Referral.cause.text)
    }
    guard live.totem.transport == .knet else {
      throw .impossible(
        "only knet encrypts traffic",
        instead: "convert to knet first: \(here: UpgradeTask.convert(from: .udpu).command)")
    }
    try editor.refuseDuringSeries()
    try editor.refuseUnloadedEdit()
  }

  /// Returns the job's three ``contents``; ``ShortTimers`` apply only in the second one.
  private static func contents(
    of live: Configuration, _ key: TemporaryKeyFilePath, _ editor: SafeEditor
  ) throws(EditError) -> [Data] {
    // An interrupted change has left its short timers in the file, and the real ones in the
    // journal.
    let interrupted = InterruptedEncryptionChange(leaving: live, in: editor.store)
    let shortTimers = ShortTimers(insteadOf: interrupted?.before ?? live)
    let livePath = live.totem.crypto.keyFile?.value
    var during = live.document
    if livePath != key.path {
      during = try during.applying(
        [UseKeyFile(key.path, insteadOf: livePath)] + shortTimers.beginning)
    }
    // The default path is not written to the file.
    let place = key.place == Configuration.usualKeyPath ? nil : key.place
    let after = try during.applying(
      [UseKeyFile(place, insteadOf: key.path)] + shortTimers.ending(in: Configuration(during)))
    return [live.document, during, after].map { Data($0.bytes) }
  }
}

// MARK: The steps

/// The step that gives all members the new key in a file of its own, which no daemon reads yet.
private struct WriteTemporaryKey: JobStep {
  let job: RenewKeyJob
  let title = "copy a new key to all members"

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    let keys = Set(try context.states(of: context.members, keys: [job.path]).map(\.state.keys))
    let doAllAgree = keys.count == 1
    let doAllHaveKey = keys.allSatisfy { !$0.isEmpty }
    return doAllAgree && doAllHaveKey
  }

  func run(_ context: JobContext) throws(StepFailure) {
    do throws(StepFailure) {
      // The next reload would disconnect a member that has lost its key file, or has another one.
      let (live, _) = try context.cluster()
      if let path = live.keyPath {
        try Self.requireUsualKey(
          of: live, context.states(of: context.members, keys: [path]), context)
        try context.copyKey(from: path, on: context.here)
      }
      // If an earlier run has given some members a new key, the others get the same one.
      let holder = try context.states(of: context.members, keys: [job.path])
        .first { !$0.state.keys.isEmpty }
      if let holder { return try context.copyKey(from: job.path, on: holder.machine) }
      try context.perform(PutKey(key: Data(context.newKey), path: job.path), on: context.members)
    } catch {
      // No daemon reads the new key yet, so a failure counts as a refusal.
      throw StepFailure(refused: error.error)
    }
  }

  func undo(_ context: JobContext) throws(StepFailure) {
    // The key must stay on all members while the file of any one names it: on Proxmox VE, a member
    // that is cut off does not see that the shared file still does.
    let states = context.mayHaveChangedFile ? try context.statesWithFiles(of: context.members) : []
    for (machine, state) in states where state.configuration?.namesNewKeyFile == true {
      throw StepFailure("its file still refers to the temporary key file", on: machine.name)
    }
    try RemoveTemporaryKey(job: job).run(context)
  }

  /// Throws if this node's key file is not that of most members, which would be replaced by it.
  static func requireUsualKey(
    of live: Configuration, _ states: [ParticipantState], _ context: JobContext
  ) throws(StepFailure) {
    guard let path = live.keyPath, let own = states.first(where: { $0.machine == context.here })
    else { return }
    let checksums = states.compactMap { $0.state.keys[path] }
    let withOwnKey = checksums.count { $0 == own.state.keys[path] }
    let isInMinority = withOwnKey * 2 < checksums.count
    guard withOwnKey == 0 || isInMinority else { return }
    throw StepFailure(
      "its key file differs from that of the other nodes", on: own.machine.name,
      advice: "run this on one of them")
  }
}

/// The step that replaces the old key, which no daemon uses any more, with the new one.
private struct ReplaceOldKey: JobStepWithoutUndo {
  let job: RenewKeyJob
  let title = "replace the old key"

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try context.states(of: context.members, keys: [job.path, job.place]).allSatisfy { _, state in
      // Without the temporary file the step is done, because only a later step removes that file.
      guard let newKey = state.keys[job.path] else { return true }
      return newKey == state.keys[job.place]
    }
  }

  func run(_ context: JobContext) throws(StepFailure) {
    let states = try context.states(of: context.members, keys: [job.path])
    // A member that may still roll back to the old key must keep it.
    for (machine, state) in states
    where state.mayHaveOpenChange || state.configuration?.keyPath != job.path {
      throw StepFailure("it does not use the new key", on: machine.name)
    }
    let holder = states.first { !$0.state.keys.isEmpty }
    try context.copyKey(from: job.path, on: holder?.machine, to: job.place)
  }
}

private struct RemoveTemporaryKey: JobStepWithoutUndo {
  let job: RenewKeyJob
  let title = "remove the temporary key file"

  func isDone(_ context: JobContext) throws(StepFailure) -> Bool {
    try context.states(of: context.members, keys: [job.path]).allSatisfy(\.state.keys.isEmpty)
  }

  func run(_ context: JobContext) throws(StepFailure) {
    try context.perform(DropNewKeys(place: job.place), on: context.members)
  }
}

extension JobContext {
  /// Copies a key file of `holder` to the members that lack it at `target`.
  fileprivate func copyKey(
    from path: String, on holder: Participant?, to target: String? = nil
  ) throws(StepFailure) {
    guard let key = try key(at: path, on: holder) else {
      throw StepFailure("no member has the key file \(redacted(path))")
    }
    let target = target ?? path
    let checksum = Checksum(key).text
    let others = try states(of: members, keys: [target]).filter {
      $0.state.keys[target] != checksum
    }
    try perform(PutKey(key: Data(key), path: target), on: others.map(\.machine))
  }
}
