public import CorosyncConf

/// The result of repairing a file, in rounds until nothing is left to repair.
public struct FixRun: Sendable {
  /// A repair that was made.
  public struct Applied: Sendable, Hashable {
    /// The rule whose finding was repaired.
    public let rule: RuleID

    /// The message of the finding, with the old values.
    public let message: String
    /// The repair as an imperative.
    public let title: String

    /// The line number of the finding, in the file as it was after the earlier rounds of repairs.
    public let line: Int

    /// True if the daemon loads different keys or values because of the repair, or accepts a file
    /// that it refused.
    public let changesMap: Bool
  }

  /// The repaired content; the old content if there was nothing to repair.
  public private(set) var bytes: [UInt8]

  /// The repairs in the order in which they were made.
  public private(set) var applied: [Applied] = []

  /// The reason why a file with findings must not be changed at all; nil if it may be.
  package private(set) var objection: EditError?

  /// Repairs a file.
  ///
  /// A repair is left out if it would give the daemon a new reason to refuse the file.
  ///
  /// - Parameters:
  ///   - source: The file.
  ///   - linter: Finds the problems; findings that it does not show are not repaired.
  ///   - isUnsafeAllowed: True if repairs are allowed that may change the file's meaning.
  public init(_ source: LintSource, with linter: Linter, allowingUnsafe isUnsafeAllowed: Bool) {
    bytes = source.bytes
    let file = linter.check(source)
    if file.findings.isEmpty { return }
    if file.findings.allSatisfy(\.diagnostic.fixIts.isEmpty) {
      objection = file.configuration.document.objection(to: .rewrite)
      return
    }
    var fixer = FileFixer(source, checkedAs: file, with: linter, allowingUnsafe: isUnsafeAllowed)
    fixer.run()
    bytes = fixer.source.bytes
    applied = fixer.applied
  }
}

extension LintSource {
  /// Returns the same file with other content.
  public func replacing(_ bytes: [UInt8]) -> LintSource {
    var source = LintSource(name: name, identity: identity, bytes: bytes, base: base)
    source.target = target
    source.isNew = isNew
    return source
  }
}
