/// The result of a conversion to knet.
public struct Conversion: Sendable, Hashable {
  /// The edits; empty if the file is for knet already.
  public let edits: [SourceEdit]

  /// The changes that the edits make, in the order of the file's lines.
  public let changes: [ConversionChange]

  /// The reason why there is nothing to convert, a clause; nil if there are ``changes``.
  public let reasonForNone: String?

  /// True if traffic is encrypted or authenticated afterwards, so that every node needs the secret
  /// key.
  public let needsKey: Bool

  /// True if the file uses knet by default, and lacks only encryption.
  package let onlyEncrypts: Bool

  /// Creates a result, with its changes in the order of the file's lines.
  init(
    edits: [SourceEdit], changes: [ConversionChange], needsKey: Bool, reasonForNone: String? = nil,
    onlyEncrypts: Bool = false
  ) {
    self.edits = edits
    self.changes = changes.sorted { ($0.line ?? .max) < ($1.line ?? .max) }
    self.needsKey = needsKey
    self.onlyEncrypts = onlyEncrypts
    self.reasonForNone = reasonForNone
  }
}

/// One change of a conversion, with its reason.
public struct ConversionChange: Sendable, Hashable {
  /// The line number before the conversion, from 1; nil if the change belongs to no line.
  public let line: Int?

  /// The change: a clause such as `removed "ttl"`.
  public let change: String

  /// The reason: a clause.
  public let reason: String
}
