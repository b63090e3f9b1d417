import CorosyncConf
import Testing

@testable import ConfTestSupport

struct CoverageTests {
  private static let rows =
    CoverageTable.reading + CoverageTable.values + CoverageTable.logging + CoverageTable.totem
    + CoverageTable.validation + CoverageTable.start + CoverageTable.quorum + CoverageTable.device
    + CoverageTable.mistakes + CoverageTable.moreMistakes

  @Test(arguments: rows) func theRuleFindsTheFaultAndStopsAtItsBoundary(_ row: CoverageRow) {
    let found = row.rules(of: row.trigger)
    #expect(
      found.contains(row.rule),
      "\(row.testDescription): \(found.map(\.rawValue).sorted())\n\(row.trigger)")
    let rest = row.rules(of: row.boundary)
    #expect(!rest.contains(row.rule), "\(row.testDescription):\n\(row.boundary)")
  }

  @Test func eachCheckHasARowOrAReason() {
    let covered = Set(Self.rows.compactMap(\.check))
    let uncovered = Set(CoverageTable.uncovered.map(\.check))
    let missing = CheckNames.all.filter { !covered.contains($0) && !uncovered.contains($0) }
    #expect(missing == [])
    #expect(covered.intersection(uncovered) == [])
    #expect(covered.union(uncovered).subtracting(CheckNames.all) == [])
    #expect(Set(CheckNames.all).count == CheckNames.all.count)
  }

  @Test func eachRuleHasARow() {
    let covered = Set(Self.rows.map(\.rule))
    let missing = RuleSet.standard.rules.filter { covered.isDisjoint(with: $0.ids) }
    #expect(missing.map { "\($0)" } == [])
  }
}

/// A rule, a file that triggers it, and a similar one that does not.
struct CoverageRow: Sendable, CustomTestStringConvertible {
  /// The check of a daemon that the rule covers; nil for a mistake that passes every check.
  let check: String?
  let rule: RuleID
  let trigger: String
  let boundary: String
  var release = Release.debian12
  var options = RuleOptions()
  var base: String?

  /// True if the trigger is in Latin-1 instead of UTF-8.
  var latin1 = false

  /// True if users and groups are looked up.
  var looksUpUsers = true

  init(
    _ check: String? = nil, of rule: RuleID, _ trigger: String, _ boundary: String,
    release: Release = .debian12, options: RuleOptions = RuleOptions(), base: String? = nil,
    latin1: Bool = false, looksUpUsers: Bool = true
  ) {
    self.check = check
    self.rule = rule
    self.trigger = trigger
    self.boundary = boundary
    self.release = release
    self.options = options
    self.base = base
    self.latin1 = latin1
    self.looksUpUsers = looksUpUsers
  }

  var testDescription: String { check ?? rule.rawValue }

  /// The users and groups of a host that has only root.
  private static let users = UserLookup(
    user: { $0.elementsEqual("root".utf8) ? .id(0) : .missing },
    group: { $0.elementsEqual("root".utf8) ? .id(0) : .missing })

  func rules(of text: String) -> Set<RuleID> {
    let bytes = latin1 ? text.unicodeScalars.map { UInt8($0.value) } : Array(text.utf8)
    let document = Document(bytes, release: release)
    let users = looksUpUsers ? Self.users : .unchecked
    let subject = RuleSubject(
      Configuration(document, projection: Projection(document, users: users)),
      base: base.map { configuration($0, release: release) }, options: options)
    return Set(RuleSet.standard.check(subject).map(\.rule))
  }
}

/// A check that needs more than a configuration, and the reason.
struct UncoveredCheck: Sendable {
  let check: String
  let reason: String

  init(_ check: String, _ reason: String) {
    self.check = check
    self.reason = reason
  }
}

/// The names of all checks that corosync and corosync-qdevice make.
enum CheckNames {
  /// The checks at the daemon's start that `corosync -t` does not make.
  static let start = all.drop { $0 != "system.priority" }.prefix { $0 != "cluster.config_version" }

