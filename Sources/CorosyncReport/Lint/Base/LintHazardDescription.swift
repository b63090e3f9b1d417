package import CorosyncConf

/// A hazard of a reload that `lint --base` reports, because two files are enough to find it.
///
/// The rules in `Plan/Hazards` find the hazards. Those that need a running cluster are not listed
/// here, nor are those that have the name of a rule.
package struct LintHazardDescription: Sendable {
  package let id: RuleID

  /// The section at which a finding is shown if its cause is a line that was removed.
  let section: String

  /// The usual severity; a warning if `apply` makes the change safely without any option.
  private(set) var severity = Diagnostic.Severity.error

  /// The description of a finding that only `lint` has; nil for the checks of a change.
  private(set) var ownText: String?
  let fix: String

  var finds: String { ownText ?? CheckDescription.ofHazards.first { $0.id == id }?.meaning ?? "" }

  /// The rule with a name; nil if there is none.
  package static subscript(id: RuleID) -> LintHazardDescription? { all.first { $0.id == id } }

  package static let all = [
    LintHazardDescription(
      id: .linkAddressChanged, section: "nodelist",
      fix: inSteps),
    LintHazardDescription(
      id: .linkTransportChanged, section: "totem",
      fix: inSteps),
    LintHazardDescription(
      id: .linkPortChanged, section: "totem",
      fix: inSteps),
    LintHazardDescription(
      id: .allLinksReplaced, section: "nodelist",
      fix: inSteps),
    LintHazardDescription(
      id: .transportChanged, section: "totem",
      fix: whileStopped),
    LintHazardDescription(
      id: .refusedWithRunningValue, section: "totem",
      fix: whileStopped),
    LintHazardDescription(
      id: .fullStopNeeded, section: "totem",
      ownText: "A changed value that corosync only reads at a start, and on which all nodes must "
        + "agree, such as mcastaddr or cluster_name with transport udp. A node that restarts may "
        + "be unable to rejoin.",
      fix: whileStopped),
    LintHazardDescription(
      id: .nodeIDChanged, section: "nodelist",
      fix: "Stop corosync on the node, remove the node, and add it with the new nodeid."),
    LintHazardDescription(
      id: .nodeIdentityChanged, section: "nodelist",
      fix: "Name each node after the host that has its addresses."),
    LintHazardDescription(
      id: .nodeRenamed, section: "nodelist", severity: .warning,
      fix: "Use \"corosync-edit node rename\", which checks what depends on the name. With "
        + "--for pcs and --for crmsh, this finding is an error."),
    LintHazardDescription(
      id: .nodeUnrecognisable, section: "nodelist",
      fix: "Keep the name, or an address on link 0."),
    LintHazardDescription(
      id: .quorumLost, section: "nodelist",
      fix: "Add one node at a time, with \"corosync-edit node add --start\"."),
    LintHazardDescription(
      id: .neverQuorate, section: "quorum",
      fix: namedSetting),
    LintHazardDescription(
      id: .splitBrain, section: "quorum",
      fix: namedSetting),
    LintHazardDescription(
      id: .votesJump, section: "nodelist", severity: .warning,
      fix: "Make the change with \"corosync-edit apply FILE\", which takes several steps."),
    LintHazardDescription(
      id: .tieBreakerRemoved, section: "quorum",
      fix: "First make another node the tie breaker, and restart all nodes."),
    LintHazardDescription(
      id: .deviceEnded, section: "quorum.device",
      fix: namedSetting),
    LintHazardDescription(
      id: .deviceCertificateOutdated, section: "totem",
      fix: "Keep the name, or stop corosync-qdevice for the change, and run "
        + "\"corosync-edit qdevice setup\" afterwards."),
    LintHazardDescription(
      id: .cryptoChanged, section: "totem", severity: .warning,
      fix: atOnce),
    LintHazardDescription(
      id: .encryptionSwitchedOn, section: "totem", severity: .warning,
      fix: atOnce),
    LintHazardDescription(
      id: .encryptionSwitchedOff, section: "totem",
      fix: "Keep crypto_cipher and crypto_hash."),
    LintHazardDescription(
      id: .valueBreaksCluster, section: "totem",
      fix: namedSetting),
    LintHazardDescription(
      id: .cipherSwitchedAlone, section: "totem",
      fix: withStopOfAll),
    LintHazardDescription(
      id: .hashWithoutCipher, section: "totem",
      fix: withStopOfAll),
    LintHazardDescription(
      id: .deviceTimeoutLowered, section: "quorum.device",
      fix: "Make the change with \"corosync-edit apply FILE --restart\"."),
    LintHazardDescription(
      id: .deviceSettingPending, section: "quorum.device.net",
      fix: "Make the change with \"corosync-edit apply FILE --restart\"."),
    LintHazardDescription(
      id: .tieBreakerPending, section: "quorum",
      fix: "Make the change with \"corosync-edit apply FILE --restart\"."),
    LintHazardDescription(
      id: .trackedVotesPending, section: "quorum",
      fix: "Make the change with \"corosync-edit apply FILE --restart\"."),
    LintHazardDescription(id: .noNodeCanFail, section: "quorum", fix: namedSetting),
    LintHazardDescription(id: .consensusTooShort, section: "totem", fix: namedSetting),
    LintHazardDescription(id: .secauthOverridden, section: "totem", fix: namedSetting),
    LintHazardDescription(id: .keyNotRead, section: "totem", fix: namedSetting),
    LintHazardDescription(id: .loadTest, section: "pload", fix: namedSetting),
    LintHazardDescription(id: .linkAddressUnusable, section: "nodelist", fix: namedSetting),
    LintHazardDescription(id: .nodeNameRepeated, section: "nodelist", fix: namedSetting),
    LintHazardDescription(id: .nodeLosesGuests, section: "nodelist", fix: namedSetting),
    LintHazardDescription(
      id: .keyExposedOnProxmox, section: "totem", fix: "Keep the key in a key file."),
    LintHazardDescription(
      id: "change-not-judged", section: "totem", severity: .warning,
      ownText:
        "A change to a file whose nodes can't be determined, so that it can't be checked for "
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
