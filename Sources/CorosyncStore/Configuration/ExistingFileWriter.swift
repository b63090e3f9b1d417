import SystemPackage

/// Replaces the content of an existing file, for changes with and without a journal entry.
struct ExistingFileWriter {
  /// The file, whose folder is held open.
  private let file: ConfigurationFile

  private let backend: ConfigurationBackend

  /// The file as it was read, with everything that its replacement has to keep.
  private let live: SnapshotWithAttributes

  /// Reads the file, and throws if it no longer has the content of `snapshot`.
  init(
    _ file: ConfigurationFile, on backend: ConfigurationBackend, ifStill snapshot: Snapshot,
    allowingHardLinks: Bool = false
  ) throws(StoreError) {
    self.file = file
    self.backend = backend
    live = try file.readLive(with: backend.distributes ? [] : ExtendedAttribute.allCases)
    guard live.snapshot.bytes == snapshot.bytes else { throw .changedMeanwhile(now: live.snapshot) }
    let linkCount = live.snapshot.status.linkCount
    guard allowingHardLinks || linkCount <= 1 else {
      throw .otherHardLinks(file.realPath, count: linkCount)
    }
    try requireUnprotected()
  }

  /// Throws if the file is protected, which would otherwise show only at the rename.
  private func requireUnprotected() throws(StoreError) {
    let folder = file.realPath.removingLastComponent()
    // A folder that is a mount point does not prevent the rename.
    if let protection = file.fileSystem.protection(of: folder), protection != .mounted {
      throw .protected(folder, protection)
    }
    if let protection = file.fileSystem.protection(of: file.realPath) {
      throw .protected(file.realPath, protection)
    }
  }

  /// Replaces the file with `bytes`, by way of the file `temporary` beside it.
  ///
  /// - Returns: The problems that remain after the new content is in place.
  func replace(
    with bytes: [UInt8], by temporary: FilePath.Component
  ) throws(WriteErrorWithStage) -> [StoreError] {
    let replacement = replacement(of: file.realPath, by: temporary)
    let prepared = try prepare(bytes, replacement)
    defer { file.fileSystem.close(prepared.file) }
    // Writing the journal takes time. A program that ignores the lock may have changed the file.
    let now = try aborting(replacement, ifFailing: file.fileSystem.status(at: file.realPath))
    guard now.hasSameContent(as: live.snapshot.status) else {
      throw abortedByOthers(discarding: replacement)
    }
    do {
      try replacement.swap()
    } catch {
      try requireSuccessDespite(error, writing: bytes, by: replacement)
    }
    let lost = prepared.lost.isEmpty ? [] : [StoreError.notKept(file.realPath, prepared.lost)]
    do {
      try replacement.settle()
      return lost
    } catch {
      return [.notDurable(file.realPath, error)] + lost
    }
  }

  /// Writes `bytes` beside the file and removes them again.
  ///
  /// This shows that the folder can be written to and the disk has room, before the change depends
  /// on that.
  func rehearse(with bytes: [UInt8], by temporary: FilePath.Component) throws(StoreError) {
    let replacement = replacement(of: file.realPath, by: temporary)
    let prepared = try ignoringStage(prepare(bytes, replacement))
    file.fileSystem.close(prepared.file)
    do {
      try file.fileSystem.removeIfPresent(replacement.temporary)
    } catch {
      throw .call(error)
    }
  }

  /// Saves the content that was read as the file `target`, by way of `temporary` beside it.
  func copy(to target: FilePath, by temporary: FilePath.Component) throws(WriteErrorWithStage) {
    let replacement = replacement(of: target, by: temporary)
    let prepared = try prepare(live.snapshot.bytes, replacement)
    defer { file.fileSystem.close(prepared.file) }
    try aborting(replacement, ifFailing: replacement.swap())
  }

  private func replacement(of target: FilePath, by name: FilePath.Component)
    -> AtomicFileReplacement
  {
    AtomicFileReplacement(
      target: target, temporary: target.sibling(name), fileSystem: file.fileSystem)
  }

