/// The losses of which users were told beforehand, or which they have accepted with `--force`.
struct Announcements {
  /// A step whose title a program has printed.
  struct Step {
    let start: Time
    let isUndone: Bool

    /// The nodes that the title says are stopped or restarted.
    var stopped: Set<Int> = []

    /// The nodes that the title says are removed from the file.
    var removed: Set<Int> = []
  }

  /// The checks whose refusals say that quorum or a member would be lost.
  fileprivate static let checksOfLosses: Set = [
    "quorum", "quorum-lost", "last-link-removed", "last-link-of-node-removed", "member-removed",
  ]

  /// The current step of each program.
  fileprivate var steps: [Int: Step] = [:]

  /// The nodes whose stop any step has announced.
  fileprivate var everStopped: Set<Int> = []

  /// The machines that had never run the cluster when the first step began.
  fileprivate(set) var newcomers: Set<Int> = []

  /// The programs whose users have accepted a loss.
  fileprivate var forcingPrograms: Set<Int> = []

  /// True if a plan has warned that quorum may be lost while the members exchange their new votes.
  fileprivate(set) var warnsOfQuorumDip = false

  /// The time at which a plan has last warned that stopping daemons costs quorum.
  fileprivate(set) var warningOfStops: Time?

  /// For each node, the number of the last start of corosync that a program has ended.
  var stoppedStarts: [Int: Int] = [:]
}

extension World.State {
  /// The step of the command for which the running program works; nil if it has announced none.
  var currentStep: Announcements.Step? { losses.announcements.steps[command(of: running)] }

  /// True while a command runs whose user has accepted a loss.
  var isLossForced: Bool { !losses.announcements.forcingPrograms.isDisjoint(with: living) }

  /// Notes that the user of the running program has overridden checks.
  ///
  /// A repair without some members lets those reload whatever they have, as its objection says.
  mutating func announce(forced checks: Set<String>, inRepair isRepair: Bool = false) {
    let lossy = Announcements.checksOfLosses.union(isRepair ? ["members"] : [])
    if checks.isDisjoint(with: lossy) { return }
    losses.announcements.forcingPrograms.insert(running)
  }

  /// Notes a warning in the plan of the running program.
  mutating func announce(warning: some StringProtocol) {
    let text = warning.utf8
    if text.contains("lose quorum for an instant".utf8) {
      losses.announcements.warnsOfQuorumDip = true
    } else if text.contains("quorum while".utf8) || text.contains("loses quorum".utf8) {
      losses.announcements.warningOfStops = now
    }
  }

  /// Notes that the running program begins or undoes a step.
  mutating func announce(step title: some StringProtocol, isUndone: Bool) {
    if programs[running].isDead { return }
    if losses.announcements.steps.isEmpty {
      let newcomers = nodes.filter { node in
        !node.contentsRun.contains { $0.name == Site.clusterName }
      }
      losses.announcements.newcomers = Set(newcomers.map(\.number))
    }
    let words = title.split { $0 == " " || $0 == "," }.map { String($0) }
    var step = Announcements.Step(start: now, isUndone: isUndone)
    switch words.first {
    case "stop", "restart":
      step.stopped = nodes(namedIn: words)
      losses.announcements.everStopped.formUnion(step.stopped)
      // All steps of a rolling restart are undone together.
      if isUndone { step.stopped = losses.announcements.everStopped }
    case "remove": step.removed = nodes(namedIn: words)
    default: break
    }
    losses.announcements.steps[running] = step
  }

  /// Notes the steps and warnings among the lines that the running program prints.
  mutating func announce(printed text: String) {
    for line in text.split(separator: "\n") {
      let isUndone = line.hasPrefix("rolling back step ")
      if line.hasPrefix("warning: ") { announce(warning: line) }
      guard isUndone || line.hasPrefix("step "), let colon = line.firstIndex(of: ":") else {
        continue
      }
      announce(step: line[colon...].dropFirst(), isUndone: isUndone)
    }
  }

  private func nodes(namedIn words: [String]) -> Set<Int> {
    if words.contains("all") { return Set(nodes.indices) }
    if words.contains("there") { return losses.announcements.newcomers }
    return Set(nodes.indices.filter { words.contains(site?.nodeName(of: $0) ?? Site.name(of: $0)) })
  }

  /// Returns the program that has started an agent, or any other program itself.
  private func command(of program: Int) -> Int {
    pipe(to: program).map { pipes[$0].programs[Pipe.Side.asking.rawValue] } ?? program
  }
}
