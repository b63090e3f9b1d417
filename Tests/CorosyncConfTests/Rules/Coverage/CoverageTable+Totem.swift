import CorosyncConf
import TestSupport

extension CoverageTable {
  static let totem: [CoverageRow] = [
    CoverageRow(
      "totem.transport", of: "transport-unknown",
      ExampleBuilder.with { $0.setTotem("transport", "tcp") },
      ExampleBuilder.with { $0.setTotem("transport", "knet") }),
    CoverageRow(
      "totem.transport", of: "transport-unknown",
      ExampleBuilder.with { $0.setTotem("transport", "tcp") },
      ExampleBuilder.with { $0.setTotem("transport", "udpu") }, release: Release(3, 1, 0)),
    CoverageRow(
      "crypto.cipher-needs-hash", of: "cipher-without-hash",
      ExampleBuilder.with { $0.setTotem("crypto_hash", nil) },
      ExampleBuilder.with {
        $0.setTotem("crypto_hash", nil)
        $0.totem.append("secauth: on")
      }),
    CoverageRow(
      "key.open", of: "key-too-short", ExampleBuilder.totem("keyfile:"),
      ExampleBuilder.totem("keyfile: /k")),
    CoverageRow(
      "key.too-short", of: "key-too-short",
      ExampleBuilder.totem("key: " + String(repeating: "k", count: 126)),
      ExampleBuilder.totem("key: " + String(repeating: "k", count: 127))),
    CoverageRow(
      "totem.link_mode-long", of: "link-mode-unknown",
      ExampleBuilder.totem("link_mode: " + String(repeating: "m", count: 64)),
      ExampleBuilder.totem("link_mode: rr")),
    CoverageRow(
      "interface.number", of: "interface-number-too-high",
      ExampleBuilder.with { $0.interfaces = [["linknumber: 8", "mcastport: 5405"]] },
      ExampleBuilder.with { $0.interfaces = [["linknumber: 7", "mcastport: 5405"]] }),
    CoverageRow(
      "interface.bindnetaddr", of: "interface-address-invalid",
      ExampleBuilder.with {
        $0.nodes = [["nodeid: 1", "name: uno"]]
        $0.interfaces = [["bindnetaddr: 10.0.0.300"]]
      }, ExampleBuilder.with { $0.interfaces = [["bindnetaddr: 10.0.0.300"]] }),
    CoverageRow(
      "interface.mcastaddr", of: "interface-address-invalid",
      ExampleBuilder.with { $0.interfaces = [["mcastaddr: x y"]] },
      ExampleBuilder.with { $0.interfaces = [["mcastaddr: 239.1.1.1"]] }),
    CoverageRow(
      "interface.knet_transport", of: "knet-transport-unknown",
      ExampleBuilder.with { $0.interfaces = [["knet_transport: tcp"]] },
      ExampleBuilder.with { $0.interfaces = [["knet_transport: sctp"]] }),
    CoverageRow(
      "interface.knet_transport", of: "knet-transport-unknown",
      ExampleBuilder.totem("interface.0.knet_transport: tcp"),
      ExampleBuilder.totem("interface.x.knet_transport: tcp")),
    CoverageRow(
      "interface.sctp-deprecated", of: "transport-deprecated",
      ExampleBuilder.with { $0.interfaces = [["knet_transport: sctp"]] },
      ExampleBuilder.with { $0.interfaces = [["knet_transport: udp"]] }, release: Release(3, 1, 10)),
    CoverageRow(
      "member.address", of: "interface-address-invalid",
      ExampleBuilder.with {
        $0.nodes = [["nodeid: 1", "name: uno"]]
        $0.interfaces = [["member {", "memberaddr: 10.0.0.300", "}"]]
      }, ExampleBuilder.with { $0.interfaces = [["member {", "memberaddr: 10.0.0.300", "}"]] }),
    CoverageRow(
      "nodelist.ignored", of: "node-list-ignored",
      ExampleBuilder.with {
        $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) }
        $0.nodes[0].removeFirst()
      }, ExampleBuilder.with { $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) } }),
    CoverageRow(
      "node.local-nodeid", of: "node-id-missing", ExampleBuilder.with { $0.nodes[0].remove(at: 1) },
      goodFile,
      release: Release(3, 1, 4), options: RuleOptions(localNode: "uno")),
    CoverageRow(
      "node.ipv6-nodeid", of: "node-id-needs-ipv4",
      ExampleBuilder.udp("udpu") { $0.nodes[2] = ["name: tres", "ring0_addr: fd00::3"] },
      ExampleBuilder.udp("udpu") { $0.nodes[2] = ["name: tres", "ring0_addr: 10.0.0.3"] }),
    CoverageRow(
      "node.ring-number", of: "link-number-too-high",
      ExampleBuilder.with { for i in 0..<3 { $0.nodes[i].append("ring8_addr: 10.8.0.\(i + 1)") } },
      ExampleBuilder.with { for i in 0..<3 { $0.nodes[i].append("ring7_addr: 10.8.0.\(i + 1)") } }),
    CoverageRow(
      "node.nodeid-missing", of: "node-id-missing",
      ExampleBuilder.with { $0.nodes[2][1] = "nodeid: 0" },
      ExampleBuilder.with { $0.nodes[2][1] = "nodeid: 65535" }),
    CoverageRow(
      "node.nodeid-range", of: "node-id-out-of-range",
      ExampleBuilder.with { $0.nodes[2][1] = "nodeid: 65536" },
      ExampleBuilder.with { $0.nodes[2][1] = "nodeid: 65535" }),
    CoverageRow(
      "node.address", of: "address-invalid",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.256" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.254" }),
    CoverageRow(
      "node.address", of: "address-invalid",
      ExampleBuilder.with {
        $0.totem.append("ip_version: ipv4")
        $0.nodes[2][2] = "ring0_addr: fd00::1"
      }, ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: nowhere" }),
    CoverageRow("node.too-many", of: "too-many-nodes", nodes(385), nodes(384)),
    CoverageRow(
      "member.ignored", of: "member-section",
      ExampleBuilder.with { $0.interfaces = [["member {", "memberaddr: 10.0.0.1", "}"]] },
      ExampleBuilder.with { $0.interfaces = [["mcastport: 5405"]] }),
    CoverageRow(
      "member.deprecated", of: "member-section",
      ExampleBuilder.with {
        $0.nodes[0].removeLast()
        $0.interfaces = [["member {", "memberaddr: 10.0.0.1", "}"]]
      }, ExampleBuilder.with { $0.nodes[0].removeLast() }),
    CoverageRow("totem.nodeid", of: "retired-key", ExampleBuilder.totem("nodeid: 1"), goodFile),
    CoverageRow(
      "interface.bindnetaddr-and-nodelist", of: "bindnetaddr-with-node-list",
      ExampleBuilder.with { $0.interfaces = [["bindnetaddr: 10.0.0.0"]] },
      ExampleBuilder.with { $0.interfaces = [["mcastport: 5405"]] }),
    CoverageRow(
      "migrate", of: "bindnetaddr-with-node-list",
      ExampleBuilder.with { $0.interfaces = [["bindnetaddr: 10.0.0.0"]] },
      ExampleBuilder.with { $0.interfaces = [["mcastport: 5405"]] }),
  ]
}

