import CorosyncStore

/// What a change is a part of.
enum ChangeRole: Sendable {
  /// The change is all that the caller has asked for.
  case command

  /// A dry run that only makes the new content, and checks it on this node.
  case preview

  /// A step of a job; `id` is nil while the job is being planned.
  ///
  /// `managesShortTimers` is false if the job's contents add and remove ``ShortTimers`` themselves.
  case jobStep(id: String?, managesShortTimers: Bool)

  /// A step of a repair, whose record holds other changes back.
  case repairStep

  /// A step of a series; `whole` is the role of the change that has needed the series.
  indirect case seriesStep(ChangeSeries, Change.Step, whole: ChangeRole)

  var isPreview: Bool { if case .preview = self { true } else { false } }
  var isPartOfRepair: Bool { if case .repairStep = whole { true } else { false } }

  /// The id of the job to which the change belongs; nil for none.
  var job: String? { if case .jobStep(let id, _) = whole { id } else { nil } }

  /// True if the change adds ``ShortTimers`` when it needs them, and removes them afterwards.
  var managesShortTimers: Bool {
    if case .jobStep(_, let manages) = whole { manages } else { true }
  }

  /// The series of which the change is a step; nil for none.
  var series: ChangeSeries? { if case .seriesStep(let series, _, _) = self { series } else { nil } }

  /// The checks that don't apply to a step, because its work was checked as a whole.
  var waivedChecks: Set<CheckName> {
    if job != nil || series != nil { return CheckName.ofNewChangesOnly }
    return isPartOfRepair ? CheckName.preventive : []
  }

  /// The place of the change in its ``series``.
  var step: Change.Step? { if case .seriesStep(_, let step, _) = self { step } else { nil } }

  private var whole: ChangeRole {
    if case .seriesStep(_, _, let whole) = self { whole } else { self }
  }
}
