import CorosyncConf

/// The notes and warnings about a change of the file that passes all checks.
struct EditRemarks {
  let edit: PreparedEdit
  let findingText: FindingText

  /// True if the user has written the new file, so that a place in it means something.
  var isOwnText = false

  var plan: ShownPlan {
    var plan = findings
    addReplacedEdits(to: &plan)
    addHazards(to: &plan)
    plan.notes += edit.live.notesOnTwoNodes(afterChangeTo: edit.candidate)
    plan.notes += LinkPlanText(of: edit).notes + edit.checks.notes + edit.stoppedNodes.notes()
    if edit.usesShortTimers {
      plan.notes.append(
        "short timers keep slow nodes in the cluster while the encryption changes; they are "
          + "removed afterwards")
    }
    if edit.addsConfigVersion {
      plan.notes.append("config_version will be added, to verify which file each node runs")
    }
    if let warning = edit.plan.quorum.warning, !edit.isForNextStart { plan.warn([warning]) }
    plan.warn(edit.handEdits.rebuildWarnings + edit.delivery.warnings)
    plan.warnings += edit.checks.problems.uniqued(on: \.message).map { problem in
      let range = isOwnText ? problem.range : nil
      return ShownPlan.Warning(problem.message, at: range.map(findingText.place))
    }
    return plan
  }

  private func addReplacedEdits(to plan: inout ShownPlan) {
    for replaced in edit.handEdits.replaced {
      guard replaced.isDiscarded else {
        plan.notes.append("\(replaced.summary); this change includes it")
        continue
      }
      plan.warn(["\(replaced.summary); this change saves and replaces it"])
      if let loss = replaced.loss { plan.differences.append(loss) }
    }
  }

  /// The findings that don't stop the change.
  var findings: ShownPlan {
    var plan = ShownPlan()
    let refused = Set(edit.objections.findings)
    let oldErrors = edit.oldFindings.filter { $0.severity == .error && !refused.contains($0) }
    if !oldErrors.isEmpty {
      plan.warnings.append(
        ShownPlan.Warning(
          "the file had these errors before:", details: oldErrors.flatMap(findingText.lines)))
    }
    for finding in edit.newFindings where !refused.contains(finding) {
      plan.warnings.append(
        ShownPlan.Warning(
          "\(finding.message) [\(finding.rule)]", at: findingText.place(finding.range),
          details: Array(findingText.lines(finding).dropFirst())))
    }
    let count = edit.oldLintWarningCount
    if count > 0 { plan.notes.append("the file already had \(counted(count, "lint warning"))") }
    return plan
  }

  /// Adds the hazards that neither stop the change, nor are avoided by the way in which it is made.
  private func addHazards(to plan: inout ShownPlan) {
    for hazard in edit.plan.hazards where !edit.objections.hazards.contains(hazard) {
      // Its finding is shown.
      if hazard.id.isAddedMistake { continue }
      if edit.isForNextStart, !hazard.concernsStart { continue }
      if hazard.isRemovedBySteps, edit.takesLinkSteps { continue }
      if edit.delivery.stopsAllNodes, edit.isAvoidedByStopOfAll(hazard) { continue }
      if Hazard.ID.avoidedByRestart.contains(hazard.id), edit.restarts.shown != nil { continue }
      let isAvoided = Hazard.ID.avoidedByOwnSteps.contains(hazard.id) && !edit.steps.isEmpty
      // The checks have a warning about it.
      if hazard.id == .pingTimersJump, !isAvoided { continue }
      let remedy = isAvoided ? "; steps avoid that" : ""
      let message = "\(hazard.message)\(remedy) [\(hazard.id)]"
      if hazard.kind == .notice, !hazard.isWarning {
        plan.notes.append(message)
      } else {
        plan.warn([message])
      }
    }
  }
}
