/// A section that a corosync configuration can have.
public struct CatalogueSection: Sendable, Hashable {
  /// The way in which the daemon combines several sections with the same path.
  ///
  /// For example, it merges or numbers them.
  public enum Repetition: Sendable, Hashable {
    /// The sections are merged; the last value of a key counts.
    case merged
    /// The sections stay separate, and each is numbered by its position in the file.
    case numbered
    /// The values of these keys identify a section; sections with equal values are merged.
    case identified(by: [String])
    /// All lines of all sections count.
    case collected
  }

  /// The path, such as `totem.interface`; empty for the top level.
  public let name: String

  /// The way in which the daemon combines several sections with this path.
  public let repetition: Repetition

  /// The purpose of the section, in one sentence.
  public let summary: String

  /// True if only releases before 3 read the section.
  public let isLegacy: Bool

  init(
    _ name: String, _ summary: String, _ repetition: Repetition = .merged, isLegacy: Bool = false
  ) {
    self.name = name
    self.repetition = repetition
    self.summary = summary
    self.isLegacy = isLegacy
  }

  /// The path of the enclosing section; nil for the top level.
  public var parent: String? {
    guard !name.isEmpty else { return nil }
    return name.split(separator: ".").dropLast().joined(separator: ".")
  }

  /// The keys of the section, in the catalogue's order; may be empty.
  public var keys: [CatalogueKey] { Catalogue.keys.filter { $0.section == name } }
}

extension Catalogue {
  /// All known sections, in the order of the manual page, legacy ones last.
  public static let sections: [CatalogueSection] = [
    CatalogueSection("", "Top level of the file."),
    CatalogueSection("totem", "The protocol: cluster, transport, encryption, timers."),
    CatalogueSection("totem.interface", "Settings of one link.", .identified(by: ["linknumber"])),
    CatalogueSection(
      "totem.interface.member", "A peer, from the days before the node list.", .numbered),
    CatalogueSection("nodelist", "The nodes of the cluster."),
    CatalogueSection("nodelist.node", "One node.", .numbered),
    CatalogueSection("quorum", "Who may go on when nodes are lost."),
    CatalogueSection("quorum.device", "A quorum device, which votes like a node."),
    CatalogueSection("quorum.device.net", "How the device reaches corosync-qnetd."),
    CatalogueSection("quorum.device.heuristics", "Commands that tell whether a node is healthy."),
    CatalogueSection("quorum.device.disk", "A model of device that does not exist."),
    CatalogueSection("logging", "Where and what the daemon logs."),
    CatalogueSection(
      "logging.logger_subsys", "Logging of one subsystem.", .identified(by: ["subsys"])),
    CatalogueSection(
      "logging.logging_daemon", "Logging of another program.", .identified(by: ["name", "subsys"])),
    CatalogueSection("uidgid", "Users and groups that may use the daemon.", .collected),
    CatalogueSection("system", "How the daemon runs on its host."),
    CatalogueSection("resources", "The watchdog and what it watches."),
    CatalogueSection("resources.system", "Resources of the host."),
    CatalogueSection("resources.system.memory_used", "A limit for the memory in use."),
    CatalogueSection("resources.system.load_15min", "A limit for the load average."),
    CatalogueSection("resources.process", "Programs that watch themselves through libsam."),
    CatalogueSection("resources.process.memory_used", "Known to the parser, read by nobody."),
    CatalogueSection("nozzle", "A network device that sends through the cluster."),
    CatalogueSection("pload", "A load test that ends the daemon."),
    CatalogueSection("cfg", "Settings of the service cfg, for clients of the map only."),
    CatalogueSection("runtime", "State and triggers of the daemon, not for files."),
    CatalogueSection("runtime.blackbox", "Triggers of the flight recorder, not for files."),
    CatalogueSection("uidgid.uid", "Users let in through the map, not for files."),
    CatalogueSection("uidgid.gid", "Groups let in through the map, not for files."),
    CatalogueSection("service", "A plugin of corosync 1.x.", .numbered, isLegacy: true),
    CatalogueSection("aisexec", "How openais runs.", isLegacy: true),
    CatalogueSection("amf", "Availability framework of openais.", isLegacy: true),
    CatalogueSection("event", "Event service of openais.", isLegacy: true),
    CatalogueSection(
      "logging.logger", "Logging of one part of openais.", .numbered, isLegacy: true),
    CatalogueSection("qb", "Local communication in 2.x.", isLegacy: true),
  ]

  /// The section with a path; nil if the catalogue does not have it.
  public static func section(_ path: String) -> CatalogueSection? {
    SectionPathWithFacts.named(path)?.known
  }
}

/// The rules by which the daemon's parser stores the keys of a section.
///
/// The parser chooses the rules by the full path of the section. For an unknown section it keeps
/// the rules of the section around it, so `resources { foo { … } }` differs from a top-level
/// `resources.foo { … }`. Source: coroparse.c, `enum main_cp_cb_data_state`.
enum ParserSectionKind: Int, Sendable, CaseIterable {
  /// Every key is a string, at the top level and in sections without rules of their own.
  case plain
  /// The section `totem` and the sections in it.
  case totem, interface, member
  /// The section `quorum` and its device.
  case quorum, device
  /// The section `nodelist` and its nodes.
  case nodelist, node
  /// The sections in `logging`.
  case loggerSubsystem, loggingDaemon
  /// The sections with these names.
  case uidgid, system
  /// The section `resources` and the two kinds of sections in it.
  case resources, resourcesSystem, resourcesProcess

  /// The parser's rules by the path of a section; other sections get those of the enclosing one.
  static let byPath: [String: ParserSectionKind] = [
    "totem": .totem, "totem.interface": .interface, "totem.interface.member": .member,
    "quorum": .quorum, "quorum.device": .device,
    "nodelist": .nodelist, "nodelist.node": .node,
    "logging.logger_subsys": .loggerSubsystem, "logging.logging_daemon": .loggingDaemon,
    "uidgid": .uidgid, "system": .system,
    "resources": .resources,
    "resources.system": .resourcesSystem, "resources.system.memory_used": .resourcesSystem,
    "resources.process": .resourcesProcess, "resources.process.memory_used": .resourcesProcess,
  ]

  /// True if the rules compare only the name of a key, not its path, and so apply in subsections
  /// too.
  func reachesSubsections(in release: Release) -> Bool {
    switch self {
    case .resources, .resourcesSystem, .resourcesProcess, .uidgid: true
    case .node: !release.separatesSubsections
    default: false
    }
  }

  /// The rules for the keys whose values the parser checks or converts.
  var valueRules: ValueParsersByKey { Self.valueRules[rawValue] }

  private static let valueRules: [ValueParsersByKey] = {
    var keys: [[CatalogueKey]] = allCases.map { _ in [] }
    for key in Catalogue.keys {
      if let handler = byPath[key.section] { keys[handler.rawValue].append(key) }
    }
    return keys.map { ValueParsersByKey($0) }
  }()
}
