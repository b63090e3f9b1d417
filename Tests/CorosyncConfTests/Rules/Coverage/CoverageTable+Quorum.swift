import CorosyncConf
import TestSupport

extension CoverageTable {
  static let quorum: [CoverageRow] = [
    CoverageRow(
      "quorum.provider", of: "quorum-provider-unknown",
      ExampleBuilder.with { $0.quorum = ["provider: votequorum"] },
      ExampleBuilder.with { $0.quorum = ["provider: corosync_ykd"] }),
    CoverageRow(
      "quorum.no-votes-source", of: "node-list-missing", ExampleBuilder.with { $0.nodes = [] },
      goodFile),
    CoverageRow(
      "quorum.two_node-device", of: "incompatible-with-device",
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.quorum.append("two_node: 1")
        $0.addDevice("lms")
      },
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.quorum.append("two_node: 0")
        $0.addDevice("lms")
      }),
    CoverageRow(
      "quorum.atb-node-meaningless", of: "setting-unused",
      ExampleBuilder.quorum("auto_tie_breaker_node: lowest"),
      ExampleBuilder.quorum("auto_tie_breaker: 1", "auto_tie_breaker_node: lowest")),
    CoverageRow(
      "quorum.atb-node", of: "tie-breaker-node",
      ExampleBuilder.quorum("auto_tie_breaker: 1", "auto_tie_breaker_node: first"),
      ExampleBuilder.quorum("auto_tie_breaker: 1", "auto_tie_breaker_node: highest")),
    CoverageRow(
      "quorum.two_node-atb", of: "two-node-with-tie-breaker",
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 1", "auto_tie_breaker: 1"]
      },
      ExampleBuilder.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 0", "auto_tie_breaker: 1"]
      }),
    CoverageRow(
      "quorum.atb-odd", of: "tie-breaker-odd-votes", ExampleBuilder.quorum("auto_tie_breaker: 1"),
      ExampleBuilder.quorum("auto_tie_breaker: 1", "wait_for_all: 1")),
    CoverageRow(
      "quorum.atb-odd", of: "tie-breaker-odd-votes",
      ExampleBuilder.with {
        $0.quorum.append("auto_tie_breaker: 1")
        $0.device = ["model: net"]
      },
      ExampleBuilder.with {
        $0.quorum += ["auto_tie_breaker: 1", "wait_for_all: 1"]
        $0.device = ["model: net"]
      }),
    CoverageRow(
      "quorum.atb-lms-odd", of: "tie-breaker-with-last-man-standing",
      ExampleBuilder.quorum("auto_tie_breaker: 1", "last_man_standing: 1"),
      ExampleBuilder.quorum("auto_tie_breaker: 1", "last_man_standing: 1", "wait_for_all: 1")),
    CoverageRow(
      "quorum.device-lms", of: "incompatible-with-device",
      ExampleBuilder.with {
        $0.quorum.append("last_man_standing: 1")
        $0.device = ["model: net"]
      }, ExampleBuilder.quorum("last_man_standing: 1")),
    CoverageRow(
      "quorum.device-atb", of: "incompatible-with-device",
      ExampleBuilder.with {
        $0.quorum += ["auto_tie_breaker: 1", "wait_for_all: 1"]
        $0.device = ["model: net"]
      },
      ExampleBuilder.with {
        $0.quorum += ["auto_tie_breaker: 1"]
        $0.device = ["model: net"]
      }),
    CoverageRow(
      "quorum.device-downscale", of: "incompatible-with-device",
      ExampleBuilder.with {
        $0.quorum.append("allow_downscale: 1")
        $0.device = ["model: net"]
      },
      ExampleBuilder.with {
        $0.quorum.append("allow_downscale: 0")
        $0.device = ["model: net"]
      }),
    CoverageRow(
      "quorum.device-votes-expected", of: "device-votes-missing",
      ExampleBuilder.with {
        $0.quorum.append("expected_votes: 5")
        $0.device = ["model: net"]
      },
      ExampleBuilder.with {
        $0.quorum.append("expected_votes: 5")
        $0.device = ["model: net", "votes: 2"]
      }),
    CoverageRow(
      "quorum.device-votes-uneven", of: "device-votes-missing",
      ExampleBuilder.with {
        $0.nodes[0].append("quorum_votes: 2")
        $0.device = ["model: net"]
      },
      ExampleBuilder.with {
        $0.nodes[0].append("quorum_votes: 2")
        $0.device = ["model: net", "votes: 1"]
      }),
    CoverageRow(
      "quorum.device-votes-high", of: "device-votes-too-high",
      ExampleBuilder.with {
        $0.quorum.append("expected_votes: 4")
        $0.device = ["model: net", "votes: 3"]
      },
      ExampleBuilder.with {
        $0.quorum.append("expected_votes: 5")
        $0.device = ["model: net", "votes: 3"]
      }),
    CoverageRow(
      "quorum.lms-votes", of: "last-man-standing",
      ExampleBuilder.with {
        $0.nodes[0].append("quorum_votes: 2")
        $0.quorum += ["last_man_standing: 1", "wait_for_all: 1"]
      },
      ExampleBuilder.with {
        $0.nodes[0].append("quorum_votes: 1")
        $0.quorum += ["last_man_standing: 1", "wait_for_all: 1"]
      }),
    CoverageRow(
      "quorum.ev-tracking", of: "vote-tracking",
      ExampleBuilder.quorum("expected_votes_tracking: 1"),
      ExampleBuilder.quorum("expected_votes_tracking: 0")),
    CoverageRow(
      "quorum.ev-tracking-write", of: "vote-tracking", ExampleBuilder.quorum("allow_downscale: 1"),
      ExampleBuilder.quorum("allow_downscale: 0")),
    CoverageRow(
      of: "quorum-too-high", ExampleBuilder.quorum("expected_votes: 510"),
      ExampleBuilder.quorum("expected_votes: 509")),
    CoverageRow(
      "cluster.config_version", of: "config-version-missing",
      ExampleBuilder.with { $0.setTotem("config_version", "0") },
      ExampleBuilder.with { $0.setTotem("config_version", "1") },
      options: RuleOptions(profile: .proxmox)),
  ]
}
