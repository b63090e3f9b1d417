import CorosyncConf

extension CoverageTable {
  private static func heuristics(_ lines: String...) -> String {
    ExampleBuilder.with {
      $0.addDevice("lms")
      $0.heuristics = lines
    }
  }

  static let device: [CoverageRow] = [
    CoverageRow(
      "qdevice.no-model", of: "device-model", ExampleBuilder.with { $0.device = ["votes: 1"] },
      ExampleBuilder.with { $0.device = ["model: net"] }),
    CoverageRow(
      "qdevice.model", of: "device-model", ExampleBuilder.with { $0.device = ["model: disk"] },
      ExampleBuilder.with { $0.device = ["model: net"] }),
    CoverageRow(
      "heuristics.timeout", of: "device-value-refused", heuristics("timeout: 999"),
      heuristics("timeout: 1000")),
    CoverageRow(
      "heuristics.sync_timeout", of: "device-value-refused", heuristics("sync_timeout: 120001"),
      heuristics("sync_timeout: 120000")),
    CoverageRow(
      "heuristics.interval", of: "device-value-refused", heuristics("interval: 3600001"),
      heuristics("interval: 3600000")),
    CoverageRow(
      "heuristics.mode", of: "device-value-refused", heuristics("mode: always"),
      heuristics("mode: SYNC")),
    CoverageRow(
      "heuristics.exec-name", of: "heuristics-without-command",
      heuristics("mode: on", "exec_a: /bin/true", "exec_a.b: /bin/true"),
      heuristics("mode: on", "exec_a: /bin/true")),
    CoverageRow(
      "heuristics.exec-store", of: "heuristics-without-command",
      heuristics("mode: on", "exec_a: /bin/true", "exec_b: /bin/sh -c 'x y'"),
      heuristics("mode: on", "exec_a: /bin/true", #"exec_b: /bin/sh -c "x y""#)),
    CoverageRow(
      "heuristics.none", of: "heuristics-without-command", heuristics("mode: on"),
      heuristics("mode: off")),
    CoverageRow(
      "heuristics.too-many", of: "heuristics-without-command", commands(33), commands(32)),
    CoverageRow(
      "qnet.tls", of: "device-value-refused", ExampleBuilder.device("tls: maybe"),
      ExampleBuilder.device("tls: REQUIRED")),
    CoverageRow(
      "qnet.host", of: "device-incomplete",
      ExampleBuilder.with {
        $0.device = ["model: net"]
        $0.net = ["algorithm: lms"]
      }, ExampleBuilder.device("port: 5403")),
    CoverageRow(
      "qnet.port", of: "device-value-refused", ExampleBuilder.device("port: 65536"),
      ExampleBuilder.device("port: 65535")),
    CoverageRow(
      "qnet.cluster_name", of: "device-incomplete",
      ExampleBuilder.with {
        $0.setTotem("cluster_name", nil)
        $0.device = ["model: net"]
        $0.net = ["host: q.example.org"]
      }, ExampleBuilder.device("port: 5403")),
    CoverageRow(
      "qnet.heartbeat", of: "device-timers",
      ExampleBuilder.with { $0.device = ["model: net", "timeout: 1249"] },
      ExampleBuilder.with { $0.device = ["model: net", "timeout: 1250"] }),
    CoverageRow(
      "qnet.algorithm", of: "device-value-refused",
      ExampleBuilder.with { $0.addDevice("split", "votes: 1") }, ExampleBuilder.device("port: 5403")
    ),
    CoverageRow(
      "qnet.algorithm-test", of: "device-value-refused",
      ExampleBuilder.with { $0.addDevice("test", "votes: 1") }, ExampleBuilder.device("port: 5403")),
    CoverageRow(
      "qnet.tie_breaker", of: "device-value-refused", ExampleBuilder.device("tie_breaker: first"),
      ExampleBuilder.device("tie_breaker: 4294967295")),
    CoverageRow(
      "qnet.connect_timeout", of: "device-value-refused",
      ExampleBuilder.device("connect_timeout: 999"),
      ExampleBuilder.device("connect_timeout: 1000")),
    CoverageRow(
      "qnet.force_ip_version", of: "device-value-refused",
      ExampleBuilder.device("force_ip_version: 5"),
      ExampleBuilder.device("force_ip_version: 6")),
    CoverageRow(
      "qnet.keep_active", of: "device-value-refused",
      ExampleBuilder.device("keep_active_partition_tie_breaker: maybe"),
      ExampleBuilder.device("keep_active_partition_tie_breaker: off")),
    CoverageRow(
      "qnet.ffsplit-votes", of: "device-votes-and-algorithm",
      ExampleBuilder.with {
        $0.device = ["model: net"]
        $0.net = ["host: q"]
      },
      ExampleBuilder.with {
        $0.device = ["model: net", "votes: 1"]
        $0.net = ["host: q"]
      }),
    CoverageRow(
      "qnet.ffsplit-node-votes", of: "device-votes-and-algorithm",
      ExampleBuilder.with {
        $0.nodes[0].append("quorum_votes: 2")
        $0.device = ["model: net", "votes: 1"]
      },
      ExampleBuilder.with {
        $0.nodes[0].append("quorum_votes: 1")
        $0.device = ["model: net", "votes: 1"]
      }),
    CoverageRow(
      "qdevice.node-id", of: "device-incomplete",
      ExampleBuilder.with {
        $0.nodes[2] = ["name: tres", "ring1_addr: 10.1.0.3"]
        $0.device = ["model: net"]
        $0.net = ["host: q.example.org"]
      },
      ExampleBuilder.with {
        $0.nodes[2] = ["name: tres", "nodeid: 3", "ring1_addr: 10.1.0.3"]
        $0.device = ["model: net"]
        $0.net = ["host: q.example.org"]
      }),
    CoverageRow(
      "qdevice.node-invisible", of: "node-unfindable",
      ExampleBuilder.with {
        $0.nodes[2] = ["nodeid: 3"]
        $0.device = ["model: net"]
      }, ExampleBuilder.with { $0.device = ["model: net"] }),
    CoverageRow(
      "qdevice.no-nodes", of: "node-list-missing",
      ExampleBuilder.with {
        $0.nodes = []
        $0.device = ["model: net"]
      }, ExampleBuilder.with { $0.device = ["model: net"] }),
    CoverageRow(
      "qnetd.2nodelms", of: "device-votes-and-algorithm",
      ExampleBuilder.device("algorithm: 2nodelms"),
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.addDevice("2nodelms")
      }),
  ]
}
