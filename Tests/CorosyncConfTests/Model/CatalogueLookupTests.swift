import CorosyncConf
import Testing

@Suite("Finding keys")
struct CatalogueLookupTests {
  @Test(arguments: Catalogue.keys)
  func everyKeyIsFoundByItsOwnName(key: CatalogueKey) {
    #expect(Catalogue.key(key.name, inSection: key.section) == key)
  }

  @Test(arguments: Catalogue.keys)
  func everyNameInTheMapLeadsBackToItsKey(key: CatalogueKey) throws {
    let cmapKey = try #require(CmapKey(Self.example(of: key.cmapKey)))
    #expect(Catalogue.key(for: cmapKey) == key, "\(cmapKey)")
  }

  /// A name that fits a pattern: `totem.interface.N.ttl` gives `totem.interface.1.ttl`.
  static func example(of pattern: String) -> String {
    let parts = pattern.split(separator: ".").map { part -> String in
      switch part {
      case "N", "P", "M", "I": "1"
      case "S": "QUORUM"
      case "D": "qdiskd"
      case "*": "anything"
      case "ringX_addr": "ring3_addr"
      case "exec_NAME": "exec_ping"
      default: String(part)
      }
    }
    return parts.joined(separator: ".")
  }

  @Test(arguments: [
    ("totem.interface.1.mcastport", "totem.interface", "mcastport"),
    ("totem.interface.7.member.12", "totem.interface.member", "memberaddr"),
    ("totem.interface.ringnumber", "totem.interface", "ringnumber"),
    ("nodelist.node.3.ring0_addr", "nodelist.node", "ringX_addr"),
    ("nodelist.node.12.ring00_addr", "nodelist.node", "ringX_addr"),
    ("nodelist.node.0.rack", "nodelist.node", "*"),
    ("logging.logger_subsys.QUORUM.debug", "logging.logger_subsys", "debug"),
    ("logging.logger_subsys.a.b.debug", "logging.logger_subsys", "debug"),
    ("logging.logging_daemon.qdiskd.name", "logging.logging_daemon", "name"),
    ("uidgid.config.uid.0", "uidgid", "uid"),
    ("uidgid.gid.33", "uidgid.gid", "*"),
    ("quorum.device.heuristics.exec_a", "quorum.device.heuristics", "exec_NAME"),
    ("resources.process.42.recovery", "resources.process", "*"),
    ("compatibility", "", "compatibility"),
  ])
  func aNameOfTheMapIsFound(name: CmapKey, section: String, key: String) throws {
    let found = try #require(Catalogue.key(for: name))
    #expect(found.section == section)
    #expect(found.name == key)
  }

  @Test(arguments: [
    "totem.tokken", "totem.interface.x.ttl", "totem.interface.1.unknown", "nodelist.node",
    "runtime.members.1.ip", "stats.knet.node1.link0.mtu", "a..b", "...",
    "quorum.device.heuristics.exec_",
  ])
  func aStrangeNameOfTheMapIsNotFound(name: CmapKey) {
    #expect(Catalogue.key(for: name) == nil)
  }

  @Test(arguments: ["ring_addr", "ringx_addr", "ring+1_addr", "ring-1_addr", "ring1_addrs", "ring"])
  func aNameThatOnlyLooksLikeAnAddressIsAnyName(name: String) {
    #expect(Catalogue.key(name, inSection: "nodelist.node")?.isWildcard == true)
  }

  @Test(arguments: [
    ("tokken", "totem", "token"), ("Token", "totem", "token"), ("totem_token", "totem", nil),
    ("expected_vote", "quorum", "expected_votes"), ("ring2_adr", "nodelist.node", "ring2_addr"),
    ("nodeId", "nodelist.node", "nodeid"), ("mcatsport", "totem.interface", "mcastport"),
    ("crypto_chiper", "totem", "crypto_cipher"), ("to_sylog", "logging", "to_syslog"),
    ("", "totem", nil), (String(repeating: "x", count: 250), "totem", nil),
    ("rrp_mod", "totem", nil), ("token", "nowhere", nil),
  ])
  func aMistypedKeyHasANearestOne(name: String, section: String, expected: String?) {
    #expect(Catalogue.nearestKeys(to: name, inSection: section).first == expected)
  }

  @Test(arguments: [
    ("Totem", "totem"), ("nodelist.nodes", "nodelist.node"), ("qourum", "quorum"),
    ("totem.interfaces", "totem.interface"), ("completely different", nil),
  ])
  func aMistypedSectionHasANearestOne(path: String, expected: String?) {
    #expect(Catalogue.nearestSections(to: path).first == expected)
  }
}

/// The types of numbers in the file, taken by hand from coroparse.c and not from the catalogue.
@Suite("The types that the parser stores")
struct CatalogueStoredTypeTests {
  static let unsigned32: [String: [String]] = [
    "totem": [
      "version", "nodeid", "threads", "token", "token_coefficient", "token_retransmit",
      "token_warning", "hold", "token_retransmits_before_loss_const", "join", "send_join",
      "consensus", "merge", "downcheck", "fail_recv_const", "seqno_unchanged_const",
      "heartbeat_failures_allowed", "max_network_delay", "window_size", "max_messages",
      "miss_count_const", "knet_pmtud_interval", "knet_compression_threshold", "netmtu",
    ],
    "totem.interface": [
      "knet_ping_interval", "knet_ping_timeout", "knet_ping_precision", "knet_pong_count",
    ],
    "quorum": ["expected_votes", "votes", "last_man_standing_window", "leaving_timeout"],
    "quorum.device": ["timeout", "sync_timeout", "votes"],
    "nodelist.node": ["nodeid", "quorum_votes"],
    "resources": ["watchdog_timeout"],
  ]

