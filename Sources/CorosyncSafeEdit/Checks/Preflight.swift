package import CorosyncConf

/// The checks of a running cluster before its configuration is changed.
public enum Preflight {
  /// A check that failed.
  public struct Finding: Sendable, Hashable {
    /// The check that failed.
    public let check: Check

    /// The problem, as one clause without a full stop.
    public let message: String

    /// The risk of overriding the check, as one clause without a full stop.
    public let risk: String

    /// Advice on solving the problem, as one clause; nil if it is obvious.
    public var advice: String?

    /// True if `--force` can override the check.
    public var isForcible = true

    /// The form of `doctor` that the advice names; nil if it names none.
    var referral: Referral.Target?
  }

  /// The checks, with the names that `--force` accepts.
  public enum Check: String, Sendable, Hashable, CaseIterable {
    /// The cluster is quorate.
    case quorum
    /// Every node that stays in the nodelist is a member.
    case members
    /// The daemon has loaded the file's `config_version`.
    case version
    /// Every link that stays in the file is connected to every member that stays.
    case links
  }

  /// Returns the checks that fail for the current configuration, in the order of ``Check``.
  ///
  /// Nodes and links that the candidate removes are not checked, nor is a link that it moves while
  /// another one stays.
  ///
  /// - Parameters:
  ///   - configuration: The current file.
  ///   - candidate: The new configuration.
  ///   - state: The state of the running cluster.
  ///   - needsQuorum: True if the file can't be written without quorum, as on Proxmox VE.
  /// - Returns: The failed checks; empty if all pass.
  package static func findings(
    live configuration: Configuration, candidate: Configuration, in state: ClusterState,
    needsQuorum: Bool = false
  ) -> [Finding] {
    findings(
      live: configuration, candidate: candidate, in: state, needsQuorum: needsQuorum, host: nil)
  }

  /// Returns the same, with advice that allows for what runs on this machine.
  static func findings(
    live configuration: Configuration, candidate: Configuration, in state: ClusterState,
    needsQuorum: Bool, host: HostReader?
  ) -> [Finding] {
    let staying = Dictionary(
      keepingFirst: candidate.nodes.compactMap { node in node.id.map { ($0.value, node) } })
    // A host name that now resolves to another address moves its link too. To see that, the
    // comparison starts from the addresses in use.
    let outdated = configuration.unreliableNames(in: state, host?.resolver).filter(\.isOutdated)
    let replaced = replacedLinks(in: configuration.pinning(outdated), by: candidate)
    return [
      checkQuorum(configuration, state, host, isNeeded: needsQuorum),
      checkMembers(from: configuration, to: candidate, in: state, isOfProxmox: needsQuorum),
      checkVersion(configuration, state),
      checkLinks(configuration, state, staying, besides: replaced),
    ].compactMap(\.self)
  }

  /// `isNeeded` is true if the file can't be written without quorum, so that `--force` can't help.
  private static func checkQuorum(
    _ configuration: Configuration, _ state: ClusterState, _ host: HostReader?, isNeeded: Bool
  ) -> Finding? {
    guard let quorum = state.quorum, !quorum.isQuorate else { return nil }
    var referral = Referral.cause
    if isNeeded, let rescue = ExpectedVotesPreflight.advice(for: state, configuration, host) {
      referral.text += "; or, \(rescue.condition): \(rescue.command)"
    }
    let reason =
      if quorum.isWaitingForAll {
        "wait_for_all requires all nodes to join first"
      } else {
        "it has \(counted(quorum.totalVotes, "vote")) of \(quorum.expectedVotes) and needs "
          + "\(quorum.quorum)"
      }
    return Finding(
      check: .quorum, message: "the cluster is not quorate: \(reason)",
      risk: "another partition may be running with the old configuration",
      isForcible: !isNeeded
    ).advising(referral)
  }

  /// `stopped` has the nodes that get the new file although they are not members.
  static func checkMembers(
    from old: Configuration, to new: Configuration, in state: ClusterState, isOfProxmox: Bool,
    besides stopped: StoppedNodes = StoppedNodes()
  ) -> Finding? {
    let away = old.nodes(in: new.nodeIDs.subtracting(state.joinedIDs))
    if away.isEmpty { return nil }
    let missed = MissedChange(
      from: old, to: new, in: state, isOfProxmox: isOfProxmox, besides: stopped.recipients)
    let obstacles = stopped.obstacles.map {
      "\(escaped($0.node)) can't be given the new file (\($0.message)); "
    }
    return Finding(
      check: .members, message: notMembers(away.map { escaped($0.label) }),
      risk: missed?.task ?? "the change is not tried on the missing nodes, whose votes are lacking"
    ).advising(.cause(on: away.nameForDoctor).after(obstacles.joined()))
  }

