import CorosyncConf
import FoundationEssentials

extension PreparedJob {
  /// The plan with the steps that are left, and with what these steps do to daemons.
  package var shownPlan: ShownPlan {
    let steps = job.steps + job.finalSteps
    var shown = plan.shown
    shown.heading = shown.heading ?? ShownPlan.heading(on: context.machines.namesByNodeID)
    shown.steps = ShownPlan.Steps(
      titles, .made, doneIndices: indicesOfDoneSteps(among: steps), going: direction)
    let effects = shown.steps.list.flatMap { daemons(of: steps[$0.number - 1]) }
    switch direction {
    case .onward: shown.daemons = effects.merged
    case .back: shown.daemons = effects.map(\.undone).merged
    case .stay: break
    }
    if direction == .onward, context.machines != record.machines {
      shown.warn(job.warningsWithFewerMachines(context))
    }
    shown.effects += shown.effectsOnResources
    let isOnProxmox = context.members.contains { context[$0]?.report.isOfProxmox == true }
    if isOnProxmox { shown.effects += shown.effectsOnPmxcfs }
    return shown
  }

  private func indicesOfDoneSteps(among steps: [any JobStep]) -> Set<Int> {
    // A rollback undoes every step, because one that is not done may have begun.
    if direction == .back { return Set(job.steps.indices.filter { steps[$0].needsUndo(context) }) }
    guard context.isResumed else { return record.isPastReturn ? Set(job.steps.indices) : [] }
    let firstOpen = record.isPastReturn ? job.steps.count : 0
    // A later step can look done only because an earlier one has yet to disturb it.
    let done = steps.indices.dropFirst(firstOpen).prefix {
      (try? steps[$0].isDone(context)) == true
    }
    return Set(0..<firstOpen).union(done)
  }

  private func daemons(of step: any JobStep) -> [DaemonEffect] {
    let reloaders = step.reloadedContents.isEmpty ? [] : context.members.namesByNodeID
    return SystemService.corosync.effects(.reload, on: reloaders) + step.daemons(context)
  }
}

extension [Participant] {
  var namesByNodeID: [String] { sorted { $0.id < $1.id }.map(\.name) }
}
