import CorosyncConf
import CorosyncStore
import Synchronization

@testable import CorosyncSafeEdit

/// An administrator who has lost a machine for good, and does only what the program advises.
struct Operator: Sendable {
  private enum Command: Equatable {
    case removeLostNode, set, sync, confirm
    case recover(SeriesDirection)
  }

  /// What a command prints if it does not succeed.
  private struct Refusal: Error {
    var text: String

    /// The checks that it offers to override.
    var forcible: Set<String> = []

    /// True if it offers `recover`, `recover --back` and `recover --keep`.
    var offersRecovery = false

    /// True if a change waits for `confirm`.
    var awaitsConfirmation = false

    /// True if it advises `quorum expected`, or has `doctor` decide about that.
    ///
    /// These machines can't run `doctor`; ``OutageAdviceTests`` has what it says to survivors.
    var leadsToQuorum: Bool {
      text.contains(/corosync-edit quorum expected|to regain quorum: corosync-edit doctor/)
    }
  }

  private let simulation: Simulation
  private let director: Int

  /// The machines that were members before, and stay so whatever becomes of a job.
  private let members: Range<Int>

  private var world: World { simulation.world }
  private var nodes: [Node] { world.state.withLock { $0.nodes } }
  private var survivors: [Node] { nodes[members].filter { !$0.isGone } }

  init(_ simulation: Simulation, _ director: Int, members: Range<Int>? = nil) {
    self.simulation = simulation
    self.director = director
    self.members = members ?? simulation.world.state.withLock { $0.nodes.indices }
  }

  /// Removes the lost node and makes another change; returns the violated conditions.
  func changeSurvivors() -> [String] {
    guard let desk = survivors.first?.number else { return closeJobWithoutCluster() }
    for command in [Command.removeLostNode, .set] {
      if let refusal = insist(on: command, at: desk) { return ["\(command): \(refusal.text)"] }
    }
    pause(20)
    var failures = world.state.withLock { $0.hadTwoMajorities } ? ["two parts had quorum"] : []
    for node in survivors {
      if node.hasOpenChange { failures.append("node \(node.number + 1) has an open change") }
      let files = [node.content, node.corosync.loaded?.bytes, node.pmxcfs?.content ?? node.content]
      if !files.allSatisfy({ $0 == nodes[desk].content }) {
        failures.append("node \(node.number + 1) does not have and run the last change")
      }
    }
    return failures
  }

  private func closeJobWithoutCluster() -> [String] {
    nodes.indices.filter { !nodes[$0].isGone }.compactMap { node in
      for _ in 1...3 where nodes[node].hasJobRecord {
        recover(at: node)
        pause(60)
      }
      return nodes[node].hasJobRecord ? "node \(node + 1) keeps the record" : nil
    }
  }

  // MARK: Following advice

  /// Repeats a command and follows its advice; returns the last refusal, or nil for a success.
  private func insist(on command: Command, at desk: Int) -> Refusal? {
    var last: Refusal?
    for round in 1...8 {
      pause(15)
      simulation.bringBack(director, among: members, patience: 20)
      replaceOlderFiles()
      guard let refusal = runOverriding(command, at: desk) else { return nil }
      // By now every deadline has passed, so the rollback is held until the lost machine returns.
      if refusal.awaitsConfirmation, round > 3 {
        confirm(at: desk)
      } else {
        follow(refusal, at: desk)
      }
      last = refusal
    }
    return last
  }

  private func follow(_ refusal: Refusal, at desk: Int) {
    let named = refusal.text.firstMatch(of: /node(?<id>\d): .*run (?:there|on)/).flatMap {
      Int($0.id)
    }
    if refusal.leadsToQuorum { lowerExpectedVotes(at: desk) }
    if refusal.text.contains("corosync-edit recover --force members") {
      _ = run(.recover(.onward), forcing: ["members"], at: desk)
    } else if refusal.offersRecovery || refusal.text.contains("corosync-edit recover") {
      recover(at: named.map { $0 - 1 } ?? desk)
    } else if refusal.text.contains("different file from") {
      _ = runOverriding(.sync, at: desk)
    } else {
      pause(60)
    }
  }