  private static func checkVersion(_ configuration: Configuration, _ state: ClusterState)
    -> Finding?
  {
    let file = configuration.configVersion ?? 0
    let running = state.loadedVersion ?? 0
    guard file != running else { return nil }
    return Finding(
      check: .version,
      message: "corosync runs config_version \(running), but the file has \(file)",
      risk:
        "the reload applies all differences between the file and the running configuration, not "
        + "only this change"
    ).advising(Referral("to see how to apply or discard the file"))
  }

  /// Returns the links with new addresses if the first step of the change removes them.
  ///
  /// They may be dead already, because another link carries the cluster meanwhile.
  private static func replacedLinks(in live: Configuration, by candidate: Configuration)
    -> [LinkNumber]
  {
    let moved = live.links(movedIn: candidate)
    let hasUnmovedLink = live.links.contains { !moved.contains($0) }
    // The first step removes the moved links if no link is added or dropped, and another one stays.
    return live.links == candidate.links && hasUnmovedLink ? moved : []
  }

  private static func checkLinks(
    _ configuration: Configuration, _ state: ClusterState, _ staying: [NodeID: Node],
    besides replaced: [LinkNumber]
  ) -> Finding? {
    let joined = state.joinedIDs
    let down = state.links.filter { link in
      guard !link.isConnected, joined.contains(link.peer) else { return false }
      let isKept = staying[link.peer]?.addresses[link.number] != nil
      return isKept && configuration.links.contains(link.number) && !replaced.contains(link.number)
    }
    if down.isEmpty { return nil }
    let names = down.map { "link \($0.number) to \(configuration.label(of: $0.peer))" }
    return Finding(
      check: .links,
      message: "\(list(names)) \(names.count > 1 ? "are" : "is") not connected",
      risk: "a node is cut off if the change disturbs its remaining links"
    ).advising(.cause(on: configuration.nodes(in: Set(down.map(\.peer))).nameForDoctor))
  }
}

/// Returns the clause for nodes that the membership lacks; their machines may well be online.
func notMembers(_ names: [String]) -> String {
  "\(list(names)) \(names.count == 1 ? "is not a member" : "are not members")"
}

extension Objection {
  package init(_ finding: Preflight.Finding) {
    self.init(
      id: finding.check.rawValue, message: finding.message, advice: finding.advice ?? "",
      isForcible: finding.isForcible)
    risk = finding.risk
    referral = finding.referral
  }
}

extension Preflight.Finding {
  /// Returns this finding with the advice to run `doctor`, in place of any other.
  func advising(_ referral: Referral) -> Preflight.Finding {
    var finding = self
    finding.advice = referral.text
    finding.referral = referral.target
    return finding
  }
}

extension Configuration {
  /// Returns the links on which another file gives a node another address.
  func links(movedIn other: Configuration) -> [LinkNumber] {
    let after = Dictionary(keepingFirst: other.nodes.map { ($0.id?.value, $0) })
    return links.filter { link in
      nodes.contains { node in
        guard let new = after[node.id?.value]?.addresses[link] else { return false }
        return new.value != node.addresses[link]?.value
      }
    }
  }

  /// Returns the node with this name or nodeid; nil if there is none.
  func node(nameOrID text: String) -> Node? {
    nodes.first { node in node.name?.value == text || node.id?.value.description == text }
  }

  /// Returns the nodes that are not members, in the order of the file, without nodes that have no
  /// nodeid.
  package func nodes(awayFrom state: ClusterState) -> [Node] { nodes(notIn: state.joinedIDs) }

  /// Returns the command that tells why nodes are offline, or links of the file are down; nil if
  /// neither is the case.
  package func doctorCommand(for state: ClusterState) -> ShellCommand? {
    let away = nodes(awayFrom: state).compactMap(\.id?.value)
    let cutOff = state.links.filter { !$0.isConnected && links.contains($0.number) }.map(\.peer)
    let nodes = nodes(in: Set(away + cutOff))
    return nodes.isEmpty ? nil : nodes.doctorCommand
  }
}

extension [Node] {
  /// The command that tells why these nodes are offline, or why links to them are down.
  ///
  /// For one node the command names that node; for several it checks all nodes.
  package var doctorCommand: ShellCommand {
    ShellCommandPrefix.here.line(Referral.diagnosis(of: nameForDoctor))
  }

  fileprivate var nameForDoctor: String? { count == 1 ? first?.nameOrID : nil }
}

extension Node {
  /// The name of the node, or its id if it has no name that can be typed; nil if it has neither.
  var nameOrID: String? {
    guard let name = name?.value, escaped(name) == name, !name.hasPrefix("-") else {
      return id.map { "\($0.value)" }
    }
    return name
  }
}
