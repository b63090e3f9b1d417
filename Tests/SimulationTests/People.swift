import CorosyncConf
import CorosyncStore
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// The commands of users, and their results.
extension Simulation {
  /// The result of a user's command.
  struct Answer {
    enum Kind: String {
      case verified
      case rolledBack = "rolled back"
      case notWritten = "not written"
      /// It is taken back unless somebody confirms it.
      case waiting = "waiting to be confirmed"
      case uncertain
    }

    let kind: Kind

    /// The line that the file has if the change is kept.
    let line: String
    let words: String

    /// True if the user was told that every node has run the change.
    var isProved = false

    /// The stopped nodes of which the user was told that they have got the file, or have not.
    var suppliedNodes: SuppliedNodes?
  }

  /// Starts a user's change on a node.
  func change(
    _ line: String, _ key: String, _ value: String, on node: Int, after delay: Time = 0,
    confirmWithin seconds: Int? = nil
  ) {
    world.start("set \(key)", on: node, after: delay) { [self] number in
      let answer = answer(of: number, on: node, line, key, value, confirmWithin: seconds)
      // A program that was killed prints no result.
      guard tell(answer, by: number) else { return }
      guard world.state.withLock({ $0.harm == nil }) else { return }
      if answer.kind == .waiting, let seconds { letPeopleDecide(about: line, within: seconds) }
    }
  }

  /// Records a result; returns false if the program was killed before it could print it.
  func tell(_ answer: Answer, by number: Int) -> Bool {
    world.state.withLock { state in
      guard !state.programs[number].isDead else { return false }
      state.tell("TOLD: \(answer.kind.rawValue): \(answer.words)")
      answers.withLock { $0.append(answer) }
      if answer.isProved,
        let node = state.nodeThatNeverRan(answer.line, besides: answer.suppliedNodes)
      {
        untruths.withLock {
          $0.append("\(answer.line) was verified before node \(node + 1) ran it")
        }
      }
      return true
    }
  }

  func editor(
    of number: Int, on node: Int, _ command: String, confirmWithin seconds: Int? = nil,
    forcing forced: Set<String> = [], observer: (any EditObserver)? = nil
  ) throws -> SafeEditor? {
    let program = SimulatedProgram(world: world, number: number, node: node)
    var options = EditOptions(reachingFrom: program)
    options.confirmWithin = seconds
    options.forced = forced
    let live = try program.live(command: "corosync-edit \(command)", needsCluster: true)
    guard live.cluster != nil else { return nil }
    return live.editor(options, observer: observer ?? Person(world: world))
  }

  private func answer(
    of number: Int, on node: Int, _ line: String, _ key: String, _ value: String,
    confirmWithin seconds: Int?
  ) -> Answer {
    do {
      guard let editor = try editor(of: number, on: node, "set", confirmWithin: seconds) else {
        return Answer(kind: .notWritten, line: line, words: "no corosync runs")
      }
      let path = try ConfigurationPath(parsing: key)
      let change = try editor.apply(
        EditRequest(.operations([SetKey(path, to: value)]), command: "set \(key)", user: 0))
      let outcome = change.single
      let kind = Answer.Kind(outcome)
      return Answer(
        kind: kind, line: line, words: "\(outcome.result)", isProved: outcome.result == .verified,
        suppliedNodes: change.suppliedNodes)
    } catch {
      return Answer(kind: .notWritten, line: line, words: "\(error)")
    }
  }

  /// Lets up to two users decide about a change, often when its time is just over.
  func letPeopleDecide(about line: String, within seconds: Int) {
    let count = world.state.withLock { $0.random.pick([0, 1, 1, 1, 2]) }
    for _ in 0..<count {
      let (word, node, delay) = world.state.withLock { $0.decision(within: seconds) }
      if word == .confirmed { hasConfirmation.withLock { $0 = true } }
      world.start("\(word)", on: node, after: delay) { [self] number in
        guard let answer = answer(to: word, of: number, on: node, line) else { return }
        if !tell(answer, by: number) {
          answers.withLock { $0.append(Answer(kind: .uncertain, line: line, words: "killed")) }
        } else if answer.kind == .waiting, case .wait(let seconds) = word {
          letPeopleDecide(about: line, within: seconds)
        }
      }
    }
  }

