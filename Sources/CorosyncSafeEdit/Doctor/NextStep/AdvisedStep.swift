import CorosyncConf

/// A command that corrects faults: one of ours, or the vendor's command for the same job.
struct AdvisedStep: Hashable, Sendable {
  /// The kinds of work, in the order in which they are advised.
  enum Work: Comparable {
    case recovery, repair, move, edit

    /// It concerns one machine, or mends a split itself, and so needs nothing of the other nodes.
    case standalone

    // The cluster has to be whole for all work that comes after `standalone`.
    case nodelist, setting, restart, device
  }

  /// The ways in which a step restarts corosync on the members.
  enum Restart { case oneByOne, allAtOnce }

  let work: Work

  /// The command without `sudo`, the program's path and `--ssh`, which ``line`` adds.
  private(set) var command: ShellCommand

  /// The label of the machine on which to run it; nil for this one.
  private(set) var node: String?

  /// The way to type a command on that machine; nil if ``command`` is ready to be typed.
  private var shell: ShellCommandPrefix? = .here

  /// The words that tell it from other choices, such as "to discard the edit"; nil for none.
  var purpose: String?

  /// The risk of each option that overrides a check, one line each.
  var risks: [String] = []

  /// The checks that its `--force` options override.
  private(set) var overridden: Set<CheckName> = []

  /// True if the step goes on without nodes that don't answer; bringing them back comes first.
  private(set) var leavesNodesBehind = false

  /// True for `doctor --fix --from`, which is `standalone` work but waits as any repair does.
  var isRepairFromNode = false

  /// Nil if the step restarts no corosync, or if its own planner has checked that.
  private(set) var restart: Restart?

  init(_ work: Work, _ command: ShellCommand, purpose: String? = nil) {
    self.work = work
    self.command = command
    self.purpose = purpose
  }

  /// Creates a step from a command line that is ready to be typed on this machine.
  init(_ work: Work, typed line: ShellCommand, purpose: String) {
    self.init(work, line, purpose: purpose)
    shell = nil
  }

  /// Returns this step for a machine; with nil it stays on this one.
  func on(_ place: CommandPlace?) -> AdvisedStep {
    guard let place else { return self }
    var step = self
    step.node = place.name
    step.shell = place.shell
    return step
  }

  func restarting(_ restart: Restart) -> AdvisedStep {
    var step = self
    step.restart = restart
    return step
  }

  /// Returns this step for a user on the machine `desk`, who needs no "run on" for that machine.
  func seen(from desk: String?) -> AdvisedStep {
    var step = self
    if node == desk { step.node = nil }
    return step
  }

  /// Returns this step with the `--force` options for some objections, and with their risks.
  func overriding(_ objections: [Objection]) -> AdvisedStep {
    var step = self
    step.command = command.forcing(objections.map(\.id).uniqued())
    step.overridden.formUnion(CheckName.set(of: objections.map(\.id)))
    step.risks += objections.map { objection in
      "risk of --force \(objection.id): \(objection)"
        + (objection.advice.isEmpty ? "" : "; better: \(objection.advice)")
    }
    return step
  }

  /// Returns this step for the case that some offline nodes stay offline.
  ///
  /// That makes it the second choice, because those nodes may only be unplugged.
  func leavingBehind(_ labels: [String]) -> AdvisedStep {
    if labels.isEmpty { return self }
    let verb = labels.count == 1 ? "stays" : "stay"
    let condition = "only if \(list(labels.map { escaped($0) })) \(verb) offline"
    var step = self
    step.purpose = purpose.map { "\(condition), \($0)" } ?? condition
    step.leavesNodesBehind = true
    return step
  }

  /// This step for a user who first has to fix a fault that `doctor` can no longer measure.
  var afterRecalledFault: AdvisedStep {
    var step = self
    step.purpose = "when the cause is fixed, run"
    return step
  }

  func forcing(_ check: Preflight.Check, risk: String) -> AdvisedStep {
    overriding([Objection(forcedBy: check, risk, advice: "")])
  }

  func appending(_ option: String, risk: String) -> AdvisedStep {
    var step = self
    step.command = command.appending([option])
    step.risks.append("risk of \(option): \(risk)")
    return step
  }

  /// The command as the user has to type it.
  var line: ShellCommand { shell?.line(command) ?? command }

  /// The purpose, the place and the command, as one clause that must end its line.
  var clause: String {
    let place = node.map { "run on \(escaped($0))" }
    let lead = [purpose, place].compactMap(\.self).joined(separator: ", ")
    return "\(lead.isEmpty ? "run" : lead): \(line)"
  }

  /// The ``clause``, and below it the risks.
  var lines: [String] { [clause] + risks.map { "  \($0)" } }
}

extension AdvisedStep {
  /// Creates the step for a way out of unfinished work; `suffix` follows its purpose.
  init(_ way: WayOut, suffix: String = "") {
    self = AdvisedStep(.recovery, way.plainCommand, purpose: way.lead + suffix)
      .overriding(way.overrides)
  }
}

extension AdvisedStep: Encodable {
  func encode(to encoder: any Encoder) throws {
    let json: JSONObject = ["command": line, "commandOn": node, "purpose": purpose, "risks": risks]
    try json.encode(to: encoder)
  }
}
