import CorosyncConf

/// The files and the loaded keys of the members, as they were read at one time.
struct MemberFiles {
  /// The file that this node changes, with its daemon.
  struct Here {
    let file: Configuration
    let state: ClusterState
    let keys: RunningConfiguration

    /// True if the daemon runs the file.
    let runsFile: Bool
  }

  /// A member whose agent has answered.
  struct Member {
    let id: NodeID
    let label: String

    /// The file that its daemon reads; on Proxmox VE its local copy.
    let file: Configuration
    let keys: RunningConfiguration
  }

  let here: Here

  /// True if the file of ``here`` is the shared one of Proxmox VE.
  let isShared: Bool

  /// All members, this node first; nil if they could not all be asked.
  var members: [Member]?

  /// The members that could not be asked.
  var unreachable: [UnreachableNode] = []

  /// The local copies of Proxmox VE that are known although ``members`` is nil.
  var copies: [(label: String, file: Configuration)] = []

  /// The known files that daemons read, with the names of their nodes.
  var filesOfNodes: [(label: String, file: Configuration)] {
    members?.map { ($0.label, $0.file) } ?? copies
  }

  /// Returns the `config_version` that a member runs; 0 if it has none.
  func version(of id: NodeID) -> UInt64 {
    here.state.joined.first { $0.id == id }?.configVersion ?? 0
  }

  /// True if another reading has found the same members, files and keys.
  func isSame(as other: MemberFiles) -> Bool {
    contents == other.contents && here.state.joined == other.here.state.joined
  }

  private var contents: [[UInt8]] {
    let ofMembers = (members ?? []).flatMap { [$0.file, $0.keys.configuration] }
    return ([here.file] + ofMembers).map(\.document.bytes)
  }
}
