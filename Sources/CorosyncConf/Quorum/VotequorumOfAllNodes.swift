/// The states of the running nodes, by place: the index of a node in the members of the settings.
///
/// Nodes with the same votes that have always been together have the same state. Only one node of
/// each such kind is simulated, its example, so that many equal nodes take little longer than a
/// few.
struct VotequorumOfAllNodes: Sendable {
  /// One node of each kind.
  private(set) var examples: [Votequorum] = []

  /// The index in ``examples`` for each node; nil for a node that does not run.
  private var kinds: [Int?]

  /// Makes a cluster of `count` nodes, none of which runs.
  init(count: Int) { kinds = Array(repeating: nil, count: count) }

  /// The places of the running nodes.
  var places: [Int] { kinds.indices.filter { kinds[$0] != nil } }

  /// The state of a node, taken from the example of its kind; nil for a node that does not run.
  subscript(place: Int) -> Votequorum? { kinds[place].map { examples[$0] } }

  /// True if a node runs and is quorate.
  func isQuorate(_ place: Int) -> Bool { self[place]?.isQuorate ?? false }

  /// The message that a node sends about itself.
  func info(of place: Int) -> Votequorum.NodeInfoMessage? { self[place]?.nodeInfo(at: place) }

  /// The kinds of some nodes, each once.
  func kinds(of places: [Int]) -> [Int] {
    var isMeant = [Bool](repeating: false, count: examples.count)
    for place in places { if let kind = kinds[place] { isMeant[kind] = true } }
    return examples.indices.filter { isMeant[$0] }
  }

  /// Changes the nodes of some kinds in the same way; nil means all.
  mutating func change(_ kinds: [Int]? = nil, _ body: (inout Votequorum) -> Void) {
    for kind in kinds ?? Array(examples.indices) { body(&examples[kind]) }
  }

  /// Starts nodes that are equal to `example`, as a new kind.
  mutating func start(_ example: Votequorum, at places: [Int]) {
    for place in places { kinds[place] = examples.count }
    examples.append(example)
  }

  /// Makes each running node a kind of its own.
  mutating func simulateEachSeparately() { divide { place in place } }

  /// Splits each kind into new kinds, one for each value that `key` returns for its nodes.
  ///
  /// A node for which `key` returns nil stops running.
  mutating func divide<Key: Hashable>(by key: (Int) -> Key?) {
    var parts: [GroupingKey<Key>: Int] = [:]
    var divided: [Votequorum] = []
    // Neighbours are mostly equal, which saves looking up the part.
    var last: (part: GroupingKey<Key>, number: Int)?
    for place in kinds.indices {
      guard let kind = kinds[place] else { continue }
      guard let key = key(place) else {
        kinds[place] = nil
        continue
      }
      let part = GroupingKey(kind: kind, key: key)
      if let last, last.part == part {
        kinds[place] = last.number
        continue
      }
      let number = parts[part] ?? divided.count
      if number == divided.count {
        parts[part] = number
        divided.append(examples[kind].seen(from: place))
      }
      kinds[place] = number
      last = (part, number)
    }
    examples = divided
  }

  private struct GroupingKey<Key: Hashable>: Hashable {
    let kind: Int
    let key: Key
  }
}
