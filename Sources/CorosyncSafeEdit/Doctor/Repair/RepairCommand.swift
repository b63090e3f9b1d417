import CorosyncConf

/// A `doctor --fix` for advice, with the `--force` options without which it would be refused.
struct RepairCommand: Hashable, Sendable {
  /// The node that `--from` names; nil for none.
  var source: String?

  /// The checks that the advice overrides in any case, because its own words say when to.
  var forced: Set<String> = []

  /// The objections to the plan; the command overrides those that can be overridden.
  private(set) var objections: [Objection] = []

  /// True if other faults leave the repair nothing to do, or rule it out.
  private(set) var isBlocked = false

  init(source: String? = nil, forced: Set<String> = []) {
    self.source = source
    self.forced = forced
  }

  /// Returns this command with the objections that a repair of these machines would raise.
  func checked(against survey: Survey) -> RepairCommand {
    var command = self
    var goal = RepairGoal(choice: source, forced: forced)
    // An overridden check can let the plan reach more machines, and so meet more objections.
    while true {
      let plan = RepairPlanner.plan(for: survey, goal)
      let found = plan.objections
      command.isBlocked = plan.isBlocked
      command.objections = (command.objections + found).uniqued()
      let names = Set(found.filter(\.isForcible).map(\.id))
      if names.isSubset(of: goal.forced) { return command }
      goal.forced.formUnion(names)
    }
  }

  /// The options that the ``objections`` make necessary.
  var neededOptions: [String] {
    objections.filter(\.isForcible).map(\.id).uniqued().flatMap { ["--force", $0] }
  }

  /// The command as it is typed on this machine.
  var line: ShellCommand {
    let options =
      (source.map { ["--from", $0] } ?? []) + forced.sorted().flatMap { ["--force", $0] }
    return ShellCommandPrefix.here.line(Cause.repair.appending(options + neededOptions))
  }

  /// The risk of each option, or the reason why the repair is refused, with the way to avoid it.
  var risks: [String] {
    objections.map { objection in
      let lead = objection.isForcible ? "risk of --force \(objection.id)" : "the repair is refused"
      return "\(lead): \(objection)"
        + (objection.advice.isEmpty ? "" : "; better: \(objection.advice)")
    }
  }
}

extension RepairPlan {
  /// True if a repair would end without a step or a question, whatever the user overrides.
  var isBlocked: Bool {
    guard objections.allSatisfy(\.isForcible) else { return true }
    return !hasWork && question == nil && objections.isEmpty
  }
}
