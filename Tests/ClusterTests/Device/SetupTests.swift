import TestSupport
import Testing

extension DeviceTests {
  /// `qdevice setup` and `qdevice remove --with-service` on machines that ssh reaches.
  @Suite(.lab("--ssh", "--qnetd", "--nodes", "2"), .serialized) struct SetupTests {
    private static let nodes = ["uno", "dos"]
    private static let certificates = "/etc/corosync/qdevice"

    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
      try lab.removeDeviceCertificates(of: Self.nodes)
    }

    private func setUp(_ options: String..., status: Int32 = 0) throws -> CommandResult {
      let result = try lab.edit(["qdevice", "setup", "qnetd", "--yes"] + options)
      #expect(result.status == status, "\(result)")
      return result
    }

    /// The lines of a node's file but the version.
    private func settings(of node: String) throws -> [Substring] {
      try CommandFile.text(lab.configuration(of: node)).split(separator: "\n")
        .filter { !$0.contains("config_version:") }
    }

    /// Returns the device flags of a node: `A,V,NMW` if the device votes; nil without a device.
    private func device(of node: String) throws -> String? {
      let lines = try lab.run(["corosync-quorumtool", "-s"], on: node).lines
      return lines.first { $0.hasSuffix("(local)") }?.split(separator: " ").first {
        $0.contains(",")
      }.map(String.init)
    }

    private func expectNoDevice(
      _ before: [Substring], sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
      for node in Self.nodes {
        #expect(try settings(of: node) == before, "\(node)", sourceLocation: sourceLocation)
        #expect(try device(of: node) == nil, "\(node)", sourceLocation: sourceLocation)
        let rest = try lab.run(["ls", Self.certificates], on: node)
        #expect(rest.status != 0, "\(node): \(rest)", sourceLocation: sourceLocation)
        let service = try lab.run(["systemctl", "is-active", "corosync-qdevice"], on: node)
        #expect(service.lines == ["inactive"], "\(node)", sourceLocation: sourceLocation)
      }
    }

    /// The commands that a refusal names.
    private func advice(_ result: CommandResult) -> [String] {
      result.errors.split(separator: "\n").compactMap { line in
        line.hasPrefix("  hint: ") ? String(line.dropFirst(8)) : nil
      }
    }

    @Test func whatIsMissingIsNamedForAllMachinesBeforeAnythingIsChanged() throws {
      let before = try settings(of: "uno")
      let tools = [
        ("dos", "/usr/sbin/corosync-qdevice-net-certutil"),
        ("qnetd", "/usr/bin/corosync-qnetd-certutil"),
      ]
      for (host, tool) in tools {
        _ = try lab.run(["mount", "--bind", "/dev/null", tool], on: host)
      }
      let bare = try setUp(status: 1)
      for (host, tool) in tools { _ = try lab.run(["umount", tool], on: host) }
      #expect(
        advice(bare) == [
          "ssh dos apt-get install -y corosync-qdevice",
          "ssh qnetd apt-get install -y corosync-qnetd",
        ], "\(bare)")
      let closed = try setUp("--port", "5999", status: 1)
      #expect(
        closed.errors.contains("uno and dos can't reach corosync-qnetd at qnetd, TCP port 5999"),
        "\(closed)")
      try lab.ssh("stop", "qnetd")
      let silent = try setUp(status: 1)
      #expect(silent.errors.contains("error: qnetd: ssh failed: "), "\(silent)")
      try lab.ssh("start", "qnetd")
      try lab.stopDaemon("qnetd")
      let stopped = try setUp(status: 1)
      try expectNoDevice(before)
      let line = try #require(advice(stopped).first, "\(stopped)")
      #expect(try lab.run(["sh", "-c", line]).status == 0, "\(line)")
    }
  }
}
