import CorosyncConf
import CorosyncSafeEdit

/// The corosync-qdevice services of all nodes, which are stopped when the device is removed.
struct DeviceServiceStopper {
  private let nodes: [ReachedMachine]
  private let missing: [UnreachableNode]
  private let console: Console

  /// Connects to all nodes while the device still votes.
  init(_ workspace: TargetFile, _ change: ChangeOptions) throws {
    console = workspace.console
    guard let state = try workspace.clusterState(), let reach = change.nodes.reach(for: console)
    else {
      throw CommandError(
        .daemon,
        workspace.reasonForNoCluster ?? "other nodes are out of reach: COROSYNC_EDIT_HERE is set")
    }
    (nodes, missing) = workspace.editor()
      .machines(of: try workspace.configuration().nodes, from: state.localNode, by: reach)
  }

  /// Stops and disables the services, and removes their certificates; throws an exit code if that
  /// fails on a node.
  func remove() throws {
    let failures = nodes.removeDevice()
    let labels = nodes.map(\.label).filter { label in !failures.contains { $0.node == label } }
    if !labels.isEmpty {
      console.note(
        "corosync-qdevice stopped, and its certificates removed: "
          + list(labels.map { escaped($0) }))
    }
    console.complain(
      failures.map { "error: \($0)" }
        + missing.map { "error: \(escaped($0.label)) \($0.problem): \(escaped($0.reason))" })
    if failures.isEmpty, missing.isEmpty { return }
    console.complain("the same command tries these again")
    throw ExitStatus.refused.code
  }
}
