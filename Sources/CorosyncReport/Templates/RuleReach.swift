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
  /// Like `inputs`, and the token timeout, which grows with each node after the second.
  case timing([KeysDependingOnVariables.PathReadByRule])

  /// The reach of a rule; one that is not listed here depends on the whole file.
  init(_ rule: RuleID) { self = Self.known[rule.rawValue] ?? .inputs([.values("")]) }

  // Groups of keys that rules read. A path also stands for all paths that begin with it, so
  // `totem.crypto_` covers several keys, and the empty path covers the whole file.

  static let transport: [KeysDependingOnVariables.PathReadByRule] = [.values("totem.transport")]
  static let families = transport + [.values("totem.ip_version")]
  static let crypto =
    transport + ["totem.crypto_", "totem.secauth", "totem.key"].map { .values($0) }
  static let nodeCount: [KeysDependingOnVariables.PathReadByRule] = [.presence("nodelist")]
  static let votes = nodeCount + [.values("quorum"), .values("nodelist.node.quorum_votes")]
  static let timers = nodeCount + timerKeys

  private static let timerKeys = values(
    "token consensus join send_join hold merge downcheck max_network_delay", in: "totem")
  private static let provider = values("provider", in: "quorum")
  private static let device = provider + [.values("quorum.device.model")]
  static let tieBreaker = device + values("auto_tie_breaker two_node", in: "quorum")
  private static let nodeVotes = values("quorum_votes", in: "nodelist.node")
  private static let linkNumbers = values("linknumber ringnumber", in: "totem.interface")
  static let links =
    transport + linkNumbers + [.kindsOfNodes, .presence("nodelist.node.ring")]

  /// Returns the values of keys in a section; `names` are separated by spaces.
  private static func values(_ names: String, in section: String)
    -> [KeysDependingOnVariables.PathReadByRule]
  {
    names.split(separator: " ").map { .values("\(section).\($0)") }
  }

  /// The inputs of `setting-unused`, which depend on the key that it is about.
  static func inputs(ofUnusedKey key: String) -> [KeysDependingOnVariables.PathReadByRule] {
    switch key {
    case "to_logfile": [.presence("logging")]
    case "last_man_standing_window": provider + values("last_man_standing", in: "quorum")
    case "max_network_delay": values("heartbeat_failures_allowed", in: "totem")
    case "mcastaddr", "ttl": transport + values("broadcast", in: "totem.interface")
    default: transport + values("knet_compression_model", in: "totem")
    }
  }

  private static let known: [String: RuleReach] = Dictionary(
    keepingFirst: table.flatMap { reach, names in
      names.split(whereSeparator: \.isWhitespace).map { (String($0), reach) }
    })

  /// The reach of the rules, whose names are separated by white space.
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
      address-invalid interface-address-invalid address-unusable value-ends-daemon
      dotted-node-name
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
      node-id-out-of-range netmtu-too-high unlisted-hosts-allowed pong-count-refused
      """
    ),
    (.inputs(families + [.presence("totem.interface.broadcast")]), "multicast-address-invalid"),
    (
      .inputs(crypto),
      """
      cipher-without-hash crypto-without-knet encryption-off hash-weak traffic-readable
      key-without-crypto key-too-short key-in-file traffic-unprotected encryption-implicit
      """
    ),
    (.inputs(transport + values("link_mode", in: "totem")), "priority-without-passive"),
    (
      .inputs(transport + values("window_size max_messages netmtu", in: "totem")),
      "window-too-large"
    ),
    (.inputs([.values("logging")]), "subsystem-refused"),
    (.inputs([.values("resources")]), "resource-stops-host"),
    (.inputs(transport + [.values("nozzle")]), "nozzle-unusable"),
    (.inputs(linkNumbers), "interface-repeated"),
    (
      .inputs(links),
      "link-0-missing udp-without-link-0 interface-without-address too-many-links link-without-interface"
    ),
    (.inputs(links), "interface-without-link"),
    (.inputs(links + [.presence("nodelist.node.name")]), "node-name-missing node-list-ignored"),
    (.inputs(nodeVotes + [.kindsOfNodes]), "votes-zero"),
    (.inputs([.presence("totem.config_version")]), "config-version-missing"),
    (.timing([]), "token-low"),
    (.timing(values("token_warning", in: "totem")), "token-too-high"),
    (.timing(values("token consensus", in: "totem")), "consensus-too-low fenced-while-forming"),
    (.timing(timerKeys), "timer-too-low timer-too-high consensus-below-join"),
    (
      .timing(transport + linkNumbers + values("token interface.knet_p", in: "totem")),
      "ping-timers ping-timeout-low"
    ),
    (.inputs([.presence("quorum.provider")]), "quorum-provider-missing"),
    (
      .inputs(
        device + nodeVotes
          + values("last_man_standing wait_for_all two_node auto_tie_breaker", in: "quorum")),
      "last-man-standing"
    ),
    (
      .inputs(
        device + nodeVotes + [.presence("quorum.expected_votes"), .values("quorum.device.votes")]),
      "device-votes-missing"
    ),
    (
      .inputs(device + nodeVotes + values("votes net.algorithm", in: "quorum.device")),
      "device-votes-and-algorithm"
    ),
    (
      .inputs(
        device
          + ["quorum.device.net.host", "totem.cluster_name", "nodelist.node.nodeid"].map {
            .presence($0)
          }),
      "device-incomplete"
    ),
    (.inputs(device + values("timeout sync_timeout", in: "quorum.device")), "device-timers"),
    (.inputs(device + [.values("quorum.device.heuristics")]), "heuristics-without-command"),
    (
      .inputs(
        device
          + values(
            "two_node wait_for_all auto_tie_breaker last_man_standing allow_downscale expected_votes_tracking",
            in: "quorum")),
      "two-node-without-wait two-node-with-tie-breaker incompatible-with-device vote-tracking"
    ),
    (
      .inputs(votes),
      """
      two-node-count two-node-missing two-node-on-proxmox expected-votes-differ
      tie-breaker-with-last-man-standing tie-breaker-odd-votes even-votes-without-tie-breaker
      device-votes-too-high device-votes-with-lms ffsplit-with-odd-nodes
      """
    ),
  ]
}