  static let unsigned8: [String: [String]] = [
    "quorum": [
      "two_node", "expected_votes_tracking", "allow_downscale", "wait_for_all", "auto_tie_breaker",
      "last_man_standing",
    ],
    "quorum.device": ["master_wins"],
    "totem.interface": ["linknumber", "ttl", "knet_link_priority"],
    "uidgid": ["uid", "gid"],
  ]

  static let redundantRing = [
    "rrp_token_expired_timeout", "rrp_problem_count_timeout", "rrp_problem_count_threshold",
    "rrp_problem_count_mcast_threshold", "rrp_autorecovery_check_timeout",
  ]

  static func expected(_ release: Release) -> [String: [String: CmapType]] {
    var types: [String: [String: CmapType]] = [
      "totem": ["config_version": .uint64, "knet_compression_level": .int32],
      "totem.interface": ["mcastport": .uint16],
      "resources.system": ["poll_period": .uint64],
      "resources.system.memory_used": ["poll_period": .uint64],
      "resources.system.load_15min": ["poll_period": .uint64],
      "resources.process": ["poll_period": .uint64],
      "resources.process.memory_used": ["poll_period": .uint64],
    ]
    for (section, names) in unsigned32 {
      for name in names { types[section, default: [:]][name] = .uint32 }
    }
    for (section, names) in unsigned8 {
      for name in names { types[section, default: [:]][name] = .uint8 }
    }
    if release >= Release(3, 1, 7) { types["totem", default: [:]]["knet_mtu"] = .uint32 }
    if release < Release(3, 1, 10) {
      for name in redundantRing { types["totem", default: [:]][name] = .uint32 }
    } else {
      types["totem", default: [:]]["ip_dscp"] = .uint8
    }
    return types
  }

  /// The type with which the daemon stores a key in nested sections.
  ///
  /// If it does not store the value, the type follows from its refusal of a wrong value.
  private func storedType(ofKey key: String, in sections: [String], _ release: Release) -> CmapType
  {
    func project(_ value: String) -> Projection {
      let lines = sections.map { "\($0) {" } + ["\(key): \(value)"] + sections.map { _ in "}" }
      return Projection(Document(Array(lines.joined(separator: "\n").utf8), release: release))
    }
    if let entry = project("7").entries.first(where: { $0.origin.line == sections.count }) {
      return entry.value.type
    }
    switch project("x").problems.first?.kind {
    case .integerRange(0, 255): return .uint8
    default: return .string
    }
  }

  private func storedType(ofKey key: String, in section: String, _ release: Release) -> CmapType {
    storedType(ofKey: key, in: section.split(separator: ".").map(String.init), release)
  }

  @Test(arguments: [Release(3, 1, 6), Release(3, 1, 7), Release(3, 1, 9), Release(3, 1, 10)])
  func everyKeyOfTheParserHasItsType(release: Release) {
    for (section, types) in Self.expected(release) {
      for (name, type) in types {
        #expect(
          storedType(ofKey: name, in: section, release) == type, "\(section) \(name)")
      }
    }
  }

  @Test(arguments: [Release(3, 1, 6), Release(3, 1, 7), Release(3, 1, 9), Release(3, 1, 10)])
  func everyOtherKeyIsAString(release: Release) {
    let expected = Self.expected(release)
    for key in Catalogue.keys {
      let type = storedType(ofKey: key.name, in: key.section, release)
      #expect(type == expected[key.section]?[key.name] ?? .string, "\(key.cmapKey)")
      if key.origin == .file { #expect(type == key.type(in: release), "\(key.cmapKey)") }
    }
  }

  @Test(arguments: [
    ("token", "", CmapType.string), ("totem.token", "", .string), ("token", "foo", .string),
    ("token", "totem.foo", .string), ("mcastport", "totem.interface.foo", .string),
    ("count", "pload", .string), ("watchdog_timeout", "resources.foo", .uint32),
    ("watchdog_timeout", "resources.system", .string), ("poll_period", "resources", .string),
    ("poll_period", "resources.system.foo.bar", .uint64),
    ("memberaddr", "totem.interface.member", .string),
    ("votes", "quorum.device.net", .string), ("Token", "totem", .string),
  ])
  func sectionsThatTheParserDoesNotKnowFollowTheOneAround(
    key: String, section: String, type: CmapType
  ) {
    #expect(storedType(ofKey: key, in: section, .debian12) == type)
  }

  @Test func aSectionWithinANodeIsTheNodeItselfBefore3_1_10() {
    let section = "nodelist.node.x"
    #expect(storedType(ofKey: "nodeid", in: section, Release(3, 1, 9)) == .uint32)
    #expect(storedType(ofKey: "nodeid", in: section, Release(3, 1, 10)) == .string)
  }

  @Test func aDottedNameAtTheTopLevelIsNoSectionWithinAnother() {
    let key = "watchdog_timeout"
    #expect(storedType(ofKey: key, in: ["resources.foo"], .newest) == .string)
    #expect(storedType(ofKey: key, in: ["resources", "foo"], .newest) == .uint32)
  }
}
