import CorosyncConf
import CorosyncReport
import FoundationEssentials
import TestSupport
import Testing

@testable import LintTestSupport

/// The findings of `lint --base` about a change.
struct LintHazardDescriptionTests {
  struct Change: CustomTestStringConvertible {
    let rule: RuleID
    let old: String
    let new: String

    /// A part of the line of the finding, and of its message.
    let line: String
    let advice: String

    init(
      _ rule: RuleID, from old: String = goodFile, to new: String, at line: String, _ advice: String
    ) {
      (self.rule, self.old, self.new, self.line, self.advice) = (rule, old, new, line, advice)
    }

    var testDescription: String { "\(rule)" }
  }

  private static let inSteps = "corosync-edit apply corosync.conf --in-steps"
  private static let withRestart = "corosync-edit apply corosync.conf --restart"
  private static let inlineKey = String(repeating: "k", count: 128)
  private static let hashOnly = goodFile.replacing("aes256", with: "none")
  private static let stopped = "stop corosync on all nodes, then on each: corosync-edit apply"
  private static let moved = goodFile.replacing("10.0.0.", with: "10.9.0.")
  private static let plain = ExampleBuilder.with { $0.removeCrypto() }
  private static let withDevice = ExampleBuilder.with {
    $0.nodes.removeLast()
    $0.addDevice("ffsplit", "votes: 1")
  }
  private static let withTieBreaker = ExampleBuilder.with {
    $0.nodes = (1...4).map { ExampleBuilder.node($0) }
    $0.quorum += ["auto_tie_breaker: 1", "auto_tie_breaker_node: 4"]
  }
  private static let onLink1 = goodFile.replacing("ring0_addr", with: "ring1_addr")

  private static func link(_ line: String) -> String {
    ExampleBuilder.with { $0.interfaces = [["linknumber: 0", line]] }
  }

  private static func multicast(_ lines: String...) -> String {
    ExampleBuilder.udp("udp") { $0.interfaces = [["linknumber: 0"] + lines] }
  }

