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

  /// The name that marks work which has begun, and whose links were checked then.
  static let waiver = "links-checked"

  let context: EditContext
  private let file: Configuration
  private let probes: NewNetworkCheck?
  private let packetSize: KnetMTUCheck?

  /// Nil if the change sets up no link, or if the machines can't be examined.
  private var links: PlannedLinks?

  /// Returns nil if there is nothing to check.
  init?(of edit: PreparedEdit, _ context: EditContext) {
    // A series was checked as a whole, and its rollback must not depend on the network.
    guard context.perChange.role.step == nil, !context.perChange.forced.contains(Self.waiver) else {
      return nil
    }
    self.context = context
    file = edit.candidate
    probes = NewNetworkCheck(of: edit, context.options, context.perChange)
    packetSize = KnetMTUCheck(of: edit, context.options, context.perChange)
    if localNode.setup.machine?.network != nil, let state = edit.state {
      links = PlannedLinks(
        from: edit.live, through: edit.intermediateContents.map(configuration) + [file], in: state,
        resolver: options.host?.resolver)
    }
    if links == nil, probes == nil, packetSize == nil { return nil }
  }

  /// Lets all members take part.
  func run(on group: [NodeConnection]) throws(SafeEditError) -> Findings {
    guard let links else {
      let warnings = try probes?.run(on: group) ?? []
      return Findings(warnings: try warnings + (packetSize?.run(on: group) ?? []))
    }
    let addresses = links.finalAddresses
    let endpoints = try group.values([LinkEndpoint].self) { node in
      .machine(.readEndpoints(LinkEndpoint.Request.all(for: node, in: addresses)))
    }
    let quality = LinkQuality(of: file, isProxmox: store.isOfProxmox)
    let rehearsal = LinkRehearsal(
      links: links, quality: quality, packetSize: file.knetMTU, group: group)
    let results = try rehearsal.run()
    let verdict = RehearsalVerdict(
      links: links, results: results, quality: quality, configuration: file,
      networks: links.members.flatMap { endpoints[$0] ?? [] }.compactMap(\.network))

    // A missing route or neighbor explains a silence better than a closed port does.
    var warnings = try probes?.run(on: group, after: results) ?? []
    warnings += try overriding(verdict.portObjections)
    warnings += try packetSize?.run(on: group, after: results) ?? []
    if role.isPartOfRepair {
      // Renumbered nodes have no other network to stay on.
      warnings += verdict.qualityObjections.map(\.description)
    } else {
      warnings += try overriding(verdict.qualityObjections)
    }
    warnings += verdict.warnings
    return findings(about: links, endpoints, results, after: warnings)
  }

  /// Looks from this node only, for a change that starts no agents.
  func run(from node: NodeID, on machine: any MachineEnvironment) throws(SafeEditError) -> Findings
  {
    let warnings = try probes?.run(from: node, on: machine) ?? []
    var findings = try runWithoutProbes(from: node, on: machine)
    findings.warnings.insert(contentsOf: warnings, at: 0)
    return findings
  }

  /// Checks the packet size, and returns what this node knows of the links without testing them.
  func runWithoutProbes(from node: NodeID, on machine: any MachineEnvironment) throws(SafeEditError)
    -> Findings
  {
    var warnings = try packetSize?.run(from: node, on: machine) ?? []
    guard let links else { return Findings(warnings: warnings) }
    let ports = links.paths.map { "\($0.link.port)" }.uniqued()
    if !ports.isEmpty {
      warnings.append(
        "\(ports.count == 1 ? "port" : "ports") \(list(ports)) could not be tested in advance: "
          + "the other nodes were not asked")
    }
    let requests = LinkEndpoint.Request.all(for: node, in: links.finalAddresses)
    let own = machine.network?.endpoints(for: requests) ?? []
    return findings(about: links, [node: own], RehearsalResults(), after: warnings)
  }

  /// Returns objections as warnings; throws those that the user has not overridden.
  private func overriding(_ objections: [Objection]) throws(SafeEditError) -> [String] {
    let standing = objections.filter { !$0.isOverridden(by: perChange.forced) }
    guard standing.isEmpty else { throw .objected(standing) }
    return objections.map(\.description)
  }

  private func findings(
    about links: PlannedLinks, _ endpoints: [NodeID: [LinkEndpoint]], _ results: RehearsalResults,
    after warnings: [String]
  ) -> Findings {
    // A renumbering describes the links itself, for the nodes outside of this partition too.
    if role.isPartOfRepair { return Findings(warnings: warnings) }
    let lasting = links.started.filter(links.final.contains).map(\.number)
    let weaknesses = LinkWeakness.all(
      of: endpoints, in: file, isProxmox: store.isOfProxmox, addressesOn: lasting)
    return Findings(
      links: LinkReport.all(of: links, in: file, endpoints, results),
      warnings: warnings + weaknesses.map(\.message))
  }
}
