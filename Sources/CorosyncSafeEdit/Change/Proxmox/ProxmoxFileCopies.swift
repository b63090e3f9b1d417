import CorosyncConf
import CorosyncStore
import SystemPackage

/// The copies of the shared file that the daemons read on Proxmox VE.
///
/// The file system replaces a copy only if the new content's `config_version` is at least as high
/// as the copy's.
struct ProxmoxFileCopies: ReadsLocalNode {
  let localNode: LocalNode
  let reach: NodeReach?
  let reader: ProxmoxCopyReader
  let rules: RuleSet

  /// The highest `config_version` of the copies that other nodes keep; 0 if none is known.
  var highestOfOthers: UInt64 = 0

  /// Returns each `config_version` that Proxmox VE finds in `contents` and in the copies of the
  /// file.
  ///
  /// A new content needs a higher number than all of these. The result is empty for other file
  /// systems.
  func versions(in contents: [Configuration]) throws(SafeEditError) -> [UInt64] {
    guard store.isOfProxmox else { return [] }
    var files = contents.map(\.document.bytes)
    if let copy = try rethrowing(store.counterpart()) { files.append(copy) }
    return files.compactMap { ProxmoxVersion(firstIn: $0)?.value } + [highestOfOthers]
  }

  /// Returns each `config_version` that `contents`, the members or the copies of the file have.
  func versionsInUse(
    by contents: [Configuration], in state: ClusterState?
  ) throws(SafeEditError) -> [UInt64] {
    let running = [state?.loadedVersion] + (state?.joined.map(\.configVersion) ?? [])
    return try (contents.map(\.configVersion) + running).compactMap(\.self) + versions(in: contents)
  }

  /// Throws if Proxmox VE would not deliver a content to the nodes.
  func refuseIgnored(_ candidate: Configuration) throws(SafeEditError) {
    let highest = try versions(in: []).max() ?? 0
    let document = candidate.document
    guard store.isOfProxmox, let realKey = candidate.totem.configVersion else { return }
    // Proxmox VE takes the first `config_version` in the text, which need not be the real key.
    guard let found = ProxmoxVersion(firstIn: document.bytes) else {
      throw .impossible(
        "Proxmox VE finds no config_version in the new content, and would not copy it to any node",
        instead: "write the number after \"config_version: \" without a sign")
    }
    guard found.value < highest else { return }
    if found.range == realKey.range {
      throw .impossible(
        "Proxmox VE would keep the old content, which has config_version \(highest)",
        instead: "use a higher number")
    }
    let line = document.position(of: found.range.lowerBound).line
    throw .impossible(
      "Proxmox VE takes the \(found.value) in line \(line) of the new content as its version, and "
        + "would keep the old content, which has \(highest)",
      instead: "write that line without \"config_version:\"")
  }

  /// Returns an old content with a `config_version` that Proxmox VE accepts for a rollback.
  ///
  /// If Proxmox VE finds another number before the real `config_version`, that number may have to
  /// be raised too.
  func readableByProxmox(_ configuration: Configuration, above versions: [UInt64]) -> Configuration
  {
    guard let version = configuration.configVersion, let highest = versions.max(),
      let found = ProxmoxVersion(firstIn: configuration.document.bytes), found.value < highest
    else { return configuration }
    var bytes = configuration.document.bytes
    bytes.replaceSubrange(found.range, with: Array("\(version)".utf8))
    return self.configuration(bytes)
  }

  /// Returns the problem of this node's copy; nil if there is none.
  ///
  /// A node without quorum does not get the others' changes of the shared file, so on that node the
  /// copy and the shared file may differ.
  func ownFault(besides file: Configuration) throws(SafeEditError) -> ProxmoxCopyFault? {
    guard let path = store.backend.pmxcfs?.nodeCopy else { return nil }
    let bytes = try rethrowing(store.nodeCopy())
    guard bytes != file.document.bytes else { return nil }
    let state = try clusterState()
    let label = file.node(state?.localNode)?.label ?? store.journal.process.node ?? "NODE"
    return fault(
      of: bytes, "this node's \(escaped(path.string))", node: label, besides: file,
      mayDiffer: state?.quorum?.isQuorate == false)
  }

  /// Returns the problem of a copy; nil if it has none.
  ///
  /// `copy` is nil if the file is missing, and `name` is its name in messages.
  ///
  /// With `mayDiffer`, a copy that differs from `file` is a problem only if corosync can't start
  /// with it.
  private func fault(
    of copy: [UInt8]?, _ name: String, node: String, besides file: Configuration,
    mayDiffer: Bool = false
  ) -> ProxmoxCopyFault? {
    guard copy != file.document.bytes else { return nil }
    guard let copy else {
      return ProxmoxCopyFault(
        node: node, reason: "\(name) is missing, and corosync can't start without it",
        advice: Referral("to recreate it", to: .repair), version: 0,
        copy: nil)
    }
    let version = ProxmoxVersion(firstIn: copy)?.value ?? 0
    let shared = ProxmoxVersion(firstIn: file.document.bytes)?.value ?? 0
    let startFault = startFault(in: copy)
    let canStart = startFault.isEmpty
    if mayDiffer, canStart { return nil }
    let isNewer = version > shared
    let difference =
      if isNewer {
        "has config_version \(version), so it is not updated from the shared file, which has "
          + "\(shared)"
      } else {
        "differs from the shared file"
      }
    return ProxmoxCopyFault(
      node: node, reason: "\(name) \(difference)\(startFault)",
      advice: Referral("to repair", to: .repair),
      version: version, copy: copy, isNewer: isNewer, isEdited: version >= shared)
  }

