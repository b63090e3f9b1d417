import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import LintTestSupport

struct OtherProgramFileDetectorTests {
  private static let indented = goodFile.split(separator: "\n").map { "    \($0)\n" }.joined()
  private static let configMap =
    "apiVersion: v1\nkind: ConfigMap\ndata:\n  corosync.conf: |\n" + indented
  private static let nodes =
    "nodelist:\n  - name: uno\n    nodeid: 1\n  - name: dos\n    nodeid: 2\n"

  static let texts: [(String, String)] = [
    (
      "# corosync-cmapctl\ntotem.token (u32) = 3000\ntotem.secauth (str) = on\n", "corosync-cmapctl"
    ),
    (
      "Cluster information\n-------------------\nName:  shop\n\nQuorum information\n",
      "of pvecm status"
    ),
    ("Local node ID 1, transport knet\nLINK ID 0 udp\n\taddr\t= 10.0.0.1\n", "corosync-cfgtool"),
    ("May 01 10:00:00 uno corosync[7]:   [TOTEM ] A processor failed\n", "is a log"),
    (configMap, "ConfigMap"),
    (configMap.replacing("example", with: "{{ .Values.name }}"), "ConfigMap"),
    (
      "set -e\ncat <<EOF >corosync.conf\n\(goodFile)EOF\nsystemctl restart corosync\n",
      "is a script"
    ),
    (
      "#!/bin/sh\ncat >a <<EOF\n\(goodFile.replacing("example", with: "${NAME}"))EOF\n",
      "is a script"
    ),
    (
      "# Setup\n\nWrite this on every node.\n\n```\n\(goodFile)```\n\nThen start it.\n", "is a page"
    ),
    (nodes, "YAML list"), ("totem {\n  version: 2\n}\n" + nodes, "YAML list"),
    (
      "totem {\n  version: 2\n}\n" + nodes.replacing("nodelist:", with: "nodelist {") + "}\n",
      "YAML list"
    ),
  ]

  @Test(arguments: texts) func `one finding says what a text is`(text: String, kind: String) {
    let findings = report(text).findings
    #expect(findings.map(\.rule) == ["file-of-other-program"])
    #expect(findings.first?.message.contains(kind) == true, "\(findings.map(\.message))")
    #expect(findings.allSatisfy { $0.fixes.isEmpty })
  }

  @Test func `a comment without its sign makes no page`() {
    #expect(rules("Please read the manual first\n" + goodFile) == ["not-a-statement"])
  }
}