extension CoverageTable {
  static let logging: [CoverageRow] = [
    CoverageRow(
      "logging.fileline", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "fileline: yes", "}"),
      ExampleBuilder.tail("logging {", "fileline: on", "}")),
    CoverageRow(
      "logging.function_name", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "function_name: no", "}"),
      ExampleBuilder.tail("logging {", "function_name: off", "}")),
    CoverageRow(
      "logging.timestamp", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "timestamp: yes", "}"),
      ExampleBuilder.tail("logging {", "timestamp: hires", "}")),
    CoverageRow(
      "logging.blackbox", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "blackbox: 1", "}"),
      ExampleBuilder.tail("logging {", "blackbox: off", "}")),
    CoverageRow(
      "logging.subsys-create", of: "subsystem-refused",
      ExampleBuilder.tail(
        "logging {", "logger_subsys {", "subsys: " + String(repeating: "s", count: 64), "}", "}"),
      ExampleBuilder.tail(
        "logging {", "logger_subsys {", "subsys: " + String(repeating: "s", count: 63), "}", "}")),
    CoverageRow("logging.subsys-create", of: "subsystem-refused", subsystems(18), subsystems(17)),
    CoverageRow(
      "logging.to_stderr", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "to_stderr: 1", "}"),
      ExampleBuilder.tail("logging {", "to_stderr: yes", "}")),
    CoverageRow(
      "logging.to_syslog", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "to_syslog: true", "}"),
      ExampleBuilder.tail("logging {", "to_syslog: on", "}")),
    CoverageRow(
      "logging.syslog_facility", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "syslog_facility: local8", "}"),
      ExampleBuilder.tail("logging {", "syslog_facility: local7", "}")),
    CoverageRow(
      "logging.syslog_level", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "syslog_level: warn", "}"),
      ExampleBuilder.tail("logging {", "syslog_level: warning", "}")),
    CoverageRow(
      "logging.syslog_priority", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "syslog_priority: warn", "}"),
      ExampleBuilder.tail("logging {", "syslog_priority: WARNING", "}")),
    CoverageRow(
      "logging.logfile", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "logfile:", "}"),
      ExampleBuilder.tail("logging {", "logfile: /var/log/x", "}")),
    CoverageRow(
      "logging.to_logfile", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "to_logfile: file", "}"),
      ExampleBuilder.tail("logging {", "to_logfile: no", "}")),
    CoverageRow(
      "logging.logfile_priority", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "logfile_priority: all", "}"),
      ExampleBuilder.tail("logging {", "logfile_priority: debug", "}")),
    CoverageRow(
      "logging.debug", of: "logging-value-unknown",
      ExampleBuilder.tail("logging {", "debug: yes", "}"),
      ExampleBuilder.tail("logging {", "debug: trace", "}")),
    CoverageRow(
      "logging.obsolete", of: "retired-key", ExampleBuilder.tail("logging {", "to_file: yes", "}"),
      ExampleBuilder.tail("logging {", "to_logfile: yes", "}")),
    CoverageRow(
      "logging.subsys-unreachable", of: "subsystem-unreachable",
      ExampleBuilder.tail("logging {", "logger_subsys {", "subsys: a.b", "}", "}"),
      ExampleBuilder.tail("logging {", "logger_subsys {", "subsys: ab", "}", "}")),
    CoverageRow(
      "system.state_dir", of: "state-dir-empty", ExampleBuilder.tail("system {", "state_dir:", "}"),
      ExampleBuilder.tail("system {", "state_dir: /run", "}")),
    CoverageRow(
      "system.state_dir", of: "state-dir-relative",
      ExampleBuilder.tail("system {", "state_dir: run/x", "}"),
      ExampleBuilder.tail("system {", "state_dir: /run/x", "}")),
  ]
}

