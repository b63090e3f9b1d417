import CorosyncConf
public import CorosyncStore
import SystemPackage

/// The result of a series of changes, with its details.
public struct SeriesOutcome: Sendable {
  /// The result of a series of changes.
  public enum Ending: Sendable {
    /// All steps were applied or rolled back, and the cluster runs the result.
    case completed
    /// Everything was checked, and nothing was written.
    case dryRun
    /// The user did not confirm the series in time, and all steps were rolled back.
    case rolledBackUnconfirmed
    /// The user stopped the series between two steps.
    case paused
    /// The record of the series was closed, and the file stays as it is.
    case dropped
    /// The next step could not be started.
    case stopped(SafeEditError)
    /// The next step was applied but did not succeed; its outcome has the current state.
    indirect case failed(EditOutcome)
    /// The file was changed by someone else between two steps, and stays as it is.
    case overtaken
  }

  /// The planned steps.
  public let series: ChangeSeries.Plan

  /// The number of steps that the file contains.
  public let position: Int

  /// The outcomes of the steps that succeeded, in order.
  public let steps: [EditOutcome]

  /// The result of the series.
  public internal(set) var ending: Ending

  /// The problems that did not change the result, one clause each.
  public internal(set) var warnings: [String]

  /// True if the series ended with no step applied, and has left no record to resume.
  package internal(set) var wasDiscarded = false

  /// True if the failed or unconfirmed step was rolled back only because the user has stopped it.
  package internal(set) var wasInterrupted = false

  /// The reason for the rollback if the series has ended as ``Ending/unconfirmed``.
  package internal(set) var rollbackCause = RollbackCause.deadline

  /// The `config_version` of the file; after a success, the one that the nodes were seen to run.
  ///
  /// Nil if the file has none or can't be read, and for a dry run.
  package private(set) var version: UInt64?

  /// The change as a whole, as the nodes have checked it; nil for a series that was continued.
  package internal(set) var checkedEdit: PreparedEdit?

  /// The path of the file, and the release for which its contents are read.
  let file: (path: String, release: Release)

  init(
    _ series: ChangeSeries.Plan, at position: Int, _ ending: Ending, of node: LocalNode,
    steps: [EditOutcome] = [], warnings: [String] = []
  ) {
    self.series = series
    self.position = position
    self.ending = ending
    self.steps = steps
    self.warnings = warnings
    file = (node.store.file.path.string, node.release)
    switch ending {
    case .dryRun: break
    case .completed where !steps.isEmpty: version = steps.last?.version
    default:
      version = (try? node.store.read()).flatMap { Configuration(Document($0.bytes)).configVersion }
    }
  }

  /// True if the first step has failed, and all nodes run the configuration from before the series.
  var isFirstStepRolledBack: Bool {
    guard case .failed(let step) = ending, case .rolledBack = step.result else { return false }
    return position == 0
  }
}
