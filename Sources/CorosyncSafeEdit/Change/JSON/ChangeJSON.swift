package import CorosyncConf
import CorosyncStore

/// A change and its result as JSON.
extension JSONObject {
  package init(_ outcome: EditOutcome) {
    self.init(outcome.result.nameAndReasons.name, outcome.edit, reasons: outcome.reasons, outcome)
  }

  /// Describes a change that is refused for its objections.
  package init(refused edit: PreparedEdit) {
    self.init("refused", edit, reasons: SafeEditError.refused(edit).objections)
  }

  /// Describes a change that was `refused` or `declined`, or that has an outcome.
  package init(
    _ result: String, _ edit: PreparedEdit, reasons: [String] = [],
    _ outcome: EditOutcome? = nil
  ) {
    let plan = edit.plan
    let objections = edit.objections
    let file = edit.path
    let state = if let outcome { outcome.state } else { edit.state }
    let oldVersion = edit.live.configVersion
    let document = edit.candidate.document
    let findings: [JSONObject] =
      edit.newFindings.map { JSONObject($0, in: document, file: file) }
      + edit.oldFindings.map { JSONObject($0, in: document, file: file, isOld: true) }
    let members = state?.members.map { MemberJSON($0, in: edit.candidate) } ?? []
    let preflight = edit.preflight.map { finding -> JSONObject in
      [
        "check": finding.check.rawValue, "message": finding.message, "risk": finding.risk,
        "isRefused": objections.preflight.contains(finding),
      ]
    }
    // A dry run lists the steps that it has prepared. Any other result lists those of the plan, so
    // that a refused change shows the steps that it would need.
    let steps =
      outcome?.result == .dryRun
      ? edit.steps.map(\.title) : PlanText(plan, from: edit.live, to: edit.candidate).steps
    // If the pending keys are unknown, the plan's restart is reported as needed.
    let needsRestart = if let keys = edit.pendingKeys { !keys.corosync.isEmpty } else { true }
    self = [
      "result": result, "file": file, "reasons": reasons,
      "entry": outcome?.entry?.description, "warnings": outcome?.warnings ?? [],
      "isRollbackHeld": outcome?.isRollbackHeld ?? false,
      "oldVersion": oldVersion, "newVersion": edit.finalVersion ?? edit.candidate.configVersion,
      // The `config_version` of the content that the file has now.
      "version": outcome.map(\.version) ?? oldVersion,
      "changes": plan.steps.map { JSONObject($0) },
      "lines": LineDifference(from: edit.snapshot.bytes, to: edit.finalBytes).lines,
      "plan": JSONObject(plan, steps: steps, needsRestart: needsRestart),
      "findings": findings,
      "hazards": plan.hazards.map {
        JSONObject($0, isRefused: objections.hazards.contains($0))
      },
      "preflight": preflight, "forcible": objections.forcible,
      "members": members,
    ]
    self = adding(JSONObject(linksOf: edit))
  }

  /// Describes the links that a change sets up, and those that will carry the traffic.
  fileprivate init(linksOf edit: PreparedEdit) {
    self = [
      "newLinks": edit.checks.newLinks.isEmpty ? nil : edit.checks.newLinks.map { JSONObject($0) },
      "activeLinks": TrafficForecast(after: edit)?.active.map(\.rawValue),
    ]
  }

  /// Describes a failure before the change could be checked.
  package init(failed file: String, _ reasons: [String]) {
    self = ["result": "failed", "file": file, "reasons": reasons]
  }
}

extension EditOutcome: Encodable {
  /// Encodes the outcome as the commands print it with `--format json`.
  public func encode(to encoder: any Encoder) throws {
    try JSONObject(self).encode(to: encoder)
  }
}

extension EditOutcome.Result {
  /// The name of the result in JSON, and the reasons for it.
  package var nameAndReasons: (name: String, reasons: [String]) {
    switch self {
    case .unchanged: ("unchanged", [])
    case .dryRun: ("dry-run", [])
    case .written: ("written", [])
    case .verified: ("verified", [])
    case .unconfirmed: ("unconfirmed", [])
    case .held(let reasons): ("held", reasons)
    case .rolledBack(let reasons): ("rolled-back", reasons)
    case .uncertain(let reasons): ("uncertain", reasons)
    }
  }
}

extension SeriesOutcome: Encodable {
  /// Encodes the outcome as the commands print it with `--format json`.
  public func encode(to encoder: any Encoder) throws {
    // The content at index n is the file after n steps.
    let contents = series.contents.map { Configuration(Document($0, release: file.release)) }
    let steps = series.titles.enumerated().map { index, title -> JSONObject in
      [
        "number": index + 1, "title": title, "isMade": index < position,
        "changes": Plan(from: contents[index], to: contents[index + 1]).steps
          .map { JSONObject($0) },
      ]
    }
    let members = lastStep?.state?.members.map { MemberJSON($0, in: contents[position]) } ?? []
    let finalBytes = checkedEdit?.finalBytes ?? series.contents.last ?? []
    let json: JSONObject = [
      "result": name, "file": file.path, "purpose": series.purpose,
      // The number of steps that are already made in the file.
      "position": position, "steps": steps,
      "lines": LineDifference(from: series.contents.first ?? [], to: finalBytes).lines,
      "reasons": reasons, "warnings": warningsOfAllSteps, "version": version,
      "isRollbackHeld": failedStep?.isRollbackHeld ?? false, "members": members,
    ]
    try json.adding(checkedEdit.map(JSONObject.init(linksOf:)) ?? [:]).encode(to: encoder)
  }

  package var warningsOfAllSteps: [String] {
    warnings + steps.flatMap(\.warnings) + (failedStep?.warnings ?? [])
  }

  /// The reasons why a step failed or could not begin, one clause each.
  package var reasons: [String] {
    switch ending {
    case .stopped(let error): error.objections.isEmpty ? [error.problem] : error.objections
    case .failed(let step): step.reasons
    case .completed, .rolledBackUnconfirmed, .dryRun, .dropped, .paused, .overtaken: []
    }
  }

  /// The step that was made, undone or tried last; nil if there is none.
  package var lastStep: EditOutcome? { failedStep ?? steps.last }

  /// The step that was applied and did not succeed; nil if there is none.
  var failedStep: EditOutcome? { if case .failed(let step) = ending { step } else { nil } }

  private var name: String {
    switch ending {
    // A series that has run to its end with no step in the file was run backwards.
    case .completed: position == 0 ? "undone" : "completed"
    case .rolledBackUnconfirmed: "rolled-back"
    case .dryRun: "dry-run"
    case .dropped: "dropped"
    case .paused: "paused"
    case .stopped: "stopped"
    case .failed(let step): step.result.nameAndReasons.name
    case .overtaken: "overtaken"
    }
  }
}
