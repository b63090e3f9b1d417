import CorosyncConf

/// The `auto_tie_breaker` of a daemon.
///
/// Source: `parse_atb_string` and `check_auto_tie_breaker`.
enum SimulatedTieBreaker: Hashable {
  case off, lowest, highest

  /// The places of the nodes in `auto_tie_breaker_node`.
  case nodes([Int])

  init(in file: Loaded) {
    guard file.flag("quorum.auto_tie_breaker") == true else {
      self = .off
      return
    }
    self.init(file.map["quorum.auto_tie_breaker_node"]?.text)
  }

  /// Reads `lowest`, `highest` or nodeids; nil is the default.
  init(_ text: String?) {
    switch text {
    case nil, "lowest": self = .lowest
    case "highest": self = .highest
    case let list?:
      let places = list.split(separator: " ").compactMap { Int($0) }.map { $0 - 1 }
      self = places.isEmpty ? .off : .nodes(places)
    }
  }

  /// The value of `runtime.votequorum.atb_type`.
  var type: UInt32 {
    switch self {
    case .off: 0
    case .lowest: 1
    case .highest: 2
    case .nodes: 3
    }
  }

  /// True if the members of one half win the tie.
  func favors(_ members: Set<Int>, after formerMembers: Set<Int>, lastMajority: Set<Int>) -> Bool {
    switch self {
    case .off: return false
    case .lowest: return lastMajority.min().map(members.contains) ?? false
    case .highest: return lastMajority.max().map(members.contains) ?? false
    case .nodes(let places):
      guard let first = places.firstIndex(where: members.contains) else { return false }
      return formerMembers.isDisjoint(with: places[..<first])
    }
  }
}
