/// The size of the largest configuration that the commands read.
///
/// Every line and every wrong character can become a finding with a repair, so the size bounds the
/// time and the memory of a command. A file with 2000 nodes is within the limit.
package enum FileSizeLimit {
  /// The most bytes; Proxmox VE has the same limit.
  package static let bytes = 1 << 20

  package static let lines = 20_000

  /// The most edits in the correction of a text that was saved or copied in a wrong form.
  static let edits = 20_000

  /// The most bytes in a line that is corrected; it is high because a whole file can be on one line.
  static let correctedLine = 1 << 15

  /// The size of a text that is too large, in words.
  package static let excess = "more than \(bytes >> 20) MiB or more than \(lines) lines"

  /// True if a text has too many bytes or lines.
  package static func isExceeded(by text: [UInt8]) -> Bool {
    guard text.count > lines else { return false }
    return text.count > bytes || text.dropLast().count { $0 == .lineFeed } >= lines
  }
}
