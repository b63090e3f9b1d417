import CorosyncConf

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
