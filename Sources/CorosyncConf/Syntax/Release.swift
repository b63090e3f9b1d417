/// A version of corosync, such as 3.1.7, and from 3.2.0 on its kind of build.
///
/// The daemon's parser changed during the 3.1 series, so everything that depends on the version
/// takes one of these. Versions are ordered by number, and then by what their builds allow.
public struct Release: Hashable, Sendable, Comparable, CustomStringConvertible {
  /// A kind of build, in the order of what it allows.
  ///
  /// Source: the options `--enable-unencrypted` and `--enable-udpu` of corosync 3.2.0.
  public enum Build: Hashable, Sendable, Comparable, CaseIterable {
    /// The default build of 3.2.0 and later, which always encrypts and has only knet.
    case standard
    /// A build that also allows traffic without encryption: `3.2.0+unencrypted`.
    case unencrypted
    /// A build that allows that, and has udp and udpu too: `3.2.0+udpu`, and all before 3.2.0.
    case udpu
  }

  /// The major version: 3 in 3.1.7.
  public let major: Int
  /// The minor version: 1 in 3.1.7.
  public let minor: Int
  /// The patch level: 7 in 3.1.7.
  public let patch: Int
  /// The kind of build.
  public let build: Build

  /// Creates a version from its three numbers; `build` is ignored before 3.2.0.
  public init(_ major: Int, _ minor: Int, _ patch: Int, build: Build = .standard) {
    self.major = major
    self.minor = minor
    self.patch = patch
    self.build = (major, minor) < (3, 2) ? .udpu : build
  }

  /// Parses a version as packages and programs write it: `3.1.7`, `3.1.7-1+deb12u2`, `3.1`.
  ///
  /// The endings `+unencrypted` and `+udpu` name a ``Build``, and so does the `-pve` of Proxmox VE's
  /// packages. Ignores other text after the numbers; missing numbers are 0, and `next` is ``next``.
  /// Returns nil if the text does not start with a number.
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
    let named = [Build.unencrypted, .udpu].first { text.hasSuffix("+\($0.name)") }
    let isOfProxmox = text.split(separator: "-").contains { $0.hasPrefix("pve") }
    self.init(major, minor, patch, build: named ?? (isOfProxmox ? .udpu : .standard))
  }

  /// The version that Debian 12 ships.
  public static let debian12 = Release(3, 1, 7)

  /// The newest version that this library knows, in the build that allows all that 3.1 does.
  public static let newest = Release(3, 2, 0, build: .udpu)

  /// The unnumbered version after ``newest`` in its default build, with the rules of the main branch
  /// of January 2027.
  public static let next = Release(.max, 0, 0)

  /// The default build of the first version that has several kinds.
  package static let firstWithBuilds = Release(3, 2, 0)

  private static let nextName = "next"

  /// The version without its build, such as `3.2.0`.
  package var number: String { major == .max ? Self.nextName : "\(major).\(minor).\(patch)" }

  public var description: String {
    self < .firstWithBuilds || build == .standard ? number : "\(number)+\(build.name)"
  }

  public static func < (left: Release, right: Release) -> Bool {
    (left.major, left.minor, left.patch, left.build)
      < (right.major, right.minor, right.patch, right.build)
  }
}

extension Release.Build {
  /// The name of the build in a version, which is also that of its option.
  package var name: String {
    switch self {
    case .standard: "standard"
    case .unencrypted: "unencrypted"
    case .udpu: "udpu"
    }
  }
}

extension Release: Codable {
  /// Reads a version from its ``description``.
  public init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    guard let release = Release(try container.decode(String.self)) else {
      throw DecodingError.dataCorruptedError(in: container, debugDescription: "not a version")
    }
    self = release
  }

  /// Writes the ``description``.
  public func encode(to encoder: any Encoder) throws { try description.encode(to: encoder) }
}

extension Release {
  /// Returns this version in a kind of build; for one that it lacks, the first version that has it.
  package func with(_ build: Build) -> Release {
    let version = build == self.build ? self : max(self, .firstWithBuilds)
    return Release(version.major, version.minor, version.patch, build: build)
  }

  /// Returns the build that a platform ships, unless this is ``next`` or names a build itself.
  ///
  /// Source: `debian/rules` of Proxmox VE's corosync 3.2.0-pve1.
  package func shipped(by profile: Profile?) -> Release {
    profile == .proxmox && build == .standard && self != .next ? with(.udpu) : self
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

  /// True if corosync encrypts by default, and refuses to run without encryption.
  package var isAlwaysEncrypted: Bool { build == .standard }

  /// True if corosync lacks the transports udp and udpu.
  package var hasOnlyKnet: Bool { build != .udpu }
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
