import CorosyncConf
import FoundationEssentials

/// The check for machines that have got new addresses before the file has.
struct RenumberingCheck {
  typealias Machine = (label: String, input: MachineCheckInput)

  /// The machines that could be asked, first the one on which the user will run the command.
  let machines: [Machine]
  let survey: Survey

  /// Returns the cause, with the machines whose other faults follow from it; nil if there is none.
  func result() -> (cause: Cause, labels: [String])? {
    // Without ssh, nothing is known of the other nodes.
    let hasTriedOthers = machines.count + survey.unreachable.count > 1
    guard hasTriedOthers, let here = machines.first else { return nil }
    let files = machines.filter { !$0.input.hasOtherVersion }.compactMap(\.input.configuration)
    let choice = PartitionChoice(in: survey, preferring: here.label)
    for file in files.uniqued(on: \.document.bytes) {
      let moves = moves(in: file, keeping: choice.kept)
      if moves.isEmpty { continue }
      return (cause(for: moves, in: file, choice, here: here), moves.flatMap(\.labels))
    }
    return nil
  }

  /// Returns the cause if a move is on record, with the moves of other links that have to follow it.
  func interruptedMove() -> Cause? {
    let holders = survey.machines.filter { $0.repairRecord?.move != nil }
    guard let record = holders.first?.state.record, let recorded = record.repair?.move else {
      return nil
    }
    let isRunning = survey.machines.contains(where: \.state.hasRunner)
    let file = Configuration(Document(Array(recorded.wanted)))
    let later = moves(in: file, keeping: nil).filter { move in
      move.addresses != nil && !move.followsNames
    }
    let problems = ["\(UnfinishedJob(record, isRunning: isRunning))"] + later.map(\.problem)
    let routes = missingRoutes(in: file)
    let message = (routes + problems).joined(separator: "; ")
    if isRunning {
      return Cause(
        kind: .changeUnfinished, message: message, advice: "try again when it has finished")
    }
    let options = recorded.absent == nil ? [] : MoveOptions.withoutAbsentNodes
    let commands = ["corosync-edit recover"] + later.map { $0.command.appending(options) }
    let isOnAllMachines = holders.count == survey.machines.count
    let holder = isOnAllMachines ? nil : holders.first
    let lines = commands.map { (holder?.state.shell ?? .here).line($0) }
    guard routes.isEmpty else {
      // Until then, `recover` would fail just as the move did.
      let place = holder.map { " on \(escaped($0.label))" } ?? ""
      return Cause(
        kind: .networkCut, message: message,
        advice: "first add the missing routes (see \"ip route\"); once they exist, run\(place): "
          + "\(ShellCommand(inOrder: lines))")
    }
    return Cause(kind: .changeUnfinished, message: message, commands: lines, place: holder?.label)
  }

  private func cause(
    for moves: [LinkMove], in file: Configuration, _ choice: PartitionChoice, here: Machine
  ) -> Cause {
    let problems = moves.map(\.problem).joined(separator: "; ")
    var cause = Cause(kind: .networkRenumbered, message: problems)
    let question =
      "\(choice.candidates.count) partitions are quorate, and only one can keep running"
    guard choice.objection == nil else {
      cause.advice = "\(question); run doctor on a node of that one"
      return cause
    }
    // Only knet can change a link while the members keep running.
    let needsRestart = choice.kept != nil && file.totem.transport != .knet
    let offline = survey.unseenNodes(of: file).filter { !survey.isMember($0) }
    // Without members, the move starts from this machine's file.
    let base = choice.kept == nil ? survey[here.label]?.file ?? file : file
    let absent = AbsentNodes(offline, of: base, kept: choice.kept)
    let leavesNodesOut = !offline.isEmpty && absent.canBeLeftOut
    let lacksMajority = !offline.isEmpty && !absent.canBeLeftOut

    var objections = objections(to: moves[0], in: file, choice, keepsMembers: !needsRestart)
    if leavesNodesOut {
      objections.append(Objection(forcedBy: Preflight.Check.members, absent.risk, advice: ""))
    }
    let options = MoveOptions(
      objections: objections, leavesNodesOut: leavesNodesOut, needsRestart: needsRestart)
    let commands = options.commands(for: moves).map(here.input.state.line)
    cause.risks = options.risks

    let line = ShellCommand(inOrder: commands)
    let unfit = machinesWithOtherFiles(than: file, here: here.label)
    if !unfit.isEmpty {
      cause.advice =
        "first give all nodes a valid corosync.conf and the same key file (see \(list(unfit))); then run: \(line)"
    } else if lacksMajority {
      cause.advice =
        "\(absent.lackOfMajority); start the machines that are down, and add --addr for those with "
        + "a new address; then run: \(line)"
    } else if choice.candidates.count > 1 {
      cause.advice = "\(question); to keep another one, run doctor there; to keep this one: \(line)"
    } else if moves.contains(where: { $0.addresses == nil }) {
      cause.advice = "choose one of these: \(line)"
    } else {
      cause.commands = commands
    }
    return cause
  }

