import CorosyncConf
import TestSupport

extension CoverageTable {
  static let moreMistakes: [CoverageRow] = [
    CoverageRow(
      of: "misplaced-key", ExampleBuilder.totem("two_node: 0"),
      ExampleBuilder.quorum("two_node: 0")),
    CoverageRow(
      of: "key-of-other-transport",
      ExampleBuilder.with { $0.interfaces = [["mcastaddr: 239.1.1.1"]] },
      ExampleBuilder.udp("udp") { $0.interfaces = [["mcastaddr: 239.1.1.1"]] }),
    CoverageRow(
      of: "setting-unused", ExampleBuilder.quorum("last_man_standing_window: 500"),
      ExampleBuilder.quorum(
        "last_man_standing: 1", "last_man_standing_window: 500", "wait_for_all: 1")
    ),
    CoverageRow(
      of: "setting-unused", ExampleBuilder.tail("logging {", "to_logfile: yes", "}"),
      ExampleBuilder.tail("logging {", "to_logfile: yes", "logfile: /tmp/log", "}")),
    CoverageRow(
      of: "setting-unused", ExampleBuilder.tail("logging {", "to_logfile: yes", "}"),
      ExampleBuilder.tail("logging {", "to_logfile: no", "}")),
    CoverageRow(
      of: "setting-unused", ExampleBuilder.tail("logging {", "to_logfile: on", "}"),
      ExampleBuilder.tail("logging {", "to_logfile: off", "}")),
    CoverageRow(
      of: "setting-unused", ExampleBuilder.totem("knet_compression_threshold: 500"),
      ExampleBuilder.totem("knet_compression_model: zlib", "knet_compression_threshold: 500")),
    CoverageRow(
      of: "setting-unused", ExampleBuilder.totem("knet_compression_level: 5"),
      ExampleBuilder.totem("knet_compression_model: zlib", "knet_compression_level: 5")),
    CoverageRow(
      of: "setting-unused", ExampleBuilder.totem("max_network_delay: 100"),
      ExampleBuilder.totem("heartbeat_failures_allowed: 2", "max_network_delay: 100")),
    CoverageRow(
      of: "duplicate-node-name", ExampleBuilder.with { $0.nodes[2][0] = "name: DOS" },
      ExampleBuilder.with { $0.nodes[2][0] = "name: DOS2" }),
    CoverageRow(
      of: "cluster-name-unusable",
      ExampleBuilder.with { $0.setTotem("cluster_name", String(repeating: "x", count: 33)) },
      ExampleBuilder.with { $0.setTotem("cluster_name", String(repeating: "x", count: 32)) }),
    CoverageRow(
      of: "cluster-name-unusable",
      ExampleBuilder.with { $0.setTotem("cluster_name", "") },
      ExampleBuilder.with { $0.setTotem("cluster_name", "a-B_3") }),
    CoverageRow(
      of: "node-name-unusable", ExampleBuilder.with { $0.nodes[2][0] = "name: tres 3" },
      ExampleBuilder.with { $0.nodes[2][0] = "name: tres_3-a.example" }),
    CoverageRow(
      of: "config-version-shadowed",
      ExampleBuilder.with { $0.head = ["# config_version: 9"] },
      ExampleBuilder.with { $0.head = ["# config_version: 1"] }),
    CoverageRow(
      of: "address-unusable",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 127.0.0.1" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 128.0.0.1" }),
    CoverageRow(
      of: "address-unusable",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 224.0.0.1" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 223.0.0.1" }),
    CoverageRow(
      of: "address-unusable", ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.0" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.9" }),
    CoverageRow(
      of: "address-unusable",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.255" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.254" }),
    CoverageRow(
      of: "address-notation",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.03" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: 10.0.0.3" }),
    CoverageRow(
      of: "node-unnamed", ExampleBuilder.with { $0.nodes[2].removeFirst() }, goodFile),
    CoverageRow(
      of: "even-votes-without-tie-breaker",
      ExampleBuilder.with { $0.nodes.append(ExampleBuilder.node(4)) },
      ExampleBuilder.with {
        $0.nodes.append(ExampleBuilder.node(4))
        $0.quorum.append("auto_tie_breaker: 1")
      }),
    CoverageRow(
      of: "priority-without-passive",
      ExampleBuilder.with {
        $0.totem.append("link_mode: rr")
        $0.interfaces = [["knet_link_priority: 2"]]
      },
      ExampleBuilder.with {
        $0.totem.append("link_mode: passive")
        $0.interfaces = [["knet_link_priority: 2"]]
      }),
    CoverageRow(
      of: "key-without-crypto",
      ExampleBuilder.with {
        $0.removeCrypto()
        $0.totem.append("keyfile: /k")
      }, ExampleBuilder.totem("keyfile: /k")),
    CoverageRow(
      of: "text-before-lines",
      goodFile.split(separator: "\n").map { "> \($0)\n" }.joined(), goodFile),
    CoverageRow(of: "file-empty", "# to be written\n", goodFile),
    CoverageRow(
      of: "file-of-other-program",
      "version: 3\nservices:\n  web:\n    image: nginx\n", goodFile),
    CoverageRow(
      of: "key-file-missing", ExampleBuilder.totem("keyfile: /none"), goodFile,
      options: onMachine),
    CoverageRow(
      of: "key-file-exposed", ExampleBuilder.totem("keyfile: /open"), goodFile,
      options: onMachine),
    CoverageRow(
      of: "read-differently", ExampleBuilder.totem("token:3000"),
      ExampleBuilder.totem("token: 3000"), options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "read-differently", ExampleBuilder.with { $0.setTotem("cluster_name", "a}b") },
      ExampleBuilder.with { $0.setTotem("cluster_name", "ab") }, options: RuleOptions(profile: .pcs)
    ),
    CoverageRow(
      of: "key-newer-than-release", ExampleBuilder.totem("knet_mtu: 0"), goodFile,
      release: Release(3, 1, 6)),
    CoverageRow(
      of: "retired-section", ExampleBuilder.tail("service {", "}"), goodFile),
    CoverageRow(
      of: "retired-section",
      ExampleBuilder.tail("logging {", "logger {", "ident: AMF", "}", "}"),
      ExampleBuilder.tail("logging {", "logger_subsys {", "subsys: CPG", "}", "}")),
    CoverageRow(of: "reserved-key", ExampleBuilder.tail("runtime {", "x: 1", "}"), goodFile),
    CoverageRow(
      of: "reserved-key", ExampleBuilder.tail("uidgid.uid.0: 1"),
      ExampleBuilder.tail("uidgid {", "uid: 0", "gid: 0", "}")),
    CoverageRow(
      of: "interface-repeated",
      ExampleBuilder.with { $0.interfaces = [["linknumber: 0"], ["mcastport: 5405"]] },
      ExampleBuilder.with { $0.interfaces = [["linknumber: 0", "mcastport: 5405"]] }),
    CoverageRow(
      of: "link-without-interface",
      ExampleBuilder.with { $0.twoLinks(interfaces: [["linknumber: 1"]]) },
      ExampleBuilder.with { $0.twoLinks(interfaces: [["linknumber: 1"], ["linknumber: 0"]]) },
      options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "link-without-interface",
      ExampleBuilder.with { $0.twoLinks(interfaces: [["mcastport: 5405"], ["linknumber: 1"]]) },
      ExampleBuilder.with { $0.twoLinks(interfaces: []) }, options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "link-without-interface",
      ExampleBuilder.with { $0.twoLinks(interfaces: [["ringnumber: 0"]]) },
      ExampleBuilder.with { $0.twoLinks(interfaces: [["ringnumber: 0"], ["ringnumber: 1"]]) },
      options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "interface-without-link",
      ExampleBuilder.with { $0.interfaces = [["linknumber: 0"], ["linknumber: 1"]] },
      ExampleBuilder.with { $0.twoLinks(interfaces: [["linknumber: 0"], ["linknumber: 1"]]) },
      options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "sections-grown-together",
      ExampleBuilder.with {
        $0.nodes = [ExampleBuilder.node(1) + ExampleBuilder.node(2), ExampleBuilder.node(3)]
      },
      ExampleBuilder.with { $0.nodes[2] += ExampleBuilder.node(3) }),
    CoverageRow(of: "many-nodes", nodes(33), nodes(32)),
    // Forming the cluster takes 45.14 s with 29 nodes, and 43.72 s with 28.
    CoverageRow(
      of: "fenced-while-forming", nodes(29), nodes(28),
      options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "differs-from-guide", ExampleBuilder.with { _ in },
      ExampleBuilder.totem("token: 29000"), options: RuleOptions(profile: .aws)),
    CoverageRow(
      of: "differs-from-guide", ExampleBuilder.totem("token: 20000", "join: 50"),
      ExampleBuilder.totem("token: 20000", "join: 60"), options: RuleOptions(profile: .gcp)),
    CoverageRow(
      of: "udp-without-link-0",
      ExampleBuilder.udp("udp") {
        $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) }
      },
      ExampleBuilder.udp("udp") { _ in }),
    CoverageRow(
      of: "key-of-other-transport",
      ExampleBuilder.udp("udp") { $0.totem.append("link_mode: active") },
      ExampleBuilder.totem("link_mode: active")),
    CoverageRow(
      of: "setting-unused",
      ExampleBuilder.udp("udp") { $0.interfaces = [["broadcast: yes", "mcastaddr: 239.1.1.1"]] },
      ExampleBuilder.udp("udp") { $0.interfaces = [["broadcast: no", "mcastaddr: 239.1.1.1"]] }),
    CoverageRow(
      of: "setting-unused",
      ExampleBuilder.udp("udp") { $0.interfaces = [["broadcast: yes", "ttl: 2"]] },
      ExampleBuilder.udp("udp") { $0.interfaces = [["ttl: 2"]] }),
    CoverageRow(
      of: "encryption-off",
      ExampleBuilder.with { $0.setTotem("crypto_hash", "none") },
      ExampleBuilder.with { $0.setTotem("crypto_hash", nil) }, release: .next),
    CoverageRow(
      of: "encryption-off",
      ExampleBuilder.with {
        $0.setTotem("crypto_hash", nil)
        $0.totem.append("secauth: off")
      }, ExampleBuilder.totem("secauth: off"), release: .next),
    CoverageRow(
      of: "encryption-implicit",
      ExampleBuilder.with { $0.setTotem("crypto_cipher", nil) },
      ExampleBuilder.with { $0.setTotem("crypto_hash", nil) }, release: .next),
    CoverageRow(
      of: "transport-unknown", ExampleBuilder.udp("udpu") { _ in }, goodFile,
      release: .next),
    CoverageRow(
      of: "config-version-signed",
      ExampleBuilder.with { $0.setTotem("config_version", "-1") },
      ExampleBuilder.with { $0.setTotem("config_version", "01") }),
    CoverageRow(
      of: "config-version-signed",
      ExampleBuilder.with { $0.setTotem("config_version", "+1") }, goodFile),
    CoverageRow(
      of: "byte-order-mark", "\u{FEFF}" + goodFile, "\n\u{FEFF}" + goodFile),
    CoverageRow(
      of: "inline-comment",
      ExampleBuilder.with { $0.setTotem("cluster_name", "# none yet") },
      ExampleBuilder.with {
        $0.setTotem("cluster_name", nil)
        $0.totem.append("cluster_name:#none")
      }),
    CoverageRow(
      of: "dotted-key", ExampleBuilder.totem("interface.0.mcastport: 5410"),
      ExampleBuilder.tail("interface.0.mcastport: 5410")),
    CoverageRow(
      of: "dotted-key", ExampleBuilder.tail("nodelist.node.2.ring1_addr: 10.1.0.3"),
      ExampleBuilder.tail("nodelist.node.x.ring1_addr: 10.1.0.3")),
    CoverageRow(
      of: "unknown-key",
      ExampleBuilder.with { $0.nodes[2].append("ringX_addr: 10.1.0.3") },
      ExampleBuilder.with { $0.nodes[2].append("ring1_addr: 10.1.0.3") }),
    CoverageRow(
      of: "unknown-key", ExampleBuilder.with { $0.nodes[2].append("link1_addr: 10.1.0.3") },
      ExampleBuilder.with { $0.nodes[2].append("ipmi_addr: 10.1.0.3") }),
    CoverageRow(
      of: "unknown-key", ExampleBuilder.with { $0.nodes[2].append("id: 3") },
      ExampleBuilder.with { $0.nodes[2].append("rack: 3") }),
    CoverageRow(
      of: "unknown-key", ExampleBuilder.with { $0.nodes[2].append("vote: 1") },
      ExampleBuilder.with { $0.nodes[2].append("weight: 1") }),
    CoverageRow(
      of: "unknown-key", ExampleBuilder.with { $0.interfaces = [["priority: 2"]] },
      ExampleBuilder.with { $0.interfaces = [["knet_link_priority: 2"]] }),
    CoverageRow(
      of: "duplicate-key",
      ExampleBuilder.with { $0.twoDevices("host: 10.0.0.9", "host: 10.0.0.8") },
      ExampleBuilder.with { $0.twoDevices("host: 10.0.0.9", "host: 10.0.0.9") }),
    CoverageRow(
      of: "duplicate-key", subsystems("QUORUM", "QUORUM"),
      subsystems("QUORUM", "TOTEM")),
    CoverageRow(
      of: "device-host-in-cluster",
      ExampleBuilder.with { $0.twoDevices("algorithm: lms", "host: UNO") },
      ExampleBuilder.with { $0.twoDevices("algorithm: lms", "host: uno.example.org") }),
    CoverageRow(
      of: "device-host-in-cluster",
      ExampleBuilder.with { $0.twoDevices("algorithm: lms", "host: 10.0.0.2") },
      ExampleBuilder.with { $0.twoDevices("algorithm: lms", "host: 10.0.0.22") }),
    CoverageRow(
      of: "device-host-in-cluster",
      ExampleBuilder.with { $0.twoDevices("algorithm: lms", "host: ::ffff:10.0.0.2") },
      ExampleBuilder.with { $0.twoDevices("algorithm: lms", "host: ::ffff:10.0.0.22") }),
    CoverageRow(
      of: "heuristics-without-command",
      ExampleBuilder.with { $0.checks("exec_ping: ping -c 1 10.0.0.9") },
      ExampleBuilder.with { $0.checks("exec_ping: /bin/ping -c 1 10.0.0.9") }),
    CoverageRow(
      of: "tie-breaker-node", ExampleBuilder.device("tie_breaker: 4"),
      ExampleBuilder.device("tie_breaker: 3")),
    CoverageRow(
      of: "read-differently",
      ExampleBuilder.with { $0.head = ["# B\u{FC}ro"] },
      ExampleBuilder.with { $0.head = ["# Buero"] },
      options: RuleOptions(profile: .pcs), latin1: true),
    CoverageRow(
      of: "dotted-node-name", ExampleBuilder.with { $0.nodes[2][0] = "name: tres.example.com" },
      ExampleBuilder.with { $0.nodes[2][0] = "name: tres-example" },
      options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "two-node-on-proxmox",
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.quorum.append("two_node: 1")
      }, ExampleBuilder.with { $0.nodes.removeLast() }, options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "read-differently", subsystems("QUORUM", "TOTEM"),
      ExampleBuilder.with { $0.interfaces = [["linknumber: 0"], ["linknumber: 1"]] },
      options: RuleOptions(profile: .proxmox)),
    CoverageRow(
      of: "address-unusable",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: localhost" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: localhosts" }),
    CoverageRow(
      of: "address-unusable",
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: ::ffff:127.0.0.1" },
      ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: ::ffff:10.0.0.9" }),
  ]

  /// The machine of a node, with a good key file, a missing one, and one that all users can read.
  private static var onMachine: RuleOptions {
    RuleOptions(
      machine: RuleOptions.Machine(hostName: "uno", addresses: []) { path in
        HostFacts.KeyFile(
          path: path, content: path == "/none" ? .unreadable("No such file") : .bytes(256),
          permissions: path == "/open" ? 0o644 : 0o400)
      })
  }

  /// A configuration with two sections `logger_subsys` that log differently.
  private static func subsystems(_ first: String, _ second: String) -> String {
    ExampleBuilder.tail(
      "logging {", "logger_subsys {", "subsys: \(first)", "debug: on", "}", "logger_subsys {",
      "subsys: \(second)", "debug: off", "}", "}")
  }
}

extension ExampleBuilder {
  /// Adds two sections `device`, each with a line in its section `net`.
  fileprivate mutating func twoDevices(_ first: String, _ second: String) {
    device = ["model: net"]
    net = [first, "algorithm: lms"]
    quorum += ["device {", "net {", second, "}", "}"]
  }

  /// Gives three nodes two links, described by some sections `interface`.
  fileprivate mutating func twoLinks(interfaces: [[String]]) {
    nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
    self.interfaces = interfaces
  }

  /// Adds a device whose heuristics have a command.
  fileprivate mutating func checks(_ command: String) {
    device = ["model: net"]
    net = ["host: 10.0.0.9", "algorithm: lms"]
    heuristics = ["mode: on", command]
  }
}
