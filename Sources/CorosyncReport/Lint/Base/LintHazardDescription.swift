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
      id: .linkAddressChanged, section: "nodelist",
      finds: "A changed node address on an existing link. Every node refuses the reload.",
      fix: inSteps),
    LintHazardDescription(
      id: .linkTransportChanged, section: "totem",
      finds: "A changed knet_transport on an existing link. Every node refuses the reload.",
      fix: inSteps),
    LintHazardDescription(
      id: .linkPortChanged, section: "totem",
      finds: "A changed port on an existing link. A node that joins later can't reach the others.",
      fix: inSteps),
    LintHazardDescription(
      id: .allLinksReplaced, section: "nodelist",
      finds: "A change that replaces all links. If the new links fail, every node is isolated.",
      fix: inSteps),
    LintHazardDescription(
      id: .transportChanged, section: "totem",
      finds: "A changed transport. The first node to restart is isolated.",
      fix: whileStopped),
    LintHazardDescription(
      id: .refusedWithRunningValue, section: "totem",
      finds: "A file that running nodes refuse, because they keep their transport and ip_version.",
      fix: whileStopped),
    LintHazardDescription(
      id: .fullStopNeeded, section: "totem",
      finds: "A changed value that corosync only reads at a start, and on which all nodes must "
        + "agree, such as mcastaddr or cluster_name with transport udp. A node that restarts may "
        + "be unable to rejoin.",
      fix: whileStopped),
    LintHazardDescription(
      id: .nodeIDChanged, section: "nodelist",
      finds: "A changed nodeid. The other nodes lose the node at the reload.",
      fix: "Stop corosync on the node, remove the node, and add it with the new nodeid."),
    LintHazardDescription(
      id: .nodeIdentityChanged, section: "nodelist",
      finds: "A name that moves to another node. At its next start, the host of that name takes "
        + "the nodeid and addresses of the other node, and can't rejoin.",
      fix: "Name each node after the host that has its addresses."),
    LintHazardDescription(
      id: .nodeRenamed, section: "nodelist", severity: .warning,
      finds: "A changed node name. A running Pacemaker then stops managing resources, so this is "
        + "an error with --for pcs and --for crmsh.",
      fix: "Use \"corosync-edit node rename\", which checks what depends on the name."),
    LintHazardDescription(
      id: .nodeUnrecognisable, section: "nodelist",
      finds: "A renamed node without link 0. Its corosync can no longer identify the local node.",
      fix: "Keep the name, or an address on link 0."),
    LintHazardDescription(
      id: .quorumLost, section: "nodelist",
      finds: "A change after which the running nodes have too few votes, such as many new "
        + "nodes at once.",
      fix: "Add one node at a time, with \"corosync-edit node add --start\"."),
    LintHazardDescription(
      id: .neverQuorate, section: "quorum",
      finds: "A change after which all nodes together have too few votes.",
      fix: namedSetting),
    LintHazardDescription(
      id: .splitBrain, section: "quorum",
      finds: "A change that allows split brain: two partitions can both be quorate.",
      fix: namedSetting),
    LintHazardDescription(
      id: .votesJump, section: "nodelist", severity: .warning,
      finds: "A change of so many votes that two partitions can be quorate if the network fails "
        + "during the reload.",
      fix: "Make the change with \"corosync-edit apply FILE\", which takes several steps."),
    LintHazardDescription(
      id: .tieBreakerRemoved, section: "quorum",
      finds: "The removal of the tie breaker node, which decides which partition of an even split "
        + "stays quorate.",
      fix: "First make another node the tie breaker, and restart all nodes."),
    LintHazardDescription(
      id: .deviceEnded, section: "quorum.device",
      finds: "Values that make corosync-qdevice exit at the reload, so that its votes are lost.",
      fix: namedSetting),
    LintHazardDescription(
      id: .deviceCertificateOutdated, section: "totem",
      finds: "A changed name of a cluster with a quorum device, whose certificate has the old "
        + "name.",
      fix: "Keep the name, or stop corosync-qdevice for the change, and run "
        + "\"corosync-edit qdevice setup\" afterwards."),
    LintHazardDescription(
      id: .cryptoChanged, section: "totem", severity: .warning,
      finds: "A changed cipher, hash or key. A node that loads the change late is cut off.",
      fix: atOnce),
    LintHazardDescription(
      id: .encryptionSwitchedOn, section: "totem", severity: .warning,
      finds: "A change that enables encryption. A node that loads it late is cut off.",
      fix: atOnce),
    LintHazardDescription(
      id: .encryptionSwitchedOff, section: "totem",
      finds: "A change that disables encryption. Anyone on the network can read and forge "
        + "messages.",
      fix: "Keep crypto_cipher and crypto_hash."),
    LintHazardDescription(
      id: .valueBreaksCluster, section: "totem",
      finds: "A new timer or packet size with which a restarted node does not rejoin within a "
        + "minute, or large messages are lost.",
      fix: namedSetting),
    LintHazardDescription(
      id: .cipherSwitchedAlone, section: "totem",
      finds: "A cipher that is switched off while a hash stays on, or on with the same hash and "
        + "key. The cluster can split during the reload.",
      fix: withStopOfAll),
    LintHazardDescription(
      id: .hashWithoutCipher, section: "totem",
      finds: "A change of the crypto settings with a hash but no cipher before or after it. The "
        + "reload or its rollback can split the cluster until corosync restarts.",
      fix: withStopOfAll),
    LintHazardDescription(
      id: .deviceTimeoutLowered, section: "quorum.device",
      finds: "A device timeout that is lowered to 60 % or less. The device loses its vote until "
        + "corosync-qdevice restarts.",
      fix: "Make the change with \"corosync-edit apply FILE --restart\"."),
    LintHazardDescription(
      id: "change-not-judged", section: "totem", severity: .warning,
      finds: "A change to a file whose nodes can't be determined, so that it can't be checked for "
        + "hazards. In a template: a change to nodes, links, encryption or quorum that depends on "
        + "variables.",
      fix: "Check the change on a node, with \"corosync-edit apply FILE --dry-run\". For a "
        + "template, run \"lint --base\" on the rendered files."),
  ]

  private static let inSteps = "Make the change with \"corosync-edit apply FILE --in-steps\"."
  private static let atOnce = "Change all nodes at once, with \"corosync-edit apply FILE\"."
  private static let whileStopped = "Make the change while corosync is stopped on all nodes."
  private static let withStopOfAll =
    "Make the change while corosync is stopped on all nodes, as \"corosync-edit apply FILE "
    + "--restart\" does."
  private static let namedSetting = "Correct the setting that the finding names."
}
