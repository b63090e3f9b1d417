import TestSupport
import Testing

/// The library for C and Python does not save over the file of a running cluster.
@Suite(.needsLab, .serialized) struct SaveLiveFileTests {
  private static let localCopy = "/etc/corosync/corosync.conf"

  /// The command that gives a file another token, and saves it at a path.
  private func saving(_ source: String, at target: String) throws -> String {
    let code = """
      import sys, pathlib, corosync_conf
      document = corosync_conf.Document(pathlib.Path(sys.argv[1]))
      document["totem.token"] = 9000
      document.save(sys.argv[2])
      """
    return """
      LD_LIBRARY_PATH='\(try CommandProcess.buildDirectory())' \
      PYTHONPATH='\(Repository.path("Packaging/python"))' \
      /usr/bin/python3 -B -c '\(code)' \(source) \(target)
      """
  }

  private func expectRefusal(of command: String, in lab: LabCluster) throws {
    let printed = try lab.require(command, status: 1, prints: "RefusedError")
    #expect(printed.contains("corosync-edit apply -"), "\(printed)")
  }

  @Test func `the file is refused by any name, until corosync stops`() throws {
    let lab = try LabCluster.withSSH(["--nodes", "1"])
    defer { lab.takeDown() }
    let file = Self.localCopy
    try lab.require("ln -s \(file) /run/link && cp \(file) /run/before")
    for target in [file, "/run/link", "/etc/corosync/../corosync/corosync.conf"] {
      try expectRefusal(of: saving(file, at: target), in: lab)
    }
    try lab.require("cmp /run/before \(file) && rm \(file)")
    try expectRefusal(of: saving("/run/before", at: file), in: lab)
    try lab.require("test ! -e \(file) && cp /run/before \(file)")

    try lab.require(saving(file, at: "\(file).new"))
    try lab.require("corosync-edit apply - --yes <\(file).new")
    #expect(try lab.value("totem.token", on: "uno") == "9000")
    try lab.stopDaemon("uno")
    try lab.require(saving("/run/before", at: file))
  }

  @Test(.needsPmxcfs) func `on Proxmox VE both copies are refused`() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let before = try lab.commonFile()
    let shared = "/etc/pve/corosync.conf"
    for file in [shared, Self.localCopy] { try expectRefusal(of: saving(file, at: file), in: lab) }
    #expect(try lab.require("cat \(shared)") == before && lab.commonFile() == before)
  }
}
