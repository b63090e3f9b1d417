public import CorosyncConf
import CorosyncStore

/// The file, addresses and cluster state of another member, as it reports it.
public struct OtherNode: Sendable {
  /// The nodeid.
  public let id: NodeID

  /// The name of the node for messages.
  public let label: String

  /// The content of its file.
  public let file: [UInt8]

  /// The addresses of the machine's network interfaces.
  public let addresses: [IPAddress]

  /// The state of the cluster as the node sees it; nil if it was not asked or did not answer.
  public let sight: NodeSight?

  /// The node's unfinished series of changes; nil if it has none.
  let series: ReportedOpenSeries?

  /// True if a single change is in progress on the node.
  let hasOpenChange: Bool

  /// The details of the ``addresses``; nil if they are unknown.
  let assignedAddresses: [AssignedAddress]?
}
