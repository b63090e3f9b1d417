import CorosyncConf

extension OperationList {
  /// The new value of a quorum option; nodes can be looked up only when the change is made.
  private enum QuorumValue {
    case plain(QuorumOptionValue)
    case nodes([String])

    func value(with finder: QuorumMemberFinder) throws(EditError) -> QuorumOptionValue {
      switch self {
      case .plain(let value): return value
      case .nodes(let names): return .nodes(try names.map(finder.id))
      }
    }
  }

  static func setQuorum(_ fields: JSONFields) throws -> any EditOperation {
    let options = try fields["options"]?.object(quorumOptions) ?? []
    let members = try fields["votes"]?.members() ?? []
    let votes: [(node: String, count: UInt32)] = try members.map { name, count in
      (name, try count.integer())
    }
    return LazyEditOperation { index throws(EditError) in
      let finder = QuorumMemberFinder(Configuration(index.document))
      var assignments: [SetQuorum.Assignment] = []
      for (option, value) in options {
        assignments.append(SetQuorum.Assignment(option, try value.value(with: finder)))
      }
      var counts: [Int: UInt32] = [:]
      for (name, count) in votes {
        let position = try finder.position(of: name)
        guard counts.updateValue(count, forKey: position) == nil else {
          throw .refused("the votes of node \(redacted(name)) are given twice")
        }
      }
      return try SetQuorum(assignments, votes: counts).edits(in: index)
    }
  }

  private static func quorumOptions(_ fields: JSONFields) throws -> [(QuorumOption, QuorumValue)] {
    try QuorumOption.allCases.compactMap { option in
      try fields[option.rawValue].map { (option, try value(of: option, in: $0)) }
    }
  }

  private static func value(of option: QuorumOption, in input: JSONInput) throws -> QuorumValue {
    if case .string("default") = input.value { return .plain(.byDefault) }
    switch option {
    case .twoNode, .waitForAll, .autoTieBreaker, .lastManStanding:
      return .plain(try input.boolean() ? .on : .off)
    case .lastManStandingWindow, .expectedVotes:
      return .plain(.number(try input.integer(in: 1...UInt32.max)))
    case .autoTieBreakerNode:
      switch input.value {
      case .string("lowest"): return .plain(.lowest)
      case .string("highest"): return .plain(.highest)
      case .array: return .nodes(try input.nonEmptyElements().map { try $0.stringOrDigits() })
      default: throw input.mismatch("\"lowest\", \"highest\" or a list of nodes")
      }
    }
  }
}
