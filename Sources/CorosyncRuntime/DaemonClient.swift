package import CorosyncConf

/// The operations of `CorosyncDaemon`, for code that is also compiled without that class.
package protocol DaemonClient: Sendable {
  func value(of key: CmapKey, in map: CmapMap, within limit: Duration) throws(RuntimeError)
    -> CmapValue?
  func entries(prefix: String?, in map: CmapMap, within limit: Duration) throws(RuntimeError)
    -> [CmapEntry]
  func wait(
    forChangesUnder prefixes: [String], in map: CmapMap, recheckingEvery interval: Duration,
    within limit: Duration, until condition: () throws(RuntimeError) -> Bool
  ) throws(RuntimeError) -> Bool

  func reload(within limit: Duration) throws(RuntimeError) -> ReloadVerdict
  func localNodeID(within limit: Duration) throws(RuntimeError) -> UInt32
  func nodeStatus(of id: UInt32, within limit: Duration) throws(RuntimeError) -> NodeStatus

  func quorum(within limit: Duration) throws(RuntimeError) -> QuorumStatus
  func votes(of id: UInt32, within limit: Duration) throws(RuntimeError) -> NodeVotes?
  func setExpectedVotes(_ votes: UInt32, within limit: Duration) throws(RuntimeError) -> Bool
  func unregisterDevice(named name: String, within limit: Duration) throws(RuntimeError) -> Bool
}

/// The operations of `ProcessGroup`, for code that is also compiled without that class.
package protocol ProcessGroupClient: Sendable {
  func join(within limit: Duration) throws(RuntimeError)
  func leave(within limit: Duration) throws(RuntimeError)
  func nodes(within limit: Duration) throws(RuntimeError) -> Set<UInt32>
}
