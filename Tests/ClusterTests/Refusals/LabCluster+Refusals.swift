import TestSupport
import Testing

extension LabCluster {
  /// The path of the file that tests prepare for `apply`.
  static let candidate = "/run/new.conf"

  /// Requires that a check refuses a command, with advice before the override, and changes nothing.
  @discardableResult
  func requireRefusal(
    of command: String, by check: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    let before = try require("cat /etc/corosync/corosync.conf")
    let said = try require(
      "corosync-edit \(command) --yes", status: 1, prints: "[\(check)]",
      sourceLocation: sourceLocation)
    let afterError = try #require(said.firstRange(of: "[\(check)]")).upperBound
    let hints = said[afterError...].split(separator: "to override: --force \(check)")
    #expect(
      hints.count > 1 && hints[0].contains("hint: "), "\(said)", sourceLocation: sourceLocation)
    #expect(
      try require("cat /etc/corosync/corosync.conf") == before, sourceLocation: sourceLocation)
    return said
  }

  /// Requires the same of a command, and of `apply` with the file that the command makes.
  func requireRefusalOnBothRoutes(
    of command: String, by check: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    try requireRefusal(of: command, by: check, sourceLocation: sourceLocation)
    try require("rm -f \(Self.candidate); corosync-edit \(command) --output \(Self.candidate)")
    try requireRefusal(
      of: "apply \(Self.candidate) --owned --in-steps", by: check, sourceLocation: sourceLocation)
  }

  /// Forces a change, and requires that `restore last` undoes it without an override.
  ///
  /// A second restore brings back the very content that the check refuses. That is accepted, unless
  /// the change `weakens` the cluster.
  func requireRestores(
    afterForcing check: String, _ command: String, weakens: Bool = false,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    func file() throws -> String { unversioned(try require("cat /etc/corosync/corosync.conf")) }
    let before = try file()
    try require("corosync-edit \(command) --yes --force \(check)", sourceLocation: sourceLocation)
    #expect(try file() != before, sourceLocation: sourceLocation)
    try require("corosync-edit restore last --yes", sourceLocation: sourceLocation)
    #expect(try file() == before, sourceLocation: sourceLocation)
    try require(
      "corosync-edit restore last --dry-run", status: weakens ? 1 : 0,
      sourceLocation: sourceLocation)
  }

  /// Leaves neither the nodes nor the qnetd host with the certificate that the lab has made.
  func removeDeviceCertificates(of nodes: [String] = ClusterTests.nodes) throws {
    for node in nodes { try require("rm -rf /etc/corosync/qdevice", on: node) }
    try forgetSignedCertificates()
  }

  /// Removes the files by which the qnetd host knows the names of clusters.
  func forgetSignedCertificates() throws {
    try require("rm -f /etc/corosync/qnetd/nssdb/cluster-*.crt", on: "qnetd")
  }
}
