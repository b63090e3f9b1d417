public import CorosyncStore

/// The result of completing or rolling back an unfinished change, with its details.
public struct Recovery: Sendable {
  /// The result of completing or rolling back an unfinished change.
  public enum Result: Sendable, Hashable {
    /// The file has its old content: it was never replaced, or has been restored.
    case notWritten
    /// The file has the new content, and the whole cluster runs it.
    case verified
    /// The file has the new content, and no daemon was asked to load it.
    case completed
    /// The old content was restored, because the cluster did not run the new one.
    case rolledBack(reasons: [String])
    /// The file was changed by someone else since, and stays as it is.
    case overtaken
    /// The change could be neither completed nor rolled back.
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
  /// The reasons why the content does not run or could not be rolled back; empty if there was no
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
