/// A section that a corosync configuration can have.
package struct CatalogueSection: Sendable, Hashable {
  /// The way in which the daemon combines several sections with the same path.
  ///
  /// For example, it merges or numbers them.
  package enum Repetition: Sendable, Hashable {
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
  package let name: String

  /// The way in which the daemon combines several sections with this path.
  package let repetition: Repetition

  /// The purpose of the section, in one sentence.
  package let summary: String

  /// True if only versions before 3 read the section.
  package let isLegacy: Bool

  init(
    _ name: String, _ summary: String, _ repetition: Repetition = .merged, isLegacy: Bool = false
  ) {
    self.name = name
    self.repetition = repetition
    self.summary = summary
    self.isLegacy = isLegacy
  }

  /// The path of the enclosing section; nil for the top level.
  package var parent: String? {
    guard !name.isEmpty else { return nil }
    return name.split(separator: ".").dropLast().joined(separator: ".")
  }

  /// The keys of the section, in the catalogue's order; may be empty.
  package var keys: [CatalogueKey] { Catalogue.keys.filter { $0.section == name } }
}

extension Catalogue {
  /// All known sections, in the order of the manual page, legacy ones last.
  package static let sections: [CatalogueSection] = [
    CatalogueSection("", "Top level of the file."),
    CatalogueSection("totem", "The totem protocol: cluster name, transport, encryption, timers."),
    CatalogueSection("totem.interface", "Settings of one link.", .identified(by: ["linknumber"])),
    CatalogueSection(
      "totem.interface.member", "A peer, in the syntax that predates the nodelist.", .numbered),
    CatalogueSection("nodelist", "The nodes of the cluster."),
    CatalogueSection("nodelist.node", "One node.", .numbered),
    CatalogueSection("quorum", "Quorum provider and votequorum options."),
    CatalogueSection(
      "quorum.device",
      "A quorum device (QDevice), which provides additional votes."),
    CatalogueSection("quorum.device.net", "Connection to the corosync-qnetd server."),
    CatalogueSection("quorum.device.heuristics", "Commands that check the health of a node."),
    CatalogueSection("quorum.device.disk", "A quorum device model that does not exist."),
    CatalogueSection("logging", "Where and what the daemon logs."),
    CatalogueSection(
      "logging.logger_subsys", "Logging of one subsystem.", .identified(by: ["subsys"])),
    CatalogueSection(
      "logging.logging_daemon", "Logging of another daemon.", .identified(by: ["name", "subsys"])),
    CatalogueSection(
      "uidgid",
      "Users and groups that are allowed to connect to corosync.", .collected),
    CatalogueSection("system", "Scheduling, IPC and other system settings of the daemon."),
    CatalogueSection("resources", "The watchdog and the resources that it monitors."),
    CatalogueSection("resources.system", "Resources of the host."),
    CatalogueSection("resources.system.memory_used", "A limit for memory usage."),
    CatalogueSection("resources.system.load_15min", "A limit for the load average."),
    CatalogueSection("resources.process", "Processes that are monitored through libsam."),
    CatalogueSection("resources.process.memory_used", "Recognized by the parser, but never read."),
    CatalogueSection(
      "nozzle",
      "A virtual network device that tunnels traffic through the cluster."),
    CatalogueSection("pload", "A load test, after which the daemon exits."),
    CatalogueSection("cfg", "Settings of the cfg service, for cmap clients only."),
    CatalogueSection("runtime", "Runtime state and triggers, not for corosync.conf."),
    CatalogueSection("runtime.blackbox", "Blackbox triggers, not for corosync.conf."),
    CatalogueSection("uidgid.uid", "Users granted access through cmap, not for corosync.conf."),
    CatalogueSection("uidgid.gid", "Groups granted access through cmap, not for corosync.conf."),
    CatalogueSection("service", "A plugin of corosync 1.x.", .numbered, isLegacy: true),
    CatalogueSection("aisexec", "Process settings of openais.", isLegacy: true),
    CatalogueSection("amf", "Availability framework of openais.", isLegacy: true),
    CatalogueSection("event", "Event service of openais.", isLegacy: true),
    CatalogueSection(
      "logging.logger", "Logging of one openais component.", .numbered, isLegacy: true),
    CatalogueSection("qb", "IPC settings in 2.x.", isLegacy: true),
  ]

  /// The section with a path; nil if the catalogue does not have it.
  package static func section(_ path: String) -> CatalogueSection? {
    SectionPathWithFacts.named(path)?.known
  }
}
