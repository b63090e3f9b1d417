import CorosyncConf

/// The pairs of nodes that one fault of a network hits, so that it is reported only once.
struct FaultyPairs {
  typealias Pair = Set<UInt32>

  let scope: LinkFaultScope
  let pairs: Set<Pair>

  /// The node that all pairs have in common; nil if there is none, or only one pair.
  ///
  /// It is stored, because the optimizer of Swift 6.3 crashes on a loop that reads it from ``scope``.
  let commonNode: NodeID?

  /// False if the scope also has a few pairs that work.
  private let isWholeScope: Bool

  /// Returns the fewest faults that explain the `bad` pairs; `known` has all that were looked at.
  static func explaining(_ bad: Set<Pair>, among known: Set<Pair>) -> [FaultyPairs] {
    var left = bad
    return LinkFaultScope.explaining(bad, among: known).map { scope in
      let pairs = left.filter(scope.contains)
      left.subtract(pairs)
      let commonNode: NodeID? = if case .node(let id) = scope { NodeID(rawValue: id) } else { nil }
      return FaultyPairs(
        scope: scope, pairs: pairs, commonNode: commonNode,
        isWholeScope: known.filter(scope.contains).isSubset(of: bad))
    }
  }

  /// Returns the places of some of the `known` pairs as one phrase.
  static func place(of pairs: Set<Pair>, among known: Set<Pair>, in configuration: Configuration)
    -> String
  {
    explaining(pairs, among: known).map { $0.place(in: configuration) }.joined(separator: ", and ")
  }

  /// Returns a place such as `between (uno, dos) and tres`.
  static func place(between near: [UInt32], and far: [UInt32], naming name: (UInt32) -> String)
    -> String
  {
    let groups = [near, far].map { ids in
      let names = ids.map(name).joined(separator: ", ")
      return ids.count == 1 ? names : "(\(names))"
    }
    return "between \(list(groups))"
  }

  /// Returns the place of the fault, such as `between tres and all other nodes`.
  func place(in configuration: Configuration) -> String {
    func name(of id: UInt32) -> String { configuration.label(of: NodeID(rawValue: id)) }
    let share = isWholeScope ? "all" : "most"
    return switch scope {
    case .node(let id): "between \(name(of: id)) and \(share) other nodes"
    case .between(let near, let far): Self.place(between: near, and: far, naming: name)
    case .everywhere: "between \(share) nodes"
    }
  }
}