  /// Returns the result of a user's decision about a change; nil if it does not wait for one.
  private func answer(
    to word: UserDecision, of number: Int, on node: Int, _ line: String
  ) -> Answer? {
    do {
      guard try editor(of: number, on: node, "confirm")?.decide(word) != nil else { return nil }
      let kind: Answer.Kind =
        switch word {
        case .back: .rolledBack
        case .wait: .waiting
        case .confirmed, .stands, .told: .verified
        }
      return Answer(kind: kind, line: line, words: "\(word)")
    } catch {
      let words = "\(error)"
      let kind: Answer.Kind =
        if words.contains(ConfirmOrRejectSender.isUndone) {
          .rolledBack
        } else {
          words.contains(ConfirmOrRejectSender.stillWaits) ? .waiting : .uncertain
        }
      return Answer(kind: kind, line: line, words: words)
    }
  }
}

extension Simulation.Answer.Kind {
  init(_ outcome: EditOutcome) {
    self =
      switch outcome.result {
      case .verified where outcome.warnings.contains(OneFile.staysOpen): .uncertain
      case .verified, .unchanged, .written: .verified
      case .rolledBack: .rolledBack
      case .uncertain: .uncertain
      case .unconfirmed, .held: .waiting
      case .dryRun: .notWritten
      }
  }
}

extension World.State {
  /// A stopped node must have the line in its file instead, unless the result says that it has not.
  fileprivate func nodeThatNeverRan(_ line: String, besides supplied: SuppliedNodes?) -> Int? {
    let supplied = supplied ?? SuppliedNodes()
    return nodes.firstIndex { node in
      let name = Site.name(of: node.number)
      if supplied.failures.contains(where: { $0.node == name }) { return false }
      if supplied.labels.contains(name), node.content.contains(line.utf8) { return false }
      return !node.contentsRun.contains { $0.lines.contains(line) }
    }
  }

  /// Picks a decision about a change that waits this long, with its node and its time.
  fileprivate mutating func decision(
    within seconds: Int
  ) -> (word: UserDecision, node: Int, delay: Time) {
    let words: [UserDecision] = [.confirmed, .confirmed, .confirmed, .back, .wait(seconds: 8)]
    let end = Time.seconds(seconds)
    return (
      random.pick(words), random.number(0...(nodes.count - 1)),
      random.chance(50) ? random.number(0...end) : end + random.number(-2_500_000...500_000)
    )
  }
}

/// A user who confirms everything, and may type Ctrl-C.
struct Person: EditObserver {
  let world: World

  /// Declines a harmful change after the warning that it can't be rolled back.
  func confirm(_ plan: ChangePreview) -> Bool {
    if case .otherWork = plan.subject {
      read(plan.warnings)
      return true
    }
    guard let edit = plan.edit else { return true }
    read(edit.checks.warnings)
    let mayNotRollBack = !edit.takesLinkSteps && !edit.delivery.promisesRollback
    return !mayNotRollBack || world.state.withLock { $0.harm == nil }
  }

  func read(_ warnings: [String]) {
    world.state.withLock { state in for warning in warnings { state.announce(warning: warning) } }
  }

  func goOn(with step: SeriesStep) -> Bool { true }
  func report(_ event: EditEvent) {
    switch event {
    // These hold whole files, which take long to describe.
    case .planned, .willRestart: return
    case .waitingForConfirmation:
      return world.state.withLock { $0.tell("event: waiting to confirm") }
    default: break
    }
    world.state.withLock { $0.tell("event: \(event)".prefix(200).description) }
    guard case .step(let step) = event, !step.isPartOfJob else { return }
    world.state.withLock { $0.announce(step: step.title, isUndone: step.isUndone) }
  }

  var interruption: String? { world.state.withLock { $0.isInterrupted ? "stopped" : nil } }
}
