import CorosyncConf
import Glibc

/// Recognizes the repetitions of a line of a log within the same second.
///
/// They differ at most in the fraction of the second, and in the list of retransmitted packets.
/// Every line of a storm is compared, so this does not parse the lines.
struct RepetitionPattern: Sendable {
  /// The text before the fraction of the second; empty if the time has none.
  private let head: [UInt8]

  /// The text behind the fraction, without a list of packets.
  private let tail: [UInt8]

  let isOfRetransmits: Bool

  private static let longestTime = "2026-11-21T04:05:06.".utf8.count

  init(_ line: [UInt8]) {
    let list = String(decoding: line, as: UTF8.self).withCString { text in
      strstr(text, LogEvent.retransmitText).map { text.distance(to: $0) }
    }.map { min($0 + LogEvent.retransmitText.utf8.count, line.count) }
    isOfRetransmits = list.map { Self.isListOfPackets(line, from: $0) } ?? false
    let end = (isOfRetransmits ? list : nil) ?? line.count
    let point = line.firstIndex(of: UInt8(ascii: "."), in: 0..<min(end, Self.longestTime))
    head = point.map { Array(line[...$0]) } ?? []
    tail = Array(line[Self.endOfFraction(in: line, from: head.count)..<end])
  }

  func matches(_ line: [UInt8]) -> Bool {
    guard Self.has(head, in: line, at: 0) else { return false }
    let start = Self.endOfFraction(in: line, from: head.count)
    guard Self.has(tail, in: line, at: start) else { return false }
    let end = start + tail.count
    return isOfRetransmits ? Self.isListOfPackets(line, from: end) : end == line.count
  }

  /// `start` is 0 for a line without a fraction.
  private static func endOfFraction(in line: [UInt8], from start: Int) -> Int {
    var end = start
    while start > 0, end < line.count, line[end].isDigit { end += 1 }
    return end
  }

  /// After a reset, the next line can directly follow half a list; its time has a colon.
  private static func isListOfPackets(_ line: [UInt8], from start: Int) -> Bool {
    line.firstIndex(of: .colon, in: start..<line.count) == nil
  }

  private static func has(_ text: [UInt8], in line: [UInt8], at start: Int) -> Bool {
    guard start + text.count <= line.count else { return false }
    return line.withUnsafeBytes { bytes in
      guard let first = bytes.baseAddress else { return text.isEmpty }
      return memcmp(first + start, text, text.count) == 0
    }
  }
}
