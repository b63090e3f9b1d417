/// The number in `ringX_addr`, read like sscanf(3) with `ring%u%s`.
struct RingNumber {
  /// The value of the digits, or the highest number if there are too many.
  let magnitude: UInt64
  let isNegative: Bool

  /// Reads the name that starts at `start`; nil if it is not a `ringX_addr`.
  init?(_ text: Span<UInt8>, from start: Int = 0) {
    let end = text.count - 5
    guard end - start > 4, text.has("ring", at: start), text.has("_addr", at: end) else {
      return nil
    }
    isNegative = text[start + 4] == UInt8(ascii: "-")
    let first = isNegative ? start + 5 : start + 4
    var index = first
    magnitude = text.number(at: &index)
    let hasOnlyDigits = first != end && index >= end
    guard hasOnlyDigits else { return nil }
  }
}
