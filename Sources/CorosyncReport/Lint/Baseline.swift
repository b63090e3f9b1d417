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
    // A checkout on Windows has other line ends.
    let lines = text.drop { $0 == "\u{FEFF}" }.split(omittingEmptySubsequences: false) {
      ["\n", "\r\n", "\r"].contains($0)
    }
    for (index, line) in lines.enumerated() {
      if index == 0, line != Self.header {
        throw ParsingError(line: 1, description: "a baseline starts with \"\(Self.header)\"")
      }
      if line.isEmpty || line.hasPrefix("#") { continue }
      guard let fingerprint = Fingerprint(line.prefix { $0 != " " }) else {
        throw ParsingError(
          line: index + 1, description: "an entry starts with 32 hexadecimal digits")
      }
      entries[fingerprint] = String(line.dropFirst(32).drop { $0 == " " })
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

/// Identifies a finding even after the lines around it change.
///
/// The fingerprint is a hash of the file's name, the rule, the text of the line and, for several
/// equal findings, their order.
public struct Fingerprint: Sendable, Hashable, Comparable, CustomStringConvertible {
  private let high: UInt64
  private let low: UInt64

  /// The fingerprint as 32 hexadecimal digits.
  public var description: String { hexadecimal(high, digits: 16) + hexadecimal(low, digits: 16) }

  /// Creates a fingerprint from its ``description``; nil for any other text.
  public init?(_ text: some StringProtocol) {
    guard text.utf8.count == 32, text.utf8.allSatisfy({ $0 != UInt8(ascii: "+") }),
      let high = UInt64(text.prefix(16), radix: 16), let low = UInt64(text.suffix(16), radix: 16)
    else { return nil }
    self.high = high
    self.low = low
  }

  /// Creates a hash of some parts, which also depends on where one part ends and the next begins.
  init(_ parts: [some Collection<UInt8>]) {
    var high: UInt64 = 0xCBF2_9CE4_8422_2325
    var low: UInt64 = 0x9E37_79B9_7F4A_7C15
    func mix(_ byte: UInt8) {
      high = (high ^ UInt64(byte)) &* 0x0000_0100_0000_01B3
      low = (low &+ UInt64(byte) &+ 1) &* 0xBF58_476D_1CE4_E5B9
      low ^= low >> 29
    }
    for part in parts {
      for byte in part { mix(byte) }
      withUnsafeBytes(of: UInt64(part.count).littleEndian) { for byte in $0 { mix(byte) } }
    }
    self.high = high
    self.low = low
  }

  public static func < (left: Fingerprint, right: Fingerprint) -> Bool {
    (left.high, left.low) < (right.high, right.low)
  }

}

/// Makes the fingerprints of a file's findings, which have to be passed in their order.
struct FingerprintMaker {
  private let document: Document
  private let identity: String
  private var seen: [Fingerprint: Int] = [:]

  init(_ document: Document, identity: String) {
    self.document = document
    self.identity = identity
  }

  mutating func next(for finding: Diagnostic) -> Fingerprint {
    let line = document.lineIndex(at: finding.range.lowerBound).map { document.lines[$0].content }
    let content = document[line ?? 0..<0].filter { $0 != .space && $0 != .tab }
    let parts = [Array(identity.utf8), Array(finding.rule.rawValue.utf8), content]
    let first = Fingerprint(parts)
    let count = seen[first, default: 0]
    seen[first] = count + 1
    return count == 0 ? first : Fingerprint(parts + [Array(String(count).utf8)])
  }
}
