import CorosyncStore

/// The write of the shared file of Proxmox VE, by the program that makes a change of all nodes.
struct SharedFileWrite {
  enum Failure: Error, CustomStringConvertible {
    case replaced
    case notQuorate
    case store(StoreError)

    var description: String {
      switch self {
      case .replaced: "someone else has changed the shared file"
      // The store's advice to lower the expected votes is wrong while a rollback can restore quorum.
      case .notQuorate: "the shared file could not be written, because pmxcfs had no quorum"
      case .store(let error) where error.isUnconfirmedWrite:
        "the write of the shared file was not confirmed: \(error)"
      case .store(let error): "the shared file could not be written: \(error)"
      }
    }
  }

  /// The time that pmxcfs may need to learn that corosync has quorum again.
  private static let timeToNoticeQuorum = Duration.seconds(10)

  let store: ConfigurationStore
  let id: EntryID

  /// Writes a content that the nodes run; returns nil if that worked, or if there is no shared file.
  func failure(ofWriting content: RecordedContent) -> Failure? {
    guard store.backend.distributes else { return nil }
    do throws(StoreError) {
      let entry = try store.journal.entry(id)
      let update = SharedFileUpdate(store: store)
      return try update.write(content, of: entry, waiting: .seconds(5)) ? nil : .replaced
    } catch {
      guard case .write(let failure) = error, case .notQuorate = failure.backendError else {
        return .store(error)
      }
      return .notQuorate
    }
  }

  /// Writes the rollback content, which may have restored quorum only a moment ago.
  func failureOfRollback() -> Failure? {
    var last: Failure?
    _ = store.clock.poll(every: .milliseconds(500), within: Self.timeToNoticeQuorum) {
      () -> Bool? in
      last = failure(ofWriting: .rollback)
      if case .notQuorate = last { return nil }
      return true
    }
    return last
  }

  func unlock() {
    if store.backend.distributes { try? SharedFile(of: store)?.unlock() }
  }
}
