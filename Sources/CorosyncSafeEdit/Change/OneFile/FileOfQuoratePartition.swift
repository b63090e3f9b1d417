import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The file that the quorate partition runs, for a node whose corosync is stopped.
///
/// Such a node can't know the cluster's `config_version`, and its corosync exits if it has a lower
/// one. So if the members run what is asked for, the node gets their file byte for byte.
struct FileOfQuoratePartition: UsesEditContext {
  let context: EditContext

  /// The machines that have reported quorum.
  private let members: [ReachedMachine]
  private let file: Configuration

  /// Returns nil unless a request is for a stopped node whose cluster has a quorate partition.
  ///
  /// Throws if there is such a partition, and the node can't get its file.
  static func find(for request: EditRequest, _ context: EditContext) throws(SafeEditError)
    -> FileOfQuoratePartition?
  {
    // On Proxmox VE, pmxcfs brings the file to the node.
    guard context.preparesStartOfNode, !context.store.isOfProxmox, request.namesOnlySettings,
      let reach = context.reachOfStoppedNode
    else { return nil }
    let live = try context.liveConfiguration()
    // The preparation of the change reports a content that can't be made or read.
    guard let wanted = request.configuration(over: live, context), wanted.document.isWellFormed
    else { return nil }
    let destinations = wanted.nodes(besides: context.localMachine.thisMachine).map {
      reach.destination(of: $0).elsewhere
    }
    let (machines, unreachable) = reach.machinesWithoutPassword(at: destinations).valuesAndErrors()
    let members = machines.filter { machine in
      machine.report.cluster?.isQuorate == true && !machine.report.hasAndRunsExample
    }
    guard let first = members.first else { return nil }
    let found = FileOfQuoratePartition(
      context: context, members: members, file: context.configuration(first.report.bytes))

    try found.requireAllMembers(besides: unreachable)
    let isAlreadyHere = live.document.bytes == found.bytes
    // An open change or job would also explain the differences that the later checks find.
    if !isAlreadyHere { try found.requireNoOpenWork() }
    try found.requireThatAllRunFile()
    try found.requireSettings(of: request)
    try found.requireThatNodeCanJoin()
    return found
  }

  var bytes: [UInt8] { file.document.bytes }

  /// The note for the plan, which would otherwise not explain the `config_version`.
  var note: String { "this node gets the file that is running on \(names)" }

  private var names: String { list(members.map { escaped($0.label) }) }
  private var firstName: String { escaped(members[0].label) }

  private func requireAllMembers(besides unreachable: [UnreachableNode]) throws(SafeEditError) {
    let clusters = members.compactMap(\.report.cluster)
    let answered = Set(clusters.map(\.node))
    if clusters.allSatisfy({ Set($0.members) == answered }) { return }
    let objection = refusal(
      "and not all members of that partition could be compared",
      advice: "to find the cause, \(onMember("corosync-edit doctor"))")
    throw .objected(unreachable.map { Objection(unreachable: $0) } + [objection])
  }

  private func requireNoOpenWork() throws(SafeEditError) {
    let states = try answers(members.states())
    let ownJob = try rethrowing(jobFolder.record()) { .objected([Objection($0)]) }
    let ownChanges = try rethrowing(store.openEntries())
    let busy = zip(members, states).filter { _, state in
      state.record != nil || state.mayHaveOpenChange
    }
    var places = busy.map { member, _ in escaped(member.label) }
    if ownJob != nil || !ownChanges.isEmpty { places.append("this node") }
    if places.isEmpty { return }
    throw .objected([
      refusal(
        "and a change or a job is unfinished on \(list(places))",
        advice: "try again when it has ended; if it does not, \(onMember("corosync-edit doctor"))")
    ])
  }