  /// Returns the names of the machines that a move would not take for their nodes.
  private func machinesWithOtherFiles(than file: Configuration, here: String) -> [String] {
    let key = survey[here]?.key(for: file)?.checksum
    let unfit = file.nodes.filter { node in
      guard let id = node.id?.value, let machine = survey[node.label] else { return false }
      if node.label == here, machine.file?.document.isWellFormed != true { return true }
      return !machine.hasFiles(of: id, in: file, key: key)
    }
    return unfit.map { escaped($0.label) }
  }

  /// Returns the objections that the user has to override, because of the nodes that a move restarts.
  private func objections(
    to move: LinkMove, in file: Configuration, _ choice: PartitionChoice, keepsMembers: Bool
  ) -> [Objection] {
    var objections: [Objection] = []
    if !choice.rivals.isEmpty {
      let rivals = list(choice.rivals.map { escaped($0) })
      let message = "corosync restarts on \(rivals), and what was changed there may be lost"
      objections.append(Objection(forcedBy: Preflight.Check.quorum, message, advice: ""))
    }
    let member = keepsMembers ? choice.member : nil
    let goal = RepairGoal(
      choice: member, file: move.result(in: file), member: member, awaitsMembers: true,
      forced: Set(objections.map(\.id)))
    return objections + RepairPlanner.plan(for: survey, goal).objections.filter(\.isForcible)
  }

  /// Returns the moves that a file needs, in the order in which to make them.
  private func moves(in file: Configuration, keeping kept: Partition?) -> [LinkMove] {
    let locations = survey.locations(in: file, runBy: kept)
    let moves = file.links.compactMap { link in
      LinkMoveFinder(link: link, file: file, locations: locations, machines: machines).move()
    }
    // Any move takes all host names to the addresses that they have now.
    let needed = moves.filter { !$0.followsNames }
    return needed.isEmpty ? Array(moves.prefix(1)) : needed
  }

  /// A clause for each machine that has no route to an address which its daemon uses for a node.
  private func missingRoutes(in file: Configuration) -> [String] {
    let wanted = survey.locations(in: file).compactMap(\.presentAddress?.description)
    return machines.compactMap { label, machine in
      let paths = (machine.diagnostics?.watch?.paths ?? []).filter { $0.echo?.refusal == .noRoute }
      let addresses = paths.compactMap(\.remoteAddress).filter(wanted.contains).uniqued()
      return addresses.isEmpty ? nil : "\(escaped(label)) has no route to \(list(addresses))"
    }
  }
}

/// The options without which the advised moves would be refused.
private struct MoveOptions {
  static let withoutAbsentNodes = ["--force", Preflight.Check.members.rawValue]

  /// The objections to the first move; after it, all nodes that were found are members again.
  let objections: [Objection]
  let leavesNodesOut: Bool
  let needsRestart: Bool

  func commands(for moves: [LinkMove]) -> [ShellCommand] {
    let forcedFirst = objections.map(\.id).uniqued().flatMap { ["--force", $0] }
    let forcedLater = leavesNodesOut ? Self.withoutAbsentNodes : []
    let restart = needsRestart ? ["--restart"] : []
    return moves.enumerated().map { index, move in
      let forced = index == 0 ? forcedFirst : forcedLater
      return move.command.appending(forced + restart)
    }
  }

  var risks: [String] {
    var risks = objections.map { "risk of --force \($0.id): \($0)" }
    if needsRestart {
      risks.append("risk of --restart: quorum is lost while corosync restarts on all nodes")
    }
    return risks
  }
}
