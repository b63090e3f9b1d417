import CorosyncConf
import CorosyncStore

/// Finds out before a change if its links will work, what is below them, and if they will last.
///
/// Measured faults refuse the change, and inferred ones warn, apart from the ``Findings/risks``.
struct LinkPreflight: UsesEditContext {
  struct Findings {
    var links: [LinkReport] = []

    /// What the tests of the links have found, one clause each.
    var ofTests: [String] = []
    var weaknesses: [LinkWeakness] = []

    /// The objections of the ``LinkRisks``, on which the caller decides.
    var risks: [Objection] = []
    var notes: [String] = []

    var problems: [NodeChecks.Problem] {
      ofTests.map { NodeChecks.Problem(message: $0) }
        + weaknesses.map { NodeChecks.Problem(message: $0.message, range: $0.range) }
    }

    var warnings: [String] { problems.map(\.message) }
  }

  private typealias Endpoints = [NodeID: [LinkEndpoint]]

  let context: EditContext

  /// The configurations before and after the change.
  private let live: Configuration
  private let file: Configuration
  private let state: ClusterState

  /// The pings to new addresses, and the check of `knet_mtu`; each is nil if it is not needed.
  private var probes: NewNetworkCheck?
  private let mtuCheck: KnetMTUCheck?

  /// Nil if the change sets up no link, or if the machines can't be examined.
  private var links: PlannedLinks?

  /// The addresses on the links that a change leaves if it only removes some; otherwise nil.
  private var remainingAddresses: AddressTable?

  /// Returns nil if there is nothing to check; `state` is nil if no corosync runs.
  ///
  /// `steps` has the contents that a series loads between `live` and `file`.
  init?(
    from live: Configuration, through steps: [[UInt8]], to file: Configuration,
    in state: ClusterState?, _ context: EditContext
  ) {
    // A series was checked as a whole, and its rollback must not depend on the network.
    let isStepOfSeries = context.perChange.role.step != nil
    if isStepOfSeries { return nil }
    guard let state, !context.perChange.checks.alreadyChecked.contains(.links) else { return nil }
    self.context = context
    self.live = live
    self.file = file
    self.state = state
    let resolver = context.options.host?.resolver
    let forced = context.perChange.forced
    probes = NewNetworkCheck(from: live, to: file, in: state, resolver: resolver, forced: forced)
    mtuCheck = KnetMTUCheck(from: live, to: file, in: state, resolver: resolver, forced: forced)
    if localNode.setup.machine != nil {
      links = PlannedLinks(
        from: live, through: steps.map(configuration) + [file], in: state, resolver: resolver)
      let setsUpLinks = links != nil
      let removesLinks = !live.links.allSatisfy(file.links.contains)
      if removesLinks, !setsUpLinks { remainingAddresses = keptAddresses }
    }
    if links == nil, remainingAddresses == nil, probes == nil, mtuCheck == nil { return nil }
  }

  private var addressesInUse: AddressTable {
    state.addressesInUse(of: live, context.options.host?.resolver)
  }

  /// The addresses in use of those nodes and links that the new file still has.
  private var keptAddresses: AddressTable {
    let keptLinks = file.links
    let ofKeptNodes = addressesInUse.filter { node, _ in file.nodeIDs.contains(node) }
    return ofKeptNodes.mapValues { addresses in
      addresses.filter { link, _ in keptLinks.contains(link) }
    }
  }

  /// The same checks without the pings to new addresses.
  var withoutProbes: LinkPreflight {
    var preflight = self
    preflight.probes = nil
    return preflight
  }

  /// Runs the checks; throws if one refuses the change.
  func run(on nodes: ProbingNodes) throws(SafeEditError) -> Findings {
    let endpoints = try nodes.endpoints(at: finalAddresses)
    return try addingRisks(to: test(on: nodes, endpoints), on: nodes, endpoints)
  }

