import CorosyncConf

/// A list of known findings that are not reported again.
///
/// Its text has a line for each finding, sorted: the fingerprint, the rule and the file. Only the
/// fingerprint counts; the rest is for people who compare two baselines.
public struct Baseline: Sendable, Hashable {
  /// The reason why a baseline can't be parsed.
  public struct ParsingError: Error, Sendable, Hashable, CustomStringConvertible {
    /// The number of the invalid line, from 1.
    public let line: Int

    /// The error message, in one clause.
    public let description: String
  }

  static let header = "# corosync-edit baseline 1"

  private var entries: [Fingerprint: String] = [:]

  /// Creates the baseline of all findings in some reports, including those between files.
  public init(_ reports: some Sequence<FileReport>) {
    for report in reports {
      let identity = escaped(report.identity)
      for finding in report.findings {
        entries[finding.fingerprint] = "\(finding.rule)  \(identity)"
      }
    }
  }

  /// Reads the text of a baseline; throws ``ParsingError`` for the first invalid line.
  public init(parsing text: String) throws(ParsingError) {
    // A checkout on Windows has other line ends, and editors leave blanks.
    let lines = text.drop { $0 == "\u{FEFF}" }.split(omittingEmptySubsequences: false) {
      ["\n", "\r\n", "\r"].contains($0)
    }.map { $0.trimming(\.isWhitespace) }
    let first = lines.firstIndex { !$0.isEmpty } ?? 0
    guard lines[first].split(whereSeparator: \.isWhitespace) == Self.header.split(separator: " ")
    else {
      throw ParsingError(
        line: first + 1, description: "a baseline starts with \"\(Self.header)\"")
    }
    for (index, line) in lines.enumerated() where !line.isEmpty && !line.hasPrefix("#") {
      guard let fingerprint = Fingerprint(line.prefix { !$0.isWhitespace }) else {
        throw ParsingError(
          line: index + 1, description: "an entry starts with 32 hexadecimal digits")
      }
      entries[fingerprint] = String(line.dropFirst(32).drop(while: \.isWhitespace))
    }
  }

  /// The number of findings in the baseline.
  public var count: Int { entries.count }

  /// Returns true if the baseline has the finding with this fingerprint.
  public func contains(_ fingerprint: Fingerprint) -> Bool { entries[fingerprint] != nil }

  /// The text of the baseline, with a newline after every line.
  public var text: String {
    let lines = entries.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
      .map { "\($0.key)  \($0.value)" }
    return ([Self.header] + lines).map { $0 + "\n" }.joined()
  }
}
