/// Returns a number with the word for what it counts: `1 vote`, `2 votes`.
///
/// `many` is the plural; if it is nil, an "s" is added to `one`.
package func counted(_ number: some BinaryInteger, _ one: String, _ many: String? = nil) -> String {
  "\(number) \(number == 1 ? one : many ?? "\(one)s")"
}
