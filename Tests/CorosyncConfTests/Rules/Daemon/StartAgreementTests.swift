import CorosyncConf
import Glibc
import TestSupport
import Testing

@testable import ConfTestSupport

/// Compares the rules with the start of corosync 3.1.7, which checks more than `corosync -t`.
///
/// `COROSYNC_STARTS` is the number of files to start. With `all` every generated file that
/// `corosync -t` accepts is started too.
@Suite(.serialized, .enabled(if: DaemonJudge.canStart, "\(HiddenDaemon.reason)"))
struct StartAgreementTests {
  /// The number of files to start; nil for all.
  private static var count: Int? {
    guard let text = getenv("COROSYNC_STARTS").map({ String(cString: $0) }) else { return 160 }
    return text == "all" ? nil : max(Int(text) ?? 160, 100)
  }

  @Test func theRulesRefuseExactlyWhatTheStartRefuses() throws {
    let seed = SplitMix64.seed(default: 5)
    var generator = QuorumGenerator(seed: seed)
    let generated = TestRun.rounds((Self.count ?? 400) - StartProbes.all.count - 30)
    let files = StartProbes.all + (0..<generated).map { _ in generator.next() }
    let reached = try compare(files, seed: seed)
    print("\(files.count) files for the start; reached: \(reached.sorted { $0.key < $1.key })")
    print("not reachable: \(StartCheck.unreachable)")
    #expect(Set(StartCheck.all.map(\.id)).subtracting(reached.keys) == [])
  }

  @Test func theRulesRefuseNoneThatTheDaemonTestsAndStarts() throws {
    let seed = SplitMix64.seed(default: 4)
    let all = TestAgreementTests.files(seed)
    let candidates = Array(Self.count == nil ? all[...] : all.prefix(120))
    let accepted = zip(candidates, try DaemonJudge.test(candidates)).filter { $1.isAccepted }
      .map(\.0).filter { !dependsOnHost($0) && !mayHang($0) }
    let files = Array(Self.count == nil ? accepted[...] : accepted.prefix(TestRun.rounds(30)))
    let reached = try compare(files, seed: seed)
    print("\(files.count) files that corosync -t takes were started; reached: \(reached)")
    #expect(files.count >= TestRun.rounds(30))
  }

  @Test func eachCheckOfTheStartIsReachedOrHasAReason() {
    let told = Set(StartCheck.all.map { $0.id.split(separator: " ")[0] }.map(String.init))
    let reasons = Set(StartCheck.unreachable.map(\.0))
    #expect(told.isDisjoint(with: reasons))
    #expect(Set(CheckNames.start).subtracting(told).subtracting(reasons) == [])
    #expect(reasons.isSubset(of: CheckNames.start))
  }

  /// Starts the daemon on the files and compares the results with the rules.
  ///
  /// Returns how often each check was reached.
  private func compare(_ files: [[UInt8]], seed: UInt64) throws -> [String: Int] {
    var reached: [String: Int] = [:]
    for (index, (file, outcome)) in zip(files, try DaemonJudge.start(files)).enumerated() {
      for check in StartCheck.all where outcome.output.contains(check.text) {
        reached[check.id, default: 0] += 1
      }
      let document = Document(file, release: .debian12)
      let findings = RuleSet.daemonOnly.check(
        Configuration(document, projection: Projection(document, users: .system)),
        options: DaemonJudge.options)
      #expect(
        findings.isEmpty == outcome.isAccepted,
        """
        seed \(seed), file \(index): status \(outcome.status)
        \(escapedLines(Array(outcome.output.utf8)))
        \(findings.map { "\($0.rule): \($0.message)" })
        \(escapedLines(file))
        """)
    }
    return reached
  }

  /// True if a node has a broadcast address, or a similar one that can't be used.
  ///
  /// With several links libknet may then try to send so often that the daemon can never set up the
  /// next link.
  private func mayHang(_ file: [UInt8]) -> Bool {
    let configuration = Configuration(Document(file, release: .debian12))
    return configuration.links.count > 1
      && !RuleSet.standard.only(["address-unusable"]).check(configuration).isEmpty
  }

  /// True if the daemon can't start without a certain address of the host.
  ///
  /// With udp and udpu it needs that of its own node, which is the first one here, or one in its
  /// network.
  private func dependsOnHost(_ file: [UInt8]) -> Bool {
    let configuration = Configuration(Document(file, release: .debian12))
    guard let transport = configuration.totem.transport, transport != .knet else { return false }
    let addresses = configuration.nodes.compactMap { $0.addresses[.lowest]?.value }
    return !addresses.contains("10.10.0.1")
  }
}

