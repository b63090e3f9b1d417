import TestSupport
import Testing

/// Shell commands on the nodes of a lab, for tests of what runs on top of corosync.
extension LabCluster {
  /// The link that `systemctl enable sbd` makes; a lab has no watchdog for the real sbd.
  private static let sbdLink = "/etc/systemd/system/corosync.service.requires/sbd.service"

  /// Runs a script, and requires its exit status and a text in what it prints; returns all of that.
  @discardableResult
  func require(
    _ script: String, on node: String = "uno", status: Int32 = 0, prints text: String? = nil,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    let result = try run(["sh", "-c", script], on: node, within: Self.commandLimit)
    let printed = result.output + result.errors
    let hasText = text.map { printed.contains($0) } ?? true
    try #require(result.status == status && hasText, "\(result)", sourceLocation: sourceLocation)
    return printed
  }

  /// Makes SBD seem enabled on exactly these nodes.
  func enableSBD(on enabled: [String], of nodes: [String] = ClusterTests.nodes) throws {
    for node in nodes {
      let command = enabled.contains(node) ? "install -D /dev/null" : "rm -f"
      try require("\(command) \(Self.sbdLink)", on: node)
    }
  }

  /// Runs `body` while each call of systemctl first runs a script, which sees its arguments.
  func beforeSystemctl(_ script: String, during body: () throws -> Void) throws {
    let path = "\(try labFolder)/bin/systemctl"
    let original = try CommandFile.text(path)
    let install = #"printf '%s\n' "$1" | install /dev/stdin "$0""#
    defer { _ = try? run(["sh", "-c", install, path, original]) }
    try #require(run(["sh", "-c", install, path, "#!/bin/sh\n\(script)\n\(original)"]).status == 0)
    try body()
  }

  /// Runs a job on uno, and kills it when uno or another node calls systemctl with these arguments.
  func killJob(_ command: String, atSystemctl arguments: String) throws {
    let pid = "\(try labFolder)/job.pid"
    try beforeSystemctl(#"[ "$*" != "\#(arguments)" ] || { kill -9 "$(cat \#(pid))"; exit 1; }"#) {
      try require(
        "sh -c 'echo $$ >\(pid); exec corosync-edit \(command) --yes'; exit $?", status: 137)
    }
  }
}
