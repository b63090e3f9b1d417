/// An address that equals any other notation of the same address.
struct ComparableAddress: Hashable {
  let text: String

  init(_ text: String) { self.text = text }

  /// The same text for all notations of an address.
  private var normalized: String { IPAddress(text)?.description ?? text }

  static func == (left: Self, right: Self) -> Bool { left.normalized == right.normalized }

  func hash(into hasher: inout Hasher) { hasher.combine(normalized) }
}