/// A check at the daemon's start, recognized by its message.
struct StartCheck {
  let id: String
  let text: String

  init(_ id: String, _ text: String) {
    self.id = id
    self.text = text
  }

  static let all = refusals + warnings

  /// Messages after which the daemon ends.
  private static let refusals = [
    StartCheck("system.priority", "Priority value"),
    StartCheck("start.totem", "Can't initialize TOTEM layer"),
    StartCheck("start.totem packet queue", "cs_queue_avail: Assertion"),
    StartCheck("start.totem window", "fcc_rtr_limit: Assertion"),
    StartCheck("nodelist.ignored", "header.nodeid' failed"),
    StartCheck("quorum.provider", "Invalid quorum provider"),
    StartCheck("quorum.two_node-device", "two_node and quorum device"),
    StartCheck("quorum.atb-lms-odd", "not available in odd sized"),
    StartCheck("quorum.device-lms", "not compatible with last_man_standing"),
    StartCheck("quorum.device-atb", "not compatible with auto_tie_breaker"),
    StartCheck("quorum.device-downscale", "not compatible with allow_downscale"),
    StartCheck("quorum.device-votes-expected", "when quorum.expected_votes is set"),
    StartCheck("quorum.device-votes-uneven", "when not all nodes votes 1"),
    StartCheck("quorum.device-votes-high", "votes is too high or expected_votes"),
  ]

  /// Messages after which the daemon starts anyway, so the rules must not count them as refusals.
  private static let warnings = [
    StartCheck("knet.pmtud_interval", "knet_handle_pmtud_setfreq failed"),
    StartCheck("knet.mtu", "knet_handle_pmtud_set failed"),
    StartCheck("knet.compression", "knet_handle_compress failed"),
    StartCheck("knet.pong-count", "knet_link_set_pong_count for nodeid"),
    StartCheck("nozzle address", "No IP address supplied for Nozzle"),
    StartCheck("nozzle prefix", "No prefix supplied for Nozzle"),
    StartCheck("nozzle prefix range", "nozzle IP address prefix must be"),
    StartCheck("nozzle IPv4", "Failed to parse IPv4 nozzle"),
    StartCheck("nozzle macaddr", "macaddr for nozzle device is not"),
    StartCheck("resources.watchdog_timeout", "Set watchdog_timeout is out of range"),
    StartCheck("quorum.atb-node-meaningless", "is meaningless if auto_tie_breaker is set to 0"),
    StartCheck("quorum.atb-node", "auto_tie_breaker_nodes is not valid"),
    StartCheck("quorum.two_node-atb", "two_node and auto_tie_breaker are both specified"),
    StartCheck("quorum.atb-odd", "has an odd number of nodes"),
    StartCheck("quorum.lms-votes", "Last Man Standing feature is supported only"),
    StartCheck("quorum.ev-tracking-write", "Unable to update ev_tracking_barrier"),
  ]

  /// Checks at the start that no file reaches on a plain host with corosync 3.1.7, and the reasons.
  static let unreachable = [
    ("knet.ip_dscp", "corosync 3.1.7 does not read the key"),
    ("knet.link-config", "about addresses and ports of the host; 3.1.7 starts all the same"),
    ("knet.ping-timers", "libknet 1.25 takes them; 1.27 is the first to refuse"),
    ("udp.bind", "about addresses of the host: such files are left out"),
    ("quorum.no-votes-source", "without a node list corosync -t refuses the file before"),
    ("quorum.ev-tracking", "where its file can't be made, neither can that of the ring id before"),
  ]
}
