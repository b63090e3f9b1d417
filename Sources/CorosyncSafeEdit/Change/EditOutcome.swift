public import CorosyncConf
public import CorosyncStore

/// The result of a change, with its details.
public struct EditOutcome: Sendable {
  /// The result of a change.
  public enum Result: Sendable, Hashable {
    /// The file already had the wanted content.
    case unchanged
    /// Everything was checked, and nothing was written.
    case dryRun
    /// The file was written, and no daemon was asked to load it.
    case written
    /// The whole cluster runs the new content.
    case verified
    /// All nodes run the new content, and will undo the change unless the user confirms it within
    /// this time.
    case unconfirmed(seconds: Int)
    /// The old content was restored, and the whole cluster runs it; the reasons are those of the
    /// failed change.
    case rolledBack(reasons: [String])
    /// The cluster does not run the new content, and the rollback failed or was not possible.
    case uncertain(reasons: [String])
  }

  /// The result of the change.
  public let result: Result
  /// The change as it was prepared.
  public let edit: PreparedEdit

  /// The journal entry of the change; nil if nothing was written.
  public let entry: EntryID?

  /// The `config_version` of the file's current content; nil if it has none.
  public let version: UInt64?

  /// The names of the nodes whose files were changed together, this node first; empty if only this
  /// node's file was.
  public var nodes: [String] = []

  /// The state of the cluster after the change; nil if no daemon uses the file or answers.
  public let state: ClusterState?

  /// The problems that did not change the result, one clause each.
  public let warnings: [String]
}

/// A step of a series of changes.
public struct SeriesStep: Sendable, Hashable {
  /// The number of the step, from 1.
  public let number: Int

  /// The number of steps in the series.
  public let count: Int

  /// The title of the step, in the imperative.
  public let title: String

  /// True if the step is being undone.
  public let isUndone: Bool
}

/// The result of a series of changes, with its details.
public struct SeriesOutcome: Sendable {
  /// The result of a series of changes.
  public enum Ending: Sendable {
    /// All steps were made, or undone, and the cluster runs the result.
    case completed
    /// Everything was checked, and nothing was written.
    case dryRun
    /// The user did not confirm the series in time, and all steps were undone.
    case unconfirmed
    /// The user stopped the series between two steps.
    case paused
    /// The record of the series was closed, and the file stays as it is.
    case dropped
    /// The next step could not be started.
    case stopped(SafeEditError)
    /// The next step was made but did not succeed; its outcome has the current state.
    case failed(EditOutcome)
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
  public let ending: Ending

  /// The problems that did not change the result, one clause each.
  public let warnings: [String]
}

/// The result of completing or undoing an unfinished change, with its details.
public struct Recovery: Sendable {
  /// The result of completing or undoing an unfinished change.
  public enum Result: Sendable, Hashable {
    /// The file has its old content, which it never lost or has again.
    case notWritten
    /// The file has the new content, and the whole cluster runs it.
    case verified
    /// The file has the new content, and no daemon was asked to load it.
    case completed
    /// The old content was restored, because the cluster did not run the new one.
    case rolledBack(reasons: [String])
    /// The file was changed by someone else since, and stays as it is.
    case overtaken
    /// The change could neither be completed nor undone.
    case failed(reasons: [String])
    /// The change stays open until corosync runs on this node, which will start with this content.
    ///
    /// `unseenVersion` is the `config_version` of the new content, which other members may be
    /// running. It is nil if they can't be running it, or if the file has a higher
    /// `config_version`.
    case waiting(RecordedContent, unseenVersion: UInt64?)
    /// This change of all nodes stays open until corosync runs on this node.
    ///
    /// The other nodes know which file this one needs for its next start.
    case waitingForOthers
    /// The change was closed without a check of the cluster, for these reasons; the file is
    /// unchanged.
    case kept(reasons: [String])
    /// A running program is working on the change.
    case inProgress
  }

  /// The unfinished change as it was found.
  public let entry: JournalEntry
  /// The result.
  public let result: Result

  /// The paths of temporary files that were removed.
  public internal(set) var removedFiles: [String] = []

  /// The problems that did not change the result, one clause each.
  public internal(set) var warnings: [String] = []
}

extension Recovery.Result {
  /// The reasons why the content does not run or could not be undone; empty if there was no
  /// problem.
  public var reasons: [String] {
    switch self {
    case .rolledBack(let reasons), .failed(let reasons), .kept(let reasons): reasons
    case .notWritten, .verified, .completed, .overtaken, .inProgress, .waiting, .waitingForOthers:
      []
    }
  }

  var isFinal: Bool {
    switch self {
    case .failed, .inProgress, .waiting, .waitingForOthers: false
    case .notWritten, .verified, .completed, .rolledBack, .overtaken, .kept: true
    }
  }
}
