/// Returns a number in hexadecimal with small letters, and with zeros in front up to `digits`.
package func hexadecimal(_ number: some UnsignedInteger, digits: Int = 2) -> String {
  let text = String(UInt64(number), radix: 16)
  return String(repeating: "0", count: max(0, digits - text.count)) + text
}
