import CorosyncConf

/// A `doctor --fix` for advice, with the answer of ``RepairPlanner`` to it.
struct RepairCommand {
  /// The node that `--from` names; nil for none.
  private let source: String?

  /// The objections that the advice overrides in any case, because its own words say when to.
  private let accepted: [Objection]

  /// The words that tell it from other choices; nil for none.
  var purpose: String?

  /// The objections to the plan; the command overrides those that can be overridden.
  private(set) var objections: [Objection] = []

  /// The plan once they are overridden.
  private(set) var plan: RepairPlan

  init(source: String? = nil, accepting accepted: [Objection] = [], in survey: Survey) {
    self.source = source
    self.accepted = accepted
    var goal = RepairGoal(choice: source, forced: CheckName.set(of: accepted.map(\.id)))
    plan = RepairPlanner.plan(for: survey, goal)
    // An overridden check can let the plan reach more machines, and so meet more objections.
    while true {
      objections = (objections + plan.objections).uniqued()
      let names = CheckName.set(of: plan.objections.filter(\.isForcible).map(\.id))
      if names.isSubset(of: goal.forced) { return }
      goal.forced.formUnion(names)
      plan = RepairPlanner.plan(for: survey, goal)
    }
  }

  /// The objections that no option overrides.
  var refusals: [Objection] {
    objections.filter { !$0.isForcible }.map { $0.prefixed("the repair has to wait") }
  }

  /// The command, with the `--force` options without which it would be refused.
  var step: AdvisedStep {
    let options = source.map { ["--from", $0] } ?? []
    return AdvisedStep(.repair, Cause.repair.appending(options), purpose: purpose)
      .overriding(accepted + objections.filter(\.isForcible))
  }
}

extension RepairPlan.Question {
  /// Returns the command for each of the ``candidates``, the best one first.
  func answers(in survey: Survey) -> [RepairCommand] {
    let answers = candidates.map { candidate in
      var answer = RepairCommand(source: candidate.source, in: survey)
      answer.purpose = "to keep \(name(of: candidate))"
      return answer
    }
    guard let firstConflict = candidates.firstIndex(where: { $0.conflict != nil }) else {
      return answers
    }
    // A daemon that a wrong nodeid has pushed out may go on reporting quorum. It has the right file
    // too, but to keep its partition would restart the real members.
    let fitting = answers[..<firstConflict]
    return fitting.filter(\.objections.isEmpty) + fitting.filter { !$0.objections.isEmpty }
      + answers[firstConflict...]
  }
}

extension RepairPlan {
  /// True if a repair would end without a step or a question, whatever the user overrides.
  var isBlocked: Bool {
    guard objections.allSatisfy(\.isForcible) else { return true }
    return !hasWork && question == nil && objections.isEmpty
  }
}
