import SystemPackage

/// The name of a journal entry, made of its time and number.
///
/// The text is `20261121T041530Z-000007`. Numbers are counted up under the write lock, so entries
/// stay in order even if the clock is set back.
public struct EntryID: Hashable, Sendable, Comparable, CustomStringConvertible {
  /// The time at which the entry was made.
  public let time: UTCTime

  /// The number of the entry in its journal, from 1.
  public let number: Int

  /// The id in names of directories and in messages: `20261121T041530Z-000007`.
  public var description: String { text }

  /// The text of the id, which is stored because a guard needs the path of its entry several times
  /// in a second.
  private let text: String

  /// Creates an id from a time and a number.
  public init(time: UTCTime, number: Int) {
    self.time = time
    self.number = number
    text = "\(time.compact)-\(padded(number, to: 6))"
  }

  /// Parses a text that ``description`` wrote; nil for any other text.
  public init?(_ text: some StringProtocol) {
    let bytes = Array(text.utf8)
    guard let time = UTCTime(String(decoding: bytes.prefix(16), as: UTF8.self)),
      let number = Int(String(decoding: bytes.dropFirst(17), as: UTF8.self)),
      (1...Self.lastNumber).contains(number)
    else { return nil }
    self.init(time: time, number: number)
    guard description.utf8.elementsEqual(bytes) else { return nil }
  }

  /// The highest valid number; it is so far below `Int.max` that counting up can't overflow.
  static let lastNumber = 999_999_999_999

  public static func < (lhs: EntryID, rhs: EntryID) -> Bool {
    (lhs.number, lhs.time) < (rhs.number, rhs.time)
  }
}

/// Temporary files beside a live one: `.corosync.conf.corosync-edit.ID`.
extension EntryID {
  /// The name of the temporary file to which a change of `file` is written first.
  ///
  /// Throws ``StoreError/notRegularFile(_:_:)`` if the path does not end with a file name.
  func temporaryName(for file: FilePath) throws(StoreError) -> FilePath.Component {
    guard let name = file.lastComponent,
      let path = FilePath(bytes: Self.prefix(of: name) + Array(description.utf8)),
      let component = path.lastComponent
    else { throw .notRegularFile(file, .directory) }
    return component
  }

  /// Reads the id from the name of a temporary file beside the live file `name`; nil for other
  /// files.
  init?(temporaryName component: FilePath.Component, beside name: FilePath.Component) {
    let bytes = component.bytes
    let prefix = Self.prefix(of: name)
    guard bytes.starts(with: prefix) else { return nil }
    self.init(String(decoding: bytes.dropFirst(prefix.count), as: UTF8.self))
  }

  private static func prefix(of name: FilePath.Component) -> [UInt8] {
    Array(".".utf8) + name.bytes + Array(".corosync-edit.".utf8)
  }
}
