package import CorosyncConf
import CorosyncStore

/// The file, addresses and cluster state of another member, as it reports it.
package struct OtherNode: Sendable {
  /// The nodeid.
  package let id: NodeID

  /// The name of the node for messages.
  package let label: String

  /// The content of its file.
  package let file: [UInt8]

  /// The addresses of the machine's network interfaces.
  package let addresses: [IPAddress]

  /// The state of the cluster as the node sees it; nil if it was not asked or did not answer.
  package let comparison: NodeComparison?

  /// The node's unfinished series of changes; nil if it has none.
  let series: ReportedOpenSeries?

  /// True if a single change is in progress on the node.
  let hasOpenChange: Bool

  /// The details of the ``addresses``; nil if they are unknown.
  let assignedAddresses: [AssignedAddress]?
}
