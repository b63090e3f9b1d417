import CorosyncConf

/// The file that the members run, if the files on disk are not all that file.
struct RunningFile {
  /// The file; while settings are missing, it is only good for comparisons.
  let configuration: Configuration

  /// Nil unless no copy of the file is left, and it was rebuilt from a damaged map.
  let reconstruction: Reconstruction?

  /// The other contents on disk; the ``ownEdit`` comes first if there is one.
  let edits: [UnloadedEdit]

  /// The files from which the daemons of the members load; nil if the members were not asked.
  let filesOfMembers: [NodeID: [UInt8]]?

  /// The members that could not be asked.
  let unreachable: [UnreachableNode]

  /// The name of a member that has the file and runs it; nil if none is known.
  let holder: String?

  /// The other files that members run.
  var filesOfMinority: [Configuration] = []

  /// True if all members run the file, and not only most of them.
  var isRunByAll: Bool { filesOfMinority.isEmpty }

  /// True if no member runs a file, so that loading it is a new change.
  func isNew(_ file: Configuration) -> Bool {
    !([configuration] + filesOfMinority).contains { $0.runsLike(file) }
  }

  /// The ``reconstruction`` if it lacks settings that only the user can supply; otherwise nil.
  var incomplete: Reconstruction? { reconstruction?.isComplete == false ? reconstruction : nil }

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

extension RunningFile {
  /// Compares the files on disk with what the members run, without reading or asking anything.
  ///
  /// The result is nil if all members have and run the same file. It is also nil if no reload can
  /// safely bring them to one file. `isVerified` returns true for a content that a journal records
  /// as verified on the cluster.
  init?(_ files: MemberFiles, _ contents: RunningContents, isVerified: (Configuration) -> Bool) {
    let memberCount = files.members?.count ?? 1
    guard let winner = contents.winner(among: memberCount)?.content,
      contents.canAllLoad(winner.file)
    else { return nil }
    let bytes = winner.file.document.bytes
    configuration = winner.file
    reconstruction = winner.reconstruction
    // An incomplete reconstruction has stand-ins for the missing settings. So even a file that
    // equals it may not be what the cluster runs.
    let others = files.contents.filter { $0.document.bytes != bytes || !winner.isComplete }
    edits = others.map { file in
      let role = files.role(of: file, besides: winner.file, isVerified: isVerified)
      // Differences are shown against the draft, which has no stand-ins.
      return files.edit(file, role, besides: winner.reconstruction?.draft ?? winner.file)
    }
    filesOfMembers = files.members.map { members in
      Dictionary(keepingFirst: members.map { ($0.id, $0.file?.document.bytes ?? []) })
    }
    unreachable = files.unreachable
    let holders = winner.daemons.filter { $0.file?.document.bytes == bytes }.map(\.label)
    holder = files.members?.first { holders.contains($0.label) }?.label
    filesOfMinority = contents.all.map(\.file).filter { $0.document.bytes != bytes }
    if edits.isEmpty, isRunByAll { return nil }
  }
}

extension MemberFiles {
  /// Describes a content on disk that is not the `running` file, with the nodes that have it.
  fileprivate func edit(
    _ file: Configuration, _ role: UnloadedEdit.Role, besides running: Configuration
  )
    -> UnloadedEdit
  {
    let bytes = file.document.bytes
    let nodes = filesOfNodes.filter { $0.file.document.bytes == bytes }.map(\.label)
    let isOwn = own.document.bytes == bytes
    let hasOnlyOneFile = isShared || members == nil
    let isInOnlyFile = isOwn && hasOnlyOneFile
    let name = isShared ? "the local copy of corosync.conf" : "corosync.conf"
    let place = isInOnlyFile ? escaped(path) : "\(name) on \(list(nodes.map { escaped($0) }))"
    let isOnAllMembers = nodes.count == members?.count
    return UnloadedEdit(
      file: file, place: place, nodes: nodes, isOwn: isOwn,
      isEverywhere: isInOnlyFile || isOnAllMembers,
      role: role, running: running.document.bytes)
  }

  /// Returns whether a content on disk is somebody's work, or only an earlier state of the file.
  fileprivate func role(
    of file: Configuration, besides running: Configuration, isVerified: (Configuration) -> Bool
  ) -> UnloadedEdit.Role {
    let bytes = file.document.bytes
    let isSharedFile = isShared && own.document.bytes == bytes
    if isSharedFile {
      let copies = filesOfNodes.map(\.file)
      guard running.hasLeftBehind(sharedFile: file, in: copies) else { return .work }
      // A verified change has also written the shared file, so somebody has replaced that since.
      return isVerified(running) ? .work : .leftBehind
    }
    guard file.version < running.version else { return .work }
    // The content has a lower version. On Proxmox VE, pmxcfs would replace such a copy by itself.
    if isShared { return .outdated }
    // Elsewhere it is outdated only if the members that have it still run it, and so have not
    // edited it.
    let holders = (members ?? []).filter { $0.file?.document.bytes == bytes }
    if holders.isEmpty { return .work }
    let isStillRun = holders.allSatisfy { member in
      member.version == file.version && member.keys.match(file) == .exact
    }
    return isStillRun ? .outdated : .work
  }
}

extension Configuration {
  /// True if this running file comes from an edit of the local copies of Proxmox VE.
  ///
  /// pmxcfs overwrites the copies whenever the shared file is written, unless that has a lower
  /// `config_version`. So copies that differ from a shared file that is not newer were written later.
  func hasLeftBehind(sharedFile shared: Configuration, in copies: [Configuration]) -> Bool {
    let hasAllCopies = !copies.isEmpty && copies.allSatisfy { $0.runsLike(self, isExact: true) }
    return hasAllCopies && shared.isUsable && shared.version <= version
      && shared.document.bytes != document.bytes
  }
}