  /// Returns the reason why corosync would not start with a content, as the end of a clause; empty
  /// if it would.
  private func startFault(in bytes: [UInt8]) -> String {
    let configuration = configuration(bytes)
    let fault = rules.check(configuration).first {
      $0.severity == .error && rules.stage(of: $0.rule)?.isDaemonRefusal == true
    }
    guard let fault else { return "" }
    let line = configuration.document.position(of: fault.range.lowerBound).line
    return "; corosync can't start with it: line \(line): \(fault.message)"
  }

  /// Returns the problems of other members' copies, and the nodes that could not be asked.
  ///
  /// Both are empty if ``EditOptions/reach`` is nil.
  func faultsOfOthers(
    besides file: Configuration, of members: Set<NodeID>
  ) -> (faults: [ProxmoxCopyFault], missing: [UnreachableNode]) {
    guard let path = store.backend.pmxcfs?.nodeCopy, let reach else {
      return ([], [])
    }
    let nodes = file.nodes(in: members)
    let copies = reader.copies(path, nodes, reach)
    let (faults, missing) = zip(nodes, copies).map { node, copy in
      let name = "\(escaped(path.string)) of \(escaped(node.label))"
      return copy.map { fault(of: $0, name, node: node.label, besides: file) }
    }.valuesAndErrors()
    return (faults.compactMap(\.self), missing)
  }

  /// Returns the copy of the node with this name, nodeid or ssh target; nil without Proxmox VE.
  func copy(
    of name: String, by reach: NodeReach
  ) throws(SafeEditError) -> [UInt8]? {
    guard store.isOfProxmox else { return nil }
    let live = try liveConfiguration()
    let known = live.node(nameOrID: name)
    var reach = reach
    if known == nil, reach.targets[name] == nil { reach.targets[name] = SSHTarget(name) }
    // A file that corosync refuses may have no nodes. The name is then an ssh target, for which a
    // stand-in node is made, because the reader takes only nodes.
    let standIn = configuration(Array("nodelist {\nnode {\nname: \(name)\n}\n}\n".utf8))
    guard let node = known ?? standIn.nodes.first else { return nil }
    if let id = node.id?.value, try clusterState()?.localNode == id {
      return try rethrowing(store.nodeCopy())
    }
    let path = (store.backend.pmxcfs ?? Pmxcfs()).nodeCopy
    switch reader.copies(path, [node], reach).first {
    case .success(let bytes?): return bytes
    case .failure(let failure): throw .nodeRefused(name, reason: failure.reason)
    default: throw .nodeRefused(name, reason: "it has no \(escaped(path.string))")
    }
  }

  /// Saves this node's copy under another name if it has changes, which the next content would
  /// replace.
  ///
  /// A copy with a lower `config_version` is only an earlier state of the shared file: another node
  /// may have changed both since this change was prepared.
  func keepOwn(telling observer: any EditObserver) throws(StoreError) {
    guard let path = store.backend.pmxcfs?.nodeCopy else { return }
    let live = try store.read().bytes
    guard let bytes = try store.nodeCopy(), bytes != live,
      let version = ProxmoxVersion(firstIn: bytes)?.value
    else { return }
    let sharedVersion = ProxmoxVersion(firstIn: live)?.value ?? 0
    guard version >= sharedVersion else { return }
    let kept = try save(bytes, version, beside: path)
    observer.report(.nodeCopyKept(version: version, as: kept))
  }

  /// Saves another node's copy on this node, and returns a message with the path; nil without a
  /// copy.
  func keep(_ fault: ProxmoxCopyFault) -> String? {
    guard let path = store.backend.pmxcfs?.nodeCopy, let bytes = fault.copy else { return nil }
    let place = (try? save(bytes, fault.version, beside: path)).map { "; it is kept here as \($0)" }
    return
      "the local copy on \(escaped(fault.node)), with config_version \(fault.version), was replaced"
      + (place ?? "")
  }

  private func save(
    _ bytes: [UInt8], _ version: UInt64, beside path: FilePath
  ) throws(StoreError) -> String {
    let kept = FilePath("\(path.string).\(version)-\(Checksum(bytes).text.prefix(8))")
    do {
      try ConfigurationFile.make(
        kept, with: bytes, permissions: 0o600, fileSystem: store.journal.directory.fileSystem)
    } catch {
      // The name contains a checksum, so this content has been saved before.
      guard case .call(let failure) = error, failure.errno == .fileExists else { throw error }
    }
    return kept.string
  }
}
