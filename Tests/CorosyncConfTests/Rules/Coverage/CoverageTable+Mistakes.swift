import CorosyncConf
import TestSupport

extension CoverageTable {
  static let mistakes: [CoverageRow] = [
    CoverageRow(
      of: "inline-comment",
      ExampleBuilder.with { $0.setTotem("cluster_name", "a # b") },
      ExampleBuilder.with { $0.setTotem("cluster_name", "a#b") }),
    CoverageRow(
      of: "quoted-value", ExampleBuilder.with { $0.setTotem("cluster_name", "\"a\"") },
      ExampleBuilder.with { $0.setTotem("cluster_name", "a\"b") }),
    CoverageRow(
      of: "unknown-key", ExampleBuilder.totem("tokne: 3000"), ExampleBuilder.totem("token: 3000")),
    CoverageRow(
      of: "unknown-section", ExampleBuilder.tail("qourum {", "}"),
      ExampleBuilder.tail("quorum {", "}")),
    CoverageRow(
      of: "unknown-key", ExampleBuilder.totem("Token: 3000"), ExampleBuilder.totem("token: 3000")),
    CoverageRow(
      of: "key-opens-section", ExampleBuilder.totem("token: 3000 {", "}"),
      ExampleBuilder.tail("x: {", "}")),
    CoverageRow(
      of: "node-list-repeated",
      ExampleBuilder.tail("nodelist {", "node {", "site: x", "}", "}"),
      ExampleBuilder.tail("nodelist {", "}")),
    CoverageRow(
      of: "duplicate-key", ExampleBuilder.totem("token: 3000", "token: 4000"),
      ExampleBuilder.totem("token: 3000", "token: 3000")),
    CoverageRow(
      of: "node-list-ignored",
      ExampleBuilder.with {
        $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) }
        $0.nodes[0].removeFirst()
      }, ExampleBuilder.with { $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) } }),
    CoverageRow(
      of: "dotted-key", ExampleBuilder.tail("totem.token: 3000"),
      ExampleBuilder.tail("totem.x: 3000")),
    CoverageRow(
      of: "value-ignored", ExampleBuilder.totem("block_unlisted_ips: off"),
      ExampleBuilder.totem("block_unlisted_ips: yes")),
    CoverageRow(
      of: "value-ignored", ExampleBuilder.totem("secauth: yes"),
      ExampleBuilder.totem("secauth: on")),
    CoverageRow(
      of: "value-cut", ExampleBuilder.with { $0.setTotem("cluster_name", "voil\u{E0}") },
      ExampleBuilder.with { $0.setTotem("cluster_name", "\u{E0}voil") }),
    CoverageRow(
      of: "retired-key", ExampleBuilder.totem("rrp_mode: active"),
      ExampleBuilder.totem("rrp_mode: none")),
    CoverageRow(
      of: "retired-key",
      ExampleBuilder.tail("logging {", "logger_subsys {", "subsys: CPG", "tags: enter", "}", "}"),
      ExampleBuilder.tail("logging {", "logger_subsys {", "subsys: CPG", "tags: none", "}", "}")),
    CoverageRow(
      of: "retired-key", ExampleBuilder.totem("crypto_compat: 2.0"),
      ExampleBuilder.totem("crypto_model: nss")),
    CoverageRow(
      of: "retired-key", ExampleBuilder.totem("retransmits_before_loss: 4"),
      ExampleBuilder.totem("token_retransmits_before_loss_const: 4")),
    CoverageRow(
      of: "retired-key", ExampleBuilder.totem("fail_to_recv_const: 50"),
      ExampleBuilder.totem("fail_recv_const: 50")),
    CoverageRow(
      of: "retired-key", ExampleBuilder.quorum("leave_remove: 1"),
      ExampleBuilder.quorum("allow_downscale: 1")),
    CoverageRow(
      of: "duplicate-node-name", ExampleBuilder.with { $0.nodes[2][0] = "name: dos" },
      ExampleBuilder.with { $0.nodes[2][0] = "name: dos2" }),
    CoverageRow(
      of: "duplicate-address",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: ::ffff:10.0.0.1" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: ::ffff:10.0.0.3" }),
    CoverageRow(
      of: "duplicate-node-id-unseen",
      ExampleBuilder.with {
        $0.nodes = (1...11).map { ExampleBuilder.node($0) }
        $0.nodes[6][1] = "nodeid: 4"
      },
      ExampleBuilder.with {
        $0.nodes = (1...10).map { ExampleBuilder.node($0) }
        $0.nodes[6][1] = "nodeid: 4"
      }),
    CoverageRow(
      of: "address-unusable",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: tres" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: dos" },
      options: RuleOptions(resolver: names)
    ),
    CoverageRow(
      of: "address-unusable",
      ExampleBuilder.with {
        $0.nodes = (1...3).map { ["name: n\($0)", "nodeid: \($0)", "ring0_addr: fe80::\($0)"] }
      },
      ExampleBuilder.with {
        $0.nodes = (1...3).map { ["name: n\($0)", "nodeid: \($0)", "ring0_addr: fd80::\($0)"] }
      }),
    CoverageRow(
      of: "link-0-missing",
      ExampleBuilder.with { $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) } },
      ExampleBuilder.with { $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) } }),
    CoverageRow(of: "node-without-link", mixedLinks, nodes(3)),
    CoverageRow(
      of: "links-share-network", twoLinks("10.0.0.", "10.0.0.", 4),
      twoLinks("10.0.0.", "10.0.1.", 4)),
    CoverageRow(
      of: "link-addresses-swapped",
      twoLinks("10.0.0.", "10.0.1.", 0)
        .replacing("ring0_addr: 10.0.0.9", with: "ring0_addr: 10.0.1.9")
        .replacing("ring1_addr: 10.0.1.9", with: "ring1_addr: 10.0.0.9"),
      twoLinks("10.0.0.", "10.0.1.", 0)),
    CoverageRow(
      of: "address-on-two-links", twoLinks("10.0.0.", "10.0.0.", 0),
      twoLinks("10.0.0.", "10.1.0.", 0)),
    CoverageRow(
      of: "consensus-too-low",
      ExampleBuilder.totem("token_coefficient: 0", "consensus: 3599"),
      ExampleBuilder.totem("token_coefficient: 0", "consensus: 3600")),
    CoverageRow(
      of: "consensus-too-low", ExampleBuilder.totem("consensus: 4379"),
      ExampleBuilder.totem("consensus: 4380")),
    CoverageRow(
      of: "token-low", ExampleBuilder.totem("token_coefficient: 0", "token: 999"),
      ExampleBuilder.totem("token_coefficient: 0", "token: 1000")),
    CoverageRow(
      of: "token-low", ExampleBuilder.totem("token_coefficient: 2000", "token: 99"),
      ExampleBuilder.totem("token_coefficient: 2000", "token: 100")),
    CoverageRow(
      of: "device-value-refused",
      ExampleBuilder.device("force_ip_version: 6").replacing("qnetd.example.org", with: "10.0.0.9"),
      ExampleBuilder.device("force_ip_version: 4").replacing("qnetd.example.org", with: "10.0.0.9")),
    CoverageRow(of: "slow-failover", pingTimeout(8030), pingTimeout(8029)),
    CoverageRow(of: "slow-failover", pingTimeout(8030), pingTimeout(8030, links: 0...0)),
    CoverageRow(of: "slow-failover", pingTimeout(8030), pingTimeout(8030, mode: "active")),
    CoverageRow(
      of: "setting-unused",
      ExampleBuilder.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 4 1"),
      ExampleBuilder.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 3 1")),
    CoverageRow(
      of: "ping-timeout-low", ExampleBuilder.totem("token_coefficient: 0", "token: 399"),
      ExampleBuilder.totem("token_coefficient: 0", "token: 400")),
    CoverageRow(
      of: "ping-timers",
      ExampleBuilder.with { $0.interfaces = [["knet_ping_interval: 300"]] },
      ExampleBuilder.with {
        $0.interfaces = [["knet_ping_interval: 300", "knet_ping_timeout: 900"]]
      }),
    CoverageRow(
      of: "ping-timers",
      ExampleBuilder.with {
        $0.interfaces = [["knet_ping_interval: 900", "knet_ping_timeout: 900"]]
      },
      ExampleBuilder.with {
        $0.interfaces = [["knet_ping_interval: 899", "knet_ping_timeout: 900"]]
      }),
    CoverageRow(
      of: "token-too-high",
      ExampleBuilder.totem("token_coefficient: 0", "token_warning: 0", "token: 1789569601"),
      ExampleBuilder.totem("token_coefficient: 0", "token_warning: 0", "token: 1789569600")),
    CoverageRow(
      of: "token-too-high",
      ExampleBuilder.totem("token_coefficient: 0", "token: 57266231"),
      ExampleBuilder.totem("token_coefficient: 0", "token: 57266230")),
    CoverageRow(
      of: "netmtu-too-high", ExampleBuilder.totem("netmtu: 65537"),
      ExampleBuilder.totem("netmtu: 65536")),
    CoverageRow(
      of: "netmtu-too-high",
      ExampleBuilder.udp("udpu") { $0.totem.append("netmtu: 65536") },
      ExampleBuilder.udp("udpu") { $0.totem.append("netmtu: 65535") }),
    CoverageRow(
      of: "timer-too-high", ExampleBuilder.totem("token_retransmit: 4575"),
      ExampleBuilder.totem("token_retransmit: 4574")),
    CoverageRow(
      of: "timer-too-high", ExampleBuilder.totem("token_retransmit: 3650", "hold: 3650"),
      ExampleBuilder.totem("token_retransmit: 3650", "hold: 3649")),
    CoverageRow(
      of: "timer-too-high", ExampleBuilder.totem("token_retransmit: 3650", "hold: 5000"),
      ExampleBuilder.totem("token_retransmit: 3649", "hold: 5000")),
    CoverageRow(
      of: "timer-too-high", ExampleBuilder.totem("send_join: 3650"),
      ExampleBuilder.totem("send_join: 3649")),
    CoverageRow(
      of: "timer-too-high", ExampleBuilder.totem("send_join: 4294967295"),
      ExampleBuilder.totem("send_join: 4294968")),
    CoverageRow(
      of: "timer-too-high", ExampleBuilder.totem("merge: 60000"),
      ExampleBuilder.totem("merge: 59999")),
    CoverageRow(
      of: "timer-too-high", ExampleBuilder.totem("join: 60000", "consensus: 90000"),
      ExampleBuilder.totem("join: 59999", "consensus: 90000")),
    CoverageRow(
      of: "netmtu-too-low", ExampleBuilder.totem("netmtu: 575"),
      ExampleBuilder.totem("netmtu: 576")),
    CoverageRow(
      of: "window-too-large",
      ExampleBuilder.udp("udpu") { $0.totem.append("window_size: 171") },
      ExampleBuilder.udp("udpu") { $0.totem.append("window_size: 170") }),
    CoverageRow(
      of: "device-timers",
      ExampleBuilder.with {
        $0.addDevice("lms")
        $0.heuristics = ["mode: on", "exec_a: /bin/true", "timeout: 10000"]
      },
      ExampleBuilder.with {
        $0.addDevice("lms")
        $0.heuristics = ["mode: on", "exec_a: /bin/true", "timeout: 9999"]
      }),
    CoverageRow(
      of: "quorum-provider-missing", ExampleBuilder.with { $0.quorum = [] }, goodFile),
    CoverageRow(
      of: "expected-votes-differ", ExampleBuilder.quorum("expected_votes: 2"),
      ExampleBuilder.quorum("expected_votes: 3")),
    CoverageRow(
      of: "expected-votes-differ", ExampleBuilder.quorum("expected_votes: 4"),
      ExampleBuilder.quorum("expected_votes: 3")),
    CoverageRow(
      of: "expected-votes-differ",
      ExampleBuilder.with {
        $0.quorum.append("expected_votes: 4")
        $0.device = ["model: net", "votes: 2"]
      },
      ExampleBuilder.with {
        $0.quorum.append("expected_votes: 5")
        $0.device = ["model: net", "votes: 2"]
      }),
    CoverageRow(
      of: "two-node-count", ExampleBuilder.quorum("two_node: 1"),
      ExampleBuilder.quorum("two_node: 0")),
    CoverageRow(
      of: "two-node-missing", ExampleBuilder.with { $0.nodes.removeLast() },
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.quorum.append("two_node: 1")
      }),
    CoverageRow(
      of: "two-node-without-wait",
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 1", "wait_for_all: 0"]
      },
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 1", "wait_for_all: 1"]
      }),
    CoverageRow(
      of: "tie-breaker-node",
      ExampleBuilder.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 1,2"),
      ExampleBuilder.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 1 2")),
    CoverageRow(
      of: "tie-breaker-node",
      ExampleBuilder.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 4"),
      ExampleBuilder.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 3")),
    CoverageRow(
      of: "last-man-standing", ExampleBuilder.quorum("last_man_standing: 1"),
      ExampleBuilder.quorum("last_man_standing: 1", "wait_for_all: 1")),
    CoverageRow(
      of: "votes-zero",
      ExampleBuilder.with { for i in 0..<2 { $0.nodes[i].append("quorum_votes: 0") } },
      ExampleBuilder.with { $0.nodes[0].append("quorum_votes: 0") }),
    CoverageRow(
      of: "device-model", ExampleBuilder.with { $0.device = ["votes: 1"] },
      ExampleBuilder.with { $0.device = ["model: net"] }),
    CoverageRow(
      of: "device-model", ExampleBuilder.with { $0.device = ["model: disk"] },
      ExampleBuilder.with { $0.device = ["model: net"] }),
    CoverageRow(
      of: "device-votes-with-lms",
      ExampleBuilder.with { $0.addDevice("lms", "votes: 1") },
      ExampleBuilder.with { $0.addDevice("lms", "votes: 2") }),
    CoverageRow(
      of: "ffsplit-with-odd-nodes",
      ExampleBuilder.with { $0.addDevice("ffsplit", "votes: 1") },
      ExampleBuilder.with {
        $0.nodes.append(ExampleBuilder.node(4))
        $0.device = ["model: net", "votes: 1"]
      }),
    CoverageRow(
      of: "vote-tracking", ExampleBuilder.quorum("allow_downscale: 1"),
      ExampleBuilder.quorum("allow_downscale: 0")),
    CoverageRow(
      of: "traffic-unprotected", ExampleBuilder.with { $0.removeCrypto() },
      ExampleBuilder.with {
        $0.setTotem("crypto_cipher", "aes512")
        $0.setTotem("crypto_hash", nil)
      }),
    CoverageRow(
      of: "traffic-unprotected", ExampleBuilder.with { $0.removeCrypto() }, goodFile),
    CoverageRow(
      of: "traffic-readable", ExampleBuilder.with { $0.setTotem("crypto_cipher", "none") },
      goodFile),
    CoverageRow(
      of: "hash-weak", ExampleBuilder.with { $0.setTotem("crypto_hash", "sha1") },
      ExampleBuilder.with { $0.setTotem("crypto_hash", "sha256") }),
    CoverageRow(
      of: "key-renewal-unfinished", ExampleBuilder.totem("keyfile: /k.new-1a2b3c4d"),
      ExampleBuilder.totem("keyfile: /k.new-1a2b3c4")),
    CoverageRow(
      of: "key-in-file",
      ExampleBuilder.totem("key: " + String(repeating: "k", count: 127)),
      ExampleBuilder.totem("keyfile: /k")),
    CoverageRow(
      of: "unlisted-hosts-allowed", ExampleBuilder.totem("block_unlisted_ips: no"),
      ExampleBuilder.totem("block_unlisted_ips: yes")),
    CoverageRow(
      of: "load-test-start", ExampleBuilder.tail("pload {", "start: x", "}"),
      ExampleBuilder.tail("pload {", "}")),
    CoverageRow(
      of: "resource-stops-host",
      ExampleBuilder.tail(
        "resources {", "system {", "memory_used {", "recovery: reboot", "}", "}", "}"),
      ExampleBuilder.tail(
        "resources {", "system {", "memory_used {", "recovery: watchdog", "}", "}", "}")),
    CoverageRow(
      of: "config-version-not-raised", goodFile,
      ExampleBuilder.with { $0.setTotem("config_version", "2") },
      base: ExampleBuilder.totem("token: 5000")),
    CoverageRow(
      of: "config-version-not-raised",
      ExampleBuilder.with { $0.setTotem("config_version", nil) },
      ExampleBuilder.with { $0.setTotem("config_version", "2") },
      base: ExampleBuilder.totem("token: 5000")),
    CoverageRow(
      of: "config-version-not-raised",
      ExampleBuilder.with {
        $0.setTotem("config_version", nil)
        $0.totem.append("config_verison: 9")
      }, ExampleBuilder.with { $0.setTotem("config_version", "2") }, base: goodFile),
    CoverageRow(
      of: "config-version-not-raised",
      ExampleBuilder.with { $0.setTotem("config_version", "0") },
      ExampleBuilder.with { $0.setTotem("config_version", nil) },
      base: ExampleBuilder.with { $0.totem += ["token: 5000", "config_version: 0"] }),
    CoverageRow(
      of: "config-version-missing",
      ExampleBuilder.with { $0.setTotem("config_version", nil) }, goodFile,
      options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "transport-deprecated", ExampleBuilder.udp("udpu") { _ = $0 }, goodFile,
      release: Release(3, 1, 9)),
    CoverageRow(
      of: "unknown-word", ExampleBuilder.totem("knet_compression_model: none"),
      ExampleBuilder.totem("knet_compression_model: lz4")),
    CoverageRow(
      of: "unknown-word", ExampleBuilder.totem("crypto_model: gcrypt"),
      ExampleBuilder.totem("crypto_model: openssl")),
  ]
}
