import CorosyncConf
import TestSupport

extension CoverageTable {
  static let quorum: [CoverageRow] = [
    CoverageRow(
      "quorum.provider", of: "quorum-provider-unknown",
      RuleExample.with { $0.quorum = ["provider: votequorum"] },
      RuleExample.with { $0.quorum = ["provider: corosync_ykd"] }),
    CoverageRow(
      "quorum.no-votes-source", of: "node-list-missing", RuleExample.with { $0.nodes = [] },
      goodFile),
    CoverageRow(
      "quorum.two_node-device", of: "incompatible-with-device",
      RuleExample.with {
        $0.nodes.removeLast()
        $0.quorum.append("two_node: 1")
        $0.addDevice("lms")
      },
      RuleExample.with {
        $0.nodes.removeLast()
        $0.quorum.append("two_node: 0")
        $0.addDevice("lms")
      }),
    CoverageRow(
      "quorum.atb-node-meaningless", of: "tie-breaker-node",
      RuleExample.quorum("auto_tie_breaker_node: lowest"),
      RuleExample.quorum("auto_tie_breaker: 1", "auto_tie_breaker_node: lowest")),
    CoverageRow(
      "quorum.atb-node", of: "tie-breaker-node",
      RuleExample.quorum("auto_tie_breaker: 1", "auto_tie_breaker_node: first"),
      RuleExample.quorum("auto_tie_breaker: 1", "auto_tie_breaker_node: highest")),
    CoverageRow(
      "quorum.two_node-atb", of: "two-node-with-tie-breaker",
      RuleExample.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 1", "auto_tie_breaker: 1"]
      },
      RuleExample.with {
        $0.nodes.removeLast()
        $0.quorum += ["two_node: 0", "auto_tie_breaker: 1"]
      }),
    CoverageRow(
      "quorum.atb-odd", of: "tie-breaker-odd-votes", RuleExample.quorum("auto_tie_breaker: 1"),
      RuleExample.quorum("auto_tie_breaker: 1", "wait_for_all: 1")),
    CoverageRow(
      "quorum.atb-odd", of: "tie-breaker-odd-votes",
      RuleExample.with {
        $0.quorum.append("auto_tie_breaker: 1")
        $0.device = ["model: net"]
      },
      RuleExample.with {
        $0.quorum += ["auto_tie_breaker: 1", "wait_for_all: 1"]
        $0.device = ["model: net"]
      }),
    CoverageRow(
      "quorum.atb-lms-odd", of: "tie-breaker-with-last-man-standing",
      RuleExample.quorum("auto_tie_breaker: 1", "last_man_standing: 1"),
      RuleExample.quorum("auto_tie_breaker: 1", "last_man_standing: 1", "wait_for_all: 1")),
    CoverageRow(
      "quorum.device-lms", of: "incompatible-with-device",
      RuleExample.with {
        $0.quorum.append("last_man_standing: 1")
        $0.device = ["model: net"]
      }, RuleExample.quorum("last_man_standing: 1")),
    CoverageRow(
      "quorum.device-atb", of: "incompatible-with-device",
      RuleExample.with {
        $0.quorum += ["auto_tie_breaker: 1", "wait_for_all: 1"]
        $0.device = ["model: net"]
      },
      RuleExample.with {
        $0.quorum += ["auto_tie_breaker: 1"]
        $0.device = ["model: net"]
      }),
    CoverageRow(
      "quorum.device-downscale", of: "incompatible-with-device",
      RuleExample.with {
        $0.quorum.append("allow_downscale: 1")
        $0.device = ["model: net"]
      },
      RuleExample.with {
        $0.quorum.append("allow_downscale: 0")
        $0.device = ["model: net"]
      }),
    CoverageRow(
      "quorum.device-votes-expected", of: "device-votes-missing",
      RuleExample.with {
        $0.quorum.append("expected_votes: 5")
        $0.device = ["model: net"]
      },
      RuleExample.with {
        $0.quorum.append("expected_votes: 5")
        $0.device = ["model: net", "votes: 2"]
      }),
    CoverageRow(
      "quorum.device-votes-uneven", of: "device-votes-missing",
      RuleExample.with {
        $0.nodes[0].append("quorum_votes: 2")
        $0.device = ["model: net"]
      },
      RuleExample.with {
        $0.nodes[0].append("quorum_votes: 2")
        $0.device = ["model: net", "votes: 1"]
      }),
    CoverageRow(
      "quorum.device-votes-high", of: "device-votes-too-high",
      RuleExample.with {
        $0.quorum.append("expected_votes: 4")
        $0.device = ["model: net", "votes: 3"]
      },
      RuleExample.with {
        $0.quorum.append("expected_votes: 5")
        $0.device = ["model: net", "votes: 3"]
      }),
    CoverageRow(
      "quorum.lms-votes", of: "last-man-standing",
      RuleExample.with {
        $0.nodes[0].append("quorum_votes: 2")
        $0.quorum += ["last_man_standing: 1", "wait_for_all: 1"]
      },
      RuleExample.with {
        $0.nodes[0].append("quorum_votes: 1")
        $0.quorum += ["last_man_standing: 1", "wait_for_all: 1"]
      }),
    CoverageRow(
      "quorum.ev-tracking", of: "vote-tracking", RuleExample.quorum("expected_votes_tracking: 1"),
      RuleExample.quorum("expected_votes_tracking: 0")),
    CoverageRow(
      "quorum.ev-tracking-write", of: "vote-tracking", RuleExample.quorum("allow_downscale: 1"),
      RuleExample.quorum("allow_downscale: 0")),
    CoverageRow(
      of: "quorum-too-high", RuleExample.quorum("expected_votes: 510"),
      RuleExample.quorum("expected_votes: 509")),
    CoverageRow(
      "cluster.config_version", of: "config-version-missing",
      RuleExample.with { $0.setTotem("config_version", "0") },
      RuleExample.with { $0.setTotem("config_version", "1") },
      options: RuleOptions(profile: .proxmox)),
  ]
}
