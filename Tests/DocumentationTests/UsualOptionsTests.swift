import TestSupport
import Testing

/// Every command has the options that the other commands make people expect.
struct UsualOptionsTests {
  /// A command that is not listed here counts as one that changes a cluster.
  private static let leavingClustersAlone: Set = [
    "status", "verify", "get", "show", "diff", "draw", "report", "explain", "history", "cmap",
    "lint",
    "fmt", "lsp", "schema", "help", "link list", "node list", "quorum show", "quorum simulate",
    "qdevice show",
  ]

  @Test func `every command accepts --json, --yes and --dry-run where they apply`() throws {
    for (words, command) in try HelpTree.load().leaves {
      let name = words.joined(separator: " ")
      let options = (command.arguments ?? []).flatMap { $0.names ?? [] }.map(\.name)
      #expect(options.contains("json") == options.contains("format"), "\(name)")
      if Self.leavingClustersAlone.contains(name) { continue }
      #expect(options.contains("yes") && options.contains("y"), "\(name)")
      // To confirm is to leave the cluster as it is.
      #expect(options.contains("dry-run") || name == "confirm", "\(name)")
    }
  }

  @Test(arguments: [["lint"], ["draw"], ["show"], ["link", "list"]])
  func `--json prints what --format json does`(command: [String]) throws {
    let line = command + [Repository.path("Examples/corosync.conf")]
    let short = try Repository.run(line + ["--json"])
    #expect(short.status == 0, "\(short)")
    #expect(try short.output == Repository.run(line + ["--format", "json"]).output)
  }
}