  static let all = """
    file.unreadable lex.line-too-long lex.section-name-missing lex.extra-after-open
    lex.section-path-too-long lex.key-empty lex.key-path-too-long lex.extra-around-close
    lex.unexpected-close lex.not-a-statement lex.missing-close lex.crash-nested-logger
    lex.crash-nested-interface value.int-range value.unsigned value.unsigned-abort value.dscp
    value.store value.message-too-long totem.ip_version totem.crypto_model totem.crypto_cipher
    totem.crypto_hash totem.knet_compression_model system.qb_ipc_type system.sched_rr
    system.move_to_root_cgroup system.allow_knet_handle_fallback uidgid.user uidgid.group
    uidgid.long-name uidgid.item uidgid.subsection uidgid.foreign-section uidgid.path member.item
    member.subsection logger.no-subsys logger.no-name interface.timer-over-31-bit logging.fileline
    logging.function_name logging.timestamp logging.blackbox logging.subsys-create
    logging.to_stderr logging.to_syslog logging.syslog_facility logging.syslog_level
    logging.syslog_priority logging.logfile logging.to_logfile logging.logfile_priority
    logging.debug logging.obsolete logging.subsys-unreachable system.state_dir totem.transport
    crypto.cipher-needs-hash crypto.required key.open key.read key.file-short key.too-long
    key.too-short key.load totem.link_mode-long interface.number interface.bindnetaddr
    interface.mcastaddr interface.knet_transport interface.sctp-deprecated member.address
    nodelist.ignored node.local-nodeid node.ipv6-nodeid node.ring-number node.nodeid-missing
    node.nodeid-range node.address node.too-many reload.link-changed reload.address-changed
    reload.recreate member.ignored member.deprecated totem.nodeid
    interface.bindnetaddr-and-nodelist migrate totem.no-interfaces nodelist.no-local
    udp.no-mcastaddr link.no-port link.ttl-range link.ttl-transport link.priority-range
    link.priority-transport link.ipv6-nodeid udp.mcast-family udp.mcast-address totem.version
    totem.max_network_delay totem.token totem.token_warning totem.token_retransmit totem.hold
    totem.join totem.consensus totem.merge totem.downcheck nodelist.names nodelist.link-count
    nodelist.family nodelist.duplicate-nodeid totem.link_mode link.too-many crypto.transport
    system.priority start.totem knet.pmtud_interval knet.mtu knet.compression knet.ip_dscp
    knet.link-config knet.ping-timers knet.pong-count nozzle resources.watchdog_timeout udp.bind
    quorum.provider quorum.no-votes-source quorum.two_node-device quorum.atb-node-meaningless
    quorum.atb-node quorum.ev-tracking quorum.two_node-atb quorum.atb-odd quorum.atb-lms-odd
    quorum.device-lms quorum.device-atb quorum.device-downscale quorum.device-votes-expected
    quorum.device-votes-uneven quorum.device-votes-high quorum.lms-votes quorum.ev-tracking-write
    cluster.config_version cmap.totem-change reload.ro-entry reload.crypto-unsupported
    qdevice.no-model qdevice.model heuristics.timeout heuristics.sync_timeout heuristics.interval
    heuristics.mode heuristics.exec-type heuristics.exec-name heuristics.exec-store
    heuristics.none heuristics.too-many qnet.tls qnet.host qnet.port qnet.cluster_name
    qnet.heartbeat qnet.algorithm qnet.algorithm-test qnet.tie_breaker qnet.connect_timeout
    qnet.force_ip_version qnet.keep_active qnet.ffsplit-votes qnet.ffsplit-node-votes
    qdevice.node-id qdevice.node-invisible qdevice.no-nodes qdevice.nss qnetd.differs
    qnetd.duplicate-id qnetd.heartbeat qnetd.2nodelms qnetd.tls
    """.split(whereSeparator: \.isWhitespace).map(String.init)
}
