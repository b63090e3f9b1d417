package import CorosyncConf

/// The result of linting files and directories; it is encoded as `lint --format json` prints it.
public struct LintResult: Sendable, Encodable {
  /// The highest number of findings of one file that are encoded or printed.
  package static let shownLimit = 1000

  /// A report for each file, sorted by path.
  public internal(set) var files: [FileReport] = []

  /// The directories that have no configuration file or can't be searched.
  package internal(set) var unsearched: [FileReport] = []

  /// The number of files and directories that settings files exclude.
  package internal(set) var excludedCount = 0

  /// The number of checked files that the base does not have; 0 if no base was given.
  package internal(set) var uncomparedCount = 0

  /// True if the base is the checked-out commit, and no file differs from it.
  package internal(set) var isComparedWithItself = false

  /// The repairs of each file, if repairs were requested.
  package internal(set) var repairs: [FileRepairResult] = []

  /// The problems with settings files, and with files that were written nevertheless.
  package internal(set) var warnings: [String] = []

  /// The number of findings that were written to the baseline; nil if it was not written.
  package internal(set) var recordedCount: Int?

  /// The versions of corosync for which files were checked.
  package internal(set) var releases: Set<Release> = []

  /// The findings of all files, by file and position.
  public var findings: [LintFinding] { files.flatMap(\.findings) }

  /// The reasons why files or directories were not checked, one clause for each.
  public var failures: [String] { (unsearched + files).compactMap(\.failure) }

  /// True if every file was checked and nothing was found.
  public var isClean: Bool { failures.isEmpty && files.allSatisfy(\.findings.isEmpty) }

  /// True if every file was checked, and has passed; see ``FileReport/hasPassed``.
  public var hasPassed: Bool { failures.isEmpty && files.allSatisfy(\.hasPassed) }

  /// Encodes an array of the findings, at most 1000 of each file, without ``failures``.
  public func encode(to encoder: any Encoder) throws {
    try files.flatMap { Self.json(of: $0.findings) }.encode(to: encoder)
  }

  /// The JSON of the findings of one file, as far as they are shown.
  package static func json(of findings: [LintFinding]) -> [LintFindingJSON] {
    findings.prefix(shownLimit).map { LintFindingJSON($0) }
  }
}
