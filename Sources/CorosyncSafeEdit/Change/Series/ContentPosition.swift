package import CorosyncConf

/// The place of a file in the list of contents through which a series or a job takes it.
///
/// No record says how far the steps have got. The file itself shows it, whatever its `config_version`.
struct ContentPosition {
  /// The index of the last content that fits.
  let index: Int

  /// True if an interrupted change of the encryption has left its ``ShortTimers`` in that content.
  let hasLeftoverTimers: Bool

  /// Returns nil if the file has none of the contents.
  init?(of live: Document, in contents: [[UInt8]]) {
    let documents = contents.lazy.map(live.withContent)
    let own = live.unversionedBytes
    // Steps that follow a host name to a new address end with the content that they began with.
    let isUntouched = contents.count > 2 && contents[0] == live.bytes
    if let index = isUntouched ? 0 : documents.lastIndex(where: { $0.unversionedBytes == own }) {
      self.index = index
      hasLeftoverTimers = false
      return
    }
    let configuration = Configuration(live)
    guard configuration.hasShortTimers else { return nil }
    let index = documents.lastIndex {
      ShortTimers(insteadOf: Configuration($0)).isOnlyDifference(in: configuration)
    }
    guard let index else { return nil }
    self.index = index
    hasLeftoverTimers = true
  }
}

extension Document {
  /// The content with `config_version` 0, so that contents can be compared without that number.
  package var unversionedBytes: [UInt8] {
    (try? SetConfigVersion(0).apply(to: self).bytes) ?? bytes
  }
}