  private static let changes = [
    Change("link-address-changed", to: moved, at: "10.9.0.1", inSteps),
    Change("link-transport-changed", to: link("knet_transport: sctp"), at: "sctp", inSteps),
    Change("link-port-changed", to: link("mcastport: 6000"), at: "6000", inSteps),
    Change("all-links-replaced", to: onLink1, at: "nodelist", inSteps),
    Change(
      "transport-changed", from: plain, to: ExampleBuilder.udp("udpu") { _ in }, at: "udpu", stopped
    ),
    Change(
      "refused-with-running-value", from: plain,
      to: ExampleBuilder.udp("udpu") {
        $0.nodes = $0.nodes.map { $0.filter { !$0.hasPrefix("nodeid") } }
      },
      at: "totem", stopped),
    Change(
      "full-stop-needed", from: multicast("mcastaddr: 239.1.1.1"),
      to: multicast("mcastaddr: 239.1.1.2"), at: "239.1.1.2", stopped),
    Change(
      "node-id-changed", to: goodFile.replacing("nodeid: 3", with: "nodeid: 9"), at: "nodeid: 9",
      "remove tres && corosync-edit node add tres --nodeid 9 --addr 0=10.0.0.3 --start"),
    Change(
      "node-identity-changed",
      to: goodFile.replacing("tres", with: "other").replacing("dos", with: "tres"), at: "tres",
      "name each node after the host"),
    Change("node-renamed", to: goodFile.replacing("tres", with: "drei"), at: "drei", "--dry-run"),
    Change(
      "node-unrecognisable", from: onLink1, to: onLink1.replacing("tres", with: "three"),
      at: "three", "keep its name"),
    Change(
      "quorum-lost", to: ExampleBuilder.with { $0.nodes = (1...7).map { ExampleBuilder.node($0) } },
      at: "nodeid: 4", "corosync-edit node add cuatro --nodeid 4 --addr 0=10.0.0.4 --start"),
    Change(
      "never-quorate", to: ExampleBuilder.quorum("expected_votes: 9"), at: "votes: 9",
      "remove expected_votes"),
    Change(
      "split-brain", from: ExampleBuilder.with { $0.nodes.removeLast() },
      to: ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 1", "wait_for_all: 0"]
      }, at: "wait_for_all", "remove \"wait_for_all"),
    Change(
      "votes-jump", to: ExampleBuilder.with { $0.nodes[0].append("quorum_votes: 5") },
      at: "nodelist",
      "corosync-edit apply corosync.conf"),
    Change(
      "tie-breaker-removed", from: withTieBreaker,
      to: ExampleBuilder.with { $0.quorum += ["auto_tie_breaker: 1", "auto_tie_breaker_node: 1"] },
      at: "quorum", "to another node"),
    Change(
      "device-ended", from: withDevice,
      to: ExampleBuilder.with {
        $0.addDevice("lms")
      }, at: "lms", "corosync-edit qdevice remove"),
    Change(
      "device-certificate-outdated", from: withDevice,
      to: withDevice.replacing("name: example", with: "name: other"), at: "other", "qdevice setup"),
    Change(
      "crypto-changed", to: goodFile.replacing("aes256", with: "aes128"), at: "aes128",
      "corosync-edit apply corosync.conf"),
    Change(
      "encryption-switched-on", from: plain, to: goodFile, at: "aes256", "corosync-edit apply"),
    Change("encryption-switched-off", to: plain, at: "totem", "keep crypto_cipher"),
    Change(
      "value-breaks-cluster", to: ExampleBuilder.totem("send_join: 20000"), at: "20000", "remove"),
    Change(
      "cipher-switched-alone", to: goodFile.replacing("aes256", with: "none"), at: "none",
      withRestart),
    Change(
      "hash-without-cipher", from: hashOnly, to: hashOnly.replacing("sha256", with: "sha512"),
      at: "sha512", withRestart),
    Change(
      "device-timeout-lowered", from: withDevice,
      to: withDevice.replacing("model: net", with: "model: net\ntimeout: 6000"), at: "6000",
      withRestart),
    Change(
      "device-setting-pending", from: withDevice,
      to: withDevice.replacing("algorithm: ffsplit", with: "algorithm: ffsplit\nport: 5404"),
      at: "5404", withRestart),
    Change(
      "tie-breaker-pending", from: withTieBreaker,
      to: withTieBreaker.replacing("node: 4", with: "node: 3"), at: "node: 3", withRestart),
    Change(
      "tracked-votes-pending", from: tracking(votesOfFirstTwo: 2), to: tracking(votesOfFirstTwo: 1),
      at: "quorum", withRestart),
    Change(
      "no-node-can-fail", to: ExampleBuilder.quorum("expected_votes: 4"), at: "expected_votes",
      "remove expected_votes"),
    Change("consensus-too-short", to: ExampleBuilder.totem("consensus: 900"), at: "900", "remove"),
    Change(
      "secauth-overridden", to: ExampleBuilder.totem("secauth: off"), at: "off",
      "set crypto_cipher"),
    Change("key-not-read", to: ExampleBuilder.totem("tokne: 5000"), at: "tokne", "use \"token\""),
    Change(
      "load-test", to: ExampleBuilder.tail("pload {", "start: yes", "}"), at: "start", "remove"),
    Change(
      "link-address-unusable", to: goodFile.replacing("10.0.0.3", with: "127.0.0.3"), at: "127", ""),
    Change("node-name-repeated", to: goodFile.replacing("tres", with: "dos"), at: "dos", "rename"),
    Change(
      "node-loses-guests", to: goodFile.replacing("tres", with: "tres.example.org"), at: "tres",
      "use \"tres\""),
    Change(
      "key-exposed-on-proxmox", to: ExampleBuilder.totem("key: \(inlineKey)"), at: "key:",
      "key renew"),
    Change("change-not-judged", from: LintBench.faulty, to: moved, at: "totem", "--dry-run"),
  ]

  private static func tracking(votesOfFirstTwo votes: Int) -> String {
    ExampleBuilder.quorum("expected_votes_tracking: 1").replacing(/nodeid: [12]/) {
      "\($0.0)\nquorum_votes: \(votes)"
    }
  }

  private func options(for new: String) -> LintOptions {
    var options = LintOptions()
    options.release = .debian12
    if new.contains("tres.example.org") || new.contains(Self.inlineKey) {
      options.rules.profile = .proxmox
    }
    options.selected = Set(LintHazardDescription.all.map(\.id) + [LintRules.unusedSuppression])
    return options
  }

  private func findings(from old: String, to new: String) -> [LintFinding] {
    let source = LintSource(name: "corosync.conf", bytes: Array(new.utf8), base: Array(old.utf8))
    return Linter(options(for: new)).lint(source).findings
  }

  @Test func `every rule has an example`() {
    #expect(Self.changes.map(\.rule) == LintHazardDescription.all.map(\.id))
  }

  @Test(arguments: changes) func `a change is found at its line`(_ change: Change) throws {
    let all = findings(from: change.old, to: change.new)
    let finding = try #require(all.first { $0.rule == change.rule }, "\(all.map(\.rule))")
    let lines = change.new.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(lines[finding.span.start.line - 1].contains(change.line), "\(finding.span)")
    #expect(finding.message.contains(change.advice), "\(finding.message)")
  }

  @Test(arguments: changes.filter { $0.rule != "change-not-judged" })
  func `diff gives the verdict of lint`(_ change: Change) throws {
    struct Verdict: Decodable {
      struct Hazard: Decodable {
        let id: String
        let isRefused: Bool
      }
      let isRefused: Bool
      let hazards: [Hazard]
    }
    let options = options(for: change.new)
    let (old, new) = (
      Configuration(Document(change.old, release: options.release)),
      Configuration(Document(change.new, release: options.release))
    )
    let comparison = FileComparison(
      from: .init(name: "old", old), to: .init(name: "new", new),
      subject: HazardSubject(from: old, to: new, options: options.rules))
    let verdict = try JSONDecoder().decode(Verdict.self, from: JSONEncoder().encode(comparison))

    let errors = findings(from: change.old, to: change.new).filter { $0.severity == .error }
    let refused = verdict.hazards.filter(\.isRefused).map { RuleID(rawValue: $0.id) }
    #expect(Set(refused.filter { !$0.isAddedMistake }) == Set(errors.map(\.rule)))
    #expect(verdict.isRefused == !refused.isEmpty)
  }

  @Test(arguments: changes, ["", "logging {\n  debug: {{ debug }}\n}\n"])
  func `each finding shows the comment that accepts it`(_ change: Change, tail: String) throws {
    let (old, new) = (change.old + tail, change.new + tail)
    var lines = new.split(separator: "\n", omittingEmptySubsequences: false)
    for finding in findings(from: old, to: new).reversed() {
      let comment = try #require(finding.notes.last?.message.firstMatch(of: /# corosync-edit.*/))
      lines.insert(comment.0, at: finding.span.start.line - 1)
    }
    #expect(findings(from: old, to: lines.joined(separator: "\n")).map(\.rule) == [])
  }

  @Test(arguments: [
    LintBench.faulty, goodFile.replacing("10.0.0.2", with: "10.0.0.1"),
    goodFile.replacing("}\n", with: "", maxReplacements: 1),
  ]) func `the repair of a broken file passes, and is said not to be checked`(broken: String) {
    let repaired = goodFile.replacing("config_version: 1", with: "config_version: 2")
    let report = Linter().lint(
      LintSource(name: "corosync.conf", bytes: Array(repaired.utf8), base: Array(broken.utf8)))
    #expect(report.findings.map(\.message) == [])
    #expect(report.uncheckedParts.map { $0.message.contains("--dry-run") } == [true])
    let withMore = goodFile.replacing("nodeid: 3", with: "nodeid: 9")
    #expect(findings(from: broken, to: withMore).map(\.rule) == ["change-not-judged"])
  }

  @Test func `every hazard has a description`() {
    for rule in LintHazardDescription.all { #expect(RuleDescription(rule.id)?.finds != "") }
  }

  /// Returns the rule and the severity of each finding, by all rules.
  private func verdicts(from old: String, to new: String) -> [String] {
    let raised = new.replacing("config_version: 1", with: "config_version: 2")
    let source = LintSource(name: "corosync.conf", bytes: Array(raised.utf8), base: Array(old.utf8))
    return Linter(LintOptions()).lint(source).findings.map { "\($0.rule) \($0.severity)" }
  }

  @Test(arguments: ["", "logging {\n  debug: {{ debug }}\n}\n"])
  func `a warning that refuses the change is an error, and is said once`(tail: String) {
    let mistake = ExampleBuilder.totem("block_unlisted_ips: off") + tail
    #expect(verdicts(from: goodFile + tail, to: mistake) == ["value-ignored error"])
    let typo = ExampleBuilder.totem("tokne: 5000") + tail
    #expect(verdicts(from: goodFile + tail, to: typo) == ["key-not-read error"])

    let later = mistake.replacing("version: 2", with: "version: 2\n  token: 5000")
    #expect(verdicts(from: mistake, to: later) == ["value-ignored warning"])
  }

  @Test func `a comment with a reason accepts a new mistake`() {
    let comment = "# corosync-edit: ignore value-ignored for a newer corosync"
    #expect(
      verdicts(from: goodFile, to: ExampleBuilder.totem(comment, "block_unlisted_ips: off")) == [])
  }

  @Test func `a change that needs a stop gets no advice to reload`() {
    let all = findings(from: Self.hashOnly, to: Self.hashOnly.replacing("sha256", with: "sha512"))
    #expect(all.map(\.rule) == ["hash-without-cipher"])
  }

  @Test(arguments: changes.filter { $0.rule != "change-not-judged" })
  func `a change of literals is found in a template too`(_ change: Change) {
    let tail = "logging {\n  debug: {{ debug }}\n}\n"
    let rules = findings(from: change.old + tail, to: change.new + tail).map(\.rule)
    #expect(rules.contains(change.rule), "\(rules)")
    #expect(findings(from: change.old + tail, to: change.new).map(\.rule).contains(change.rule))
  }

  @Test(
    arguments: [(nil, .warning), (.pcs, .error), (.crmsh, .error)]
      as [(Profile?, Diagnostic.Severity)])
  func `a new name is an error for Pacemaker`(profile: Profile?, severity: Diagnostic.Severity)
    throws
  {
    var options = LintOptions()
    options.rules.profile = profile
    let renamed = goodFile.replacing("tres", with: "drei")
    let source = LintSource(name: "-a.conf", bytes: Array(renamed.utf8), base: Array(goodFile.utf8))
    let finding = try #require(
      Linter(options).lint(source).findings.first { $0.rule == "node-renamed" })
    #expect(finding.severity == severity)
    #expect(finding.message.hasSuffix("corosync-edit apply ./-a.conf --dry-run"))
  }

  @Test(arguments: [
    ExampleBuilder.totem("token: 5000"),
    ExampleBuilder.with { $0.nodes.append(ExampleBuilder.node(4)) },
    ExampleBuilder.with { $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) } },
    ExampleBuilder.with { $0.nodes.reverse() }, link("knet_link_priority: 5"),
    // knet does not use these to reach the other nodes.
    goodFile.replacing("name: example", with: "name: other"), link("mcastaddr: 239.1.1.1"),
    // The file has a finding of its own.
    goodFile.replacing("nodeid: 2", with: "nodeid: 1"), goodFile.replacing("knet", with: "knot"),
  ]) func `other changes are not reported`(_ new: String) {
    #expect(findings(from: goodFile, to: new).map(\.message) == [])
  }

  @Test(arguments: [
    multicast("mcastaddr: 239.1.1.1"), multicast("mcastport: 6000"), multicast("broadcast: yes"),
    multicast().replacing("name: example", with: "name: other"),
    multicast().replacing("provider: corosync_votequorum", with: ""),
  ]) func `a value on which all nodes must agree needs a full stop`(_ other: String) {
    for (old, new) in [(Self.multicast(), other), (other, Self.multicast())] {
      #expect(findings(from: old, to: new).map(\.rule).contains("full-stop-needed"))
    }
  }

  @Test func `a new transport gets one finding, and a repaired version none`() {
    let old = Self.multicast("mcastaddr: 239.1.1.1")
    #expect(findings(from: old, to: Self.plain).map(\.rule) == ["transport-changed"])
    #expect(findings(from: old.replacing(" version: 2", with: " version: 3"), to: old).isEmpty)
  }

  @Test func `another variable for the multicast address is named`() {
    let found = findings(
      from: Self.multicast("mcastaddr: {{ a }}"), to: Self.multicast("mcastaddr: {{ b }}"))
    #expect(found.map(\.rule) == ["change-not-judged"])
  }

  @Test func `new names hide neither another nodeid nor the loss of all nodes`() {
    let one = goodFile.replacing("dos", with: "zwei").replacing("nodeid: 2", with: "nodeid: 7")
    #expect(findings(from: goodFile, to: one).map(\.rule).contains("node-id-changed"))
    let all = ExampleBuilder.with { $0.nodes = (4...6).map { ExampleBuilder.node($0) } }
    #expect(findings(from: goodFile, to: all).map(\.rule).contains("quorum-lost"))
  }

  @Test func `another mistake does not hide a change`() {
    let wrong = { (text: String) in text.replacing("transport: knet", with: "token: 1") }
    #expect(
      findings(from: wrong(goodFile), to: wrong(Self.moved)).map(\.rule) == ["link-address-changed"]
    )
  }

  @Test func `a comment accepts one move of a link, and no later one`() {
    #expect(findings(from: goodFile, to: Self.moved).map(\.notes.count) == [3])
    let accepted = Self.moved.replacing(
      "    ring0_addr: 10.9.0.1",
      with: "# corosync-edit: ignore link-address-changed new rack\n    ring0_addr: 10.9.0.1")
    #expect(findings(from: goodFile, to: accepted).isEmpty)
    #expect(findings(from: goodFile, to: accepted.replacing(" new rack", with: " ")).count == 1)
    #expect(findings(from: accepted, to: accepted + "# more\n").isEmpty)
    let again = accepted.replacing("10.9.0.1", with: "10.9.0.11")
    #expect(
      findings(from: accepted, to: again).first?.notes.last?.message.contains("new reason") == true
    )
    #expect(findings(from: accepted, to: again.replacing("new rack", with: "typo")).isEmpty)
  }
}
