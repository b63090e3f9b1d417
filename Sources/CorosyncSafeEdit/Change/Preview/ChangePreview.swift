import CorosyncConf

/// The plan of a change or a job: all that it does to the cluster, and what it leaves to the operator.
///
/// Its description is the plan that the commands print, and its JSON is their `preview`. All texts
/// are safe to print; their wording may change.
public struct ChangePreview: Sendable, CustomStringConvertible {
  /// A piece of work that the operator has to do.
  public struct ManualTask: Sendable, Encodable, Hashable {
    /// True if the task must be done before the change, false if afterwards.
    public let isPrerequisite: Bool

    /// Where or for which node the task is done, such as `on every node`; it may be empty.
    public let place: String

    /// What to do, with the command if there is one.
    public let text: String
  }

  /// What a plan is about, which decides how a command shows it and asks.
  package enum Subject: Sendable {
    case change

    /// A restart with these effects; an earlier plan may have announced them.
    case restart([DaemonEffect])

    /// A job, a repair, or work that was left unfinished.
    case otherWork
  }

  package let plan: ShownPlan
  package let subject: Subject

  /// The change of the file, with both contents; nil unless the plan has a single one.
  ///
  /// A repair has none, and neither have some jobs that write the file, such as a key renewal.
  public let edit: PreparedEdit?

  package init(_ plan: ShownPlan, of subject: Subject = .otherWork, edit: PreparedEdit? = nil) {
    self.plan = plan
    self.subject = subject
    self.edit = edit
  }

  /// The risks of the change that don't refuse it, one clause each.
  public var warnings: [String] { plan.warnings.map(\.message) }

  /// What else is good to know, one clause each.
  public var notes: [String] { plan.notes }

  /// The work that is left to the operator, in the order in which to do it.
  public var tasks: [ManualTask] {
    plan.prerequisites.flatMap { $0.manualTasks(arePrerequisites: true) }
      + plan.afterwards.flatMap { $0.manualTasks(arePrerequisites: false) }
  }

  /// The whole plan, in blocks of lines with an empty line between them.
  public var description: String {
    let layout = PlanLayout(plan: plan)
    return (layout.body + layout.remarks)
      .map { block in block.map { printable($0.text) }.joined(separator: "\n") }
      .joined(separator: "\n\n")
  }
}

extension ChangePreview: Encodable {
  /// Encodes the plan as the field `preview` of the commands; `corosync-edit-json(8)` describes it.
  public func encode(to encoder: any Encoder) throws {
    let daemons = plan.daemons.map { effect -> JSONObject in
      ["name": effect.daemon, "action": effect.action.rawValue, "nodes": effect.nodes]
    }
    let steps = plan.steps.list.map { step -> JSONObject in
      ["number": step.number, "title": step.title]
    }
    let json: JSONObject = [
      "changes": plan.changes, "daemons": daemons, "steps": steps, "notes": notes,
      "effects": plan.allEffects.map { "\($0.subject): \($0.text)" },
      "configVersion": plan.configVersion, "tasks": tasks, "warnings": warnings,
    ]
    try json.encode(to: encoder)
  }
}

extension ShownPlan.Tasks {
  fileprivate func manualTasks(arePrerequisites: Bool) -> [ChangePreview.ManualTask] {
    // In a heading, the place follows other words, and an alternative is indented.
    let place = String(place.drop { $0 == "," || $0 == " " })
    return items.map { item in
      ChangePreview.ManualTask(
        isPrerequisite: arePrerequisites, place: place, text: String(item.drop { $0 == " " }))
    }
  }
}
