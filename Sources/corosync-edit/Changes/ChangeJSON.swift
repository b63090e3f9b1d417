import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// A change and its result as JSON.
extension JSONObject {
  init(_ outcome: EditOutcome, file: String) {
    let (result, reasons) = outcome.result.nameAndReasons
    self.init(result, outcome.edit, file: file, reasons: reasons, outcome)
  }

  /// Describes a change that was `refused` or `declined`, or that has an outcome.
  init(
    _ result: String, _ edit: PreparedEdit, file: String, reasons: [String] = [],
    _ outcome: EditOutcome? = nil
  ) {
    let (plan, objections) = (edit.plan, edit.objections)
    let state = outcome.map(\.state) ?? edit.state
    let oldVersion = edit.live.totem.configVersion?.value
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
    self = [
      "result": result, "file": file, "reasons": reasons,
      "entry": outcome?.entry?.description, "warnings": outcome?.warnings ?? [],
      "oldVersion": oldVersion, "newVersion": edit.candidate.totem.configVersion?.value,
      // The `config_version` of the content that the file has now.
      "version": outcome.map(\.version) ?? oldVersion,
      "changes": plan.steps.map { JSONObject($0) },
      "plan": JSONObject(plan, steps: PlanText(plan, from: edit.live, to: edit.candidate).steps),
      "findings": findings,
      "hazards": plan.hazards.map {
        JSONObject($0, isRefused: objections.hazards.contains($0))
      },
      "preflight": preflight, "forcible": objections.forcible,
      "members": members,
    ]
  }

  /// Describes a failure before the change could be checked.
  init(failed file: String, _ reasons: [String]) {
    self = ["result": "failed", "file": file, "reasons": reasons]
  }

  init(_ outcome: SeriesOutcome, file: String, release: Release) {
    let contents = outcome.series.contents.map { Configuration(Document($0, release: release)) }
    let steps = outcome.series.titles.enumerated().map { index, title -> JSONObject in
      [
        "number": index + 1, "title": title, "isMade": index < outcome.position,
        "changes": Plan(from: contents[index], to: contents[index + 1]).steps
          .map { JSONObject($0) },
      ]
    }
    let last = outcome.lastStep
    let members =
      last?.state?.members.map { MemberJSON($0, in: contents[outcome.position]) } ?? []
    self = [
      "result": outcome.word, "file": file, "purpose": outcome.series.purpose,
      // The number of steps that are already made in the file.
      "position": outcome.position, "steps": steps,
      "reasons": SeriesText(outcome: outcome, path: file).reasons,
      "warnings": outcome.warnings + outcome.steps.flatMap(\.warnings),
      "version": last?.version,
      "members": members,
    ]
  }

  /// Describes a finding; `isOld` is true if the live file has it too.
  init(_ finding: Diagnostic, in document: Document, file: String, isOld: Bool = false) {
    let position = document.position(of: finding.range.lowerBound)
    self = [
      "file": file, "line": position.line, "column": position.column,
      "severity": finding.severity.rawValue, "rule": finding.rule.rawValue,
      "message": finding.message, "isOld": isOld,
    ]
  }
}

// MARK: Effects on a running cluster

extension JSONObject {
  /// Describes a plan; `steps` are the titles of the steps that are needed if one reload can't make
  /// the change.
  init(_ plan: Plan, steps: [String]) {
    let quorum: JSONObject = [
      "before": JSONObject(plan.quorum.before, members: plan.memberVotes?.before),
      "after": JSONObject(plan.quorum.after, members: plan.memberVotes?.after),
      "warnings": [plan.quorum.warning].compactMap(\.self),
    ]
    let restart = plan.restart.map { restart -> JSONObject in
      [
        "manner": restart.manner.rawValue, "nodes": restart.nodes.map { JSONObject($0) },
        "losingQuorum": restart.losingQuorum.map { JSONObject($0) },
      ]
    }
    self = [
      "refused": plan.isRefused, "differences": plan.items.map { JSONObject($0) },
      "restart": restart, "deviceRestart": plan.deviceRestart.map { JSONObject($0) },
      "quorum": quorum, "steps": steps,
    ]
  }

  private init(_ state: QuorumEffect.State, members: UInt32?) {
    self = [
      "votequorum": state.isVoting, "expectedVotes": state.expectedVotes, "needed": state.quorum,
      "members": members, "survivedFailures": state.survivedFailures,
      "survivesSomeNode": state.survivesSomeNode,
    ]
  }

  private init(_ item: Plan.Item) {
    let kind: String
    var (node, formerNode): (Node?, Node?) = (nil, nil)
    var (link, ends): (LinkNumber?, [Node]) = (nil, [])
    switch item.kind {
    case .nodeAdded(let added): (kind, node) = ("node-added", added)
    case .nodeRemoved(let removed): (kind, node) = ("node-removed", removed)
    case .nodeRenumbered(let old, let new):
      (kind, formerNode, node) = ("node-renumbered", old, new)
    case .linkAdded(let added, let nodes): (kind, link, ends) = ("link-added", added, nodes)
    case .linkRemoved(let removed, let nodes):
      (kind, link, ends) = ("link-removed", removed, nodes)
    case .key: kind = "key"
    }
    let addresses = link.map { link in
      Dictionary(
        ends.compactMap { node in node.addresses[link].map { (node.label, $0.withoutSecret) } },
        uniquingKeysWith: { first, _ in first })
    }
    self = [
      "kind": kind, "effect": item.effect.rawValue, "node": node.map { JSONObject($0) },
      "formerNode": formerNode.map { JSONObject($0) }, "link": link?.rawValue,
      "addresses": addresses, "changes": item.steps.map { JSONObject($0) },
    ]
  }

  private init(_ node: Node) {
    self = [
      "nodeid": node.id?.value.rawValue, "name": node.name?.withoutSecret,
      "addresses": Dictionary(
        uniqueKeysWithValues: node.addresses.map { ("\($0.key)", $0.value.withoutSecret) }),
    ]
  }

  init(_ step: Plan.Step) {
    func text(_ value: CmapValue?) -> String? {
      value.map { step.change.hides($0) ? Secrets.replacement : $0.description }
    }
    self = [
      "path": step.change.label, "old": text(step.change.old), "new": text(step.change.new),
      "effect": step.effect.rawValue,
    ]
  }

  init(_ hazard: Hazard, isRefused: Bool) {
    self = [
      "id": hazard.id.rawValue, "kind": hazard.kind.rawValue, "message": hazard.message,
      "advice": hazard.advice, "isRefused": isRefused,
    ]
  }
}

// MARK: Names of results

extension EditOutcome.Result {
  /// The name of the result in JSON, and the reasons for it.
  var nameAndReasons: (String, [String]) {
    switch self {
    case .unchanged: ("unchanged", [])
    case .dryRun: ("dry-run", [])
    case .written: ("written", [])
    case .verified: ("verified", [])
    case .unconfirmed: ("unconfirmed", [])
    case .rolledBack(let reasons): ("rolled-back", reasons)
    case .uncertain(let reasons): ("uncertain", reasons)
    }
  }
}

extension SeriesOutcome {
  var lastStep: EditOutcome? {
    if case .failed(let step) = ending { step } else { steps.last }
  }

  fileprivate var word: String {
    switch ending {
    case .completed: position == 0 ? "undone" : "completed"
    case .unconfirmed: "rolled-back"
    case .dryRun: "dry-run"
    case .dropped: "dropped"
    case .paused: "paused"
    case .stopped: "stopped"
    case .failed(let step): step.result.nameAndReasons.0
    case .overtaken: "overtaken"
    }
  }
}
