import CorosyncConf
import Glibc

/// Splits a log into lines as its pieces arrive, and keeps only the line that has not ended yet.
///
/// A line ends at LF, CRLF or CR. It also ends at NUL bytes, which a reset leaves in place of the
/// text that had not reached the disk.
package struct LogLineSplitter: Sendable {
  /// The number of lines that have ended, as an editor counts them.
  package private(set) var lineCount = 0

  /// The number of runs of NUL bytes.
  private(set) var gapCount = 0

  /// The start of the line that has not ended yet, up to ``LogLine/limit``.
  private var pending: [UInt8] = []

  /// The byte at which the last line ended.
  private var lastEnd = UInt8.lineFeed

  package init() {}

  /// Reads the next piece; calls `use` for each line that ends in it and is not empty.
  ///
  /// `use` gets the line without its end, and its number, from 1.
  package mutating func read(_ piece: ArraySlice<UInt8>, _ use: ([UInt8], Int) -> Void) {
    (Array(piece) + [0]).withUnsafeBytes { bytes in
      guard let text = bytes.baseAddress?.assumingMemoryBound(to: CChar.self) else { return }
      let count = piece.count
      var start = 0
      while true {
        // strcspn(3) also stops at a NUL byte, such as the one that was added to the piece.
        let length = Int(strcspn(text + start, "\r\n"))
        let kept = min(length, LogLine.limit - pending.count)
        pending.append(contentsOf: UnsafeRawBufferPointer(start: text + start, count: kept))
        if start + length == count { return }
        endLine(at: bytes[start + length], use)
        start += length + 1
      }
    }
  }

  /// Ends the log, whose last line need not have a line end.
  package mutating func finish(_ use: ([UInt8], Int) -> Void) {
    if !pending.isEmpty { endLine(at: .lineFeed, use) }
  }

  private mutating func endLine(at end: UInt8, _ use: ([UInt8], Int) -> Void) {
    let previous = pending.isEmpty ? lastEnd : nil
    lastEnd = end
    if !pending.isEmpty { use(pending, lineCount + 1) }
    pending.removeAll(keepingCapacity: true)
    switch (previous, end) {
    case (0, 0), (.some(.carriageReturn), .lineFeed): break
    case (_, 0): gapCount += 1
    default: lineCount += 1
    }
  }
}
