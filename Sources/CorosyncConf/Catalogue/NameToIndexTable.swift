/// A hash table of names and their numbers, with a lookup by bytes that makes no strings.
final class NameToIndexTable: Sendable {
  /// The numbers of the names, each at the place of its hash or behind it; negative if free.
  private let slots: [Int]
  private let names: [[UInt8]]

  /// Numbers the names by their index; of equal names the first one counts.
  init(_ names: [String]) {
    self.names = names.map { Array($0.utf8) }
    var size = 8
    while size < 8 * names.count { size *= 2 }
    var slots = Array(repeating: -1, count: size)
    for (number, name) in self.names.enumerated() {
      let place = Self.place(of: name.span, in: slots, self.names)
      if slots[place] < 0 { slots[place] = number }
    }
    self.slots = slots
  }

  subscript(name: ArraySlice<UInt8>) -> Int? { number(of: name.span) }

  subscript(name: String) -> Int? {
    let bytes = name.utf8
    return number(of: bytes.span)
  }

  func number(of name: Span<UInt8>) -> Int? {
    let number = slots[Self.place(of: name, in: slots, names)]
    return number < 0 ? nil : number
  }

  /// The slot of a name, or the free one that it would get; the hash is made of its last bytes.
  private static func place(of name: Span<UInt8>, in slots: [Int], _ names: [[UInt8]]) -> Int {
    let end = name.eight(at: max(0, name.count - 8))
    let code = UInt64(truncatingIfNeeded: name.count).mixed(with: end)
    var place = Int(truncatingIfNeeded: code) & (slots.count - 1)
    while slots[place] >= 0 {
      let known = names[slots[place]]
      if known.span.order(to: name) == 0 { break }
      place = (place + 1) & (slots.count - 1)
    }
    return place
  }
}
