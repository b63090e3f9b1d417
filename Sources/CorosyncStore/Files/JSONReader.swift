import FoundationEssentials

/// Decodes JSON from any source; nothing else may use Foundation's decoder.
///
/// That decoder ends the process on an integer with very many digits and an exponent that cancels
/// them, such as 1, 200 zeros and `e-183`.
package enum JSONReader {
  /// The most digits in a row outside of strings; an integer of 128 bits has 39.
  private static let digitLimit = 40

  /// Decodes a text in UTF-8; throws `DecodingError` if it is not the JSON of such a value.
  package static func decode<Value: Decodable>(
    _ type: Value.Type, from bytes: some Sequence<UInt8>, hasSnakeCaseKeys: Bool = false
  ) throws -> Value {
    let data = Data(bytes)
    guard data.withUnsafeBytes({ isSafe($0) }) else {
      throw DecodingError.dataCorrupted(
        .init(codingPath: [], debugDescription: "the text has a NUL byte or an overlong number"))
    }
    let decoder = JSONDecoder()
    if hasSnakeCaseKeys { decoder.keyDecodingStrategy = .convertFromSnakeCase }
    return try decoder.decode(type, from: data)
  }

  private static func isSafe(_ text: UnsafeRawBufferPointer) -> Bool {
    // Every message between nodes passes here, and a pointer is fast even without the optimizer.
    guard let bytes = text.assumingMemoryBound(to: UInt8.self).baseAddress else { return true }
    let count = text.count
    let quote = UInt8(ascii: "\"")
    let backslash = UInt8(ascii: "\\")
    let zero = UInt8(ascii: "0")
    let nine = UInt8(ascii: "9")

    var isInString = false
    var digits = 0
    var index = 0
    while index < count {
      let byte = bytes[index]
      // The decoder would also read UTF-16 and UTF-32, in which NUL bytes separate the digits.
      if byte == 0 { return false }
      if byte == quote { isInString = !isInString }
      if !isInString, byte >= zero, byte <= nine {
        digits += 1
        if digits > digitLimit { return false }
      } else {
        digits = 0
      }
      index += byte == backslash ? 2 : 1
    }
    return true
  }
}