  private func confirm(at node: Int) {
    if let refusal = runOverriding(.confirm, at: node) {
      if refusal.leadsToQuorum { lowerExpectedVotes(at: node) }
      return
    }
    simulation.answers.withLock { answers in
      let waiting = answers.filter { $0.kind == .waiting }
      answers += waiting.map { .init(kind: .verified, line: $0.line, words: "confirmed by force") }
    }
  }

  /// Tries to finish what is open, then to roll it back, and only then closes it as it is.
  private func recover(at node: Int) {
    for direction in [SeriesDirection.onward, .back, .stay] {
      guard let refusal = runOverriding(.recover(direction), at: node) else { return }
      if refusal.leadsToQuorum { lowerExpectedVotes(at: node) }
      guard refusal.offersRecovery || refusal.text.contains("corosync-edit recover") else {
        return pause(60)
      }
    }
  }

  /// Runs a command, and again with each `--force` that it offers.
  private func runOverriding(_ command: Command, at node: Int) -> Refusal? {
    var forced: Set<String> = []
    while let refusal = run(command, forcing: forced, at: node) {
      var offered = refusal.forcible
      if command == .recover(.back), refusal.text.contains("recover --back --force members") {
        offered.insert("members")
      }
      if command == .recover(.onward), refusal.text.contains("recover --force members") {
        offered.insert("members")
      }
      if forced.isSuperset(of: offered) { return refusal }
      forced.formUnion(offered)
    }
    return nil
  }

  private func lowerExpectedVotes(at node: Int) {
    world.state.withLock { state in
      let votes = state.clusterState(seenBy: node).quorum?.totalVotes
      for member in state.nodes[node].corosync.members {
        state.nodes[member].corosync.expectedVotes = votes
      }
      state.noteChange()
    }
  }

  /// Fetches the file to members that can't hear the others, having missed a change of the key.
  func replaceOlderFiles() {
    guard let newest = survivors.map(\.corosync).max(by: { $0.version < $1.version }) else {
      return
    }
    for node in survivors where node.corosync.version < newest.version {
      let hasOtherEncryption = node.corosync.loaded?.encryption != newest.loaded?.encryption
      guard node.corosync.key != newest.key || hasOtherEncryption else { continue }
      fetchFile(to: node.number)
    }
  }

  /// Stops corosync on a node, runs `sync --from` there, and starts it again.
  func fetchFile(to node: Int) {
    world.state.withLock { $0.stopCorosync(node, "stopped to fetch the file") }
    simulation.copyFile(to: node)
    pause(60)
    simulation.bringBack(director, among: members, patience: 300)
  }

  private func pause(_ seconds: Int) {
    world.wait(director, for: .time(world.now + .seconds(seconds)))
  }

  // MARK: The commands

  private final class Screen: Sendable {
    let refusal = Mutex<Refusal?>(Refusal(text: "the command does not end"))
  }

  private func run(_ command: Command, forcing forced: Set<String>, at node: Int) -> Refusal? {
    let screen = Screen()
    let number = world.start("\(command) \(forced.sorted())", on: node) { number in
      let program = SimulatedProgram(world: world, number: number, node: node)
      var options = EditOptions(reachingFrom: program)
      options.forced = forced
      world.state.withLock { $0.announce(forced: forced) }
      options.unifiesFiles = command == .sync
      do {
        try perform(command, by: program, options)
        screen.refusal.withLock { $0 = nil }
      } catch {
        let refusal = Self.refusal(for: error)
        screen.refusal.withLock { $0 = refusal }
      }
    }
    let deadline = world.now + .seconds(1800)
    while world.state.withLock({ !$0.programs[number].hasEnded && $0.now < deadline }) { pause(3) }
    let refusal = screen.refusal.withLock { $0 }
    world.state.withLock { $0.tell("OPERATOR: \(command): \(refusal?.text ?? "done")") }
    return refusal
  }

