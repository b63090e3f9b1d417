#if Runtime
import CCorosync
import CorosyncStore

/// A connection to one of the daemon's services.
///
/// A connection belongs to one thread, because the client libraries do not lock their requests.
struct CfgOrVotequorumHandle: DaemonHandle, ~Copyable {
  let number: UInt64
  let descriptor: PolledDescriptor
  private let close: (UInt64) -> cs_error_t

  init(
    _ call: DaemonCall, _ policy: DaemonCallPolicy, open: (inout UInt64) -> cs_error_t,
    descriptor: (UInt64, inout Int32) -> cs_error_t, close: @escaping (UInt64) -> cs_error_t
  ) throws(RuntimeError) {
    var number: UInt64 = 0
    try policy.run(CallSite(call)) { LibqbHandleTableLock.pass { open(&number) } }
    self.number = number
    var file: Int32 = -1
    _ = descriptor(number, &file)
    self.descriptor = PolledDescriptor(number: file)
    self.close = close
  }

  deinit {
    let number = self.number
    let close = self.close
    _ = LibqbHandleTableLock.pass { close(number) }
  }

  /// Connects to the configuration service.
  static func cfg(_ policy: DaemonCallPolicy) throws(RuntimeError) -> CfgOrVotequorumHandle {
    try CfgOrVotequorumHandle(
      .cfgInitialize, policy,
      open: { handle in
        var callbacks = corosync_cfg_callbacks_t()
        return corosync_cfg_initialize(&handle, &callbacks)
      },
      descriptor: { corosync_cfg_fd_get($0, &$1) }, close: corosync_cfg_finalize)
  }

  /// Connects to the quorum provider.
  ///
  /// Later releases of the library read the pointer to the callbacks, even if there are none.
  static func votequorum(_ policy: DaemonCallPolicy) throws(RuntimeError) -> CfgOrVotequorumHandle {
    try CfgOrVotequorumHandle(
      .votequorumInitialize, policy,
      open: { handle in
        var callbacks = votequorum_callbacks_t()
        return votequorum_initialize(&handle, &callbacks)
      },
      descriptor: { votequorum_fd_get($0, &$1) }, close: votequorum_finalize)
  }
}

extension QuorumStatus {
  init(_ info: votequorum_info) {
    let name = withUnsafeBytes(of: info.qdevice_name) { String(terminated: $0) }
    self.init(
      nodeID: info.node_id, nodeVotes: info.node_votes, expectedVotes: info.node_expected_votes,
      highestExpectedVotes: info.highest_expected, totalVotes: info.total_votes,
      quorum: info.quorum, flags: Flags(rawValue: info.flags), deviceVotes: info.qdevice_votes,
      deviceName: name.isEmpty ? nil : name)
  }
}

extension NodeStatus {
  init(_ status: corosync_cfg_node_status_v1) {
    let links = withUnsafeBytes(of: status.link_status) { bytes in
      let entries = bytes.bindMemory(to: corosync_knet_link_status_v1.self)
      return entries.enumerated().compactMap { LinkStatus(number: $0, $1) }
    }
    self.init(nodeID: status.nodeid, isReachable: status.reachable != 0, links: links)
  }
}

extension LinkStatus {
  /// Makes the status of a link; nil if the link is not configured.
  fileprivate init?(number: Int, _ status: corosync_knet_link_status_v1) {
    let local = withUnsafeBytes(of: status.src_ipaddr) { String(terminated: $0) }
    let remote = withUnsafeBytes(of: status.dst_ipaddr) { String(terminated: $0) }
    guard status.enabled != 0 || !local.isEmpty || !remote.isEmpty else { return nil }
    self.init(
      number: number, isEnabled: status.enabled != 0, isConnected: status.connected != 0,
      isDynamicallyConnected: status.dynconnected != 0, mtu: status.mtu, localAddress: local,
      remoteAddress: remote)
  }
}
#endif
