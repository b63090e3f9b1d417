import TestSupport
import Testing

/// The advice about nodes is followed on the real pmxcfs.
@Suite(.serialized, .needsLab, .needsPmxcfs)
struct ProxmoxAdviceTests {
  /// Stand-ins for the programs that a lab lacks; `pvecm updatecerts` waits for quorum too.
  private static let standIns = """
    set -ex
    hostnamectl() { hostname "$2"; }
    systemctl() { if [ "$2" = pvedaemon ]; then echo "$@" >/run/restarted; else command systemctl "$@"; fi; }
    reboot() { systemctl restart pve-cluster && pvecm updatecerts; }
    pvecm() { timeout 60 sh -c 'until touch /etc/pve/probe; do sleep 0.2; done'; }

    """

  /// The lab's hosts file must be written in place.
  private static let hostsEdit =
    "sed s/tres/drei/g /etc/hosts >/run/hosts; cat /run/hosts >/etc/hosts"

  @Test(arguments: [true, false])
  func `after the list of a rename, the node has its guests under the new name`(
    othersKeepQuorum: Bool
  ) throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    if !othersKeepQuorum {
      try lab.require(
        "corosync-edit set 'nodelist.node[name=tres].quorum_votes' 2 --in-steps --yes "
          + "--force no-node-can-fail")
    }
    let files = "qemu-server/100.conf lxc/101.conf host.fw"
    try lab.require("cd /etc/pve/nodes/tres && mkdir -p qemu-server lxc && touch \(files)")
    let said = try lab.require(
      "corosync-edit node rename tres drei --yes --force node-loses-guests")
    let tasks = said.split(separator: "\n").drop { !$0.hasPrefix("left to do on drei") }.dropFirst()
    try #require(tasks.first?.contains("shut down all of its guests") == true, "\(said)")
    try #require(
      tasks.dropFirst().first?.contains("with drei in its /etc/hosts") == true, "\(said)")
    let commands = tasks.dropFirst(2).compactMap { $0.split(separator: ": ").last }
    #expect(commands.last?.hasSuffix("reboot") == othersKeepQuorum, "\(said)")

    // Whoever skips the hosts file keeps a running pmxcfs.
    let restart = try #require(commands.first { $0.contains(/pve-cluster|reboot/) })
    try lab.require(
      "\(Self.standIns)\(restart); grep '\"nodename\": \"tres\"' /etc/pve/.members", on: "tres")

    try lab.require(Self.hostsEdit, on: "tres")
    for command in commands { try lab.require(Self.standIns + command, on: "tres") }
    try lab.require(
      """
      set -ex
      grep '"nodename": "drei"' /etc/pve/.members
      echo 'name: kept' >/etc/pve/qemu-server/100.conf
      cd /etc/pve/local && ls \(files)
      corosync-edit doctor --here
      """, on: "tres")
    try lab.require("grep kept /etc/pve/nodes/drei/qemu-server/100.conf")
    try lab.require("test -e /etc/pve/nodes/tres/host.fw")
    for daemon in ["pve-firewall", "pve-ha-lrm", "pve-ha-crm"] where !othersKeepQuorum {
      try lab.require("grep -w \(daemon) /run/restarted", on: "tres")
    }
  }

  @Test func `doctor names the host name with which pmxcfs does not start`() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit node rename tres drei --yes")
    try lab.require("hostname drei && systemctl stop pve-cluster", on: "tres")
    let said = try lab.require(
      "corosync-edit doctor --here", on: "tres", status: 1, prints: "\"drei\" does not resolve")
    let start = try #require(said.firstMatch(of: /in \/etc\/hosts, then run: (.*)/), "\(said)").1
    try lab.require("\(Self.hostsEdit); \(start) && test -e /etc/pve/corosync.conf", on: "tres")
  }

  /// The task would need `--restart`, which is refused on Proxmox VE.
  @Test func `the status names no task before an upgrade`() throws {
    let file = try LabCluster.configuration().replacing(/\ *crypto_cipher.*\n/, with: "")
    let lab = try LabCluster.withSSH(["--pmxcfs"], file: file)
    defer { lab.takeDown() }
    let status = try lab.require("corosync-edit status")
    #expect(!status.contains("before upgrading"), "\(status)")
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func `the steps around pvecm add keep the settings of the device`() throws {
    let file = try LabCluster.configuration(["--nodes", "2"])
      .replacing(/\ *two_node: 1\n/, with: "")
    let lab = try LabCluster.withSSH(["--pmxcfs", "--nodes", "2", "--qnetd"], file: file)
    defer { lab.takeDown() }
    let findings = try lab.require("corosync-edit lint", status: 1, prints: "add a QDevice")
    #expect(!findings.contains("two_node: 1"))

    try lab.require(
      "corosync-edit qdevice setup 10.10.1.100 --tie-breaker highest --tls required "
        + "--connect-timeout 7000 --exec up=/bin/true --yes")
    let device = "sed -n '/device {/,/^}/p' /etc/pve/corosync.conf | sort"
    let before = try lab.require(device)
    let hints = try lab.require("corosync-edit node add tres --addr 10.10.0.3", status: 1)
    let commands = hints.matches(of: /run(?: on tres)?: (.*)/).map { $0.1 }
    try #require(commands.count == 3 && commands[1].hasPrefix("pvecm add"), "\(hints)")
    let removal = try lab.require("\(commands[0]) --yes", prints: "third vote")
    #expect(!removal.contains("pvecm"))
    try lab.require("\(commands[2]) --yes")
    #expect(try lab.require(device) == before)
  }
}
