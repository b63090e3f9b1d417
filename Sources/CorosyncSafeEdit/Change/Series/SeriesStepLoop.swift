import CorosyncConf
import CorosyncStore

/// Makes the steps of a series one after the other, or undoes them.
struct SeriesStepLoop: UsesEditContext {
  let context: EditContext
  let held: HeldSeries

  private static let rollbackIsCancelled =
    "the automatic rollback of --confirm-within is cancelled; the file stays as it is now"

  private var records: SeriesRecordKeeper { context.seriesRecords }

  /// Makes the steps of a series from its current position, or undoes them.
  ///
  /// Without `waitsForConfirmation`, a last step that has to be confirmed is left to the guards, and
  /// the series stays on record for them.
  func run(
    from start: Int, _ direction: SeriesDirection,
    waitsForConfirmation: Bool = true
  ) -> SeriesOutcome {
    let plan = held.series.plan
    var position = start
    var outcomes: [EditOutcome] = []
    let promisesRollback =
      direction == .onward && waitsForConfirmation && perChange.confirmWithin != nil
    /// Returns the outcome of the series at the present position.
    func outcome(_ ending: SeriesOutcome.Ending, _ warnings: [String] = []) -> SeriesOutcome {
      // With `--confirm-within`, the guards undo a series only if its last step waits for a
      // confirmation. If the series ends before that, the user is told that its steps stay.
      let isCancelled = promisesRollback && position > 0 && ending.leavesNothingToGuards
      return SeriesOutcome(
        plan, at: position, ending, of: localNode, steps: outcomes,
        warnings: warnings + (isCancelled ? [Self.rollbackIsCancelled] : []))
    }
    let goal = direction == .back ? 0 : plan.titles.count
    do {
      if goal < position { try refuseHarm(ofUndoing: held.series) }
    } catch {
      return outcome(.stopped(error))
    }
    while position != goal {
      let next = direction == .back ? position - 1 : position + 1
      let step = seriesStep(from: position, to: next, canPause: waitsForConfirmation)
      guard observer.interruption == nil, observer.goOn(with: step) else { return outcome(.paused) }
      observer.report(.step(step))
      do throws(SafeEditError) {
        guard let made = try SeriesStepMaker(context: context, series: held.series).make(step)
        else {
          return outcome(.overtaken, records.close(held))
        }
        reportEnd(of: step, made)
        switch made.result {
        case .verified, .written, .unchanged: outcomes.append(made)
        case .unconfirmed where !waitsForConfirmation:
          outcomes.append(made)
          position = next
          return outcome(.completed)
        case .unconfirmed(let seconds):
          observer.report(.waitingForConfirmation(of: made, seconds: seconds))
          switch decision(about: made.entry) {
          case .confirmed: outcomes.append(made)
          case .rolledBack: return undoUnconfirmed(made, from: position)
          case .rollbackRefused(let harm):
            return outcome(.failed(made.withRollbackRefused(for: harm)))
          case .unknown: return outcome(.failed(made))
          }
        case .rolledBack:
          var failure = outcome(.failed(made))
          failure.wasInterrupted = made.wasInterrupted
          return failure
        case .held, .uncertain, .dryRun: return outcome(.failed(made))
        }
      } catch {
        return outcome(.stopped(error))
      }
      position = next
      if position != goal, let made = outcomes.last {
        PauseAfterStep(localNode: localNode, members: context.members).run(after: made)
      }
    }
    let warnings = records.close(held)
    // If quorum is lost by now, the last step counts as failed. On pmxcfs the record can't be
    // closed then; that needs no warning, because the next command with quorum closes it.
    if let last = outcomes.last, let failure = lossOfQuorum(after: last) {
      outcomes.removeLast()
      return outcome(.failed(failure))
    }
    return outcome(.completed, warnings)
  }

  /// Describes the step between two neighboring positions for the observer.
  ///
  /// `canPause` is false for a caller that treats the steps as one change, and rolls all of them back.
  private func seriesStep(from position: Int, to next: Int, canPause: Bool) -> SeriesStep {
    let plan = held.series.plan
    var step = SeriesStep(number: max(position, next), of: plan.titles, isUndone: next < position)
    step.canPause = canPause
    step.isPartOfJob = role.job != nil
    step.temporaryLinks = plan.temporaryLinks(at: position)
    return step
  }

  /// Reports if a step has succeeded, unless the user has interrupted it.
  private func reportEnd(of step: SeriesStep, _ outcome: EditOutcome) {
    if case .rolledBack = outcome.result {
      if !outcome.wasInterrupted { observer.report(.stepRolledBack(step)) }
    } else {
      observer.report(.stepEnded(step, succeeded: FileOutcome.single(outcome).isSuccess))
    }
  }

  /// Returns the outcome of the last step if the cluster has lost quorum since; otherwise nil.
  private func lossOfQuorum(after step: EditOutcome) -> EditOutcome? {
    if perChange.acceptsLossOfQuorum { return nil }
    return step.afterLossOfQuorum(in: try? cluster?.state(within: .seconds(5)))
  }

