package import CorosyncConf

/// A hazard of a reload that `lint --base` reports, because two files are enough to find it.
///
/// The rules in `Plan/Hazards` find the hazards. Those that need a running cluster are not listed
/// here, nor are those for which the new file alone has a finding.
package struct HazardRuleForLint: Sendable {
  package let id: RuleID

  /// The section at which a finding is shown if its cause is a line that was removed.
  let section: String

  /// A warning if `apply` makes the change safely without any option.
  let severity: Diagnostic.Severity

  let finds: String
  let fix: String

  private init(
    _ id: RuleID, in section: String, severity: Diagnostic.Severity = .error, finds: String,
    fix: String
  ) {
    (self.id, self.section, self.severity) = (id, section, severity)
    (self.finds, self.fix) = (finds, fix)
  }

  /// The rule with a name; nil if there is none.
  package static subscript(id: RuleID) -> HazardRuleForLint? { all.first { $0.id == id } }

  package static let all = [
    HazardRuleForLint(
      "link-address-changed", in: "nodelist",
      finds: "Another address for a node on an existing link. Every node refuses the reload.",
      fix: inSteps),
    HazardRuleForLint(
      "link-transport-changed", in: "totem",
      finds: "Another knet_transport for an existing link. Every node refuses the reload.",
      fix: inSteps),
    HazardRuleForLint(
      "link-port-changed", in: "totem",
      finds: "Another port for an existing link. A node that joins later can't reach the others.",
      fix: inSteps),
    HazardRuleForLint(
      "all-links-replaced", in: "nodelist",
      finds: "A change that keeps none of the links. If the new links fail, every node is alone.",
      fix: inSteps),
    HazardRuleForLint(
      "transport-changed", in: "totem",
      finds: "Another transport. The first node that restarts is alone.",
      fix: whileStopped),
    HazardRuleForLint(
      "refused-with-running-value", in: "totem",
      finds: "A file that running nodes refuse, because they keep their transport and ip_version.",
      fix: whileStopped),
    HazardRuleForLint(
      "node-id-changed", in: "nodelist",
      finds: "Another nodeid for a node. The other nodes lose it at the reload.",
      fix: "Stop corosync on the node, remove the node, and add it with the new nodeid."),
    HazardRuleForLint(
      "node-unrecognisable", in: "nodelist",
      finds: "Another name for a node without link 0. Its corosync no longer finds itself in "
        + "the file.",
      fix: "Keep the name, or an address on link 0."),
    HazardRuleForLint(
      "quorum-lost", in: "nodelist",
      finds: "A change after which the running nodes have too few votes, such as many new "
        + "nodes at once.",
      fix: "Add one node at a time, with \"corosync-edit node add --start\"."),
    HazardRuleForLint(
      "never-quorate", in: "quorum",
      finds: "A change after which all nodes together have too few votes.",
      fix: quorumSetting),
    HazardRuleForLint(
      "split-brain", in: "quorum",
      finds: "A change after which two parts of the cluster can both have quorum.",
      fix: quorumSetting),
    HazardRuleForLint(
      "votes-jump", in: "nodelist", severity: .warning,
      finds: "A change of so many votes that two parts can have quorum if the network fails "
        + "during the reload.",
      fix: "Make the change with \"corosync-edit apply FILE\", which takes several steps."),
    HazardRuleForLint(
      "tie-breaker-removed", in: "quorum",
      finds: "The removal of the node that decides which half of a split cluster goes on.",
      fix: "First name another node as the tie breaker, and restart all nodes."),
    HazardRuleForLint(
      "device-ended", in: "quorum.device",
      finds: "Values for which corosync-qdevice ends at the reload, so that its votes are lost.",
      fix: quorumSetting),
    HazardRuleForLint(
      "device-certificate-outdated", in: "totem",
      finds: "Another name for a cluster with a quorum device, whose certificate has the old name.",
      fix: "Keep the name, or make new certificates."),
    HazardRuleForLint(
      "crypto-changed", in: "totem", severity: .warning,
      finds: "Another cipher, hash or key. A node that loads the change later is cut off.",
      fix: atOnce),
    HazardRuleForLint(
      "encryption-switched-on", in: "totem", severity: .warning,
      finds: "A change that switches encryption on. A node that loads it later is cut off.",
      fix: atOnce),
    HazardRuleForLint(
      "encryption-switched-off", in: "totem",
      finds: "A change that switches encryption off. Everyone on the network can read and "
        + "forge messages.",
      fix: "Keep crypto_cipher and crypto_hash."),
    HazardRuleForLint(
      "change-not-judged", in: "totem", severity: .warning,
      finds: "A change of a file whose nodes were unclear, so that its dangers can't be found.",
      fix: "Check the change on a node, with \"corosync-edit apply FILE --dry-run\"."),
  ]

  private static let inSteps = "Make the change with \"corosync-edit apply FILE --in-steps\"."
  private static let atOnce = "Change all nodes at once, with \"corosync-edit apply FILE\"."
  private static let whileStopped = "Make the change while corosync is stopped on all nodes."
  private static let quorumSetting = "Correct the setting that the finding names."
}
