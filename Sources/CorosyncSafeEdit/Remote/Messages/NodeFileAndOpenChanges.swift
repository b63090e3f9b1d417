import FoundationEssentials

/// The file of a node, with its record of changes.
struct NodeFileAndOpenChanges: Codable, Hashable, Sendable {
  let file: Data

  let addresses: [String]

  /// The checksum of the key file that the configuration uses; nil if it uses none.
  let keyFile: String?

  /// The number for the node's next change.
  let nextNumber: Int

  /// The highest `config_version` that the rollback of a recorded change may have used; 0 if there
  /// is none.
  let highestVersion: UInt64

  /// The unfinished change of all nodes; nil if there is none.
  let open: NodeOpenChange?

  /// The unfinished series of changes; nil if there is none.
  var series: ReportedOpenSeries?

  /// True if ``Settle`` may have work: any change or series is on record as open.
  var hasRecordsToSettle = false

  /// The entry of the last change that has ended with its new content; nil if there is none.
  var lastKeptChange: String?

  /// True if the file is a local copy of the shared file of Proxmox VE.
  var isOfProxmox = false

  /// The details of the ``addresses``; nil if they are unknown.
  var assignedAddresses: [AssignedAddress]?

  /// The entry of the node's last change if the user has confirmed that without its offline nodes.
  var confirmedByForce: String?

  /// The reason why no guard would start after a reboot, as one clause; nil if none is known.
  var obstacleToGuardAtBoot: String?
}

/// An unfinished change of all nodes, as one node reports it.
struct NodeOpenChange: Codable, Hashable, Sendable {
  let entry: String

  /// The number of seconds in which the user can still confirm the change; nil if the change waits
  /// for no confirmation.
  let secondsToConfirm: Int?

  /// True if the node's guard has the change, because the program that made it is gone.
  let isGuarded: Bool

  let isNew: Bool

  /// True if the node has recorded the change as final.
  var isCommitted = false

  /// True if the guard has nothing left to do.
  let isAtRest: Bool

  /// The process that holds the change.
  let process: Int32

  /// The nodeids of the change's nodes that are offline; nil unless the guard waits only for them.
  var offlineNodes: [UInt32]?

  /// True if the shared file of Proxmox VE does not have the node's content yet.
  var isSharedFileDue = false
}

/// An unfinished series of changes, as one node reports it.
struct ReportedOpenSeries: Codable, Hashable, Sendable {
  let id: String
  let purpose: String

  /// True if a program on that node is working on the series.
  let isHeld: Bool
}
