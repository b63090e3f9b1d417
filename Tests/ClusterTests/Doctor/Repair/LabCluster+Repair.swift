import TestSupport
import Testing

/// The membership of a node, as corosync-quorumtool shows it.
struct Partition: Hashable {
  let ring: String
  let size: Int
  let isQuorate: Bool
  let hasAllVotes: Bool
}

/// The state of a lab according to its daemons and files, not to the program.
extension LabCluster {
  private static let files = "/etc/corosync/corosync.conf /etc/corosync/authkey"

  /// The path of a node's key on this machine.
  func keyFile(of node: String) throws -> String {
    try configuration(of: node).replacing("corosync.conf", with: "authkey")
  }

  /// Returns the options of a lab whose nodes resolve these host names.
  static func options(forHosts hosts: [String: String]) -> [String] {
    hosts.sorted(by: <).flatMap { name, address in ["--host", "\(address) \(name)"] }
  }

  /// Waits until no membership has changed for some time.
  func waitForStableMemberships(of nodes: [String], during quietTime: Duration) throws {
    var last: [Partition?] = []
    var lastChange = ContinuousClock.now
    let isStable = try poll(within: .seconds(120)) {
      let partitions = try nodes.map(partition)
      if partitions != last { lastChange = .now }
      last = partitions
      return lastChange.duration(to: .now) > quietTime ? true : nil
    }
    try #require(isStable == true, "the memberships keep changing")
  }

  /// Makes ssh to the name of a node independent of network 0.
  func resolveNamesToNetwork1() throws {
    let hosts = try "\(labFolder)/hosts"
    let text = try CommandFile.text(hosts).replacing(/10\.10\.0\.(?!\d+ ring)/, with: "10.10.1.")
    try CommandFile.write(Array(text.utf8), to: hosts)
  }

  /// Returns nil if corosync is not running on the node.
  func partition(of node: String) throws -> Partition? {
    let lines = try run(["corosync-quorumtool", "-s"], on: node).lines
    func field(_ name: String) -> String? {
      lines.first { $0.hasPrefix("\(name):") }?.split(separator: " ").last.map(String.init)
    }
    guard let ring = field("Ring ID"), let size = field("Nodes").flatMap({ Int($0) }) else {
      return nil
    }
    return Partition(
      ring: ring, size: size, isQuorate: field("Quorate") == "Yes",
      hasAllVotes: field("Total votes") == field("Expected votes"))
  }

  /// True if the daemon has the settings of its file, as far as the tests vary them.
  func runsItsFile(_ node: String) throws -> Bool {
    let written = try CommandFile.text(configuration(of: node))
      .matches(of: /\s(cluster_name|config_version|token|max_messages|ring\d_addr): (\S+)/)
      .map { "\($0.1) \($0.2)" }
    let setting =
      /(?:totem|nodelist\.node\.\d)\.(cluster_name|config_version|token|max_messages|ring\d_addr) .* = (\S+)/
    let loaded = try run(["corosync-cmapctl"], on: node).lines
      .compactMap { $0.wholeMatch(of: setting) }.map { "\($0.1) \($0.2)" }
    return written.sorted() == loaded.sorted()
  }

  /// Checks that nodes are in one quorate partition, and have and run the same file and key.
  func expectOneCluster(
    _ nodes: [String], _ comment: Comment, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let partitions = try nodes.map(partition)
    #expect(
      Set(partitions).count == 1 && partitions[0]?.isQuorate == true, comment,
      sourceLocation: sourceLocation)
    #expect(Set(try nodes.map(checksums)).count == 1, comment, sourceLocation: sourceLocation)
    for node in nodes where try partition(of: node) != nil {
      #expect(try runsItsFile(node), "\(node): \(comment)", sourceLocation: sourceLocation)
    }
  }

  /// The checksums of the file and the key of a node, if it has them.
  func checksums(on node: String) throws -> [String] {
    try checksums(below: Self.files, on: node)
  }

  /// The checksums of the file and the key of a node, and of all that the program keeps there.
  func keptChecksums(on node: String) throws -> [String] {
    try checksums(below: "\(Self.files) /var/lib/corosync-edit", on: node)
  }

  private func checksums(below paths: String, on node: String) throws -> [String] {
    let script = "find \(paths) -type f -exec sha256sum {} + | cut -d ' ' -f 1"
    return try run(["sh", "-c", script], on: node).lines
  }

  /// The process id of a node's corosync; empty if it is not running.
  func daemon(of node: String) throws -> String {
    try run(["sh", "-c", "systemctl is-active corosync && cat /run/corosync.pid"], on: node)
      .lines.dropFirst().joined()
  }

  /// The lines of Pacemaker's logs about stopped resources and fenced nodes.
  func disturbances(on node: String) throws -> [String] {
    let script = """
      grep -s 'Result of stop operation' /var/log/pacemaker/pacemaker.log; cat /var/log/fence.log
      """
    return try run(["sh", "-c", script], on: node).lines
  }
}
