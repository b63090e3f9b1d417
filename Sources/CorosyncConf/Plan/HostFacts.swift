/// Facts about the host of a daemon that its configuration file does not contain.
package struct HostFacts: Sendable, Hashable {
  /// The key file that a configuration uses.
  package struct KeyFile: Sendable, Hashable {
    /// The content of a key file, as far as it matters.
    package enum Content: Sendable, Hashable {
      /// A readable file with this number of bytes.
      case bytes(Int)
      /// An unreadable file, with the reason.
      case unreadable(String)
    }

    /// The path of the file.
    package let path: String
    /// The content of the file.
    package let content: Content

    /// The permission bits of the file; nil if they are unknown.
    package let permissions: UInt32?

    /// Creates a key file from what was found at its path.
    package init(path: String, content: Content, permissions: UInt32? = nil) {
      self.path = path
      self.content = content
      self.permissions = permissions
    }

    /// The lowest number of bytes that the daemon accepts.
    package static let minimum = 128

    /// The reason why the daemon can't use the file, as the end of a sentence; nil if it can.
    package var fault: String? {
      switch content {
      case .unreadable(let reason): "can't be read (\(escaped(reason)))"
      case .bytes(let count) where count < Self.minimum:
        "has \(counted(count, "byte")), but corosync needs \(Self.minimum)"
      case .bytes: nil
      }
    }
  }

  /// The key file; nil if the new configuration needs none, or if nobody read it.
  package let keyFile: KeyFile?

  /// The faults that keep the daemon from reading the files of `uidgid.d`, a clause for each.
  package let uidgidFaults: [String]

  /// The host as a node of the cluster; nil if the host is not a node, or if its node is unknown.
  package let machine: Machine?

  /// The file names of the installed plugins of libknet; nil if they are unknown.
  package var knetPlugins: [String]?

  /// The paths that the new configuration needs at a start, and that a reboot removes.
  package var volatilePaths: [String] = []

  /// This machine as a node of the running cluster.
  package struct Machine: Sendable, Hashable {
    /// The id of the node.
    package let node: NodeID

    /// The addresses of the machine's interfaces; empty if they are unknown.
    package let addresses: [IPAddress]

    /// The host name, as `uname -n` prints it; nil if it is unknown.
    package var hostName: String?

    /// The names under which the machine's Pacemaker knows nodes; nil if it does not run.
    package var namesInPacemaker: [NodeID: String]?

    /// The fencing timeouts in the CIB, in seconds by their names; nil if no CIB was read.
    package var timeoutsInPacemaker: [String: Int64]?

    /// The addresses that Pacemaker moves between the nodes.
    package var floatingAddresses: Set<IPAddress> = []

    /// The watchdog that resets the machine if it has no quorum; nil if there is none.
    package var watchdog: HAWatchdog?

    /// True if SBD runs with a disk.
    package var hasSBDDisk = false

    /// The uses that Proxmox VE has for nodes, by their names.
    package var usesInProxmox: [String: NodeUsesInProxmox] = [:]

    /// The machine's DLM; nil if it has no lockspaces.
    package var dlm: DLMState?

    /// The reads that failed while these facts were gathered, one clause each.
    package var workloadReadFailures: [String] = []

    /// The failure to ask the running Pacemaker for its CIB, as one clause; nil if there was none.
    package var cibReadFailure: String?

    /// Creates a machine from its node id and the addresses of its interfaces.
    package init(node: NodeID, addresses: [IPAddress]) {
      self.node = node
      self.addresses = addresses
    }
  }

  /// Creates facts about a host; all of them may be missing.
  package init(keyFile: KeyFile? = nil, uidgidFaults: [String] = [], machine: Machine? = nil) {
    self.keyFile = keyFile
    self.uidgidFaults = uidgidFaults
    self.machine = machine
  }
}
