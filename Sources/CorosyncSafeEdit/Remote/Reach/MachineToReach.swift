import CorosyncConf

/// A machine to connect to, with the ssh targets to try.
struct MachineToReach: Sendable {
  let label: String

  /// The nodeid; nil for a machine that may not be a node yet.
  let id: NodeID?
  let targets: [SSHTarget]

  /// The ssh options for this machine.
  var options: [String] = []

  var role = AgentRole.node

  /// The node that the machine must be if it is asked as a machine; nil if any may answer.
  var identity: ExpectedNodeIdentity?

  /// True if its corosync is a member, so that its first address will probably answer.
  var isMember = false

  /// True if it is known to be another machine than this one.
  ///
  /// After nodes have exchanged addresses, one of its targets can lead back here. While corosync is
  /// stopped, no nodeid reveals that.
  var isElsewhere = false

  /// The same machine, known not to be this one.
  var elsewhere: MachineToReach {
    var destination = self
    destination.isElsewhere = true
    return destination
  }

  /// The same machine, known to be a member.
  var ofMember: MachineToReach {
    var destination = self
    destination.isMember = true
    return destination
  }

  func asked(as role: AgentRole) -> MachineToReach {
    var destination = self
    destination.role = role
    return destination
  }
}
