extension Sequence {
  /// Returns the first element with each key, in their order.
  package func uniqued<Key: Hashable>(on key: (Element) -> Key) -> [Element] {
    var seen: Set<Key> = []
    return filter { seen.insert(key($0)).inserted }
  }

  /// Returns the first element with each key, by that key.
  package func keyed<Key>(by key: (Element) -> Key) -> [Key: Element] {
    Dictionary(keepingFirst: map { (key($0), $0) })
  }
}

extension Sequence where Element: Hashable {
  /// Returns the elements in their order, each only once.
  package func uniqued() -> [Element] { uniqued(on: \.self) }
}

extension Dictionary {
  /// Makes a dictionary in which a repeated key has its first value.
  package init(keepingFirst pairs: [(Key, Value)]) {
    self.init(pairs) { first, _ in first }
  }
}
