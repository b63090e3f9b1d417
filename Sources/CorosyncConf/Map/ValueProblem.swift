/// A value or section that the daemon's parser refuses, although the line can be parsed.
package struct ValueProblem: Sendable, Hashable {
  /// The reason why the daemon's parser refuses a value or section.
  package enum Kind: Error, Sendable, Hashable {
    /// The value is not an integer within these limits.
    case integerRange(min: Int64, max: Int64)
    /// The value is not an unsigned 64-bit number.
    case unsignedInteger
    /// The value is not an unsigned 64-bit number, and the version is 3.1.9 or older.
    ///
    /// The daemon aborts at a failed assertion, even when it reloads the file.
    case unsignedAborts
    /// The value is neither a number from 0 to 63 nor the name of a traffic class.
    case dscp
    /// The map can't store the key: its full name is too short or has a byte that is not allowed.
    case unstorableName
    /// The value is not one of the words that the key accepts.
    case badWord(allowed: [String])
    /// The host has no user with this name.
    case unknownUser
    /// The host has no group with this name.
    case unknownGroup
    /// The user id is 4294967295, which the daemon also uses as an error code.
    case reservedUserID
    /// The group id is 4294967295, which the daemon also uses as an error code.
    case reservedGroupID
    /// The user or group is unknown, and its name is longer than 440 bytes.
    ///
    /// The daemon aborts, because its message about the name overflows a buffer.
    case longName
    /// A key other than `uid` and `gid` in a `uidgid` section.
    case uidgidItem
    /// A section inside `uidgid`, from 3.1.10 on.
    case uidgidSubsection
    /// A section other than `uidgid` in a file of `uidgid.d`.
    case uidgidForeignSection
    /// A key other than `memberaddr` in a `member` section.
    case memberItem
    /// A section inside `member`, from 3.1.10 on.
    case memberSubsection
    /// A `logger_subsys` section without the key `subsys`.
    case loggerWithoutSubsystem
    /// A `logging_daemon` section without the key `name`.
    case daemonWithoutName
    /// A section inside `logger_subsys` or `logging_daemon`, up to 3.1.9.
    ///
    /// The daemon uses freed memory, and crashes or refuses a name that is not in the file.
    case nestedLogger
    /// A section inside an `interface` section with a transport or member, up to 3.1.9.
    ///
    /// The daemon frees memory twice, and aborts or continues with wrong values.
    case nestedInterface
    /// A `member` section written with a dot before the first `interface` section, up to 3.1.9.
    ///
    /// The daemon crashes.
    case memberOutsideInterface
  }

  /// The reason why the daemon's parser refuses the value or section.
  package let kind: Kind

  /// The name of the key in the daemon's map, such as `nodelist.node.0.nodeid`; for a section its
  /// path.
  package let key: [UInt8]

  /// The value as written in the file; empty for a section.
  package let value: [UInt8]

  /// The index in ``Document/lines``.
  package let line: Int

  /// The bytes at fault: the value, the key, or the section's name or closing brace.
  package let range: Range<Int>

  /// The file that contains the line.
  package let source: Projection.Source

  /// The line number that the daemon prints.
  package var daemonLine: Int { line + 1 }
}