extension CoverageTable {
  static let start: [CoverageRow] = [
    CoverageRow(
      "system.priority", of: "priority-invalid",
      ExampleBuilder.tail("system {", "priority: high", "}"),
      ExampleBuilder.tail("system {", "priority: -20", "}")),
    CoverageRow(
      "start.totem", of: "value-ends-daemon", ExampleBuilder.totem("netmtu: 90"),
      ExampleBuilder.totem("netmtu: 91")),
    CoverageRow(
      "start.totem", of: "value-ends-daemon",
      ExampleBuilder.with {
        $0.totem.append("netmtu: 101")
        $0.quorum = ["provider: corosync_ykd"]
      },
      ExampleBuilder.with {
        $0.totem.append("netmtu: 102")
        $0.quorum = ["provider: corosync_ykd"]
      }),
    CoverageRow(
      "start.totem", of: "value-ends-daemon", ExampleBuilder.totem("netmtu: 2097243"),
      ExampleBuilder.totem("netmtu: 2097242")),
    CoverageRow(
      "start.totem", of: "value-ends-daemon", ExampleBuilder.totem("window_size: 16368"),
      ExampleBuilder.totem("window_size: 16367")),
    CoverageRow(
      "start.totem", of: "value-ends-daemon",
      ExampleBuilder.totem("window_size: 16000", "max_messages: 385"),
      ExampleBuilder.totem("window_size: 16000", "max_messages: 384")),
    CoverageRow(
      "start.totem", of: "value-ends-daemon", ExampleBuilder.totem("send_join: 1073741824"),
      ExampleBuilder.totem("send_join: 1000")),
    CoverageRow(
      "knet.pmtud_interval", of: "value-ignored",
      ExampleBuilder.totem("knet_pmtud_interval: 86401"),
      ExampleBuilder.totem("knet_pmtud_interval: 86400")),
    CoverageRow(
      "knet.mtu", of: "value-ignored", ExampleBuilder.totem("knet_mtu: 65536"),
      ExampleBuilder.totem("knet_mtu: 65535")),
    CoverageRow(
      "knet.compression", of: "value-ignored",
      ExampleBuilder.totem("knet_compression_threshold: 65537"),
      ExampleBuilder.totem("knet_compression_threshold: 65536")),
    CoverageRow(
      "knet.ip_dscp", of: "key-newer-than-release", ExampleBuilder.totem("ip_dscp: ef"), goodFile),
    CoverageRow(
      "knet.ping-timers", of: "ping-timeout-low",
      ExampleBuilder.with {
        $0.interfaces = [["knet_ping_interval: 50", "knet_ping_timeout: 199"]]
      },
      ExampleBuilder.with {
        $0.interfaces = [["knet_ping_interval: 50", "knet_ping_timeout: 200"]]
      }),
    CoverageRow(
      "knet.pong-count", of: "pong-count-refused",
      ExampleBuilder.with { $0.interfaces = [["knet_pong_count: 256"]] },
      ExampleBuilder.with { $0.interfaces = [["knet_pong_count: 255"]] }, release: Release(3, 1, 8)),
    CoverageRow(
      "nozzle", of: "value-ignored", ExampleBuilder.tail("nozzle {", "macaddr: xx", "}"),
      ExampleBuilder.tail("nozzle {", "macaddr: 54:54:01:00:00:00", "}")),
    CoverageRow(
      "nozzle", of: "nozzle-unusable",
      ExampleBuilder.tail("nozzle {", "name: noz0", "ipprefix: 24", "}"),
      ExampleBuilder.tail("nozzle {", "ipprefix: 24", "}")),
    CoverageRow(
      "nozzle", of: "nozzle-unusable",
      ExampleBuilder.tail("nozzle {", "name: noz0", "ipaddr: 10.66.0.0", "}"),
      ExampleBuilder.tail("nozzle {", "ipaddr: 10.66.0.0", "}")),
    CoverageRow("nozzle", of: "nozzle-unusable", nozzle("10.66.0.0", 31), nozzle("10.66.0.0", 30)),
    CoverageRow("nozzle", of: "nozzle-unusable", nozzle("fd00:66:1", 64), nozzle("fd00:66::", 64)),
    CoverageRow("nozzle", of: "nozzle-unusable", nozzle("foo", 24), nozzle("10.66.0.0", 8)),
    CoverageRow(
      "resources.watchdog_timeout", of: "value-ignored",
      ExampleBuilder.tail("resources {", "watchdog_timeout: 121", "}"),
      ExampleBuilder.tail("resources {", "watchdog_timeout: 120", "}")),
  ]

  private static func nozzle(_ address: String, _ prefix: Int) -> String {
    ExampleBuilder.tail("nozzle {", "name: noz0", "ipaddr: \(address)", "ipprefix: \(prefix)", "}")
  }
}
