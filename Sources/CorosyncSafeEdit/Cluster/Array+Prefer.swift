extension Array {
  /// Keeps only the elements that pass a test, unless none does.
  mutating func prefer(where isGood: (Element) -> Bool) {
    let good = filter(isGood)
    if !good.isEmpty { self = good }
  }
}
