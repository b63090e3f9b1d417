/// A version of corosync, such as 3.1.7.
///
/// The daemon's parser changed during the 3.1 series, so everything that depends on the version
/// takes one of these. Versions are ordered by number.
public struct Release: Hashable, Sendable, Comparable, CustomStringConvertible {
  /// The major version: 3 in 3.1.7.
  public let major: Int
  /// The minor version: 1 in 3.1.7.
  public let minor: Int
  /// The patch level: 7 in 3.1.7.
  public let patch: Int

  /// Creates a version from its three numbers.
  public init(_ major: Int, _ minor: Int, _ patch: Int) {
    self.major = major
    self.minor = minor
    self.patch = patch
  }

  /// Parses a version as packages and programs write it: `3.1.7`, `3.1.7-1+deb12u2`, `3.1`.
  ///
  /// Ignores text after the numbers; missing numbers are 0, and `next` is ``next``. Returns nil if
  /// the text does not start with a number.
  public init?(_ text: some StringProtocol) {
    if text == Self.nextName {
      self = .next
      return
    }
    var numbers: [Int] = []
    for part in text.split(separator: ".", maxSplits: 2, omittingEmptySubsequences: false) {
      guard let number = Int(part.prefix { $0.isASCII && $0.isNumber }) else { break }
      numbers.append(number)
    }
    guard let major = numbers.first else { return nil }
    let minor = numbers.count > 1 ? numbers[1] : 0
    let patch = numbers.count > 2 ? numbers[2] : 0
    self.init(major, minor, patch)
  }

  /// The version that Debian 12 ships.
  public static let debian12 = Release(3, 1, 7)

  /// The newest version that this library knows.
  public static let newest = Release(3, 1, 10)

  /// The unnumbered version after ``newest``, with the rules of the main branch of August 2026.
  public static let next = Release(.max, 0, 0)

  private static let nextName = "next"

  public var description: String {
    self == .next ? Self.nextName : "\(major).\(minor).\(patch)"
  }

  public static func < (left: Release, right: Release) -> Bool {
    (left.major, left.minor, left.patch) < (right.major, right.minor, right.patch)
  }
}

extension Release {
  /// True for corosync 1 and 2; the releases 2.99 were previews of corosync 3.
  package var isBeforeKnet: Bool { self < Release(2, 99, 0) }

  /// True if the parser treats the single byte 0xA0 as a blank.
  ///
  /// Source: corosync 3.1.8, `remove_whitespace`.
  package var treatsA0AsBlank: Bool { self >= Release(3, 1, 8) }

  /// True if the parser refuses a key without a name.
  ///
  /// Source: corosync 3.1.10, `parse_section`.
  package var refusesEmptyKeys: Bool { self >= Release(3, 1, 10) }

  /// True if corosync encrypts by default, refuses to run without encryption, and has only the
  /// transport knet.
  ///
  /// Source: the build options `unencrypted` and `udpu`, which are off by default.
  package var isAlwaysEncrypted: Bool { self >= .next }
}

/// Changes within 3.1.x in how the daemon stores values; changes of keys are in the catalogue.
extension Release {
  /// True if the parser refuses a bad unsigned number; older daemons abort.
  var refusesBadUnsigned: Bool { self >= Release(3, 1, 10) }

  /// True if the parser tells subsections of special sections from the section itself.
  ///
  /// Older releases treat the keys and the closing brace of a subsection as if they belonged to the
  /// enclosing section.
  package var separatesSubsections: Bool { self >= Release(3, 1, 10) }
}
