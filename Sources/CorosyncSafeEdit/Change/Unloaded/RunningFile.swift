import CorosyncConf

/// The file that the members run, if the files on disk are not all that file.
struct RunningFile {
  let configuration: Configuration

  /// True if no copy of the file is left, and it was rebuilt from a map that may lack keys.
  let mayLackKeys: Bool

  /// The other contents on disk, that of the file to be changed first.
  let edits: [UnloadedEdit]

  /// The files from which the daemons of the members load; nil if the members were not asked.
  let filesOfMembers: [NodeID: [UInt8]]?

  /// The members that could not be asked.
  let unreachable: [UnreachableNode]

  /// The name of a member that has the file and runs it; nil if none is known.
  let holder: String?

  /// True if all members run the file, and not only most of them.
  let isRunByAll: Bool

  /// The highest `config_version` of the ``edits``; 0 if there are none.
  var highestVersionOfEdits: UInt64 { edits.map(\.version).max() ?? 0 }

  /// The edit in the file that this node changes; nil if that file is the running one.
  var ownEdit: UnloadedEdit? { edits.first(where: \.isOwn) }

  /// True if neither the files nor the daemons have changed since `earlier` was found.
  func isSame(as earlier: RunningFile) -> Bool {
    configuration.document.bytes == earlier.configuration.document.bytes
      && edits.map(\.bytes) == earlier.edits.map(\.bytes)
      && filesOfMembers == earlier.filesOfMembers && isRunByAll == earlier.isRunByAll
  }
}
