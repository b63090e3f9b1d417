/// Gives nodes the lowest free ids.
struct NodeIDAllocator {
  /// The highest id that knet accepts.
  static let highest: UInt32 = 65535

  private var used: Set<UInt32>
  private var next: UInt32 = 1

  init(used: some Sequence<NodeID>) { self.used = Set(used.map(\.rawValue)) }

  /// Returns the lowest free id, from 1, and marks it as used.
  mutating func take() -> NodeID {
    while !used.insert(next).inserted { next += 1 }
    return NodeID(rawValue: next)
  }
}
