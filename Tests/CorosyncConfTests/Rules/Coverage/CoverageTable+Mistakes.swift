import CorosyncConf
import TestSupport

extension CoverageTable {
  static let mistakes: [CoverageRow] = [
    CoverageRow(
      of: "inline-comment",
      RuleExample.with { $0.setTotem("cluster_name", "a # b") },
      RuleExample.with { $0.setTotem("cluster_name", "a#b") }),
    CoverageRow(
      of: "quoted-value", RuleExample.with { $0.setTotem("cluster_name", "\"a\"") },
      RuleExample.with { $0.setTotem("cluster_name", "a\"b") }),
    CoverageRow(
      of: "unknown-key", RuleExample.totem("tokne: 3000"), RuleExample.totem("token: 3000")),
    CoverageRow(
      of: "unknown-section", RuleExample.tail("qourum {", "}"),
      RuleExample.tail("quorum {", "}")),
    CoverageRow(
      of: "unknown-key", RuleExample.totem("Token: 3000"), RuleExample.totem("token: 3000")),
    CoverageRow(
      of: "key-opens-section", RuleExample.totem("token: 3000 {", "}"),
      RuleExample.tail("x: {", "}")),
    CoverageRow(
      of: "node-list-repeated",
      RuleExample.tail("nodelist {", "node {", "site: x", "}", "}"),
      RuleExample.tail("nodelist {", "}")),
    CoverageRow(
      of: "duplicate-key", RuleExample.totem("token: 3000", "token: 4000"),
      RuleExample.totem("token: 3000", "token: 3000")),
    CoverageRow(
      of: "node-list-ignored",
      RuleExample.with {
        $0.nodes = (1...3).map { RuleExample.node($0, links: 1...1) }
        $0.nodes[0].removeFirst()
      }, RuleExample.with { $0.nodes = (1...3).map { RuleExample.node($0, links: 1...1) } }),
    CoverageRow(
      of: "dotted-key", RuleExample.tail("totem.token: 3000"),
      RuleExample.tail("totem.x: 3000")),
    CoverageRow(
      of: "value-ignored", RuleExample.totem("block_unlisted_ips: off"),
      RuleExample.totem("block_unlisted_ips: yes")),
    CoverageRow(
      of: "value-ignored", RuleExample.totem("secauth: yes"),
      RuleExample.totem("secauth: on")),
    CoverageRow(
      of: "value-cut", RuleExample.with { $0.setTotem("cluster_name", "voil\u{E0}") },
      RuleExample.with { $0.setTotem("cluster_name", "\u{E0}voil") }),
    CoverageRow(
      of: "retired-key", RuleExample.totem("rrp_mode: active"),
      RuleExample.totem("rrp_mode: none")),
    CoverageRow(
      of: "retired-key",
      RuleExample.tail("logging {", "logger_subsys {", "subsys: CPG", "tags: enter", "}", "}"),
      RuleExample.tail("logging {", "logger_subsys {", "subsys: CPG", "tags: none", "}", "}")),
    CoverageRow(
      of: "retired-key", RuleExample.totem("crypto_compat: 2.0"),
      RuleExample.totem("crypto_model: nss")),
    CoverageRow(
      of: "retired-key", RuleExample.totem("retransmits_before_loss: 4"),
      RuleExample.totem("token_retransmits_before_loss_const: 4")),
    CoverageRow(
      of: "retired-key", RuleExample.totem("fail_to_recv_const: 50"),
      RuleExample.totem("fail_recv_const: 50")),
    CoverageRow(
      of: "retired-key", RuleExample.quorum("leave_remove: 1"),
      RuleExample.quorum("allow_downscale: 1")),
    CoverageRow(
      of: "duplicate-node-name", RuleExample.with { $0.nodes[2][0] = "name: dos" },
      RuleExample.with { $0.nodes[2][0] = "name: dos2" }),
    CoverageRow(
      of: "duplicate-address",
      RuleExample.with { $0.nodes[2][2] = "ring0_addr: ::ffff:10.0.0.1" },
      RuleExample.with { $0.nodes[2][2] = "ring0_addr: ::ffff:10.0.0.3" }),
    CoverageRow(
      of: "duplicate-node-id-unseen",
      RuleExample.with {
        $0.nodes = (1...11).map { RuleExample.node($0) }
        $0.nodes[6][1] = "nodeid: 4"
      },
      RuleExample.with {
        $0.nodes = (1...10).map { RuleExample.node($0) }
        $0.nodes[6][1] = "nodeid: 4"
      }),
    CoverageRow(
      of: "address-unusable",
      RuleExample.with { $0.nodes[2][2] = "ring0_addr: tres" },
      RuleExample.with { $0.nodes[2][2] = "ring0_addr: dos" }, options: RuleOptions(resolver: names)
    ),
    CoverageRow(
      of: "address-unusable",
      RuleExample.with {
        $0.nodes = (1...3).map { ["name: n\($0)", "nodeid: \($0)", "ring0_addr: fe80::\($0)"] }
      },
      RuleExample.with {
        $0.nodes = (1...3).map { ["name: n\($0)", "nodeid: \($0)", "ring0_addr: fd80::\($0)"] }
      }),
    CoverageRow(
      of: "link-0-missing",
      RuleExample.with { $0.nodes = (1...3).map { RuleExample.node($0, links: 1...1) } },
      RuleExample.with { $0.nodes = (1...3).map { RuleExample.node($0, links: 0...1) } }),
    CoverageRow(of: "node-without-link", mixedLinks, nodes(3)),
    CoverageRow(
      of: "links-share-network", twoLinks("10.0.0.", "10.0.0.", 4),
      twoLinks("10.0.0.", "10.0.1.", 4)),
    CoverageRow(
      of: "address-on-two-links", twoLinks("10.0.0.", "10.0.0.", 0),
      twoLinks("10.0.0.", "10.1.0.", 0)),
    CoverageRow(
      of: "consensus-too-low",
      RuleExample.totem("token_coefficient: 0", "consensus: 3599"),
      RuleExample.totem("token_coefficient: 0", "consensus: 3600")),
    CoverageRow(
      of: "consensus-too-low", RuleExample.totem("consensus: 4379"),
      RuleExample.totem("consensus: 4380")),
    CoverageRow(
      of: "token-low", RuleExample.totem("token_coefficient: 0", "token: 999"),
      RuleExample.totem("token_coefficient: 0", "token: 1000")),
    CoverageRow(
      of: "ping-timeout-low", RuleExample.totem("token_coefficient: 0", "token: 399"),
      RuleExample.totem("token_coefficient: 0", "token: 400")),
    CoverageRow(
      of: "ping-timers",
      RuleExample.with { $0.interfaces = [["knet_ping_interval: 300"]] },
      RuleExample.with { $0.interfaces = [["knet_ping_interval: 300", "knet_ping_timeout: 900"]] }),
    CoverageRow(
      of: "ping-timers",
      RuleExample.with { $0.interfaces = [["knet_ping_interval: 900", "knet_ping_timeout: 900"]] },
      RuleExample.with { $0.interfaces = [["knet_ping_interval: 899", "knet_ping_timeout: 900"]] }),
    CoverageRow(
      of: "token-too-high",
      RuleExample.totem("token_coefficient: 0", "token_warning: 0", "token: 1789569601"),
      RuleExample.totem("token_coefficient: 0", "token_warning: 0", "token: 1789569600")),
    CoverageRow(
      of: "token-too-high",
      RuleExample.totem("token_coefficient: 0", "token: 57266231"),
      RuleExample.totem("token_coefficient: 0", "token: 57266230")),
    CoverageRow(
      of: "netmtu-too-high", RuleExample.totem("netmtu: 65537"),
      RuleExample.totem("netmtu: 65536")),
    CoverageRow(
      of: "netmtu-too-high",
      RuleExample.udp("udpu") { $0.totem.append("netmtu: 65536") },
      RuleExample.udp("udpu") { $0.totem.append("netmtu: 65535") }),
    CoverageRow(
      of: "timer-too-high", RuleExample.totem("token_retransmit: 4575"),
      RuleExample.totem("token_retransmit: 4574")),
    CoverageRow(
      of: "timer-too-high", RuleExample.totem("token_retransmit: 3650", "hold: 3650"),
      RuleExample.totem("token_retransmit: 3650", "hold: 3649")),
    CoverageRow(
      of: "timer-too-high", RuleExample.totem("token_retransmit: 3650", "hold: 5000"),
      RuleExample.totem("token_retransmit: 3649", "hold: 5000")),
    CoverageRow(
      of: "timer-too-high", RuleExample.totem("send_join: 3650"),
      RuleExample.totem("send_join: 3649")),
    CoverageRow(
      of: "timer-too-high", RuleExample.totem("send_join: 4294967295"),
      RuleExample.totem("send_join: 4294968")),
    CoverageRow(
      of: "timer-too-high", RuleExample.totem("merge: 60000"),
      RuleExample.totem("merge: 59999")),
    CoverageRow(
      of: "timer-too-high", RuleExample.totem("join: 60000", "consensus: 90000"),
      RuleExample.totem("join: 59999", "consensus: 90000")),
    CoverageRow(
      of: "netmtu-too-low", RuleExample.totem("netmtu: 575"),
      RuleExample.totem("netmtu: 576")),
    CoverageRow(
      of: "window-too-large",
      RuleExample.udp("udpu") { $0.totem.append("window_size: 171") },
      RuleExample.udp("udpu") { $0.totem.append("window_size: 170") }),
    CoverageRow(
      of: "device-timers",
      RuleExample.with {
        $0.addDevice("lms")
        $0.heuristics = ["mode: on", "exec_a: /bin/true", "timeout: 10000"]
      },
      RuleExample.with {
        $0.addDevice("lms")
        $0.heuristics = ["mode: on", "exec_a: /bin/true", "timeout: 9999"]
      }),
    CoverageRow(
      of: "quorum-provider-missing", RuleExample.with { $0.quorum = [] }, goodFile),
    CoverageRow(
      of: "expected-votes-differ", RuleExample.quorum("expected_votes: 2"),
      RuleExample.quorum("expected_votes: 3")),
    CoverageRow(
      of: "expected-votes-differ", RuleExample.quorum("expected_votes: 4"),
      RuleExample.quorum("expected_votes: 3")),
    CoverageRow(
      of: "expected-votes-differ",
      RuleExample.with {
        $0.quorum.append("expected_votes: 4")
        $0.device = ["model: net", "votes: 2"]
      },
      RuleExample.with {
        $0.quorum.append("expected_votes: 5")
        $0.device = ["model: net", "votes: 2"]
      }),
    CoverageRow(
      of: "two-node-count", RuleExample.quorum("two_node: 1"),
      RuleExample.quorum("two_node: 0")),
    CoverageRow(
      of: "two-node-missing", RuleExample.with { $0.nodes.removeLast() },
      RuleExample.with {
        $0.nodes.removeLast()
        $0.quorum.append("two_node: 1")
      }),
    CoverageRow(
      of: "two-node-without-wait",
      RuleExample.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 1", "wait_for_all: 0"]
      },
      RuleExample.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 1", "wait_for_all: 1"]
      }),
    CoverageRow(
      of: "tie-breaker-node",
      RuleExample.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 1,2"),
      RuleExample.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 1 2")),
    CoverageRow(
      of: "tie-breaker-node",
      RuleExample.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 4"),
      RuleExample.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 3")),
    CoverageRow(
      of: "last-man-standing", RuleExample.quorum("last_man_standing: 1"),
      RuleExample.quorum("last_man_standing: 1", "wait_for_all: 1")),
    CoverageRow(
      of: "votes-zero",
      RuleExample.with { for i in 0..<2 { $0.nodes[i].append("quorum_votes: 0") } },
      RuleExample.with { $0.nodes[0].append("quorum_votes: 0") }),
    CoverageRow(
      of: "device-model", RuleExample.with { $0.device = ["votes: 1"] },
      RuleExample.with { $0.device = ["model: net"] }),
    CoverageRow(
      of: "device-model", RuleExample.with { $0.device = ["model: disk"] },
      RuleExample.with { $0.device = ["model: net"] }),
    CoverageRow(
      of: "device-votes-with-lms",
      RuleExample.with { $0.addDevice("lms", "votes: 1") },
      RuleExample.with { $0.addDevice("lms", "votes: 2") }),
    CoverageRow(
      of: "ffsplit-with-odd-nodes",
      RuleExample.with { $0.addDevice("ffsplit", "votes: 1") },
      RuleExample.with {
        $0.nodes.append(RuleExample.node(4))
        $0.device = ["model: net", "votes: 1"]
      }),
    CoverageRow(
      of: "vote-tracking", RuleExample.quorum("allow_downscale: 1"),
      RuleExample.quorum("allow_downscale: 0")),
    CoverageRow(
      of: "traffic-unprotected", RuleExample.with { $0.removeCrypto() },
      RuleExample.with {
        $0.setTotem("crypto_cipher", "aes512")
        $0.setTotem("crypto_hash", nil)
      }),
    CoverageRow(
      of: "traffic-unprotected", RuleExample.with { $0.removeCrypto() }, goodFile),
    CoverageRow(
      of: "traffic-readable", RuleExample.with { $0.setTotem("crypto_cipher", "none") },
      goodFile),
    CoverageRow(
      of: "hash-weak", RuleExample.with { $0.setTotem("crypto_hash", "sha1") },
      RuleExample.with { $0.setTotem("crypto_hash", "sha256") }),
    CoverageRow(
      of: "key-renewal-unfinished", RuleExample.totem("keyfile: /k.new-1a2b3c4d"),
      RuleExample.totem("keyfile: /k.new-1a2b3c4")),
    CoverageRow(
      of: "key-in-file",
      RuleExample.totem("key: " + String(repeating: "k", count: 127)),
      RuleExample.totem("keyfile: /k")),
    CoverageRow(
      of: "unlisted-hosts-allowed", RuleExample.totem("block_unlisted_ips: no"),
      RuleExample.totem("block_unlisted_ips: yes")),
    CoverageRow(
      of: "load-test-start", RuleExample.tail("pload {", "start: x", "}"),
      RuleExample.tail("pload {", "}")),
    CoverageRow(
      of: "resource-stops-host",
      RuleExample.tail(
        "resources {", "system {", "memory_used {", "recovery: reboot", "}", "}", "}"),
      RuleExample.tail(
        "resources {", "system {", "memory_used {", "recovery: watchdog", "}", "}", "}")),
    CoverageRow(
      of: "config-version-not-raised", goodFile,
      RuleExample.with { $0.setTotem("config_version", "2") },
      base: RuleExample.totem("token: 5000")),
    CoverageRow(
      of: "config-version-not-raised",
      RuleExample.with { $0.setTotem("config_version", nil) },
      RuleExample.with { $0.setTotem("config_version", "2") },
      base: RuleExample.totem("token: 5000")),
    CoverageRow(
      of: "config-version-not-raised",
      RuleExample.with {
        $0.setTotem("config_version", nil)
        $0.totem.append("config_verison: 9")
      }, RuleExample.with { $0.setTotem("config_version", "2") }, base: goodFile),
    CoverageRow(
      of: "config-version-not-raised",
      RuleExample.with { $0.setTotem("config_version", "0") },
      RuleExample.with { $0.setTotem("config_version", nil) },
      base: RuleExample.with { $0.totem += ["token: 5000", "config_version: 0"] }),
    CoverageRow(
      of: "config-version-missing",
      RuleExample.with { $0.setTotem("config_version", nil) }, goodFile,
      options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "transport-deprecated", RuleExample.udp("udpu") { _ = $0 }, goodFile,
      release: Release(3, 1, 9)),
    CoverageRow(
      of: "unknown-word", RuleExample.totem("knet_compression_model: none"),
      RuleExample.totem("knet_compression_model: lz4")),
    CoverageRow(
      of: "unknown-word", RuleExample.totem("crypto_model: gcrypt"),
      RuleExample.totem("crypto_model: openssl")),
  ]
}
