import CorosyncConf

/// The nodes that are not members, divided by whether they get the new file for their next start.
struct StoppedNodes: Sendable, Equatable {
  /// The labels of the nodes that get the file.
  var recipients: [String] = []

  /// The reason why each of the other nodes does not.
  var obstacles: [Objection] = []

  /// The lines of a plan that name the ``recipients``; `gift` is what they get.
  func notes(giving gift: String = "the new file") -> [String] {
    recipients.map { "corosync is stopped on \(escaped($0)); it gets \(gift) for its next start" }
  }

  /// True if no node that stays in the file is left with the old one.
  func leaveNobodyOut(from old: Configuration, to new: Configuration, in state: ClusterState)
    -> Bool
  {
    old.nodes(in: new.nodeIDs.subtracting(state.joinedIDs))
      .allSatisfy { recipients.contains($0.label) }
  }

  /// Returns the failed check `members` as it applies beside these nodes; nil if it does not.
  func amending(
    _ finding: Preflight.Finding, from old: Configuration, to new: Configuration,
    in state: ClusterState, isOfProxmox: Bool
  ) -> Preflight.Finding? {
    if self == StoppedNodes() { return finding }
    if leaveNobodyOut(from: old, to: new, in: state), !old.needsAllNodes(toTry: new) { return nil }
    return Preflight.checkMembers(
      from: old, to: new, in: state, isOfProxmox: isOfProxmox, besides: self)
  }
}

extension Configuration {
  /// True if another file has other links, nodes or votes, which only a member can be seen to accept.
  fileprivate func needsAllNodes(toTry new: Configuration) -> Bool {
    let sections = ["nodelist.", "quorum.", "totem.interface."]
    let keysOfLinks = ["transport", "ip_version", "link_mode", "knet_mtu", "netmtu"]
    return ConfigurationDifference(from: self, to: new).changes.contains { change in
      let key = change.key.description
      // These follow the token, and connect nothing.
      if key.contains(".knet_ping_") { return false }
      return sections.contains(where: key.hasPrefix)
        || keysOfLinks.contains { key == "totem.\($0)" }
    }
  }
}

/// The result of giving stopped nodes the members' file.
package struct SuppliedNodes: Sendable {
  /// The labels of the nodes that have got the file.
  var labels: [String] = []

  /// The reasons why others have not, with the way to bring them back.
  var failures: [Objection] = []

  /// The ``failures``, one clause each.
  package var warnings: [String] { failures.map { "\($0); \($0.advice)" } }

  var includesKey = false

  /// The result as one clause; nil if no node has got the file.
  package var summary: String? {
    let gift = includesKey ? "the new key and file" : "the members' file"
    return labels.map { escaped($0) }.clause(having: "\(gift) for the next start")
  }
}