  private func perform(_ command: Command, by program: SimulatedProgram, _ options: EditOptions)
    throws
  {
    if case .recover(let direction) = command, nodes[program.node].hasJobRecord {
      return try recoverJob(direction, by: program, options)
    }
    let editor = try program.live(command: "\(command)").editor(options)
    let live = try editor.liveConfiguration()
    let content: EditRequest.Content
    switch command {
    case .recover(let direction): return try recover(direction, editor)
    case .confirm: return try confirm(with: editor)
    case .set: content = .operations([SetKey("totem.merge", to: "300")])
    case .sync: content = .candidate(live.document.bytes, base: live.document.bytes)
    case .removeLostNode:
      let lost = nodes.filter(\.isGone).map { NodeID(rawValue: UInt32($0.number + 1)) }
      content = .operations(lost.filter(live.nodeIDs.contains).map { RemoveNode($0) })
    }
    let result = try editor.apply(EditRequest(content, command: "\(command)", user: 0)).single
      .result
    guard result == .verified || result == .unchanged else { throw Refusal(text: "\(result)") }
  }

  private func confirm(with editor: SafeEditor) throws {
    do {
      guard try editor.decide(.confirmed) != nil else { throw Refusal(text: "no change waits") }
    } catch SafeEditError.nodeRefused(_, let reason) {
      let advice = editor.adviceOnForcedConfirmation() ?? ""
      let offered = advice.matches(of: /--force (?<check>\S+)/).map { String($0.check) }
      throw Refusal(text: "\(reason); \(advice)", forcible: Set(offered))
    }
  }

  private func recoverJob(
    _ direction: SeriesDirection, by program: SimulatedProgram, _ options: EditOptions
  ) throws {
    let request = EditRequest(.operations([]), command: "recover", user: 0)
    let person = Person(world: world)
    let runner = try JobRunner(on: program, for: request, options, person)
    guard let job = try runner.prepareResumption(direction) else { return }
    try job.requireResumable()
    person.read(job.shownPlan.warnings.map(\.message))
    let outcome = try job.run()
    if outcome.result == .uncertain {
      throw Self.refusal(for: outcome.reasons, offersRecovery: true)
    }
  }

  private func recover(_ direction: SeriesDirection, _ editor: SafeEditor) throws {
    for recovery in try editor.recover(isKeeping: direction == .stay) where !recovery.result.isFinal
    {
      throw Refusal(text: "\(recovery.result)", offersRecovery: recovery.result != .inProgress)
    }
    guard let series = try editor.openSeries().first else { return }
    // The change that the steps belong to is no longer wanted.
    switch try editor.resume(series, direction == .onward ? .back : direction).ending {
    case .stopped(let error): throw Self.refusal(for: error.reasons, offersRecovery: true)
    case .failed(let step): throw Refusal(text: "\(step.result)", offersRecovery: true)
    default: break
    }
  }

  private static func refusal(for error: any Error) -> Refusal {
    guard let error = error as? SafeEditError else {
      return error as? Refusal ?? Refusal(text: "\(error)")
    }
    return switch error {
    case .unfinishedSeries, .unfinished: refusal(for: error.reasons, offersRecovery: true)
    case .awaitsConfirmation: Refusal(text: "\(error)", awaitsConfirmation: true)
    default: refusal(for: error.reasons, offersRecovery: false)
    }
  }

  private static func refusal(for reasons: [Objection], offersRecovery: Bool) -> Refusal {
    Refusal(
      text: reasons.map { "\($0); \($0.advice)" }.joined(separator: " | "),
      forcible: Set(reasons.filter(\.isForcible).map(\.id)), offersRecovery: offersRecovery)
  }
}
