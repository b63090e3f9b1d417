import CorosyncConf
import CorosyncStore

/// Finds out before a change if its links will work, what is below them, and if they will last.
///
/// Measured faults refuse the change, and inferred ones only warn.
struct LinkPreflight: UsesEditContext {
  struct Findings {
    var links: [LinkReport] = []
    var warnings: [String] = []
  }

  private typealias Endpoints = [NodeID: [LinkEndpoint]]

  let context: EditContext

  /// The new configuration.
  private let file: Configuration

  /// The pings to new addresses, and the check of `knet_mtu`; each is nil if it is not needed.
  private let probes: NewNetworkCheck?
  private let mtuCheck: KnetMTUCheck?

  /// Nil if the change sets up no link, or if the machines can't be examined.
  private var links: PlannedLinks?

  /// The addresses on the links that a change leaves if it only removes some; otherwise nil.
  private var remainingAddresses: AddressTable?

  /// Returns nil if there is nothing to check.
  init?(of edit: PreparedEdit, _ context: EditContext) {
    // A series was checked as a whole, and its rollback must not depend on the network.
    let isStepOfSeries = context.perChange.role.step != nil
    if isStepOfSeries { return nil }
    if context.perChange.alreadyChecked.contains(.links) { return nil }
    self.context = context
    file = edit.candidate
    probes = NewNetworkCheck(of: edit, context.options, context.perChange)
    mtuCheck = KnetMTUCheck(of: edit, context.options, context.perChange)
    if localNode.setup.machine != nil, let state = edit.state {
      links = PlannedLinks(
        from: edit.live, through: edit.intermediateContents.map(configuration) + [file], in: state,
        resolver: options.host?.resolver)
      let setsUpLinks = links != nil
      let removesLinks = !edit.live.links.allSatisfy(file.links.contains)
      if removesLinks, !setsUpLinks { remainingAddresses = Self.addresses(in: state, keptBy: file) }
    }
    if links == nil, remainingAddresses == nil, probes == nil, mtuCheck == nil { return nil }
  }

  /// Returns the addresses in use of those nodes and links that a file still has.
  private static func addresses(in state: ClusterState, keptBy file: Configuration) -> AddressTable
  {
    let keptLinks = file.links
    let ofKeptNodes = state.addressesInUse.filter { node, _ in file.nodeIDs.contains(node) }
    return ofKeptNodes.mapValues { addresses in
      addresses.filter { link, _ in keptLinks.contains(link) }
    }
  }

  /// Runs the checks on all members; throws if one refuses the change.
  func run(on group: [NodeConnection]) throws(SafeEditError) -> Findings {
    let endpoints = try endpoints(of: group)
    var probes = probes
    probes?.endpoints = endpoints
    var results = RehearsalResults()
    guard let links else {
      // No link is set up, so there is nothing to rehearse.
      var warnings = try probes?.run(on: group, completing: &results) ?? []
      warnings += try mtuCheck?.run(on: group) ?? []
      return Findings(warnings: warnings + weaknesses(of: endpoints))
    }
    let quality = LinkQuality(of: file, isOfProxmox: store.isOfProxmox)
    let rehearsal = LinkRehearsal(
      links: links, quality: quality, packetSize: file.knetMTU, group: group)
    results = try rehearsal.run()

    // If a path got no answer, the probes come first: a missing route or neighbor explains that
    // better than a closed port does.
    var warnings = try probes?.run(on: group, completing: &results) ?? []
    let verdict = RehearsalVerdict(
      links: links, results: results, quality: quality, configuration: file,
      endpoints: endpoints)
    warnings += try warningsIfForced(verdict.portObjections)
    warnings += try mtuCheck?.run(on: group, after: results) ?? []
    if role.isPartOfRepair {
      // A repair moves nodes that have lost their old network, so a poor new one is only a warning.
      warnings += verdict.qualityObjections.map(\.description)
    } else {
      warnings += try warningsIfForced(verdict.qualityObjections)
    }
    warnings += verdict.warnings
    return findings(about: links, endpoints, results, after: warnings)
  }

  /// Looks from this node only, for a change that starts no agents.
  func run(from node: NodeID, on machine: any MachineEnvironment) throws(SafeEditError) -> Findings
  {
    let endpoints = [node: machine.network.endpoints(for: requests(to: node))]
    var probes = probes
    probes?.endpoints = endpoints
    let warnings = try probes?.run(from: node, on: machine) ?? []
    var findings = try runWithoutProbes(from: node, on: machine, endpoints)
    findings.warnings.insert(contentsOf: warnings, at: 0)
    return findings
  }

  /// Checks the packet size, and returns what this node knows of the links without testing them.
  func runWithoutProbes(from node: NodeID, on machine: any MachineEnvironment) throws(SafeEditError)
    -> Findings
  {
    let endpoints = [node: machine.network.endpoints(for: requests(to: node))]
    return try runWithoutProbes(from: node, on: machine, endpoints)
  }

  private func runWithoutProbes(
    from node: NodeID, on machine: any MachineEnvironment, _ endpoints: Endpoints
  ) throws(SafeEditError) -> Findings {
    var warnings = try mtuCheck?.run(from: node, on: machine) ?? []
    guard let links else { return Findings(warnings: warnings + weaknesses(of: endpoints)) }
    let ports = links.paths.map { "\($0.link.port)" }.uniqued()
    if !ports.isEmpty {
      warnings.append(
        "\(ports.count == 1 ? "port" : "ports") \(list(ports)) could not be tested in advance: "
          + "the other nodes were not asked")
    }
    return findings(about: links, endpoints, RehearsalResults(), after: warnings)
  }

  /// The addresses on all links after the change; nil if the links stay as they are.
  private var finalAddresses: AddressTable? { links?.finalAddresses ?? remainingAddresses }

  private func requests(to node: NodeID) -> [LinkEndpoint.Request] {
    LinkEndpoint.Request.all(for: node, in: finalAddresses ?? [:])
  }

  private func endpoints(of group: [NodeConnection]) throws(SafeEditError) -> Endpoints {
    if finalAddresses == nil { return [:] }
    return try group.values([LinkEndpoint].self) { .machine(.readEndpoints(requests(to: $0))) }
  }

  /// Returns objections as warnings; throws those that the user has not overridden.
  private func warningsIfForced(_ objections: [Objection]) throws(SafeEditError) -> [String] {
    let standing = objections.filter { !perChange.forced.overrides($0) }
    guard standing.isEmpty else { throw .objected(standing) }
    return objections.map(\.description)
  }

  private func findings(
    about links: PlannedLinks, _ endpoints: Endpoints, _ results: RehearsalResults,
    after warnings: [String]
  ) -> Findings {
    // A repair reports the links itself, and includes the nodes outside of this partition.
    if role.isPartOfRepair { return Findings(warnings: warnings) }
    return Findings(
      links: LinkReport.all(of: links, in: file, endpoints, results),
      warnings: warnings + weaknesses(of: endpoints))
  }

  /// Returns warnings about links that work now, but may not survive a cut cable or a reboot.
  private func weaknesses(of endpoints: Endpoints) -> [String] {
    // The addresses of temporary links need not last.
    let lasting = links.map { links in links.started.filter(links.final.contains) } ?? []
    return LinkWeakness.all(
      of: endpoints, in: file, isOfProxmox: store.isOfProxmox, addressesOn: lasting.map(\.number)
    ).map(\.message)
  }
}
