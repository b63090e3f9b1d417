import CorosyncConf
import TestSupport
import Testing

@testable import ConfTestSupport

/// The warnings for which a change is refused.
struct AddedMistakeTests {
  private static let rulesOfWarnings = RuleSet.standard.rules.filter { $0.severity == .warning }
  private static let refusing = rulesOfWarnings.flatMap { $0.refusingIDs }

  /// The warnings that are only shown; for the first group, a hazard has the harmful part.
  private static let notes: Set<RuleID> = [
    "address-unusable", "config-version-shadowed", "config-version-signed", "consensus-too-low",
    "dotted-node-name", "expected-votes-differ", "fenced-while-forming", "last-man-standing",
    "load-test-start", "misplaced-key", "netmtu-too-high", "ping-timers", "quorum-provider-missing",
    "quorum-too-high", "traffic-readable", "traffic-unprotected", "two-node-count",
    "two-node-with-tie-breaker", "two-node-without-wait", "unknown-key", "unknown-section",
    "votes-zero",

    "address-on-two-links", "bindnetaddr-with-node-list", "cluster-name-unusable", "device-timers",
    "device-votes-with-lms", "differs-from-guide", "encryption-implicit",
    "even-votes-without-tie-breaker", "ffsplit-with-odd-nodes", "hash-weak",
    "interface-without-link", "key-file-exposed", "key-in-file", "key-newer-than-release",
    "key-of-other-transport", "key-renewal-unfinished", "key-without-crypto", "link-0-missing",
    "link-without-interface", "links-share-network", "many-nodes", "member-section", "node-unnamed",
    "priority-without-passive", "retired-key", "retired-section", "setting-unused",
    "tie-breaker-odd-votes", "transport-deprecated", "two-node-missing", "unlisted-hosts-allowed",
    "vote-tracking", "window-too-large",
  ]

  private func hazards(from old: String, to new: String, for profile: Profile? = nil) -> [Hazard] {
    let subject = HazardSubject(
      from: configuration(old), to: configuration(new), options: RuleOptions(profile: profile))
    return Plan(subject).hazards.filter { $0.kind != .notice }
  }

  @Test func `every warning either refuses a change or is a note`() {
    let warnings = Self.rulesOfWarnings.flatMap { $0.ids }
    let undecided = Set(warnings).subtracting(Self.refusing).subtracting(Self.notes)
    #expect(undecided.isEmpty, "add it to refusingIDs of its rule, or to the notes of this test")
    #expect(Self.notes.isDisjoint(with: Self.refusing))
    #expect(Set(Self.refusing).isSubset(of: warnings))
  }

  @Test(arguments: refusing)
  func `a mistake is refused when it is added, and only then`(_ id: RuleID) throws {
    let explanation = try #require(RuleSet.rule(id)?.explanation(of: id))
    let profile: Profile? = id == "two-node-on-proxmox" ? .proxmox : nil
    let faulty = explanation.example
    let subject = HazardSubject(
      from: configuration(goodFile), to: configuration(faulty),
      options: RuleOptions(profile: profile))
    let hazard = try #require(HazardRuleSet.standard.only(id).hazards(of: subject).first)
    #expect(hazard.id == id && hazard.kind == .accepted && hazard.concernsStart)
    #expect(!hazard.advice.contains(". ") && !hazard.advice.hasSuffix("."), "\(hazard.advice)")

    let later = faulty + "logging {\n  debug: on\n}\n"
    #expect(hazards(from: faulty, to: later, for: profile).isEmpty)
    #expect(!hazards(from: faulty, to: goodFile, for: profile).contains { $0.id == id })
  }

  @Test(arguments: [
    ("secauth: on # encrypt", "inline-comment"), ("secauth: \"on\"", "quoted-value"),
    ("secauth: on;", "semicolon-at-end"), ("secauth: on\u{200B}", "invisible-character"),
  ])
  func `a value that corosync accepts and misreads is refused`(line: String, id: String) {
    let old = ExampleBuilder.with { $0.removeCrypto() }
    let new = old.replacing("version: 2", with: "version: 2\n\(line)")
    #expect(hazards(from: old, to: new).map(\.id.rawValue) == [id])
    #expect(hazards(from: new, to: new + "logging {\n  debug: on\n}\n").isEmpty)
  }

  @Test(arguments: 3...6) func `a token in seconds is refused at any size`(count: Int) {
    let old = ExampleBuilder.with { $0.nodes = (1...count).map { ExampleBuilder.node($0) } }
    let found = hazards(from: old, to: old.replacing("version: 2", with: "version: 2\ntoken: 30"))
    #expect(found.map(\.id) == ["token-low"])
    #expect(found.first?.message.hasSuffix("for 30 seconds use 30000") == true)
  }

