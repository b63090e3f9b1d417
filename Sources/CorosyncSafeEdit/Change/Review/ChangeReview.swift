import CorosyncConf
import CorosyncStore

/// What a change means for the machines, and for other programs: its risks, and the work it leaves.
///
/// This follows from the two files and from this machine, so it is the same whichever command or
/// program has made the new file. Only what differs is judged: an old fault blocks no other change.
struct ChangeReview {
  /// The time at which a new quorum device is started.
  enum DeviceStart {
    case atOnce
    /// corosync runs with an option that excludes a device.
    case afterRestart
  }

  /// The problems that refuse the change, unless they are overridden.
  var objections: [Objection] = []

  /// The warnings, the notes, and the tasks before and after the change.
  var shown = ShownPlan()

  /// Nil unless the command starts the quorum device that the change adds.
  var deviceStart: DeviceStart?

  /// Returns this review with the results of another.
  func adding(_ other: ChangeReview) -> ChangeReview {
    ChangeReview(
      objections: objections + other.objections, shown: shown.adding(other.shown),
      deviceStart: deviceStart ?? other.deviceStart)
  }
}

extension ChangeReview {
  init(of change: ReviewedChange) {
    let added = AddedMachines(of: change)
    let parts = [
      AddedNodeReview(change, added).review, RemovedNodeReview(change).review,
      RenamedNodeReview(change).review, DeviceReview(change).review, MovedLinkReview(change).review,
      ResilienceReview(change, added).review, RenamedClusterReview(change).review,
    ]
    self = parts.reduce(ChangeReview()) { $0.adding($1) }
    shown.afterwards.removeAll(where: \.items.isEmpty)
  }

  /// Throws the objections that `forced` does not override.
  func refuseObjections(except forced: Set<CheckName>) throws(SafeEditError) {
    let refusals = objections.filter { !forced.overrides($0) }
    guard refusals.isEmpty else { throw .objected(refusals) }
  }

  /// What the user is shown of a change that is not refused; objections become warnings.
  var withoutRefusal: ShownPlan {
    var plan = shown
    plan.warn(objections.map(\.headline))
    return plan
  }
}

extension ReadsLocalNode {
  /// Returns the tasks after a change that has begun earlier.
  ///
  /// `supplied` has the labels of the nodes that have got the new file although they are not members.
  func tasks(
    afterChanging old: Configuration, to new: Configuration, besides supplied: [String] = []
  )
    -> [ShownPlan.Tasks]
  {
    let review = ChangeReview(of: ReviewedChange(from: old, to: new, on: localNode))
    return review.shown.afterwards
      + tasksForAbsentNodes(afterChanging: old, to: new, besides: supplied)
  }
}
