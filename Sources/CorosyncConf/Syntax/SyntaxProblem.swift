/// An error that the daemon's parser finds in a file.
///
/// The daemon stops at its first error; a document also lists the later ones that it can detect.
public struct SyntaxProblem: Sendable, Hashable {
  /// The errors of the daemon's parser; the raw value is its message.
  public enum Kind: String, Sendable, Hashable, CaseIterable {
    /// More than 510 bytes before the line end, or a NUL that hides the line end from the daemon.
    case lineTooLong = "Line too long"
    /// A `{` without a name before it.
    case sectionNameMissing = "Missing section name before opening bracket '{'"
    /// A `{` with other text after it on the line.
    case extraAfterOpen = "Extra characters after opening bracket '{'"
    /// The path of the section is longer than 254 bytes.
    case sectionPathTooLong = "Start of section makes total cmap path too long"
    /// A colon without a key before it; an error from 3.1.10 on.
    case keyEmpty = "Key name can't be empty"
    /// The path of the key is longer than 254 bytes.
    case keyPathTooLong = "New key makes total cmap path too long"
    /// A `}` with other text on its line.
    case extraAroundClose = "Extra characters before or after closing bracket '}'"
    /// A `}` without an open section.
    case unexpectedClose = "Unexpected closing brace"
    /// A line with neither a colon nor a brace.
    case notAStatement = "Line is not opening or closing section or key value"
    /// The file ends inside a section.
    case missingClose = "Missing closing brace"

    /// The message that the daemon prints.
    package var daemonMessage: String { rawValue }
  }

  /// The kind of error.
  public let kind: Kind

  /// The bytes at fault, always within one line; for a missing brace the name of the section.
  public let range: Range<Int>

  /// The index in ``Document/lines`` of the line at fault; for a missing brace the line that opens
  /// the section.
  public let line: Int

  /// The line number that the daemon prints.
  ///
  /// The daemon counts lines as described at ``Line``, and reports a missing brace at the last
  /// line.
  public let daemonLine: Int
}
