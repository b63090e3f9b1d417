import CorosyncConf
import Synchronization

@testable import CorosyncSafeEdit

/// A user who agrees to all steps, and compares the progress of one command with the daemons.
final class SeriesObserver: EditObserver {
  private let run: SeriesSimulation
  private let program: Int
  private let hasSeenFailure = Mutex(false)

  init(_ run: SeriesSimulation, program: Int) {
    self.run = run
    self.program = program
  }

  private var person: Person { Person(world: run.world) }

  var interruption: String? { person.interruption }

  /// Declines after the warning that the change can't be rolled back.
  func confirm(_ plan: ChangePreview) -> Bool {
    guard let edit = plan.edit else { return true }
    if edit.takesLinkSteps { run.knowledge.withLock { $0.steps = edit.steps.map(\.bytes) } }
    let isPremature = run.world.state.withLock { state in
      !state.programs[program].isDead && state.hasUnfinishedRehearsal(of: program)
    }
    if isPremature { run.fail(["the user was asked after a rehearsal that had not ended"]) }
    return edit.delivery.promisesRollback
  }

  func goOn(with step: SeriesStep) -> Bool { true }

  func report(_ event: EditEvent) {
    if run.world.state.withLock({ $0.programs[program].isDead }) { return }
    person.report(event)
    switch event {
    case .waitingForConfirmation: run.askToConfirm()
    case .rollingBack: hasSeenFailure.withLock { $0 = true }
    case .step(let step) where !step.isUndone && run.series.isInSteps:
      if hasSeenFailure.withLock({ $0 }) { run.fail(["step \(step.number) followed a failed one"]) }
      run.checkStart(ofStep: step.number)
    default: break
    }
  }
}
