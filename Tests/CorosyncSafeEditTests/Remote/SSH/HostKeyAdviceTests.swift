import Testing

@testable import CorosyncSafeEdit

/// The advice if ssh does not accept the host key of a node.
struct HostKeyAdviceTests {
  private func failure(options: [String]) -> UnreachableNode {
    UnreachableNode(
      MachineToReach(label: "tres", id: nil, targets: [], options: options),
      NodeConnection.Failure(reason: "changed", kind: .hostKey, target: SSHTarget("10.0.0.3")))
  }

  @Test func `on Proxmox VE the stored key is renewed`() {
    let file = "/etc/pve/nodes/tres/ssh_known_hosts"
    let node = failure(options: ["-o", "UserKnownHostsFile=\(file)"])
    for text in [node.solution, node.description] {
      #expect(text.contains(file) && text.hasSuffix("pvecm updatecerts"), "\(text)")
    }
  }

  @Test func `elsewhere a login shows what to do`() {
    #expect(failure(options: []).solution == "try: ssh 10.0.0.3 true")
  }
}
