import CorosyncConf

/// The one thing to do now about the faults of a cluster; encodes as the field `next` of `doctor`.
package struct NextStep: Sendable {
  enum Action: Sendable {
    case nothing

    /// The user fixes the outside causes; the obstacles say why a command has to wait for that.
    case byHand(obstacles: [Objection])

    /// The user fixes the outside causes, or else takes one of the steps, which run on this machine.
    case byHandOr([AdvisedStep], obstacles: [Objection])

    /// The command's own planner accepts it now.
    case run(AdvisedStep)

    /// Only the user knows which step is right; scripts get the `usual` one, if there is one.
    case choose([AdvisedStep], usual: AdvisedStep?)
  }

  var action = Action.nothing

  /// The faults that the steps correct.
  var solved: [Cause] = []

  /// True if other faults remain afterwards.
  var leavesFaults = false

  /// The way to force quorum; nil if there is quorum, or a better way to get it.
  var lastResort: AdvisedStep?

  /// The removal of the machines that don't answer, if they are lost; it follows the ``lastResort``.
  var removal: AdvisedStep?

  /// True if running programs will end all faults, so that nothing has to be fixed by hand.
  var needsOnlyTime = false

  var steps: [AdvisedStep] {
    switch action {
    case .nothing, .byHand: []
    case .run(let step): [step]
    case .choose(let steps, _), .byHandOr(let steps, _): steps
    }
  }

  /// The step that needs no choice, or the usual one of a choice.
  var usualStep: AdvisedStep? {
    switch action {
    case .nothing, .byHand, .byHandOr: nil
    case .run(let step): step
    case .choose(_, let usual): usual
    }
  }

  /// The step as text; empty if there is nothing to do.
  package var lines: [String] {
    linesOfObstacles + linesOfAction + [lastResort, removal].compactMap(\.self).flatMap(\.lines)
  }

  private var linesOfObstacles: [String] {
    switch action {
    case .nothing, .run, .choose: []
    case .byHand(let obstacles), .byHandOr(_, let obstacles):
      obstacles.flatMap { obstacle in
        ["note: \(obstacle)"] + (obstacle.advice.isEmpty ? [] : ["  hint: \(obstacle.advice)"])
      }
    }
  }

  private var linesOfAction: [String] {
    let doctor = ShellCommandPrefix.here.line("corosync-edit doctor")
    let byHand = "\(needsOnlyTime ? "wait a minute" : "fix the causes above"), then run: \(doctor)"
    var offers = steps.map(\.lines)
    switch action {
    case .nothing: return []
    case .byHand: return ["next step:", "  \(byHand)"]
    case .byHandOr, .run, .choose: break
    }
    var ending: [String] = []
    if prefersFixByHand {
      offers.insert([byHand], at: 0)
    } else if leavesFaults {
      ending = ["other faults remain; afterwards, run: \(doctor)"]
    }
    let heading = offers.count > 1 ? "next step, one of:" : "next step:"
    return [heading] + offers.joined().map { "  \($0)" } + ending
  }

  /// True if the steps are only alternatives to fixing the causes by hand.
  private var prefersFixByHand: Bool {
    if case .byHandOr = action { return true }
    guard case .choose = action else { return false }
    return solved.allSatisfy(\.isOutside) || steps.contains(where: \.leavesNodesBehind)
  }
}

extension NextStep: Encodable {
  private var actionName: String {
    switch action {
    case .nothing: "nothing"
    case .byHand: "by-hand"
    case .run: "run"
    case .choose, .byHandOr: "choose"
    }
  }

  package func encode(to encoder: any Encoder) throws {
    let json: JSONObject = [
      "action": actionName, "steps": steps, "lastResort": lastResort, "removal": removal,
    ]
    try json.encode(to: encoder)
  }
}
