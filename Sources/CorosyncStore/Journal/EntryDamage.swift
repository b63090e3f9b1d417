public import SystemPackage

/// The reason why a journal entry on the disk can't be read.
@nonexhaustive
public enum EntryDamage: Error, Hashable, Sendable, CustomStringConvertible {
  /// A file of the entry is missing.
  case missing(file: String)
  /// A file of the entry is larger than it can be.
  case tooLarge(file: String)
  /// A file of the entry can't be read, or is not a regular file.
  case unreadable(file: String, Errno)
  /// The checksum of a content differs from the recorded one.
  case altered(file: String)
  /// A line of the text is not a complete `key: value`, or a key is repeated.
  case brokenLine
  /// A `key: value` line of the record is missing or has an invalid value.
  case badValue(key: String)
  /// The text has a format that only a later version of this program reads.
  case unknownFormat(String)
  /// The text has the id of another entry.
  case wrongID(EntryID)

  /// The reason in one clause.
  public var description: String {
    switch self {
    case .missing(let file): "its file \(quoted(file)) is missing"
    case .tooLarge(let file): "its file \(quoted(file)) is too large"
    case .unreadable(let file, let errno):
      "its file \(quoted(file)) can't be read: \(errno.explained)"
    case .altered(let file):
      "its file \(quoted(file)) was damaged or changed since it was recorded: its checksum differs"
    case .brokenLine: "a line is broken or incomplete"
    case .badValue(let key): "the key \(quoted(key)) is missing or has no valid value"
    case .unknownFormat(let version):
      "it is in format \(quoted(version)), which requires a newer version of corosync-edit"
    case .wrongID(let id): "it contains the wrong id, \(quoted(id.description))"
    }
  }
}