  private func prepare(
    _ bytes: [UInt8], _ replacement: AtomicFileReplacement
  ) throws(WriteErrorWithStage) -> AtomicFileReplacement.PreparedFile {
    // The new file gets the owner and mode of the old one, except on pmxcfs, which sets them
    // itself.
    let model = backend.distributes ? nil : live
    return try aborting(replacement, ifFailing: replacement.prepare(bytes, like: model))
  }

  /// Finds out the result of a failed rename; throws unless the new content is in place and the
  /// temporary file is gone.
  ///
  /// A network or cluster file system can report a failure although the call succeeded. On pmxcfs,
  /// it may even have succeeded only on the other nodes.
  private func requireSuccessDespite(
    _ error: FileSystemError, writing new: [UInt8], by replacement: AtomicFileReplacement
  ) throws(WriteErrorWithStage) {
    let contentNow = try? file.read().bytes
    let hasNewContent = contentNow == new
    if hasNewContent {
      let isTemporaryFileGone = replacement.discard()
      if isTemporaryFileGone { return }
    }
    let hasOldContent = contentNow == live.snapshot.bytes
    let mayHaveReachedOthers = backend.distributes && !Pmxcfs.provesNoChange(error)
    if hasOldContent, !mayHaveReachedOthers { throw aborted(by: error, discarding: replacement) }
    let failure = failure(error, liveContent: hasNewContent ? .new : nil)
    throw WriteErrorWithStage(error: .write(failure), isClean: false, stage: .failed)
  }

  // MARK: Failures before the file was touched

  /// Makes a call; if it fails, discards the temporary file and throws.
  private func aborting<Value>(
    _ replacement: AtomicFileReplacement,
    ifFailing call: @autoclosure () throws(FileSystemError) -> Value
  ) throws(WriteErrorWithStage) -> Value {
    do {
      return try call()
    } catch {
      throw aborted(by: error, discarding: replacement)
    }
  }

  private func aborted(
    by error: FileSystemError, discarding replacement: AtomicFileReplacement
  ) -> WriteErrorWithStage {
    // If the temporary file existed already, it belongs to another program and is not removed.
    let isForeign = error.call == "open" && error.errno == .fileExists
    let isGone = isForeign || replacement.discard()
    var failure = failure(error, liveContent: .old)
    if !isGone { failure.leftovers = [replacement.temporary] }
    return WriteErrorWithStage(error: .write(failure), isClean: isGone, stage: .failed)
  }

  /// Discards the temporary file, and returns the error for a file that another program has
  /// changed.
  private func abortedByOthers(discarding replacement: AtomicFileReplacement) -> WriteErrorWithStage
  {
    let isGone = replacement.discard()
    let reason: StoreError
    do {
      reason = .changedMeanwhile(now: try file.read())
    } catch {
      reason = error
    }
    return WriteErrorWithStage(error: reason, isClean: isGone, stage: .abandoned)
  }

  private func failure(_ error: FileSystemError, liveContent: RecordedContent?) -> WriteFailure {
    WriteFailure(
      cause: error, backendError: backend.pmxcfs?.backendError(for: error, in: file.fileSystem),
      file: file.realPath, liveContent: liveContent)
  }
}

/// A failed change: the error for the caller, and the stage for the journal.
struct WriteErrorWithStage: Error {
  /// The error for the caller.
  var error: StoreError

  /// True if the file is unchanged and there is no temporary file left.
  var isClean: Bool

  /// The stage to record in the journal; it is recorded only if ``isClean`` is true.
  var stage: Stage
}

/// Makes a write whose failure is not recorded in the journal.
func ignoringStage<Value>(
  _ write: @autoclosure () throws(WriteErrorWithStage) -> Value
) throws(StoreError) -> Value {
  do {
    return try write()
  } catch {
    throw error.error
  }
}
