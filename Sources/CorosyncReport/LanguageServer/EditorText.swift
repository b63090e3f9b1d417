import CorosyncConf

/// A position in a text as editors count it: line and column, both from 0.
///
/// The column counts code units of the encoding that was agreed with the editor.
struct LSPPosition: Codable, Sendable, Hashable {
  let line: Int
  let character: Int
}

/// A part of a text, from `start` up to but not including `end`.
struct LSPRange: Codable, Sendable, Hashable {
  let start: LSPPosition
  let end: LSPPosition
}

/// A text in an editor, which converts between byte offsets and the editor's positions.
struct EditorText: Sendable {
  /// The encoding whose units count positions in a line.
  enum Encoding: String, Sendable {
    case utf8 = "utf-8"
    case utf16 = "utf-16"
  }

  let encoding: Encoding
  private(set) var bytes: [UInt8]

  /// The offset of each line's start; a line ends with `\n`, `\r\n` or `\r`.
  private var starts: [Int]

  init(_ text: String, _ encoding: Encoding) {
    self.encoding = encoding
    bytes = Array(text.utf8)
    starts = [0] + Self.starts(in: bytes, 0..<bytes.count)
  }

  /// Returns the starts of the lines that follow a line end within a range.
  private static func starts(in bytes: [UInt8], _ range: Range<Int>) -> [Int] {
    range.filter { index in
      switch bytes[index] {
      case .lineFeed: true
      case .carriageReturn: index + 1 == bytes.count || bytes[index + 1] != .lineFeed
      default: false
      }
    }.map { $0 + 1 }
  }

  /// Replaces a part of the text, or all of it if `range` is nil.
  ///
  /// Only the lines around the change are read again.
  mutating func replace(_ range: LSPRange?, with text: String) {
    guard let range else {
      self = EditorText(text, encoding)
      return
    }
    let start = offset(of: range.start)
    let end = max(start, offset(of: range.end))
    // Start one line earlier: if that line ends with `\r`, a `\n` at the start of the change forms
    // one line end with it.
    let first = max(line(at: start) - 1, 0)
    let last = line(at: end)
    let behind = last + 1 < starts.count ? starts[last + 1] : bytes.count
    let before = bytes.count
    bytes.replaceSubrange(start..<end, with: text.utf8)
    let growth = bytes.count - before
    let new = Self.starts(in: bytes, starts[first]..<behind + growth)
    starts.replaceSubrange(first + 1..<min(last + 2, starts.count), with: new)
    for index in starts.indices.dropFirst(first + 1 + new.count) { starts[index] += growth }
  }

  // MARK: Places

  /// Returns the index of the line that contains the byte at an offset.
  private func line(at offset: Int) -> Int {
    starts.prefixCount { $0 <= offset } - 1
  }

  /// Returns the bytes of a line without its newline; an empty range at the end for a line that the
  /// text doesn't have.
  func line(_ number: Int) -> Range<Int> {
    guard starts.indices.contains(number) else { return bytes.count..<bytes.count }
    let start = starts[number]
    var end = number + 1 < starts.count ? starts[number + 1] : bytes.count
    while end > start, bytes[end - 1] == .lineFeed || bytes[end - 1] == .carriageReturn { end -= 1 }
    return start..<end
  }

  /// Returns the offset of a position.
  ///
  /// A position after the end of a line counts as the end of that line, and a position within a
  /// character as the start of that character.
  func offset(of position: LSPPosition) -> Int {
    let line = line(position.line)
    var offset = line.lowerBound
    var left = max(position.character, 0)
    while offset < line.upperBound {
      let length = Self.length(ofCharacter: bytes[offset])
      left -= encoding == .utf8 ? length : length / 4 + 1
      if left < 0 { return offset }
      offset += length
    }
    return offset
  }

  /// Returns the number of bytes in a character, by its first byte.
  private static func length(ofCharacter byte: UInt8) -> Int {
    switch byte {
    case ..<0x80: 1
    case ..<0xE0: 2
    case ..<0xF0: 3
    default: 4
    }
  }

  func position(of offset: Int) -> LSPPosition {
    let line = line(at: offset)
    let before = bytes[starts[line]..<offset]
    if encoding == .utf8 { return LSPPosition(line: line, character: before.count) }
    // All bytes of a character but the first start with the bits 10; a character of four bytes is
    // two UTF-16 units.
    var count = 0
    for byte in before where byte & 0xC0 != 0x80 {
      count += byte >= 0xF0 ? 2 : 1
    }
    return LSPPosition(line: line, character: count)
  }

  func range(_ range: Range<Int>) -> LSPRange {
    LSPRange(start: position(of: range.lowerBound), end: position(of: range.upperBound))
  }
}

/// Splits the data from an editor into messages, each of which follows a header with its length.
struct LSPMessageBuffer {
  /// The highest number of bytes in a message, far above the largest configuration that corosync
  /// accepts.
  static let limit = 4 << 20
  private static let lineLimit = 1024

  private var bytes: ArraySlice<UInt8> = []

  /// The `Content-Length` of the current message; nil until that header is read.
  private var length: Int?

  /// True if the header is complete and the message follows.
  private var isInMessage = false

  /// The number of bytes to skip in a message that is too long.
  private var skipped = 0

  /// True if no part of an incomplete message is waiting.
  var isEmpty: Bool { bytes.isEmpty && length == nil && skipped == 0 }

  mutating func append(_ more: some Collection<UInt8>) {
    let rest = more.dropFirst(skipped)
    skipped -= more.count - rest.count
    bytes += rest
  }

  /// Returns the next message, or its fault; nil if it is still incomplete.
  mutating func next() -> Result<ArraySlice<UInt8>, LanguageServerError>? {
    while !isInMessage {
      guard let end = bytes.firstIndex(of: .lineFeed) else {
        if bytes.count <= Self.lineLimit { return nil }
        bytes = []
        return .failure(Self.noHeader)
      }
      let line = String(decoding: bytes[..<end], as: UTF8.self)
      bytes = bytes[(end + 1)...]
      if let error = read(line.filter { !$0.isWhitespace }.lowercased()) { return .failure(error) }
    }
    guard let length, bytes.count >= length else { return nil }
    let message = bytes.prefix(length)
    bytes = bytes.dropFirst(length)
    self.length = nil
    isInMessage = false
    return .success(message)
  }

  private static let noHeader = LanguageServerError(
    .parseError, "expected the header \"Content-Length: BYTES\" before a message")

  /// Reads a line of a header, given without blanks; returns its fault or nil.
  private mutating func read(_ line: String) -> LanguageServerError? {
    let parts = line.split(separator: ":", omittingEmptySubsequences: false)
    // If a message was longer than its header said, its end is on the same line as the next header.
    if parts.count > 1, parts[parts.count - 2].hasSuffix("content-length") {
      guard let number = Int(parts[parts.count - 1]), number >= 0 else { return Self.noHeader }
      length = number
    } else if line.isEmpty {
      guard let length else { return nil }
      if length > Self.limit { return skip(length) }
      isInMessage = true
    } else if parts[0] != "content-type" {
      length = nil
      return Self.noHeader
    }
    return nil
  }

  private mutating func skip(_ count: Int) -> LanguageServerError {
    skipped = max(count - bytes.count, 0)
    bytes = bytes.dropFirst(count)
    length = nil
    return LanguageServerError(
      .invalidRequest,
      "the message has \(counted(count, "byte")), but the limit is \(Self.limit)",
      isChangeLost: true)
  }
}