  @Test func `an old mistake whose numbers change is not new`() {
    let old = ExampleBuilder.totem("token: 500", "token_coefficient: 0")
    #expect(hazards(from: old, to: old.replacing("500", with: "800")).isEmpty)
  }

  @Test(arguments: ["30", "200"]) func `a low token that becomes lower is new`(token: String) {
    let old = ExampleBuilder.totem("token: 300")
    #expect(hazards(from: old, to: old.replacing("300", with: token)).map(\.id) == ["token-low"])
  }

  @Test func `a second mistake of a kind is new`() {
    let old = ExampleBuilder.totem("block_unlisted_ips: off")
    let new = ExampleBuilder.totem("block_unlisted_ips: off", "secauth: yes")
    let found = hazards(from: old, to: new)
    #expect(found.count == 1 && found[0].message.contains("secauth"), "\(found)")
  }

  @Test func `the repair of one key excuses no mistake in another`() {
    let old = ExampleBuilder.totem("block_unlisted_ips: off")
    let new = ExampleBuilder.totem("block_unlisted_ips: yes", "secauth: yes")
    #expect(hazards(from: old, to: new).map(\.id) == ["value-ignored"])
  }

  @Test func `a removal is refused only for the lines that come with it`() {
    let old = ExampleBuilder.totem("token: 500")
    func pair(_ quorum: String...) -> String {
      ExampleBuilder.with { file in
        file.totem.append("token: 500")
        file.nodes.removeLast()
        file.quorum += quorum
      }
    }
    #expect(hazards(from: old, to: pair(), for: .proxmox).isEmpty)
    let found = hazards(from: old, to: pair("two_node: 1"), for: .proxmox)
    #expect(found.map(\.id) == ["two-node-on-proxmox"])
  }

  @Test func `a removal on Proxmox VE switches a forgotten two_node off`() throws {
    var document = configuration(ExampleBuilder.quorum("two_node: 1")).document
    document.profile = .proxmox
    try document.change(RemoveNode(NodeID(rawValue: 3)))
    #expect(Configuration(document).quorum.twoNode?.value == false)
  }

  @Test(arguments: [
    (ExampleBuilder.totem("netmtu: 100"), "value-breaks-cluster"),
    (ExampleBuilder.totem("token: 300", "token_coefficient: 0"), "value-breaks-cluster"),
    (ExampleBuilder.totem("netmtu: 300"), "netmtu-too-low"),
    (ExampleBuilder.totem("consensus: 900"), "consensus-too-short"),
    (ExampleBuilder.tail("totem.token: 5000"), "dotted-key"),
  ])
  func `one value has one hazard`(new: String, id: String) {
    #expect(hazards(from: goodFile, to: new).map(\.id.rawValue) == [id])
  }

  @Test func `a library refuses the same`() throws {
    var document = configuration(goodFile).document
    #expect(throws: EditError.self) { try document.change(SetKey("totem.secauth", to: "yes")) }
    #expect(throws: EditError.self) { try document.change(SetKey("totem.token", to: "30")) }
    #expect(throws: EditError.self) {
      try document.change(SetKey("quorum.expected_votes", to: "4"))
    }
    #expect(document.bytes == Array(goodFile.utf8))
  }

  @Test(arguments: ["10.0.0.2", "::ffff:10.0.0.2", "dos", "DOS", "dos."])
  func `the host of the device is no node, however it is written`(host: String) {
    var document = configuration(goodFile).document
    let error = #expect(throws: EditError.self) {
      try document.change(AddDevice(host: host, algorithm: .lms))
    }
    #expect(error?.description.contains("is node 'dos' of this cluster") == true)
  }

  @Test func `the host of the device is looked up only when it changes`() {
    let new = configuration(ExampleBuilder.with { $0.addDevice("lms") })
    let options = RuleOptions(
      resolver: Resolver { _ in [IPAddress("10.0.0.2")].compactMap(\.self) })
    func ids(from old: Configuration) -> [Hazard.ID] {
      Plan(HazardSubject(from: old, to: new, options: options)).hazards.map(\.id)
    }
    #expect(ids(from: configuration(goodFile)) == ["device-host-in-cluster"])
    #expect(RuleSet.standard.check(new, replacing: new, options: options).isEmpty)
  }
}

extension HazardRuleSet {
  fileprivate func only(_ id: Hazard.ID) -> HazardRuleSet {
    HazardRuleSet(rules.filter { $0.ids.contains(id) })
  }
}
