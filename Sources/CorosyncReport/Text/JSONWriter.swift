import CorosyncConf
import FoundationEssentials

/// Writes values as JSON, without characters that control a terminal.
///
/// Keys are sorted, the indentation is two spaces, and slashes are not escaped.
package enum JSONWriter {
  /// The JSON text of a value, with a line end.
  package static func bytes(of value: some Encodable) throws -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return escapingUnprintable(Array(try encoder.encode(value))) + Array("\n".utf8)
  }

  /// Writes characters such as U+009B and U+202E as `\u009b` and `\u202e`, which mean the same.
  ///
  /// Only strings have characters outside of ASCII; the line ends between them stay.
  private static func escapingUnprintable(_ bytes: [UInt8]) -> [UInt8] {
    if bytes.allSatisfy({ $0 < 0x7F }) { return bytes }
    var text = ""
    for scalar in String(decoding: bytes, as: UTF8.self).unicodeScalars {
      if scalar == "\n" || TerminalEscaper.isPrintable(scalar) {
        text.unicodeScalars.append(scalar)
      } else {
        text += String(scalar).utf16.map { "\\u" + hexadecimal($0, digits: 4) }.joined()
      }
    }
    return Array(text.utf8)
  }
}
