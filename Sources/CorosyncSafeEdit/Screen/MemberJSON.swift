package import CorosyncConf

/// A member of the cluster in the JSON of the commands.
package struct MemberJSON: Encodable {
  package let nodeid: UInt32
  package let name: String?
  package let joined: Bool
  package let configVersion: UInt64?

  package init(_ member: ClusterState.Member, in configuration: Configuration) {
    nodeid = member.id.rawValue
    name = configuration.node(member.id)?.name?.withoutSecret
    joined = member.isJoined
    configVersion = member.configVersion
  }
}
