/// Removes a key, or a section with everything in it.
///
/// All lines of the key are removed, even those in sections that the daemon merges with this one.
/// If only the last line were removed, an earlier one would take effect.
public struct UnsetKey: EditOperation {
  /// The path of the key or section.
  public let path: ConfigurationPath

  /// Creates the removal of a key or section.
  public init(_ path: ConfigurationPath) { self.path = path }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let keys = index.pairs(path)
    if !keys.isEmpty {
      try index.requireOne(of: index.sections(path.parent), at: path.parent)
      return keys.map { .remove($0.range) }
    }
    let sections = index.sections(path)
    if sections.isEmpty { throw .noSuchKey(path) }
    try index.requireOne(of: sections, at: path)
    return sections.compactMap { removal(of: $0, in: index.document) }
  }

  private func removal(of section: Int, in document: Document) -> SourceEdit? {
    guard let open = document.sections[section].openLine else { return nil }
    let close = document.sections[section].closeLine ?? document.lines.count - 1
    return .remove(document.lines[open].range.lowerBound..<document.lines[close].range.upperBound)
  }
}