  private enum Decision {
    case confirmed, rolledBack, unknown

    /// The user has stopped the command, but the members object to the rollback.
    case rollbackRefused([Objection])
  }

  /// Waits until the user has decided about a change, or until the time is over.
  private func decision(about id: EntryID?) -> Decision {
    guard let id else { return .unknown }
    var isUndoRequested = false
    var announcedHold: [String]?
    while let entry = try? store.journal.entry(id) {
      // Only `verified` counts. At the stage before it, other nodes may not know the decision yet,
      // and the change can still be undone.
      if entry.stage == .verified { return .confirmed }
      guard entry.isOpen else { return .rolledBack }
      // A failed read says nothing about the decision, so the next round reads again.
      if let live = try? store.liveContent(of: entry), live.content != .new { return .rolledBack }
      if observer.interruption != nil, !isUndoRequested {
        isUndoRequested = true
        do {
          _ = try context.decisionSender.decide(.back)
        } catch {
          // After any other failure, the guards roll the change back at its deadline.
          if case .objected(let harm) = error { return .rollbackRefused(harm) }
        }
      }
      let isDecided = [.prepared, .confirmed, .stands].contains(entry.stage)
      if entry.holdReasons != announcedHold, !isDecided {
        announcedHold = entry.holdReasons
        observer.report(.holdChanged(entry.holdReasons ?? []))
      }
      // The guards undo a change within seconds, but take over 90 to close one that they keep.
      // So the wait ends 150 seconds after the deadline, and at once if the entry has none.
      let end = (entry.deadline ?? UTCTime(secondsSince1970: 0)).adding(seconds: 150)
      guard clock.now() < end else { return .unknown }
      cluster?.rest(for: .milliseconds(200))
    }
    return .unknown
  }

  /// Undoes the earlier steps after the guards have undone a last step that nobody confirmed.
  ///
  /// This can't be paused: as soon as the program ends, the guards undo the remaining steps.
  private func undoUnconfirmed(_ lastStep: EditOutcome, from position: Int) -> SeriesOutcome {
    let cause = RollbackCause(
      of: try? lastStep.entry.map(store.journal.entry), since: lastStep.state,
      in: try? clusterState(), at: clock.now())
    var losses = LossWatch(since: lastStep.state)
    context.rollbackSettlingWait.run { losses.note($0) }
    let context = context.waiving(held.series.plan.checksWaivedIfUnconfirmed)
      .with(observer: ConfirmedObserver(base: observer, isInterruptible: false))
    var outcome = Self(context: context, held: held).run(from: position, .back)
    outcome.rollbackCause = cause
    outcome.wasInterrupted = observer.interruption != nil && outcome.position == 0
    outcome.warnings += losses.warnings(at: try? clusterState(), in: lastStep.edit.live)
    switch outcome.ending {
    case .completed: outcome.ending = .rolledBackUnconfirmed
    case .overtaken: outcome.warnings.append(Self.rollbackIsCancelled)
    default: break
    }
    return outcome
  }
}

extension EditOutcome {
  /// Returns the outcome of a step that goes on waiting, because Ctrl-C would have done harm.
  fileprivate func withRollbackRefused(for harm: [Objection]) -> EditOutcome {
    let rollback: ShellCommand = "corosync-edit rollback"
    let way = "to roll it back anyway: \(here: rollback.forcing(harm.map(\.id)))"
    return held(as: FailureAccount(causes: harm, state: [way], nextStep: .doctor))
  }
}

extension SeriesOutcome.Ending {
  /// True if the series has ended early, and no guard has a step that waits for a confirmation.
  fileprivate var leavesNothingToGuards: Bool {
    switch self {
    case .paused, .stopped, .overtaken: true
    case .failed(let step): if case .rolledBack = step.result { true } else { false }
    case .completed, .dryRun, .rolledBackUnconfirmed, .dropped: false
    }
  }
}

extension ChangeSeries.Plan {
  /// The checks that don't apply when the steps are undone because nobody confirmed the last one.
  ///
  /// Nobody is there to allow the undo without an offline node, so the check `members` is waived.
  /// But an offline node keeps the content from before the last step. If that has no link in common
  /// with the first content, the node could not rejoin, and so the check stays.
  var checksWaivedIfUnconfirmed: Set<CheckName> {
    let first = Configuration(Document(contents[0]))
    let beforeLastStep = Configuration(Document(contents[stepToConfirm - 1]))
    let sharesLink = first.links.contains { link in
      guard first.port(of: link) == beforeLastStep.port(of: link) else { return false }
      return first.nodes(in: beforeLastStep.nodeIDs).allSatisfy { node in
        let laterNode = beforeLastStep.node(node.id?.value)
        return node.addresses[link]?.value == laterNode?.addresses[link]?.value
      }
    }
    return sharesLink ? [.members] : []
  }
}
