import CorosyncConf

/// The files and the loaded keys of the members, as one node has read them at one time.
struct MemberFiles {
  /// The file that this node changes; on Proxmox VE the shared one.
  let own: Configuration

  /// The path of the ``own`` file, for messages.
  let path: String
  let isShared: Bool

  /// All members; nil if they could not all be asked.
  var members: [RunningDaemon]?

  /// The members that could not be asked.
  var unreachable: [UnreachableNode] = []

  /// The local copies of Proxmox VE that are known although ``members`` is nil.
  var copies: [(label: String, file: Configuration)] = []

  /// The known files that daemons read, with the names of their nodes.
  var filesOfNodes: [(label: String, file: Configuration)] {
    members?.compactMap { member in member.file.map { (member.label, $0) } } ?? copies
  }

  /// The different contents on disk, the ``own`` one first.
  var contents: [Configuration] { ([own] + filesOfNodes.map(\.file)).uniqued(on: \.document.bytes) }

  /// The usable contents: first those that most nodes have.
  var candidates: [Configuration] {
    let counts = Dictionary(filesOfNodes.map { ($0.file.document.bytes, 1) }, uniquingKeysWith: +)
    return contents.filter(\.isUsable).sorted {
      counts[$0.document.bytes, default: 0] > counts[$1.document.bytes, default: 0]
    }
  }

  /// True if another reading has found the same files and keys.
  func isSame(as other: MemberFiles) -> Bool { allBytes == other.allBytes }

  private var allBytes: [[UInt8]?] {
    let ofMembers = (members ?? []).flatMap { [$0.file, $0.keys.keys] }
    return ([own] + ofMembers).map { $0?.document.bytes }
  }
}
