/// A node whose file differs from that of this node.
public struct DifferentFile: Sendable, Hashable {
  /// The name of the node.
  public let label: String
  /// The content of the node's file.
  public let bytes: [UInt8]

  /// The content of this node's file.
  public let own: [UInt8]

  /// The file as an edit, with advice; nil if it is not known which file the cluster runs.
  package var edit: UnloadedEdit?

  /// The name of this node; nil if it is not known.
  package var ownLabel: String?

  /// True if the same node has the same content, besides the same own one.
  public static func == (left: DifferentFile, right: DifferentFile) -> Bool {
    left.label == right.label && left.bytes == right.bytes && left.own == right.own
  }

  /// Hashes the node and the two contents.
  public func hash(into hasher: inout Hasher) {
    hasher.combine(label)
    hasher.combine(bytes)
    hasher.combine(own)
  }
}
