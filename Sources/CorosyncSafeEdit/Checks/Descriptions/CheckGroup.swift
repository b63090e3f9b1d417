package import CorosyncReport

/// Checks that have the same subject, and the same effect on a change.
package enum CheckGroup: CaseIterable, Sendable {
  case runningCluster
  case refusedByReload
  case harmfulReload
  case notes
  case stoppingCorosync
  case separation
  case others
  case preconditions

  package var checks: [CheckDescription] {
    switch self {
    case .runningCluster: CheckDescription.runningCluster
    case .refusedByReload: CheckDescription.refusedByReload
    case .harmfulReload: CheckDescription.harmfulReload
    case .notes: CheckDescription.notes
    case .stoppingCorosync: CheckDescription.stoppingCorosync
    case .separation: CheckDescription.separation
    case .others: CheckDescription.others
    case .preconditions: CheckDescription.preconditions
    }
  }

  /// True if `--force` accepts the checks; a single refusal may still be final.
  package var isForcible: Bool {
    switch self {
    case .runningCluster, .harmfulReload, .stoppingCorosync, .separation, .others: true
    case .refusedByReload, .notes, .preconditions: false
    }
  }
}
