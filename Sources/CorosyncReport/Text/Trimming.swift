extension BidirectionalCollection {
  /// Returns the collection without some elements at its start and its end.
  package func trimming(_ isRemoved: (Element) -> Bool) -> SubSequence {
    drop(while: isRemoved).trimmingEnd(isRemoved)
  }

  package func trimmingEnd(_ isRemoved: (Element) -> Bool) -> SubSequence {
    lastIndex { !isRemoved($0) }.map { self[...$0] } ?? self[endIndex...]
  }
}
