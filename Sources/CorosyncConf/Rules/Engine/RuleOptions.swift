/// Facts and choices beyond the file that rules take into account.
public struct RuleOptions: Sendable {
  /// The tool or platform that the file also has to suit; nil for corosync alone.
  public var profile: Profile?

  /// The resolver for host names; nil if they are not looked up.
  public var resolver: Resolver?

  /// The name (`uname -n`) of the host whose daemon will read the file; nil for any of the nodes.
  ///
  /// With a name, the nodelist is checked as that host's daemon would check it. Without one, the
  /// daemons of all nodes have to accept the file.
  public var localNode: String?

  /// The addresses of that host, by which its daemon finds its node if no name matches.
  public var localAddresses: [IPAddress]

  /// The machine whose daemon will start with the file; nil if there is none.
  ///
  /// Unlike ``localNode`` it does not change how the nodes of the list are checked.
  package var machine: Machine?

  /// Creates options; a check is skipped if it needs an option that is not given.
  public init(
    profile: Profile? = nil, resolver: Resolver? = nil, localNode: String? = nil,
    localAddresses: [IPAddress] = [], machine: Machine? = nil
  ) {
    self.profile = profile
    self.resolver = resolver
    self.localNode = localNode
    self.localAddresses = localAddresses
    self.machine = machine
  }

  /// A machine as its daemon sees it at a start.
  public struct Machine: Sendable {
    /// The host name, as `uname -n` prints it.
    package let hostName: String

    /// The addresses of the machine's network interfaces.
    package let addresses: [IPAddress]

    /// The resolver for host names on the machine; nil if they are not looked up.
    package let resolver: Resolver?

    /// Reads the key file at a path; returns nil if that is not possible.
    package let keyFile: @Sendable (_ path: String) -> HostFacts.KeyFile?

    /// Creates a machine; `keyFile` reads the key file at a path, or returns nil if that is not
    /// possible.
    package init(
      hostName: String, addresses: [IPAddress], resolver: Resolver? = nil,
      keyFile: @escaping @Sendable (_ path: String) -> HostFacts.KeyFile?
    ) {
      self.hostName = hostName
      self.addresses = addresses
      self.resolver = resolver
      self.keyFile = keyFile
    }

    /// Returns the node that the machine's daemon recognises as itself; nil if it finds none and so
    /// does not start.
    package func node(in configuration: Configuration) -> Node? {
      LocalNodeFinder.find(
        in: configuration.nodes.inMapOrder,
        RuleOptions(resolver: resolver, localNode: hostName, localAddresses: addresses))
    }
  }
}

/// A tool or platform that a file has to suit besides corosync.
///
/// Tools read and write the file in their own way; for platforms, a guide asks for certain values.
public enum Profile: String, Sendable, Hashable, CaseIterable {
  /// Proxmox VE.
  case proxmox
  /// pcs, the cluster configuration tool of RHEL.
  case pcs
  /// crmsh, the cluster shell of SLES.
  case crmsh
  /// The guide for clusters on Azure.
  case azure
  /// The guide for clusters on Amazon Web Services.
  case aws
  /// The guide for clusters on Google Cloud.
  case gcp
  /// The guide for SAP HANA.
  case sap
}

/// The values that the guides for a platform ask for in section `totem`.
///
/// The guides also ask for a `consensus` of 1.2 times the token. That is the default, which grows
/// with the number of nodes, while a written value does not.
package struct PlatformGuide: Sendable {
  /// The name of the guide.
  package let name: String

  /// The web address of the guide, without its scheme.
  package let source: String

  /// The accepted values of `token`, in milliseconds.
  ///
  /// For AWS they are 29000 on RHEL and 30000 on SLES.
  package let token: ClosedRange<UInt32>

  /// Other keys and values that the guides for SLES recommend; those for RHEL leave them out.
  package let others: KeyValuePairs<String, UInt32>
}

extension Profile {
  /// The guide for the platform; nil for tools, which leave the values to their users.
  package var guide: PlatformGuide? {
    switch self {
    case .proxmox, .pcs, .crmsh: nil
    case .azure:
      PlatformGuide(
        name: "Microsoft's guide for Pacemaker on Azure",
        source: "learn.microsoft.com/azure/sap/workloads/high-availability-guide-suse-pacemaker",
        token: 30000...30000,
        others: ["token_retransmits_before_loss_const": 10, "join": 60, "max_messages": 20])
    case .aws:
      PlatformGuide(
        name: "the guide for SAP HANA on AWS",
        source:
          "docs.aws.amazon.com/sap/latest/sap-hana/sap-hana-on-aws-cluster-configuration.html",
        token: 29000...30000, others: ["token_retransmits_before_loss_const": 6])
    case .gcp:
      PlatformGuide(
        name: "the guide for SAP HANA on Google Cloud",
        source: "cloud.google.com/solutions/sap/docs/sap-hana-ha-config-sles",
        token: 20000...20000,
        others: ["token_retransmits_before_loss_const": 10, "join": 60, "max_messages": 20])
    case .sap:
      PlatformGuide(
        name: "SUSE's guide for SAP HANA",
        source: "documentation.suse.com/sbp/sap-15/html/SLES4SAP-hana-sr-guide-PerfOpt-15",
        token: 5000...5000,
        others: ["token_retransmits_before_loss_const": 10, "join": 60, "max_messages": 20])
    }
  }
}
