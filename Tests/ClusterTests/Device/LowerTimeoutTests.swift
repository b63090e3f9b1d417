import TestSupport
import Testing

extension DeviceTests {
  /// A device timeout that is too short for the running corosync-qdevice.
  @Suite(.serialized) struct LowerTimeoutTests {
    private static let nodes = ["uno", "dos"]
    private static let set = "corosync-edit qdevice set --yes --device-timeout"

    @Test func theServiceGetsTheTimeoutBeforeCorosyncDoes() throws {
      let lab = try LabCluster.withSSH(["--qnetd", "--nodes", "2"])
      defer { lab.takeDown() }
      try lab.require("corosync-edit qdevice setup 10.10.0.100 --yes")
      try lab.require("\(Self.set) 7000")
      // This is 71 % of the timeout in the file, but half of the running one.
      try lab.require("\(Self.set) 5000", status: 1, prints: "[device-timeout-lowered]")

      let file = try lab.commonFile(of: Self.nodes)
      try lab.beforeSystemctl(
        "case \"$*\" in *start*corosync-qdevice*) [ -e /run/failed ] || { : >/run/failed; exit 1; }; esac"
      ) {
        try lab.require("\(Self.set) 2000 --restart", status: 4, prints: "the file is unchanged")
      }
      #expect(try lab.commonFile(of: Self.nodes) == file)
      #expect(try lab.value("quorum.device.timeout", on: "uno") == "7000")

      for node in Self.nodes { try lab.require(": >/run/failed", on: node) }
      let printed = try lab.requireKeepsToPlan("\(Self.set) 2000 --restart -v", among: Self.nodes)
      let beforeWrite = try #require(printed.split(separator: "written; old content").first)
      #expect(beforeWrite.contains("step 2 of 2: restart corosync-qdevice on dos"), "\(printed)")
      #expect(!printed.contains("restart pending"), "\(printed)")
      for node in Self.nodes {
        try lab.require(
          "corosync-qdevice-tool -sv | grep '^HB interval:[[:space:]]*2000ms'", on: node)
        #expect(try lab.value("quorum.device.timeout", on: node) == "2000")
      }
      try lab.require("corosync-edit verify")
    }
  }
}
