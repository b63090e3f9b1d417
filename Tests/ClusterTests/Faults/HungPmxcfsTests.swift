import TestSupport
import Testing

/// The real pmxcfs of tres is stopped by a signal, and another process waits in its `/etc/pve`.
@Suite(.serialized, .needsLab, .needsPmxcfs)
struct HungPmxcfsTests {
  private static let changes = [
    "set totem.token 5000 --dry-run", "set totem.token 5000 --yes",
    "link add --network 10.10.1.0/24 --yes", "node add cuatro --addr 10.10.0.4 --yes",
  ]

  private func withHungPmxcfs(in lab: LabCluster, _ body: () throws -> Void) throws {
    try lab.require(
      """
      kill -STOP $(cat /run/pve-cluster.pid)
      setsid -f touch /etc/pve/waiting </dev/null >/dev/null 2>&1
      """, on: "tres")
    defer { _ = try? lab.require("kill -CONT $(cat /run/pve-cluster.pid)", on: "tres") }
    try body()
  }

  @Test func commandsEndOnThatNodeAndProbesDoNotPileUp() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try withHungPmxcfs(in: lab) {
      for command in ["status", "verify", "verify", "doctor", "lint"] {
        try lab.require("corosync-edit \(command) 2>&1 | cat", on: "tres", prints: "/etc/pve")
      }
      try lab.require("corosync-edit status", on: "tres", prints: "dos")
      try lab.require("corosync-edit doctor", on: "tres", status: 1, prints: "restart pve-cluster")
      try lab.require(
        "corosync-edit set totem.token 5000 --yes --force members", on: "tres", status: 2,
        prints: "such as uno")
      let probes = try lab.require(
        """
        sleep 7
        for p in $(pgrep -f 'for d in /etc/pv[e]'); do
          [ /proc/$p/ns/mnt -ef /proc/self/ns/mnt ] && echo $p
        done | wc -l
        """, on: "tres")
      #expect(["0\n", "1\n", "2\n"].contains(probes))
    }
    try lab.require("corosync-edit verify", on: "tres")
  }

  @Test func changesAreRefusedOnAnotherNode() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let file = try lab.commonFile()
    try withHungPmxcfs(in: lab) {
      for change in Self.changes {
        try lab.require("corosync-edit \(change)", status: 1, prints: "tres: pmxcfs does not")
      }
      try lab.require("corosync-edit restart --yes", status: 1, prints: "nothing was written")
      try lab.require("corosync-edit set totem.token 5000 --dry-run --force members")
      try lab.require("corosync-edit recover")
    }
    #expect(try lab.commonFile() == file)
  }

  @Test func aMemberWhoseLoginHangsIsNamed() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let file = try lab.commonFile()
    let sshd = #"$(ss -Hltnp sport 22 | grep -om1 'pid=[0-9]*' | cut -d= -f2)"#
    try lab.require("kill -STOP \(sshd)", on: "tres")
    defer { _ = try? lab.require("kill -CONT \(sshd)", on: "tres") }
    for command in ["doctor", Self.changes[1]] {
      try lab.require("corosync-edit \(command)", status: 1, prints: "the machine seems to hang")
    }
    #expect(try lab.commonFile() == file)
  }
}
