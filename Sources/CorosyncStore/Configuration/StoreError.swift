public import SystemPackage

/// An error of the store.
@nonexhaustive
public indirect enum StoreError: Error, Sendable, CustomStringConvertible {
  /// A call failed that does not change the live file.
  case call(FileSystemError)
  /// The live file could not be replaced.
  case write(WriteFailure)
  /// The file was replaced, but the new content may not be on disk yet.
  case notDurable(FilePath, FileSystemError)
  /// The file was replaced, but the new one lacks attributes of the old one.
  case notKept(FilePath, [LostAttribute])
  /// The live file was changed after it was read; nothing was written.
  case changedMeanwhile(now: Snapshot)
  /// The path is not that of a regular file.
  case notRegularFile(FilePath, FileKind)
  /// The file has other hard links, which would keep the old content.
  case otherHardLinks(FilePath, count: UInt64)
  /// The file or its directory is protected against changes.
  case protected(FilePath, FileProtection)
  /// The content is larger than this limit in bytes.
  case tooLarge(FilePath, limit: Int)
  /// The file changed each time it was read.
  case unsettled(FilePath, tries: Int)
  /// Another program on this machine holds the lock.
  case locked(FilePath, waited: Duration, by: ProcessFacts?)
  /// Another program in the cluster holds Proxmox's lock, which is this directory.
  case clusterLocked(FilePath, waited: Duration, by: ProcessFacts?)

  /// The file is this node's copy of a file that all nodes share on Proxmox VE.
  ///
  /// The copy is overwritten at the next change of the shared file.
  case nodeCopy(FilePath, of: FilePath)

  /// The file is managed by pve-cluster, which is not running on this node.
  case pveClusterStopped(FilePath)
  /// The given lock was already released.
  case lockReleased
  /// A journal entry can't be read.
  case entryDamaged(FilePath, EntryDamage)
  /// Other users can change the state directory.
  case unsafeStateDirectory(FilePath, FileStatus)
  /// Neither `XDG_STATE_HOME` nor `HOME` is a path for the state directory.
  case noStateDirectory

  /// True if a write has failed, and the file may have the new content nevertheless.
  package var isUnconfirmedWrite: Bool {
    if case .write(let failure) = self { failure.liveContent == nil } else { false }
  }

  /// The error in one clause: the call, the path and, if it may be unclear, which content the file
  /// has.
  public var description: String {
    switch self {
    case .call(let error): error.description
    case .write(let failure): failure.description
    case .notDurable(let path, let error):
      "the new content of \(quoted(path)) is in place but may not survive a power failure: \(error)"
    case .notKept(let path, let lost):
      "\(quoted(path)) lost some of its attributes: "
        + lost.map(\.description).joined(separator: "; ")
    case .changedMeanwhile(let now):
      "\(quoted(now.path)) was changed since it was read, so it was not replaced"
    case .notRegularFile(let path, let kind):
      "\(quoted(path)) is a \(kind.rawValue), not a regular file"
    case .otherHardLinks(let path, let count):
      "\(quoted(path)) has \(count) hard links, and the others would keep the old content"
    case .protected(let path, let protection): protection.explained(for: path)
    case .tooLarge(let path, let limit):
      "\(quoted(path)) exceeds the limit of \(limit / (1024 * 1024)) MiB"
    case .unsettled(let path, let tries):
      "\(quoted(path)) changed while it was read, \(tries) times in a row"
    case .locked(let path, let waited, let holder):
      "\(quoted(path)) is still locked after \(waited.inSeconds)"
        + (holder.map { " by process \($0.id), \(quoted($0.command))" } ?? "")
    case .clusterLocked(let path, let waited, let holder):
      (holder.map { $0.inWords } ?? "another process in the cluster")
        + " still holds \(quoted(path)) after \(waited.inSeconds);"
        + " a stale lock expires after 120 s"
    case .nodeCopy(let path, let shared):
      "\(quoted(path)) is the local copy of \(quoted(shared)), and is overwritten at its next "
        + "change: edit the shared file, with --file \(shared)"
    case .pveClusterStopped(let path):
      "pve-cluster is not running on this node, so \(quoted(path)) can't be changed:"
        + " start it with \"systemctl start pve-cluster\", then try again"
    case .lockReleased: "the write lock was released before the change"
    case .entryDamaged(let path, let damage): "cannot read \(quoted(path)): \(damage)"
    case .unsafeStateDirectory(let path, let status):
      "\(quoted(path)) must be a directory owned by you or root and not writable by others, but "
        + "is a \(status.kind.rawValue) owned by user \(status.user)"
        + " with mode 0\(String(status.permissions, radix: 8))"
    case .noStateDirectory:
      "set HOME or XDG_STATE_HOME to an absolute path, under which the journal is stored"
    }
  }
}

/// Makes a call, and turns its error into ``StoreError/call(_:)``.
func calling<Value>(
  _ body: @autoclosure () throws(FileSystemError) -> Value
) throws(StoreError) -> Value {
  do {
    return try body()
  } catch {
    throw .call(error)
  }
}

/// A failed change of the live file, with the content that the file has now.
public struct WriteFailure: Error, Hashable, Sendable, CustomStringConvertible {
  /// The call that failed.
  public var cause: FileSystemError

  /// The meaning of the failure on this kind of file system; nil if there is nothing to add.
  public var backendError: BackendError?

  /// The live file.
  public var file: FilePath

  /// The content that the live file has now; nil if it is unknown.
  public var liveContent: RecordedContent?

  /// The temporary files that could not be removed.
  public var leftovers: [FilePath] = []

  /// The call, its meaning, the content of the file and the files left behind, in one clause.
  public var description: String {
    var text = cause.description
    switch backendError {
    case nil: break
    case .notQuorate(let members, let isSeen):
      text += "; the cluster is \(isSeen ? "" : "probably ")not quorate, so the file system"
      text += " is read-only (see \"quorate\" in \(quoted(members)))"
    case .busy(let waited):
      text += "; pmxcfs was still synchronizing after \(waited.inSeconds), or has left the cluster"
    }
    switch liveContent {
    case .old: text += "; the old content of \(quoted(file)) is in place"
    case .new: text += "; the new content of \(quoted(file)) is in place"
    default: text += "; it is unknown which content \(quoted(file)) has now"
    }
    for leftover in leftovers { text += "; left behind: \(quoted(leftover))" }
    // Whether quorum may be forced depends on the other nodes, which a store can't see.
    if case .notQuorate = backendError { text += "; to regain quorum: corosync-edit doctor" }
    if case .busy = backendError { text += "; to find out which: corosync-edit doctor" }
    return text
  }
}

extension Duration {
  /// The duration as text, such as `10 s` or `0.5 s`.
  package var inSeconds: String {
    let (seconds, attoseconds) = components
    let attosecondsPerTenth: Int64 = 100_000_000_000_000_000
    let tenths = attoseconds / attosecondsPerTenth
    return tenths == 0 ? "\(seconds) s" : "\(seconds).\(tenths) s"
  }
}
