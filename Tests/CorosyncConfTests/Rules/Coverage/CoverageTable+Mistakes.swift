import CorosyncConf
import TestSupport

extension CoverageTable {
  static let mistakes: [CoverageRow] = [
    CoverageRow(
      of: "inline-comment",
      Example.with { $0.setTotem("cluster_name", "a # b") },
      Example.with { $0.setTotem("cluster_name", "a#b") }),
    CoverageRow(
      of: "quoted-value", Example.with { $0.setTotem("cluster_name", "\"a\"") },
      Example.with { $0.setTotem("cluster_name", "a\"b") }),
    CoverageRow(
      of: "unknown-key", Example.totem("tokne: 3000"), Example.totem("token: 3000")),
    CoverageRow(
      of: "unknown-section", Example.tail("qourum {", "}"),
      Example.tail("quorum {", "}")),
    CoverageRow(
      of: "unknown-key", Example.totem("Token: 3000"), Example.totem("token: 3000")),
    CoverageRow(
      of: "key-opens-section", Example.totem("token: 3000 {", "}"),
      Example.tail("x: {", "}")),
    CoverageRow(
      of: "node-list-repeated",
      Example.tail("nodelist {", "node {", "site: x", "}", "}"), Example.tail("nodelist {", "}")),
    CoverageRow(
      of: "duplicate-key", Example.totem("token: 3000", "token: 4000"),
      Example.totem("token: 3000", "token: 3000")),
    CoverageRow(
      of: "node-list-ignored",
      Example.with {
        $0.nodes = (1...3).map { Example.node($0, links: 1...1) }
        $0.nodes[0].removeFirst()
      }, Example.with { $0.nodes = (1...3).map { Example.node($0, links: 1...1) } }),
    CoverageRow(
      of: "dotted-key", Example.tail("totem.token: 3000"),
      Example.tail("totem.x: 3000")),
    CoverageRow(
      of: "value-ignored", Example.totem("block_unlisted_ips: off"),
      Example.totem("block_unlisted_ips: yes")),
    CoverageRow(
      of: "value-ignored", Example.totem("secauth: yes"),
      Example.totem("secauth: on")),
    CoverageRow(
      of: "value-cut", Example.with { $0.setTotem("cluster_name", "voil\u{E0}") },
      Example.with { $0.setTotem("cluster_name", "\u{E0}voil") }),
    CoverageRow(
      of: "retired-key", Example.totem("rrp_mode: active"),
      Example.totem("rrp_mode: none")),
    CoverageRow(
      of: "retired-key",
      Example.tail("logging {", "logger_subsys {", "subsys: CPG", "tags: enter", "}", "}"),
      Example.tail("logging {", "logger_subsys {", "subsys: CPG", "tags: none", "}", "}")),
    CoverageRow(
      of: "retired-key", Example.totem("crypto_compat: 2.0"),
      Example.totem("crypto_model: nss")),
    CoverageRow(
      of: "retired-key", Example.totem("retransmits_before_loss: 4"),
      Example.totem("token_retransmits_before_loss_const: 4")),
    CoverageRow(
      of: "retired-key", Example.totem("fail_to_recv_const: 50"),
      Example.totem("fail_recv_const: 50")),
    CoverageRow(
      of: "retired-key", Example.quorum("leave_remove: 1"),
      Example.quorum("allow_downscale: 1")),
    CoverageRow(
      of: "duplicate-node-name", Example.with { $0.nodes[2][0] = "name: dos" },
      Example.with { $0.nodes[2][0] = "name: dos2" }),
    CoverageRow(
      of: "duplicate-address",
      Example.with { $0.nodes[2][2] = "ring0_addr: ::ffff:10.0.0.1" },
      Example.with { $0.nodes[2][2] = "ring0_addr: ::ffff:10.0.0.3" }),
    CoverageRow(
      of: "duplicate-node-id-unseen",
      Example.with {
        $0.nodes = (1...11).map { Example.node($0) }
        $0.nodes[6][1] = "nodeid: 4"
      },
      Example.with {
        $0.nodes = (1...10).map { Example.node($0) }
        $0.nodes[6][1] = "nodeid: 4"
      }),
    CoverageRow(
      of: "address-unusable",
      Example.with { $0.nodes[2][2] = "ring0_addr: tres" },
      Example.with { $0.nodes[2][2] = "ring0_addr: dos" }, options: RuleOptions(resolver: names)),
    CoverageRow(
      of: "address-unusable",
      Example.with {
        $0.nodes = (1...3).map { ["name: n\($0)", "nodeid: \($0)", "ring0_addr: fe80::\($0)"] }
      },
      Example.with {
        $0.nodes = (1...3).map { ["name: n\($0)", "nodeid: \($0)", "ring0_addr: fd80::\($0)"] }
      }),
    CoverageRow(
      of: "link-0-missing",
      Example.with { $0.nodes = (1...3).map { Example.node($0, links: 1...1) } },
      Example.with { $0.nodes = (1...3).map { Example.node($0, links: 0...1) } }),
    CoverageRow(of: "node-without-link", mixedLinks, nodes(3)),
    CoverageRow(
      of: "links-share-network", twoLinks("10.0.0.", "10.0.0.", 4),
      twoLinks("10.0.0.", "10.0.1.", 4)),
    CoverageRow(
      of: "address-on-two-links", twoLinks("10.0.0.", "10.0.0.", 0),
      twoLinks("10.0.0.", "10.1.0.", 0)),
    CoverageRow(
      of: "consensus-too-low",
      Example.totem("token_coefficient: 0", "consensus: 3599"),
      Example.totem("token_coefficient: 0", "consensus: 3600")),
    CoverageRow(
      of: "consensus-too-low", Example.totem("consensus: 4379"),
      Example.totem("consensus: 4380")),
    CoverageRow(
      of: "token-low", Example.totem("token_coefficient: 0", "token: 999"),
      Example.totem("token_coefficient: 0", "token: 1000")),
    CoverageRow(
      of: "ping-timeout-low", Example.totem("token_coefficient: 0", "token: 399"),
      Example.totem("token_coefficient: 0", "token: 400")),
    CoverageRow(
      of: "ping-timers",
      Example.with { $0.interfaces = [["knet_ping_interval: 300"]] },
      Example.with { $0.interfaces = [["knet_ping_interval: 300", "knet_ping_timeout: 900"]] }),
    CoverageRow(
      of: "ping-timers",
      Example.with { $0.interfaces = [["knet_ping_interval: 900", "knet_ping_timeout: 900"]] },
      Example.with { $0.interfaces = [["knet_ping_interval: 899", "knet_ping_timeout: 900"]] }),
    CoverageRow(
      of: "token-too-high",
      Example.totem("token_coefficient: 0", "token_warning: 0", "token: 1789569601"),
      Example.totem("token_coefficient: 0", "token_warning: 0", "token: 1789569600")),
    CoverageRow(
      of: "token-too-high",
      Example.totem("token_coefficient: 0", "token: 57266231"),
      Example.totem("token_coefficient: 0", "token: 57266230")),
    CoverageRow(
      of: "netmtu-too-high", Example.totem("netmtu: 65537"),
      Example.totem("netmtu: 65536")),
    CoverageRow(
      of: "netmtu-too-high",
      Example.udp("udpu") { $0.totem.append("netmtu: 65536") },
      Example.udp("udpu") { $0.totem.append("netmtu: 65535") }),
    CoverageRow(
      of: "timer-too-high", Example.totem("token_retransmit: 4575"),
      Example.totem("token_retransmit: 4574")),
    CoverageRow(
      of: "timer-too-high", Example.totem("token_retransmit: 3650", "hold: 3650"),
      Example.totem("token_retransmit: 3650", "hold: 3649")),
    CoverageRow(
      of: "timer-too-high", Example.totem("token_retransmit: 3650", "hold: 5000"),
      Example.totem("token_retransmit: 3649", "hold: 5000")),
    CoverageRow(
      of: "timer-too-high", Example.totem("send_join: 3650"),
      Example.totem("send_join: 3649")),
    CoverageRow(
      of: "timer-too-high", Example.totem("send_join: 4294967295"),
      Example.totem("send_join: 4294968")),
    CoverageRow(
      of: "timer-too-high", Example.totem("merge: 60000"),
      Example.totem("merge: 59999")),
    CoverageRow(
      of: "timer-too-high", Example.totem("join: 60000", "consensus: 90000"),
      Example.totem("join: 59999", "consensus: 90000")),
    CoverageRow(
      of: "netmtu-too-low", Example.totem("netmtu: 575"),
      Example.totem("netmtu: 576")),
    CoverageRow(
      of: "window-too-large",
      Example.udp("udpu") { $0.totem.append("window_size: 171") },
      Example.udp("udpu") { $0.totem.append("window_size: 170") }),
    CoverageRow(
      of: "device-timers",
      Example.with {
        $0.addDevice("lms")
        $0.heuristics = ["mode: on", "exec_a: /bin/true", "timeout: 10000"]
      },
      Example.with {
        $0.addDevice("lms")
        $0.heuristics = ["mode: on", "exec_a: /bin/true", "timeout: 9999"]
      }),
    CoverageRow(
      of: "quorum-provider-missing", Example.with { $0.quorum = [] }, goodFile),
    CoverageRow(
      of: "expected-votes-differ", Example.quorum("expected_votes: 2"),
      Example.quorum("expected_votes: 3")),
    CoverageRow(
      of: "expected-votes-differ", Example.quorum("expected_votes: 4"),
      Example.quorum("expected_votes: 3")),
    CoverageRow(
      of: "expected-votes-differ",
      Example.with {
        $0.quorum.append("expected_votes: 4")
        $0.device = ["model: net", "votes: 2"]
      },
      Example.with {
        $0.quorum.append("expected_votes: 5")
        $0.device = ["model: net", "votes: 2"]
      }),
    CoverageRow(
      of: "two-node-count", Example.quorum("two_node: 1"),
      Example.quorum("two_node: 0")),
    CoverageRow(
      of: "two-node-missing", Example.with { $0.nodes.removeLast() },
      Example.with {
        $0.nodes.removeLast()
        $0.quorum.append("two_node: 1")
      }),
    CoverageRow(
      of: "two-node-without-wait",
      Example.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 1", "wait_for_all: 0"]
      },
      Example.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 1", "wait_for_all: 1"]
      }),
    CoverageRow(
      of: "tie-breaker-node",
      Example.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 1,2"),
      Example.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 1 2")),
    CoverageRow(
      of: "tie-breaker-node",
      Example.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 4"),
      Example.quorum("auto_tie_breaker: 1", "wait_for_all: 1", "auto_tie_breaker_node: 3")),
    CoverageRow(
      of: "last-man-standing", Example.quorum("last_man_standing: 1"),
      Example.quorum("last_man_standing: 1", "wait_for_all: 1")),
    CoverageRow(
      of: "votes-zero",
      Example.with { for i in 0..<2 { $0.nodes[i].append("quorum_votes: 0") } },
      Example.with { $0.nodes[0].append("quorum_votes: 0") }),
    CoverageRow(
      of: "device-model", Example.with { $0.device = ["votes: 1"] },
      Example.with { $0.device = ["model: net"] }),
    CoverageRow(
      of: "device-model", Example.with { $0.device = ["model: disk"] },
      Example.with { $0.device = ["model: net"] }),
    CoverageRow(
      of: "device-votes-with-lms",
      Example.with { $0.addDevice("lms", "votes: 1") },
      Example.with { $0.addDevice("lms", "votes: 2") }),
    CoverageRow(
      of: "ffsplit-with-odd-nodes",
      Example.with { $0.addDevice("ffsplit", "votes: 1") },
      Example.with {
        $0.nodes.append(Example.node(4))
        $0.device = ["model: net", "votes: 1"]
      }),
    CoverageRow(
      of: "vote-tracking", Example.quorum("allow_downscale: 1"),
      Example.quorum("allow_downscale: 0")),
    CoverageRow(
      of: "traffic-unprotected", Example.with { $0.removeCrypto() },
      Example.with {
        $0.setTotem("crypto_cipher", "aes512")
        $0.setTotem("crypto_hash", nil)
      }),
    CoverageRow(
      of: "traffic-unprotected", Example.with { $0.removeCrypto() }, goodFile),
    CoverageRow(
      of: "traffic-readable", Example.with { $0.setTotem("crypto_cipher", "none") },
      goodFile),
    CoverageRow(
      of: "hash-weak", Example.with { $0.setTotem("crypto_hash", "sha1") },
      Example.with { $0.setTotem("crypto_hash", "sha256") }),
    CoverageRow(
      of: "key-renewal-unfinished", Example.totem("keyfile: /k.new-1a2b3c4d"),
      Example.totem("keyfile: /k.new-1a2b3c4")),
    CoverageRow(
      of: "key-in-file",
      Example.totem("key: " + String(repeating: "k", count: 127)), Example.totem("keyfile: /k")),
    CoverageRow(
      of: "unlisted-hosts-allowed", Example.totem("block_unlisted_ips: no"),
      Example.totem("block_unlisted_ips: yes")),
    CoverageRow(
      of: "load-test-start", Example.tail("pload {", "start: x", "}"),
      Example.tail("pload {", "}")),
    CoverageRow(
      of: "resource-stops-host",
      Example.tail("resources {", "system {", "memory_used {", "recovery: reboot", "}", "}", "}"),
      Example.tail("resources {", "system {", "memory_used {", "recovery: watchdog", "}", "}", "}")),
    CoverageRow(
      of: "config-version-not-raised", goodFile,
      Example.with { $0.setTotem("config_version", "2") }, base: Example.totem("token: 5000")),
    CoverageRow(
      of: "config-version-not-raised",
      Example.with { $0.setTotem("config_version", nil) },
      Example.with { $0.setTotem("config_version", "2") }, base: Example.totem("token: 5000")),
    CoverageRow(
      of: "config-version-not-raised",
      Example.with {
        $0.setTotem("config_version", nil)
        $0.totem.append("config_verison: 9")
      }, Example.with { $0.setTotem("config_version", "2") }, base: goodFile),
    CoverageRow(
      of: "config-version-not-raised",
      Example.with { $0.setTotem("config_version", "0") },
      Example.with { $0.setTotem("config_version", nil) },
      base: Example.with { $0.totem += ["token: 5000", "config_version: 0"] }),
    CoverageRow(
      of: "config-version-missing",
      Example.with { $0.setTotem("config_version", nil) }, goodFile,
      options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "transport-deprecated", Example.udp("udpu") { _ = $0 }, goodFile,
      release: Release(3, 1, 9)),
    CoverageRow(
      of: "unknown-word", Example.totem("knet_compression_model: none"),
      Example.totem("knet_compression_model: lz4")),
    CoverageRow(
      of: "unknown-word", Example.totem("crypto_model: gcrypt"),
      Example.totem("crypto_model: openssl")),
  ]
}
