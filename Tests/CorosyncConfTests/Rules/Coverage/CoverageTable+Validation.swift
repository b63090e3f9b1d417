import CorosyncConf
import TestSupport

extension CoverageTable {
  static let validation: [CoverageRow] = [
    CoverageRow(
      "totem.no-interfaces", of: "node-list-missing",
      ExampleBuilder.with { $0.nodes = [["name: uno", "nodeid: 1"]] },
      ExampleBuilder.with { $0.nodes = [["name: uno", "nodeid: 1", "ring0_addr: 10.0.0.1"]] }),
    CoverageRow(
      "nodelist.no-local", of: "local-node-missing", goodFile,
      goodFile.replacing("tres", with: "vier"),
      options: RuleOptions(localNode: "vier")),
    CoverageRow(
      "nodelist.no-local", of: "node-unfindable",
      ExampleBuilder.with { $0.nodes[2] = ["nodeid: 3", "x: y"] },
      ExampleBuilder.with { $0.nodes[2].removeFirst() }),
    CoverageRow(
      "udp.no-mcastaddr", of: "multicast-address-missing",
      ExampleBuilder.udp("udp") { $0.setTotem("cluster_name", nil) },
      ExampleBuilder.udp("udp") {
        $0.setTotem("cluster_name", nil)
        $0.interfaces = [["broadcast: yes"]]
      }),
    CoverageRow(
      "link.no-port", of: "node-without-link", ExampleBuilder.with { $0.nodes[2].removeLast() },
      goodFile),
    CoverageRow(
      "link.no-port", of: "local-node-without-link",
      ExampleBuilder.with {
        $0.interfaces = [["linknumber: 0", "mcastport: 5405"]]
        $0.nodes[0].removeLast()
      },
      ExampleBuilder.with { $0.interfaces = [["linknumber: 0", "mcastport: 5405"]] },
      options: RuleOptions(localNode: "uno")),
    CoverageRow(
      "link.ttl-transport", of: "ttl-without-multicast",
      ExampleBuilder.with { $0.interfaces = [["ttl: 2"]] },
      ExampleBuilder.with { $0.interfaces = [["ttl: 1"]] }),
    CoverageRow(
      "link.priority-transport", of: "link-priority-without-knet",
      ExampleBuilder.udp("udpu") { $0.interfaces = [["knet_link_priority: 2"]] },
      ExampleBuilder.udp("udpu") { $0.interfaces = [["knet_link_priority: 1"]] }),
    CoverageRow(
      "link.ipv6-nodeid", of: "node-id-needs-ipv4",
      ExampleBuilder.udp("udpu") { $0.nodes[2] = ["name: tres", "ring0_addr: fd00::3"] },
      ExampleBuilder.udp("udpu") {
        $0.nodes[2] = ["name: tres", "nodeid: 3", "ring0_addr: fd00::3"]
      }),
    CoverageRow(
      "udp.mcast-family", of: "multicast-address-invalid",
      ExampleBuilder.udp("udp") {
        $0.totem.append("ip_version: ipv4-6")
        $0.interfaces = [["mcastaddr: ff15::1"]]
      }, ExampleBuilder.udp("udp") { $0.interfaces = [["mcastaddr: 239.1.1.1"]] }),
    CoverageRow(
      "udp.mcast-address", of: "multicast-address-invalid",
      ExampleBuilder.udp("udp") { $0.interfaces = [["mcastaddr: 240.0.0.1"]] },
      ExampleBuilder.udp("udp") { $0.interfaces = [["mcastaddr: 239.255.255.255"]] }),
    CoverageRow(
      "totem.version", of: "totem-version", ExampleBuilder.with { $0.setTotem("version", "3") },
      ExampleBuilder.with { $0.setTotem("version", "2") }),
    CoverageRow(
      "totem.max_network_delay", of: "timer-too-low", ExampleBuilder.totem("max_network_delay: 29"),
      ExampleBuilder.totem("max_network_delay: 30")),
    CoverageRow(
      "totem.token", of: "timer-too-low",
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.totem.append("token: 29")
      },
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.totem.append("token: 126")
      }),
    CoverageRow(
      "totem.token_warning", of: "token-warning-too-high",
      ExampleBuilder.totem("token_warning: 101"),
      ExampleBuilder.totem("token_warning: 100")),
    CoverageRow(
      "totem.token_retransmit", of: "timer-too-low", ExampleBuilder.totem("token_retransmit: 29"),
      ExampleBuilder.totem("token_retransmit: 30")),
    CoverageRow(
      "totem.hold", of: "timer-too-low", ExampleBuilder.totem("hold: 13"),
      ExampleBuilder.totem("hold: 14")),
    CoverageRow(
      "totem.join", of: "timer-too-low", ExampleBuilder.totem("join: 29"),
      ExampleBuilder.totem("join: 30")),
    CoverageRow(
      "totem.consensus", of: "timer-too-low", ExampleBuilder.totem("consensus: 29", "join: 30"),
      ExampleBuilder.totem("consensus: 30", "join: 30")),
    CoverageRow(
      "totem.consensus", of: "consensus-below-join", ExampleBuilder.totem("consensus: 49"),
      ExampleBuilder.totem("consensus: 50")),
    CoverageRow(
      "totem.merge", of: "timer-too-low", ExampleBuilder.totem("merge: 29"),
      ExampleBuilder.totem("merge: 30")),
    CoverageRow(
      "totem.downcheck", of: "timer-too-low", ExampleBuilder.totem("downcheck: 29"),
      ExampleBuilder.totem("downcheck: 30")),
    CoverageRow(
      "nodelist.names", of: "node-name-missing",
      ExampleBuilder.with {
        $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
        $0.nodes[2].removeFirst()
      }, ExampleBuilder.with { $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) } }),
    CoverageRow(
      "nodelist.link-count", of: "link-address-missing",
      ExampleBuilder.with {
        $0.nodes = [
          ExampleBuilder.node(1, links: 0...1), ExampleBuilder.node(2),
          ExampleBuilder.node(3, links: 0...1),
        ]
      }, ExampleBuilder.with { $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) } }),
    CoverageRow(
      "nodelist.link-count", of: "interface-without-address",
      ExampleBuilder.with { $0.interfaces = [["linknumber: 1", "mcastport: 5406"]] },
      ExampleBuilder.with { $0.interfaces = [["linknumber: 0", "mcastport: 5406"]] }),
    CoverageRow(
      "nodelist.family", of: "address-families-mixed",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: fd00::3" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.255.0.3" }),
    CoverageRow(
      "nodelist.duplicate-nodeid", of: "duplicate-node-id",
      ExampleBuilder.with { $0.nodes[2][1] = "nodeid: 2" },
      ExampleBuilder.with { $0.nodes[2][1] = "nodeid: 4" }),
    CoverageRow(
      "totem.link_mode", of: "link-mode-unknown", ExampleBuilder.totem("link_mode: both"),
      ExampleBuilder.totem("link_mode: active")),
    CoverageRow(
      "link.too-many", of: "too-many-links",
      ExampleBuilder.udp("udpu") {
        $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
      },
      ExampleBuilder.udp("udpu") { _ = $0 }),
    CoverageRow(
      "crypto.transport", of: "crypto-without-knet",
      ExampleBuilder.with { $0.setTotem("transport", "udpu") },
      ExampleBuilder.udp("udpu") { _ = $0 }),
  ]
}
