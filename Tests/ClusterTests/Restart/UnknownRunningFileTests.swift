import TestSupport
import Testing

/// A restart says what it could not check, and stays possible.
@Suite(.needsLab, .serialized) struct UnknownRunningFileTests {
  @Test func anUnknownRunningFileGetsAWarning() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    for node in ClusterTests.nodes {
      // No file can be rebuilt from a map with this value.
      try lab.require("corosync-cmapctl -s totem.link_mode str 'a\n}'", on: node)
      try lab.require(
        "sed -i '/transport:/a max_messages: 12' /etc/corosync/corosync.conf", on: node)
    }
    try lab.require(
      "corosync-edit restart --yes", prints: "could not check the file for unloaded edits")
    #expect(try lab.value("totem.max_messages", on: "tres") == "12")
  }

  @Test func aDamagedJournalDoesNotHideAPendingRestart() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit set system.priority 5 --yes")
    try lab.require("find /var/lib/corosync-edit -name 'old*' -delete", on: "dos")
    let restart = "corosync-edit restart --if-needed --yes"
    try lab.require(restart, prints: "unknown which settings wait for a restart on dos")
    try lab.require(restart, prints: "no member needs a restart")
  }
}
