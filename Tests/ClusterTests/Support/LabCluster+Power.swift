import TestSupport
import Testing

/// Machines of a lab that lose their power, and boot again.
extension LabCluster {
  /// Ends all processes of a node, unplugs it, and waits until the others have dropped it.
  func powerOff(_ node: String, networks: [Int] = [0, 1]) throws {
    try crash(node)
    try require("rm -f /run/Dummy-* /run/*/Dummy-*; umount -l /etc/pve; true", on: node)
    for network in networks { try cut(node, network: network) }
    try waitForMembership()
  }

  func plugIn(_ node: String, networks: [Int] = [0, 1]) throws {
    for network in networks { try mend(node, network: network) }
    // A login would fail with an ARP request from before, which nobody could answer.
    try require("ip neigh flush nud incomplete nud failed")
  }

  /// Starts what a boot would; a corosync with an old file may exit at once.
  func boot(_ node: String, services: [String] = ["corosync"]) throws {
    try ssh("start", node)
    for service in services { _ = try run(["systemctl", "start", service], on: node) }
  }

  /// Makes changes while ssh does not reach a stopped node, which therefore keeps its files.
  @discardableResult
  func leavingOut<Value>(_ node: String, _ body: () throws -> Value) throws -> Value {
    try ssh("stop", node)
    let value = try body()
    try ssh("start", node)
    return value
  }

  /// The number of memberships that the corosync of a node has formed.
  func membershipCount(on node: String = "uno") throws -> Int {
    try log(of: node).count { $0.contains("A new membership") }
  }
}
