import CorosyncConf
import Synchronization

/// A version of a file in a repository.
struct GitBlob: Hashable, Sendable {
  let id: String

  /// The path, whose attributes select a filter; nil for a symbolic link, which gets none.
  let path: String?
}

/// Reads files from a repository as a checkout would write them, many with one run of git.
final class GitBlobReader: Sendable {
  private let repository: GitRepository
  private let loaded = Mutex<[GitBlob: [UInt8]]>([:])

  init(_ repository: GitRepository) { self.repository = repository }

  /// Reads those of the blobs that need no conversion, and forgets the previous ones.
  func load(_ blobs: [GitBlob]) {
    // If this fails, `content` reports the reason for each file that is affected.
    let contents = (try? unconvertedContents(of: blobs)) ?? [:]
    loaded.withLock { $0 = contents }
  }

  /// Returns a blob; one that is not loaded costs a run of git.
  func content(_ blob: GitBlob) throws(InputError) -> [UInt8] {
    if let bytes = loaded.withLock({ $0[blob] }) { return bytes }
    return try repository.content(of: blob)
  }

  /// git can convert a batch too, but then reports the sizes before the conversion.
  private func unconvertedContents(of blobs: [GitBlob]) throws(InputError) -> [GitBlob: [UInt8]] {
    let converted = try repository.convertedPaths(among: Set(blobs.compactMap(\.path)))
    let plain = blobs.filter { blob in blob.path.map(converted.contains) != true }
    let contents = try repository.contents(plain.map(\.id))
    return plain.keyed(by: \.self).compactMapValues { contents[$0.id] }
  }
}
