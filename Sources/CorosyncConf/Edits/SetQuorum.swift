/// Changes options of the section `quorum` and the votes of nodes.
public struct SetQuorum: EditOperation {
  /// An option and its new value.
  public struct Assignment: Sendable, Hashable {
    /// The option.
    public let option: QuorumOption
    /// The new value.
    public let value: QuorumOptionValue

    /// Creates the assignment of a value to an option.
    public init(_ option: QuorumOption, _ value: QuorumOptionValue) {
      self.option = option
      self.value = value
    }
  }

  /// The new values; if an option is there twice, the last one counts.
  public let options: [Assignment]

  /// The new votes of nodes, by the node's position in the file from 0.
  public let votes: [Int: UInt32]

  /// Creates a change of options and of the votes of nodes.
  public init(_ options: [Assignment], votes: [Int: UInt32] = [:]) {
    self.options = options
    self.votes = votes
  }

  /// Returns the edits; if a key has several lines, the one that the daemon uses is changed.
  ///
  /// Throws ``EditError`` if votequorum is off or a node does not exist. Doesn't check that the
  /// options fit together; the lint rules check that.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    try index.document.requireWellFormed()
    let old = index.configuration
    guard old.quorum.provider?.value == "corosync_votequorum" else {
      throw .refused(
        "votequorum is not enabled: quorum.provider is "
          + "\(redacted(old.quorum.provider?.value ?? "not set"))",
        instead: "set quorum.provider to corosync_votequorum first, which requires a restart of "
          + "all nodes")
    }
    return try optionEdits(in: old) + voteEdits(in: old)
  }

  private func optionEdits(in old: Configuration) throws(EditError) -> [SourceEdit] {
    let index = old.index
    var edits: [SourceEdit] = []
    for option in QuorumOption.allCases {
      guard let value = options.last(where: { $0.option == option })?.value else { continue }
      guard let text = value.text else {
        // The option returns to its default.
        if !index.pairs(option.path).isEmpty { edits += try UnsetKey(option.path).edits(in: index) }
        continue
      }
      if let written = old.projection["quorum.\(option.rawValue)"] {
        edits += try old.document.replacingValue(at: written.origin.range, with: text)
      } else {
        edits += try SetKey(option.path, to: text).edits(in: index)
      }
    }
    return edits
  }

  private func voteEdits(in configuration: Configuration) throws(EditError) -> [SourceEdit] {
    var edits: [SourceEdit] = []
    let nodes = configuration.nodes.keyed(by: \.position)
    for (position, votes) in votes.sorted(by: { $0.key < $1.key }) {
      guard let node = nodes[position], let section = configuration.nodeSections[position]?.last
      else {
        throw .refused(
          "the file has no node number \(position + 1)",
          instead: "it has \(counted(configuration.nodes.count, "node"))")
      }
      let document = configuration.document
      if let written = node.votes {
        edits += try document.replacingValue(at: written.range, with: "\(votes)")
      } else if let invalid = configuration.index.pair("quorum_votes", inSection: section) {
        // The node has the key, but with a value that the daemon refuses.
        edits += try document.replacingValue(of: invalid, with: "\(votes)")
      } else {
        edits.append(
          try configuration.index.inserting("quorum_votes", "\(votes)", inSection: section))
      }
    }
    return edits
  }
}

/// A key of the section `quorum` that decides which nodes have quorum.
///
/// The raw value is the key's name. Source: votequorum(5).
public enum QuorumOption: String, Sendable, Hashable, CaseIterable {
  /// Lets either of two nodes stay quorate alone.
  case twoNode = "two_node"
  /// Withholds quorum after a start until all nodes have been seen.
  case waitForAll = "wait_for_all"
  /// Lets one half of an evenly split cluster stay quorate.
  case autoTieBreaker = "auto_tie_breaker"
  /// Selects the half that stays quorate.
  case autoTieBreakerNode = "auto_tie_breaker_node"
  /// Lowers the expected votes when nodes are lost.
  case lastManStanding = "last_man_standing"
  /// The time after the loss of a node before the expected votes are lowered, in milliseconds.
  case lastManStandingWindow = "last_man_standing_window"
  /// The votes of the whole cluster.
  case expectedVotes = "expected_votes"

  var path: ConfigurationPath { .quorum.appending(rawValue) }
}

/// A value for a ``QuorumOption``.
public enum QuorumOptionValue: Sendable, Hashable {
  /// The default; the key is removed from the file.
  case byDefault
  /// The value 1, or 0.
  case on, off

  /// A number above 0: votes, or milliseconds for a window.
  case number(UInt32)

  /// The node with the lowest or the highest id, for `auto_tie_breaker_node`.
  case lowest, highest
  /// A list of nodes for `auto_tie_breaker_node`, of which the first one that is present counts.
  case nodes([NodeID])

  /// The value as it is written in the file; nil for ``byDefault``.
  var text: String? {
    switch self {
    case .byDefault: nil
    case .on: "1"
    case .off: "0"
    case .number(let number): "\(number)"
    case .lowest: "lowest"
    case .highest: "highest"
    case .nodes(let ids): ids.map(\.description).joined(separator: " ")
    }
  }
}
