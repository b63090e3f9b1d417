import TestSupport
import Testing

/// A lab on which an ``EditScenario`` is played.
struct EditedLab: EditedCluster {
  private static let sharedFile = "/etc/pve/corosync.conf"

  let lab: LabCluster
  let texts: EditScenario.Texts
  private let isOnPmxcfs: Bool
  private let folder: CommandFolder

  init(onPmxcfs: Bool, options: [String] = []) throws {
    isOnPmxcfs = onPmxcfs
    folder = try CommandFolder()
    texts = EditScenario.Texts(running: try LabCluster.configuration(options), prefix: "10.10")
    lab = try LabCluster.withSSH(
      ["--networks", "3"] + (onPmxcfs ? ["--like-hosts"] : []), file: texts.running)
  }

  /// The words that start `corosync-edit` with an editor that saves the offered text.
  var program: [String] {
    [
      "env", "VISUAL=cp \(folder["wanted.conf"])",
      "\((try? lab.labFolder) ?? "")/bin/corosync-edit",
    ]
  }

  func write(_ text: String, on nodes: [Int], reloading: Bool) throws {
    let path = try folder.write("edited.conf", text)
    if isOnPmxcfs, nodes.count == EditScenario.nodeCount {
      let reloads = try lab.reloads(of: "tres")
      let new = "\(Self.sharedFile).new"
      try lab.require("cp \(path) \(new) && mv \(new) \(Self.sharedFile)")
      _ = try poll(within: .seconds(30)) { try lab.reloads(of: "tres") > reloads ? true : nil }
      return
    }
    for node in nodes {
      try lab.require("cp \(path) /etc/corosync/corosync.conf", on: ClusterTests.nodes[node])
    }
    // The daemon may refuse the file.
    if reloading { _ = try lab.run(["corosync-cfgtool", "-R"]) }
  }

  func offer(_ text: String) throws -> String { try folder.write("wanted.conf", text) }

  func run(_ words: [String], on node: Int) throws -> (isSuccess: Bool, output: String) {
    let asks = !["verify", "doctor"].contains(words.first) || words.contains("--fix")
    let result = try lab.run(
      program + words + (asks ? ["--yes"] : []), on: ClusterTests.nodes[node],
      within: LabCluster.commandLimit)
    return (result.status == 0, result.output + result.errors)
  }

  func loadedKeys(on node: Int) throws -> String {
    try lab.run(["corosync-cmapctl"], on: ClusterTests.nodes[node]).output
  }

  func files() throws -> [String] {
    try lab.files() + (isOnPmxcfs ? [lab.run(["cat", Self.sharedFile]).output] : [])
  }

  /// Leaves out the votes, which a hand edit on one node may have put out of step.
  func membership() throws -> String {
    try ClusterTests.nodes.map { node in
      guard let partition = try lab.partition(of: node) else { return "stopped" }
      return "\(partition.size) nodes in ring \(partition.ring), quorate: \(partition.isQuorate)"
    }.joined(separator: "; ")
  }

  func keeps(_ text: String) throws -> Bool {
    let sum = try lab.run(["sha256sum", folder.write("kept.conf", text)]).output.prefix(64)
    return try ClusterTests.nodes.contains { try lab.keptChecksums(on: $0).contains(String(sum)) }
  }
}