  /// Throws unless each member has the file, and has loaded it.
  private func requireThatAllRunFile() throws(SafeEditError) {
    let request = Read(repairFacts: RepairFacts.Request())
    let facts = try answers(members.read(\.repairFacts, by: request))
    let allRunFile = zip(members, facts).allSatisfy { member, facts in
      let report = member.report
      guard report.runs(file), let own = report.configuration, let keys = facts.running,
        let loaded = MachineState.configuration(in: Array(keys.file), report.readingRelease)
      else { return false }
      let running = RunningConfiguration(
        loaded, isDamaged: keys.isDamaged, observed: keys.observed)
      return running.match(own) == .exact
    }
    if allRunFile { return }
    throw .objected([
      refusal(
        "where corosync.conf differs between the nodes, or from what is running",
        advice: "to find the cause, \(onMember("corosync-edit doctor"))")
    ])
  }

  private func requireSettings(of request: EditRequest) throws(SafeEditError) {
    var detail = ""
    if let wanted = request.configuration(over: file, context) {
      let changes = ConfigurationDifference(from: file, to: wanted).changes
        .filter { $0.name != ConfigurationPath.configVersion.description }
      guard let first = changes.first else { return }
      detail = " (\(first)\(changes.count > 1 ? ", and \(changes.count - 1) more" : ""))"
    }
    let advice =
      if localMachine.thisMachine.node(in: file) == nil {
        "make the change on \(firstName) first, and then here"
      } else {
        "to bring this node back, \(onMember("corosync-edit doctor --fix")); then make the change"
      }
    throw .objected([refusal("with other settings\(detail)", advice: advice)])
  }

  private func requireThatNodeCanJoin() throws(SafeEditError) {
    if localMachine.thisMachine.node(in: file) == nil {
      throw .objected([
        refusal(
          "with a file that does not list this machine",
          advice: "check its host name and addresses, or add it on \(firstName) first")
      ])
    }
    guard try context.bringsForeignCIB(by: bytes) else { return }
    let sync: ShellCommand = "corosync-edit sync --from \(members[0].target?.description ?? "NODE")"
    throw .objected([
      refusal(
        "and a CIB on this machine could replace that of the cluster",
        advice: "to fetch the file and put the CIB aside: \(here: sync)")
    ])
  }

  private func answers<Value>(_ results: [Result<Value, Objection>]) throws(SafeEditError)
    -> [Value]
  {
    let (values, failures) = results.valuesAndErrors()
    guard failures.isEmpty else { throw .objected(failures) }
    return values
  }

  private func refusal(_ problem: String, advice: String) -> Objection {
    Objection(
      ofStoppedNode: "corosync is stopped on this node but running on \(names), \(problem)",
      advice: advice)
  }

  private func onMember(_ command: ShellCommand) -> String {
    "run on \(firstName): \(members[0].report.line(command))"
  }
}

extension EditRequest {
  /// True if any file with the requested settings fulfils the request.
  ///
  /// That is not so for an edit of this node's file, whose comments would be lost.
  fileprivate var namesOnlySettings: Bool {
    switch content {
    case .candidate(_, let base): base == nil
    case .operations(let operations): !setsVersion && operations.allSatisfy { $0 is SetKey }
    case .copy, .restore: false
    }
  }

  /// Returns what the request makes of a file; nil if its operations fail.
  fileprivate func configuration(over file: Configuration, _ context: EditContext)
    -> Configuration?
  {
    (try? bytes(over: file.document, context.store.journal)).map(context.configuration)
  }
}

extension EditContext {
  /// True if a content would take this machine to another cluster, with a configuration of
  /// Pacemaker that is not from there.
  func bringsForeignCIB(by bytes: [UInt8]) throws(SafeEditError) -> Bool {
    guard cluster == nil else { return false }
    let usualFile = try? localMachine.files.resolve(FilePath(LocalDaemonProcess.defaultFile))
    guard store.file.realPath == usualFile, localMachine.pacemakerFacts() != nil else {
      return false
    }
    return try !liveConfiguration().isOfSameCluster(as: configuration(bytes))
  }
}