  /// Returns only the risks and notes of ``LinkRisks``, which need no packets.
  func risks(on nodes: ProbingNodes) throws(SafeEditError) -> Findings {
    try addingRisks(to: Findings(), on: nodes, nodes.endpoints(at: finalAddresses))
  }

  private var finalAddresses: AddressTable? { links?.finalAddresses ?? remainingAddresses }

  private func addingRisks(to findings: Findings, on nodes: ProbingNodes, _ endpoints: Endpoints)
    throws(SafeEditError) -> Findings
  {
    let risks = LinkRisks(file: file, endpoints: endpoints)
    var findings = findings
    findings.notes = risks.notes(comparedTo: live)
    findings.risks = try risks.objections(comparedTo: live) {
      () throws(SafeEditError) in try nodes.endpoints(at: addressesInUse)
    }
    return findings
  }

  private func test(on nodes: ProbingNodes, _ endpoints: Endpoints) throws(SafeEditError)
    -> Findings
  {
    // A rehearsal needs a new link, and an agent at both of its ends.
    if let links, case .members(let group) = nodes {
      return try rehearse(links, on: group, endpoints)
    }
    let none = RehearsalResults()
    var warnings = try probes?.run(on: nodes, after: none, endpoints: endpoints).warnings ?? []
    warnings += try mtuCheck?.run(on: nodes, after: none) ?? []
    guard let links else {
      return Findings(ofTests: warnings, weaknesses: weaknesses(of: endpoints))
    }
    let ports = links.paths.map { "\($0.link.port)" }.uniqued()
    if !ports.isEmpty {
      warnings.append(
        "\(ports.count == 1 ? "port" : "ports") \(list(ports)) could not be tested in advance: "
          + "the other nodes were not asked")
    }
    return findings(about: links, endpoints, none, after: warnings)
  }

  /// Rehearses the links, and probes only the paths about which that leaves a doubt.
  private func rehearse(_ links: PlannedLinks, on group: [NodeConnection], _ endpoints: Endpoints)
    throws(SafeEditError) -> Findings
  {
    let quality = LinkQuality(of: file, isOfProxmox: store.isOfProxmox)
    let rehearsal = LinkRehearsal(
      links: links, quality: quality, packetSize: file.knetMTU, group: group)
    var results = try rehearsal.run()

    // If a path got no answer, the probes come first: a missing route or neighbor explains that
    // better than a closed port does.
    let probed = try probes?.run(on: .members(group), after: results, endpoints: endpoints)
    results.answeredProbes = probed?.answered ?? []
    var warnings = probed?.warnings ?? []
    let verdict = RehearsalVerdict(
      links: links, results: results, quality: quality, configuration: file,
      endpoints: endpoints)
    warnings += try warningsIfForced(verdict.portObjections)
    warnings += try mtuCheck?.run(on: .members(group), after: results) ?? []
    if role.isPartOfRepair {
      // A repair moves nodes that have lost their old network, so a poor new one is only a warning.
      warnings += verdict.qualityObjections.map(\.description)
    } else {
      warnings += try warningsIfForced(verdict.qualityObjections)
    }
    warnings += verdict.warnings
    return findings(about: links, endpoints, results, after: warnings)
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
    if role.isPartOfRepair { return Findings(ofTests: warnings) }
    return Findings(
      links: LinkReport.all(of: links, in: file, endpoints, results),
      ofTests: warnings, weaknesses: weaknesses(of: endpoints))
  }

  private func weaknesses(of endpoints: Endpoints) -> [LinkWeakness] {
    // The addresses of temporary links need not last.
    let lasting = links.map { links in links.started.filter(links.final.contains) } ?? []
    return LinkWeakness.all(
      of: endpoints, in: file, isOfProxmox: store.isOfProxmox, addressesOn: lasting.map(\.number))
  }
}

extension LinkPreflight {
  /// Returns nil if an edit has nothing to check.
  init?(of edit: PreparedEdit, _ context: EditContext) {
    self.init(
      from: edit.live, through: edit.intermediateContents, to: edit.candidate, in: edit.state,
      context)
  }
}
