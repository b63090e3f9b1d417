import CorosyncConf

/// How much of a file a finding depends on, which decides if it is certain in a template.
enum RuleReach {
  /// The form of the line, whatever its value is.
  case layout
  /// The braces of the file.
  case braces
  /// The line, and the section that it is in.
  case line
  /// The line and the release of corosync, for which a template may have conditions.
  case release
  /// The line, and the lines of the finding's notes.
  case notedLines
  /// The line, and other keys.
  case inputs([KeysDependingOnVariables.PathReadByRule])

  /// The reach of a rule; one that is not listed here depends on the whole file.
  init(_ rule: RuleID) { self = Self.known[rule.rawValue] ?? .inputs([.values("")]) }

  static let transport: [KeysDependingOnVariables.PathReadByRule] = [.values("totem.transport")]
  static let families = transport + [.values("totem.ip_version")]
  static let crypto =
    transport + ["totem.crypto_", "totem.secauth", "totem.key"].map { .values($0) }
  static let nodeCount: [KeysDependingOnVariables.PathReadByRule] = [.presence("nodelist")]
  static let votes = nodeCount + [.values("quorum"), .values("nodelist.node.quorum_votes")]
  static let timers =
    nodeCount
    + [
      "token", "consensus", "join", "send_join", "hold", "merge", "downcheck", "max_network_delay",
    ]
    .map { .values("totem.\($0)") }

  private static let known: [String: RuleReach] = Dictionary(
    keepingFirst: table.flatMap { reach, names in
      names.split(whereSeparator: \.isWhitespace).map { (String($0), reach) }
    })

  private static let table: [(reach: RuleReach, names: String)] = [
    (
      .layout,
      """
      text-around-file byte-order-mark invisible-character character-look-alike html-code
      brace-on-own-line statements-on-one-line semicolon-at-end inline-comment quoted-value
      line-too-long section-name-missing text-after-opening-brace text-around-closing-brace
      key-name-missing not-a-statement key-opens-section
      """
    ),
    (.braces, "unexpected-closing-brace section-not-closed"),
    (
      .line,
      """
      section-path-too-long key-path-too-long value-out-of-range value-aborts-daemon unknown-word
      unstorable-name unknown-user unknown-group key-not-allowed section-not-allowed
      section-crashes-daemon transport-unknown link-mode-unknown interface-number-too-high
      link-number-too-high knet-transport-unknown logging-value-unknown state-dir-empty
      state-dir-relative priority-invalid token-warning-too-high quorum-provider-unknown
      address-notation cluster-name-unusable subsystem-unreachable netmtu-too-low
      node-name-unusable device-value-refused unknown-key misplaced-key unknown-section
      reserved-key dotted-key value-ignored value-cut config-version-signed load-test-start
      address-invalid interface-address-invalid
      """
    ),
    (.release, "retired-key retired-section member-section key-newer-than-release"),
    (
      .notedLines,
      "duplicate-key sections-grown-together duplicate-node-id duplicate-node-name duplicate-address"
    ),
    (.inputs([.values("totem.version")]), "totem-version"),
    (.inputs([.presence("logging")]), "identifying-key-missing"),
    (.inputs([.values("quorum.device.model")]), "device-model"),
    (.inputs(transport + [.presence("nodelist.node.nodeid")]), "node-id-missing"),
    (
      .inputs(transport),
      """
      key-of-other-transport transport-deprecated ttl-without-multicast link-priority-without-knet
      node-id-out-of-range netmtu-too-high unlisted-hosts-allowed
      """
    ),
    (.inputs(families + [.presence("totem.interface.broadcast")]), "multicast-address-invalid"),
    (
      .inputs(crypto),
      """
      cipher-without-hash crypto-without-knet encryption-off hash-weak traffic-readable
      key-without-crypto key-too-short key-in-file
      """
    ),
    (.inputs(crypto + nodeCount), "traffic-unprotected encryption-implicit"),
    (
      .inputs(timers),
      """
      timer-too-low timer-too-high token-low token-too-high consensus-below-join consensus-too-low
      fenced-while-forming
      """
    ),
    (
      .inputs([.values("quorum")]),
      "two-node-without-wait two-node-with-tie-breaker incompatible-with-device vote-tracking"
    ),
    (
      .inputs(votes),
      """
      two-node-count two-node-missing two-node-on-proxmox expected-votes-differ
      quorum-provider-missing tie-breaker-with-last-man-standing tie-breaker-odd-votes
      last-man-standing even-votes-without-tie-breaker device-votes-missing device-votes-too-high
      device-votes-and-algorithm device-votes-with-lms ffsplit-with-odd-nodes
      """
    ),
  ]
}
