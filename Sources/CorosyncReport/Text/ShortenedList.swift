/// A long list, shortened for a screen: some elements of each kind, and the number of the others.
///
/// Elements of a rare kind stay, so that many healthy nodes can't hide one that is offline.
package struct ShortenedList<Element> {
  /// The elements that are shown, in their order.
  package let shown: [Element]

  /// A line for each kind that says how many elements are left out: `and 34 more (joined)`.
  package let rest: [String]

  /// Shortens a list; `limit` is the number of elements of one kind that are shown, nil for all,
  /// and `kind` returns the kind of an element in words.
  package init(_ elements: [Element], limit: Int?, kind: (Element) -> String) {
    guard let limit else {
      shown = elements
      rest = []
      return
    }
    let kinds = elements.map(kind)
    let sizes = Dictionary(kinds.map { ($0, 1) }, uniquingKeysWith: +)
    var counts: [String: Int] = [:]
    var rest: [String] = []
    shown = zip(elements, kinds).compactMap { element, kind in
      counts[kind, default: 0] += 1
      let left = sizes[kind, default: 0] - limit
      // A line that says "and 1 more" would take as much room as the element itself.
      guard left > 1, counts[kind, default: 0] > limit else { return element }
      if counts[kind] == limit + 1 {
        rest.append("and \(left) more" + (kind.isEmpty ? "" : " (\(kind))"))
      }
      return nil
    }
    self.rest = rest
  }
}
