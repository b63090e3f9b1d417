import TestSupport
import Testing

extension LabCluster {
  /// Starts a lab with ssh and the installed program; without `file` it has the generated one.
  static func withSSH(_ options: [String] = [], file: String? = nil) throws -> LabCluster {
    let folder = try CommandFolder()
    defer { withExtendedLifetime(folder) {} }
    let config = try file.map { ["--config", try folder.write("corosync.conf", $0)] } ?? []
    let lab = try LabCluster(["--ssh"] + options + config)
    try lab.install()
    return lab
  }

  /// The content of each node's file.
  func files(of nodes: [String] = ClusterTests.nodes) throws -> [String] {
    try nodes.map { try CommandFile.text(configuration(of: $0)) }
  }

  /// The file that all nodes have; fails if their files differ or a member runs another version.
  @discardableResult
  func commonFile(
    of nodes: [String] = ClusterTests.nodes, sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    let files = try files(of: nodes)
    #expect(Set(files).count == 1, "the files differ", sourceLocation: sourceLocation)
    let version = try #require(files[0].firstMatch(of: /config_version: (\d+)/)).1
    for node in nodes {
      let map = try map("runtime.members.", on: node)
      let joined = map.filter { $0.hasSuffix(".status (str) = joined") }
      #expect(joined.count == nodes.count, "\(map)", sourceLocation: sourceLocation)
      for member in joined {
        let prefix = member.replacing("status (str) = joined", with: "config_version ")
        let announced = map.first { $0.hasPrefix(prefix) } ?? "no config_version"
        #expect(
          announced.hasSuffix(" = \(version)"), "\(node): \(announced)",
          sourceLocation: sourceLocation)
      }
    }
    return files[0]
  }
}

/// A configuration without its version, which every change raises.
func unversioned(_ text: String) -> String { text.replacing(/config_version: \d+/, with: "") }
