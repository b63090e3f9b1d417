package import CorosyncConf

/// A hazard of a reload that `lint --base` reports, because two files are enough to find it.
///
/// The rules in `Plan/Hazards` find the hazards. Those that need a running cluster are not listed
/// here, nor are those for which the new file alone has a finding.
package struct LintHazardDescription: Sendable {
  package let id: RuleID

  /// The section at which a finding is shown if its cause is a line that was removed.
  let section: String

  /// A warning if `apply` makes the change safely without any option.
  private(set) var severity = Diagnostic.Severity.error

  let finds: String
  let fix: String

  /// The rule with a name; nil if there is none.
  package static subscript(id: RuleID) -> LintHazardDescription? { all.first { $0.id == id } }

  package static let all = [
    LintHazardDescription(
      id: "link-address-changed", section: "nodelist",
      finds: "Another address for a node on an existing link. Every node refuses the reload.",
      fix: inSteps),
    LintHazardDescription(
      id: "link-transport-changed", section: "totem",
      finds: "Another knet_transport for an existing link. Every node refuses the reload.",
      fix: inSteps),
    LintHazardDescription(
      id: "link-port-changed", section: "totem",
      finds: "Another port for an existing link. A node that joins later can't reach the others.",
      fix: inSteps),
    LintHazardDescription(
      id: "all-links-replaced", section: "nodelist",
      finds: "A change that keeps none of the links. If the new links fail, every node is alone.",
      fix: inSteps),
    LintHazardDescription(
      id: "transport-changed", section: "totem",
      finds: "Another transport. The first node that restarts is alone.",
      fix: whileStopped),
    LintHazardDescription(
      id: "refused-with-running-value", section: "totem",
      finds: "A file that running nodes refuse, because they keep their transport and ip_version.",
      fix: whileStopped),
    LintHazardDescription(
      id: "node-id-changed", section: "nodelist",
      finds: "Another nodeid for a node. The other nodes lose it at the reload.",
      fix: "Stop corosync on the node, remove the node, and add it with the new nodeid."),
    LintHazardDescription(
      id: "node-unrecognisable", section: "nodelist",
      finds: "Another name for a node without link 0. Its corosync no longer finds itself in "
        + "the file.",
      fix: "Keep the name, or an address on link 0."),
    LintHazardDescription(
      id: "quorum-lost", section: "nodelist",
      finds: "A change after which the running nodes have too few votes, such as many new "
        + "nodes at once.",
      fix: "Add one node at a time, with \"corosync-edit node add --start\"."),
    LintHazardDescription(
      id: "never-quorate", section: "quorum",
      finds: "A change after which all nodes together have too few votes.",
      fix: quorumSetting),
    LintHazardDescription(
      id: "split-brain", section: "quorum",
      finds: "A change after which two parts of the cluster can both have quorum.",
      fix: quorumSetting),
    LintHazardDescription(
      id: "votes-jump", section: "nodelist", severity: .warning,
      finds: "A change of so many votes that two parts can have quorum if the network fails "
        + "during the reload.",
      fix: "Make the change with \"corosync-edit apply FILE\", which takes several steps."),
    LintHazardDescription(
      id: "tie-breaker-removed", section: "quorum",
      finds: "The removal of the node that decides which half of a split cluster goes on.",
      fix: "First name another node as the tie breaker, and restart all nodes."),
    LintHazardDescription(
      id: "device-ended", section: "quorum.device",
      finds: "Values for which corosync-qdevice ends at the reload, so that its votes are lost.",
      fix: quorumSetting),
    LintHazardDescription(
      id: "device-certificate-outdated", section: "totem",
      finds: "Another name for a cluster with a quorum device, whose certificate has the old name.",
      fix: "Keep the name, or make new certificates."),
    LintHazardDescription(
      id: "crypto-changed", section: "totem", severity: .warning,
      finds: "Another cipher, hash or key. A node that loads the change later is cut off.",
      fix: atOnce),
    LintHazardDescription(
      id: "encryption-switched-on", section: "totem", severity: .warning,
      finds: "A change that switches encryption on. A node that loads it later is cut off.",
      fix: atOnce),
    LintHazardDescription(
      id: "encryption-switched-off", section: "totem",
      finds: "A change that switches encryption off. Everyone on the network can read and "
        + "forge messages.",
      fix: "Keep crypto_cipher and crypto_hash."),
    LintHazardDescription(
      id: "change-not-judged", section: "totem", severity: .warning,
      finds: "A change of a file whose nodes were unclear, so that its dangers can't be found.",
      fix: "Check the change on a node, with \"corosync-edit apply FILE --dry-run\"."),
  ]

  private static let inSteps = "Make the change with \"corosync-edit apply FILE --in-steps\"."
  private static let atOnce = "Change all nodes at once, with \"corosync-edit apply FILE\"."
  private static let whileStopped = "Make the change while corosync is stopped on all nodes."
  private static let quorumSetting = "Correct the setting that the finding names."
}
