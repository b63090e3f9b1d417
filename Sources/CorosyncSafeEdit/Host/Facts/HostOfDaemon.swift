import CorosyncConf
import CorosyncRuntime

/// What a machine shows of the settings of its corosync, for when the daemon's map has lost them.
struct HostOfDaemon {
  let name: String

  /// The `cluster_name` that pmxcfs has last read from corosync; nil if it has read none.
  let clusterNameInPmxcfs: String?

  /// True if there is a key file at the default path.
  let hasUsualKey: Bool

  /// The UDP sockets that corosync has bound.
  let socketsOfDaemon: [(address: IPAddress, port: Int)]

  /// Asks corosync-qdevice; returns nil if it does not answer.
  let deviceStatus: () -> DeviceStatus?
}
