import CorosyncConf
import Synchronization

/// Reads file contents from a repository, many with one run of git.
final class GitBlobReader: Sendable {
  private let repository: GitRepository
  private let loaded = Mutex<[String: [UInt8]]>([:])

  init(_ repository: GitRepository) { self.repository = repository }

  /// Reads the blobs with these ids, and forgets the previous ones.
  func load(_ ids: [String]) {
    // If this fails, `content` reports the reason for each file that is affected.
    let contents = (try? repository.contents(ids)) ?? [:]
    loaded.withLock { $0 = contents }
  }

  /// Returns a blob; one that is not loaded costs a run of git.
  func content(_ id: String) throws(InputError) -> [UInt8] {
    if let bytes = loaded.withLock({ $0[id] }) { return bytes }
    return try repository.content(id)
  }
}
