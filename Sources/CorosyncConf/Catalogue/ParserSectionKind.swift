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
