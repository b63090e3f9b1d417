import CorosyncConf

/// The configurations of the base that are gone from their paths, and may have been moved.
///
/// A moved file is recognized by its cluster's name, or else by the address of a node. git's own
/// search for renames would not do: it takes the files of two clusters for one, because most of their
/// lines are equal, and it does not see files that were moved without git.
struct RemovedFiles: Sendable {
  private struct File {
    let path: String
    let lines: Set<ArraySlice<UInt8>>
  }

  /// The highest number of files with the same name or address that a file is compared with.
  private static let comparisonLimit = 100

  private var pathsByContent: [[UInt8]: String] = [:]
  private var filesByName: [String: [File]] = [:]
  private var filesByAddress: [String: [File]] = [:]

  /// The content of each file, by its path.
  private(set) var contents: [String: [UInt8]] = [:]

  mutating func add(_ path: String, _ bytes: [UInt8]) {
    guard !FileSizeLimit.isExceeded(by: bytes), pathsByContent[bytes] == nil else { return }
    pathsByContent[bytes] = path
    contents[path] = bytes
    let configuration = Configuration(Document(bytes))
    let file = File(path: path, lines: Self.lines(of: bytes))
    if let name = configuration.totem.clusterName {
      filesByName[name.value, default: []].append(file)
    }
    for address in configuration.nodes.flatMap(\.addresses.texts) {
      filesByAddress[address, default: []].append(file)
    }
  }

  /// Returns the path that a file with this content had before; nil if it is a new file.
  func formerPath(of bytes: [UInt8]) -> String? {
    if pathsByContent.isEmpty { return nil }
    if let path = pathsByContent[bytes] { return path }
    let configuration = Configuration(Document(bytes))
    let named = configuration.totem.clusterName.flatMap { filesByName[$0.value] } ?? []
    let neighbours =
      configuration.nodes.flatMap(\.addresses.texts).lazy.compactMap { filesByAddress[$0] }.first
      ?? []
    let lines = Self.lines(of: bytes)
    let candidates = named.prefix(Self.comparisonLimit) + neighbours.prefix(Self.comparisonLimit)
    return candidates.map { (path: $0.path, common: $0.lines.intersection(lines).count) }
      .max { $0.common < $1.common }?.path
  }

  private static func lines(of bytes: [UInt8]) -> Set<ArraySlice<UInt8>> {
    Set(bytes.split(separator: .lineFeed))
  }
}
