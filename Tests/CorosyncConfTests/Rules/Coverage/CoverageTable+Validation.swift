import CorosyncConf
import TestSupport

extension CoverageTable {
  static let validation: [CoverageRow] = [
    CoverageRow(
      "totem.no-interfaces", of: "node-list-missing",
      RuleExample.with { $0.nodes = [["name: uno", "nodeid: 1"]] },
      RuleExample.with { $0.nodes = [["name: uno", "nodeid: 1", "ring0_addr: 10.0.0.1"]] }),
    CoverageRow(
      "nodelist.no-local", of: "local-node-missing", goodFile,
      goodFile.replacing("tres", with: "vier"),
      options: RuleOptions(localNode: "vier")),
    CoverageRow(
      "nodelist.no-local", of: "node-unfindable",
      RuleExample.with { $0.nodes[2] = ["nodeid: 3", "x: y"] },
      RuleExample.with { $0.nodes[2].removeFirst() }),
    CoverageRow(
      "udp.no-mcastaddr", of: "multicast-address-missing",
      RuleExample.udp("udp") { $0.setTotem("cluster_name", nil) },
      RuleExample.udp("udp") {
        $0.setTotem("cluster_name", nil)
        $0.interfaces = [["broadcast: yes"]]
      }),
    CoverageRow(
      "link.no-port", of: "node-without-link", RuleExample.with { $0.nodes[2].removeLast() },
      goodFile),
    CoverageRow(
      "link.no-port", of: "local-node-without-link",
      RuleExample.with {
        $0.interfaces = [["linknumber: 0", "mcastport: 5405"]]
        $0.nodes[0].removeLast()
      },
      RuleExample.with { $0.interfaces = [["linknumber: 0", "mcastport: 5405"]] },
      options: RuleOptions(localNode: "uno")),
    CoverageRow(
      "link.ttl-transport", of: "ttl-without-multicast",
      RuleExample.with { $0.interfaces = [["ttl: 2"]] },
      RuleExample.with { $0.interfaces = [["ttl: 1"]] }),
    CoverageRow(
      "link.priority-transport", of: "link-priority-without-knet",
      RuleExample.udp("udpu") { $0.interfaces = [["knet_link_priority: 2"]] },
      RuleExample.udp("udpu") { $0.interfaces = [["knet_link_priority: 1"]] }),
    CoverageRow(
      "link.ipv6-nodeid", of: "node-id-needs-ipv4",
      RuleExample.udp("udpu") { $0.nodes[2] = ["name: tres", "ring0_addr: fd00::3"] },
      RuleExample.udp("udpu") { $0.nodes[2] = ["name: tres", "nodeid: 3", "ring0_addr: fd00::3"] }),
    CoverageRow(
      "udp.mcast-family", of: "multicast-address-invalid",
      RuleExample.udp("udp") {
        $0.totem.append("ip_version: ipv4-6")
        $0.interfaces = [["mcastaddr: ff15::1"]]
      }, RuleExample.udp("udp") { $0.interfaces = [["mcastaddr: 239.1.1.1"]] }),
    CoverageRow(
      "udp.mcast-address", of: "multicast-address-invalid",
      RuleExample.udp("udp") { $0.interfaces = [["mcastaddr: 240.0.0.1"]] },
      RuleExample.udp("udp") { $0.interfaces = [["mcastaddr: 239.255.255.255"]] }),
    CoverageRow(
      "totem.version", of: "totem-version", RuleExample.with { $0.setTotem("version", "3") },
      RuleExample.with { $0.setTotem("version", "2") }),
    CoverageRow(
      "totem.max_network_delay", of: "timer-too-low", RuleExample.totem("max_network_delay: 29"),
      RuleExample.totem("max_network_delay: 30")),
    CoverageRow(
      "totem.token", of: "timer-too-low",
      RuleExample.with {
        $0.nodes.removeLast()
        $0.totem.append("token: 29")
      },
      RuleExample.with {
        $0.nodes.removeLast()
        $0.totem.append("token: 126")
      }),
    CoverageRow(
      "totem.token_warning", of: "token-warning-too-high", RuleExample.totem("token_warning: 101"),
      RuleExample.totem("token_warning: 100")),
    CoverageRow(
      "totem.token_retransmit", of: "timer-too-low", RuleExample.totem("token_retransmit: 29"),
      RuleExample.totem("token_retransmit: 30")),
    CoverageRow(
      "totem.hold", of: "timer-too-low", RuleExample.totem("hold: 13"),
      RuleExample.totem("hold: 14")),
    CoverageRow(
      "totem.join", of: "timer-too-low", RuleExample.totem("join: 29"),
      RuleExample.totem("join: 30")),
    CoverageRow(
      "totem.consensus", of: "timer-too-low", RuleExample.totem("consensus: 29", "join: 30"),
      RuleExample.totem("consensus: 30", "join: 30")),
    CoverageRow(
      "totem.consensus", of: "consensus-below-join", RuleExample.totem("consensus: 49"),
      RuleExample.totem("consensus: 50")),
    CoverageRow(
      "totem.merge", of: "timer-too-low", RuleExample.totem("merge: 29"),
      RuleExample.totem("merge: 30")),
    CoverageRow(
      "totem.downcheck", of: "timer-too-low", RuleExample.totem("downcheck: 29"),
      RuleExample.totem("downcheck: 30")),
    CoverageRow(
      "nodelist.names", of: "node-name-missing",
      RuleExample.with {
        $0.nodes = (1...3).map { RuleExample.node($0, links: 0...1) }
        $0.nodes[2].removeFirst()
      }, RuleExample.with { $0.nodes = (1...3).map { RuleExample.node($0, links: 0...1) } }),
    CoverageRow(
      "nodelist.link-count", of: "link-address-missing",
      RuleExample.with {
        $0.nodes = [
          RuleExample.node(1, links: 0...1), RuleExample.node(2), RuleExample.node(3, links: 0...1),
        ]
      }, RuleExample.with { $0.nodes = (1...3).map { RuleExample.node($0, links: 0...1) } }),
    CoverageRow(
      "nodelist.link-count", of: "interface-without-address",
      RuleExample.with { $0.interfaces = [["linknumber: 1", "mcastport: 5406"]] },
      RuleExample.with { $0.interfaces = [["linknumber: 0", "mcastport: 5406"]] }),
    CoverageRow(
      "nodelist.family", of: "address-families-mixed",
      RuleExample.with { $0.nodes[2][2] = "ring0_addr: fd00::3" },
      RuleExample.with { $0.nodes[2][2] = "ring0_addr: 10.255.0.3" }),
    CoverageRow(
      "nodelist.duplicate-nodeid", of: "duplicate-node-id",
      RuleExample.with { $0.nodes[2][1] = "nodeid: 2" },
      RuleExample.with { $0.nodes[2][1] = "nodeid: 4" }),
    CoverageRow(
      "totem.link_mode", of: "link-mode-unknown", RuleExample.totem("link_mode: both"),
      RuleExample.totem("link_mode: active")),
    CoverageRow(
      "link.too-many", of: "too-many-links",
      RuleExample.udp("udpu") { $0.nodes = (1...3).map { RuleExample.node($0, links: 0...1) } },
      RuleExample.udp("udpu") { _ = $0 }),
    CoverageRow(
      "crypto.transport", of: "crypto-without-knet",
      RuleExample.with { $0.setTotem("transport", "udpu") },
      RuleExample.udp("udpu") { _ = $0 }),
  ]
}
