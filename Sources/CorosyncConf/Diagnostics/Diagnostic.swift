/// A finding about a configuration: its place, the rule that found it, and possible repairs.
public struct Diagnostic: Sendable, Hashable {
  /// The rule that found it.
  public let rule: RuleID
  /// The severity of the finding.
  public private(set) var severity: Severity

  /// The bytes that the finding is about; empty if something is missing at that place.
  public internal(set) var range: Range<Int>

  /// The fault, in one clause without a full stop and with real values in quotes.
  ///
  /// Values from the file are escaped.
  public internal(set) var message: String

  /// Other places that explain the finding, in reading order; may be empty.
  public internal(set) var notes: [Note]

  /// Repairs, the best one first; may be empty.
  public internal(set) var fixIts: [FixIt]

  /// The number of later findings of the same kind that were left out, because there are too many.
  package var unmadeCount = 0

  /// Creates a finding of a rule at a place.
  public init(
    _ rule: RuleID, _ severity: Severity, at range: Range<Int>, _ message: String,
    notes: [Note] = [], fixIts: [FixIt] = []
  ) {
    self.rule = rule
    self.severity = severity
    self.range = range
    self.message = message
    self.notes = notes
    self.fixIts = fixIts
  }
}

extension Diagnostic {
  /// A copy of this finding with the severity of an error.
  package var asError: Diagnostic {
    var finding = self
    finding.severity = .error
    return finding
  }

  /// Returns this finding with a last note, which is about the finding's own place.
  package func adding(note: String) -> Diagnostic {
    var finding = self
    finding.notes.append(Note(at: range, note))
    return finding
  }

  /// A copy of this finding without repairs.
  package var withoutFixIts: Diagnostic {
    var finding = self
    finding.fixIts = []
    return finding
  }
}

/// Identifies a finding by its rule and message, so that it can be recognized in another file.
package struct FindingIdentity: Hashable {
  private let rule: RuleID
  private let message: String

  package init(_ finding: Diagnostic) {
    rule = finding.rule
    message = finding.message
  }
}

extension Diagnostic {
  /// The severity of a finding.
  public enum Severity: String, Sendable, Hashable, CaseIterable, Comparable {
    /// The daemon refuses or misreads the file.
    case error
    /// The daemon accepts the file, but this is probably not what was meant.
    case warning

    public static func < (left: Severity, right: Severity) -> Bool {
      left == .error && right == .warning
    }
  }

  /// Another place that a finding refers to.
  public struct Note: Sendable, Hashable {
    /// The bytes of the file that the note is about.
    public let range: Range<Int>
    /// The explanation: one clause without a full stop.
    public let message: String

    /// Creates a note about a place.
    public init(at range: Range<Int>, _ message: String) {
      self.range = range
      self.message = message
    }
  }

  /// A repair for a finding.
  public struct FixIt: Sendable, Hashable {
    /// The repair as an imperative: `remove the key`.
    public let title: String

    /// True if the repair removes nothing that may have been meant.
    ///
    /// A value that the daemon ignores is often the one that was meant.
    public let isSafe: Bool

    /// True if the daemon loads different keys or values afterwards, or accepts a file that it
    /// refused.
    ///
    /// A repair can be safe and still change the map: it then writes the same setting in another
    /// way, or adds something that was certainly lost.
    public let changesMap: Bool

    /// The edits, which don't overlap and are applied together.
    public let edits: [SourceEdit]

    /// Creates a repair; `title` is an imperative.
    public init(_ title: String, isSafe: Bool, changesMap: Bool, edits: [SourceEdit]) {
      self.title = title
      self.isSafe = isSafe
      self.changesMap = changesMap
      self.edits = edits
    }
  }
}

extension Sequence<Diagnostic> {
  /// Returns the findings ordered by place; at the same place, errors come before warnings.
  public func sortedByPosition() -> [Diagnostic] {
    sorted { $0.sortKey < $1.sortKey }
  }

  /// Separates the findings into new ones and those that an earlier content of the file has too.
  package func separated(known: [Diagnostic]) -> (new: [Diagnostic], old: [Diagnostic]) {
    // Each known finding accounts for only one equal finding.
    var unmatched = Dictionary(known.map { (FindingIdentity($0), 1) }, uniquingKeysWith: +)
    var new: [Diagnostic] = []
    var old: [Diagnostic] = []
    for finding in self {
      let identity = FindingIdentity(finding)
      if let count = unmatched[identity], count > 0 {
        unmatched[identity] = count - 1
        old.append(finding)
      } else {
        new.append(finding)
      }
    }
    return (new, old)
  }
}

extension Diagnostic {
  fileprivate var sortKey: (start: Int, end: Int, severity: Severity, rule: String) {
    (range.lowerBound, range.upperBound, severity, rule.rawValue)
  }
}

/// The name of a rule in kebab case, which names the fault: `duplicate-node-id`.
///
/// A name is never reused for another rule.
public struct RuleID: RawRepresentable, Sendable, Hashable, ExpressibleByStringLiteral,
  CustomStringConvertible
{
  public let rawValue: String

  public init(rawValue: String) { self.rawValue = rawValue }

  public init(stringLiteral name: String) { rawValue = name }

  public var description: String { rawValue }
}
