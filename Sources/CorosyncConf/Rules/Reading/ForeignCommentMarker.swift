/// The start of a comment in other file formats, which corosync reads as part of a statement.
struct ForeignCommentMarker {
  private let text: String

  /// Finds the marker at the start of a key's name or a line; nil if there is none.
  init?(atStartOf bytes: some Sequence<UInt8>) {
    guard let text = ["//", ";"].first(where: { bytes.starts(with: $0.utf8) }) else { return nil }
    self.text = text
  }

  /// The message of a finding about the line.
  var message: String { "comments start with \"#\", not with \"\(text)\"" }
}
