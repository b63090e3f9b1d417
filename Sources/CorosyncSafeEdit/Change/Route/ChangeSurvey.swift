import CorosyncConf
import CorosyncStore

/// The facts from which the ``Route`` of a change is chosen.
struct ChangeSurvey {
  /// What is missing until the cluster runs the change.
  enum Work { case nothing, reload, write }

  /// The user's request, with what has to be changed along with it.
  let request: EditRequest

  /// The change, with its plan and the state of the cluster.
  var edit: PreparedEdit
  var work = Work.write
}

/// Compares a request with this node's file and daemon.
struct ChangeSurveyor: UsesEditContext {
  let change: SingleChange

  var context: EditContext { change.context }

  func survey(_ request: EditRequest) throws(SafeEditError) -> ChangeSurvey {
    var survey = ChangeSurvey(request: request, edit: try change.prepare(request))
    if let request = removingLeftoverTimers(request, from: survey.edit.live) {
      survey = ChangeSurvey(request: request, edit: try change.prepare(request))
    }
    let othersMayDiffer = options.unifiesFiles && !store.backend.distributes
    guard survey.edit.isUnchanged, !othersMayDiffer else { return survey }
    return surveyDaemons(for: survey.edit, survey.request)
  }

  /// Returns a request that also removes the short timers which the same change has left; nil if
  /// it has left none.
  private func removingLeftoverTimers(_ request: EditRequest, from live: Configuration)
    -> EditRequest?
  {
    guard cluster != nil, options.managesShortTimers, options.confirmWithin == nil,
      case .operations(let operations) = request.content,
      let interrupted = InterruptedEncryptionChange(leaving: live, in: store),

      let wanted = try? interrupted.before.document.applying(operations)
    else { return nil }
    let timers = ShortTimers(insteadOf: Configuration(wanted))
    guard timers.isOnlyDifference(in: interrupted.after) || interrupted.command == request.command
    else { return nil }
    return request.with(.operations(timers.ending(in: live) + operations))
  }

  /// Finds out if all members run a file that already has the change.
  private func surveyDaemons(for edit: PreparedEdit, _ request: EditRequest) -> ChangeSurvey {
    let members = edit.state?.joined ?? []
    let isLoaded = members.allSatisfy { $0.configVersion ?? 0 == edit.live.version }
    return ChangeSurvey(request: request, edit: edit, work: isLoaded ? .nothing : .reload)
  }
}
