/// Sets `totem.config_version` to a number.
public struct SetConfigVersion: EditOperation {
  /// The new value of `config_version`.
  public let version: UInt64

  /// Creates the change of `config_version` to a number.
  public init(_ version: UInt64) { self.version = version }

  /// Returns the change that sets `config_version` to the highest of `versions` plus 1; to 1 if
  /// there are none.
  ///
  /// Throws ``EditError/versionAtMaximum(_:)`` if the highest one can't be raised.
  public static func after(_ versions: some Sequence<UInt64>) throws(EditError) -> SetConfigVersion
  {
    let highest = versions.max() ?? 0
    guard highest < UInt64.max else { throw .versionAtMaximum(highest) }
    return SetConfigVersion(highest + 1)
  }

  /// Returns `document` with the new `config_version`.
  ///
  /// If corosync parses the sections differently from how they appear, the document is returned
  /// unchanged; rules report that fault.
  ///
  /// Throws ``EditError`` if the number can't be written.
  public func apply(to document: Document) throws(EditError) -> Document {
    document.hidesSections ? document : try applied(to: document)
  }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let path = ConfigurationPath.configVersion
    let set = SetKey(path, to: String(version))
    guard index.pair(path) == nil, let version = index.pair(.totemVersion) else {
      return try set.edits(in: index)
    }
    // People look for `config_version` next to the key `version`.
    let style = KeyLineStyle(section: version.section, in: index)
    let line = style.line("config_version", String(self.version).utf8)
    let lineIndex = index.document.lineIndex(at: version.range.lowerBound)
    return [InsertionPoint(behind: lineIndex, in: index.document).insert(line)]
  }
}
