import TestSupport
import Testing

extension LabCluster {
  /// The rules of a firewall that admits only replies on the networks 1 and 2.
  static let onlyRepliesRules = "ct state established,related accept; iifname { net1, net2 } drop"

  /// Runs a script on each node, with the number of the node in `$k`.
  func requireOnEachNode(_ script: String) throws {
    for (number, node) in zip(1..., ClusterTests.nodes) {
      try require("set -e; k=\(number); \(script)", on: node)
    }
  }

  /// Runs a script in the network namespace of the switch.
  func requireOnSwitch(_ script: String) throws {
    let holder = try CommandFile.text("\(labFolder)/switch/holder.pid").prefix(while: \.isNumber)
    let result = try CommandProcess.run(
      ["nsenter", "--target", String(holder), "--net", "--mount", "sh", "-ec", script])
    try #require(result.status == 0, "\(result)")
  }

  /// Gives a node the nftables table `inet test` with these rules.
  func addFirewall(_ rules: String, hook: String = "input", on node: String) throws {
    let chain = "chain \(hook) { type filter hook \(hook) priority 0; \(rules); }"
    try require("nft 'table inet test { \(chain); }'", on: node)
  }
}
