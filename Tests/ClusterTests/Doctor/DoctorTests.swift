import TestSupport
import Testing

extension JobTests {
  /// The first problem that `doctor` reports, on the machine itself and on another node.
  ///
  /// `make test-all` tries every third problem, and `COROSYNC_LABS=all` tries all of them.
  @Suite(.lab("--ssh")) struct DoctorTests {
    private typealias Fault = DoctorLab.Fault

    /// Problems while corosync is stopped on the node.
    private static let stopped = [
      Fault(cause: "corosync-not-started", words: "corosync is not running", make: "true"),
      Fault(
        cause: "file-outdated", words: "runs config_version 1",
        make: "sed -i 's/version: 1/version: 0/' $c"),
      Fault(
        cause: "file-differs", words: "but has the same config_version",
        make: "sed -i 's/hires/on/' $c"),
      Fault(cause: "key-missing", words: "the key file", make: "rm $k"),
      Fault(
        cause: "key-differs", words: "differs from that of", make: "head -c 256 /dev/zero >$k"),
      Fault(
        cause: "node-unknown", words: "matches the host name \"vier\" or a local address",
        make: "hostname vier; ip addr del 10.10.0.3/24 dev net0",
        mend: "ip addr add 10.10.0.3/24 dev net0"),
      Fault(
        cause: "address-missing", words: "no interface has 10.10.0.3",
        make: "ip addr del 10.10.0.3/24 dev net0"),
      Fault(
        cause: "interface-down", words: "net0 (10.10.0.3, link 0)", make: "ip link set net0 down"),
      Fault(
        cause: "port-taken", words: "UDP port 5405 is already in use",
        make: """
          setsid python3 -c 'import socket, time
          s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
          s.bind(("10.10.0.3", 5405)); open("/run/bound", "w"); time.sleep(600)' >/dev/null 2>&1 </dev/null &
          until [ -e /run/bound ]; do sleep 0.05; done; rm /run/bound
          """),
      Fault(
        cause: "folder-missing", words: "/var/log/corosync is missing",
        make: "rm -r /var/log/corosync"),
      Fault(
        cause: "folder-missing", words: "/var/lib/corosync is missing",
        make: "rm -r /var/lib/corosync"),
      Fault(
        cause: "folder-read-only", words: "/var/lib/corosync is read-only",
        make: "mount -t tmpfs -o ro tmpfs /var/lib/corosync", mend: "umount -l /var/lib/corosync"),
      Fault(
        cause: "disk-full", words: "no space is left in /var/lib/corosync",
        make: "mount -t tmpfs -o size=4k tmpfs /var/lib/corosync; echo >/var/lib/corosync/x",
        mend: "umount /var/lib/corosync", isFollowed: false),
      Fault(
        cause: "corosync-missing", words: "corosync is not installed",
        make: "mount --bind /dev/null /usr/sbin/corosync", mend: "umount /usr/sbin/corosync",
        isFollowed: false),
      Fault(
        cause: "service-masked", words: "is masked",
        make: "echo LoadState=masked >/run/units/corosync"),
      Fault(
        cause: "service-skipped", words: "a start condition failed",
        make: "printf 'ConditionResult=no\\nConditionTimestamp=now\\n' >/run/units/corosync",
        mend: "rm /run/units/corosync", isFollowed: false),
      Fault(
        cause: "start-limit", words: "hit systemd's start limit",
        make: "echo Result=start-limit-hit >/run/units/corosync"),
      Fault(
        cause: "file-refused", words: "line 2 of uidgid.d/x",
        make:
          "mkdir /etc/corosync/uidgid.d; printf 'uidgid {\\nuid: nobodyhere\\n}\\n' >/etc/corosync/uidgid.d/x",
        mend: "rm -r /etc/corosync/uidgid.d", isFollowed: false),
      Fault(cause: "file-missing", words: "corosync.conf is missing", make: "rm $c"),
    ]

    /// Problems while corosync runs on the node.
    private static let running = [
      Fault(cause: "key-exposed", words: "readable by users other than root", make: "chmod 644 $k"),
      Fault(cause: "mtu-differs", words: "net0 has MTU 1400", make: "ip link set net0 mtu 1400"),
      Fault(
        cause: "pacemaker-stopped", words: "but Pacemaker is not",
        make: "printf 'LoadState=loaded\\nUnitFileState=enabled\\n' >/run/units/pacemaker",
        mend: "rm /run/units/pacemaker", isFollowed: false),
      Fault(
        cause: "pmxcfs-stopped", words: "/etc/pve is empty",
        make: "install -D /dev/null /var/lib/pve-cluster/config.db",
        mend: "rm -r /var/lib/pve-cluster", isFollowed: false),
      Fault(
        cause: "corosync-stopped", words: "is suspended by a signal",
        make: "kill -STOP $(cat /run/corosync.pid)"),
      Fault(
        cause: "port-filtered", words: "UDP port 5405 is blocked",
        make:
          "ip rule add pref 9 lookup local; ip rule del pref 0; ip rule add pref 5 ipproto udp dport 5405 blackhole",
        mend: "ip rule del pref 5", isFollowed: false),
    ]

    @Test func theCauseStandsInTheFirstLine() throws {
      let bench = try DoctorLab()
      try bench.expectHealth("one encrypted link")
      try bench.shell("systemctl stop corosync")
      for fault in TestRun.sample(Self.stopped, every: 3) {
        try bench.show(fault, isStarted: false)
      }
      try bench.shell("systemctl start corosync")
      try bench.expectHealth(on: "tres", "a node that is back")
      for fault in TestRun.sample(Self.running, every: 3) { try bench.show(fault) }
      try bench.expectHealth("all mended")
    }
  }

  /// Clusters of different kinds, and problems between nodes.
  @Suite(
    .lab("--ssh", "--qnetd"),
    .enabled(if: TestRun.isThorough, "takes some minutes; COROSYNC_LABS=all runs it"))
  struct DoctorKindTests {
    private typealias Fault = DoctorLab.Fault

    /// A cluster of another kind, made from the lab's file.
    private struct Kind {
      let name: String
      var options: [String] = []

      /// The `sed` commands that change the file.
      var changes = ""

      /// The number of nodes.
      var count = 3

      /// The command on each node before corosync starts; `$n` is the number of the node.
      var preparation = "true"
    }

    private static let device = """
      /provider/a device {\\nmodel: net\\nvotes: 2\\nnet {\\nhost: 10.10.0.100\\nalgorithm: lms\\n}\\n}
      """

    private static let kinds = [
      Kind(name: "two links", options: ["--links", "2"]),
      Kind(name: "no encryption", options: ["--crypto", "none"]),
      Kind(name: "udpu", options: ["--crypto", "none"], changes: "s/: knet/: udpu/"),
      Kind(name: "udp", options: ["--crypto", "none"], changes: "s/: knet/: udp/"),
      Kind(
        name: "two nodes", options: ["--nodes", "2"], changes: "/provider/a two_node: 1", count: 2),
      Kind(name: "one node", options: ["--nodes", "1"], count: 1),
      Kind(name: "nodes without names", changes: "/name: [udt]/d"),
      Kind(
        name: "another port",
        changes: "/transport/a interface {\\nlinknumber: 0\\nmcastport: 5500\\n}"),
      Kind(
        name: "IPv6", changes: "s/10.10.0./fd00::/",
        preparation: "ip addr add fd00::$n/64 dev net0 nodad"),
      Kind(name: "quorum device", changes: device),
      Kind(
        name: "host names", changes: "s/10.10.0.1/uno-1/; s/10.10.0.2/dos-1/; s/10.10.0.3/tres-1/"),
    ]

    private let bench: DoctorLab
    private var lab: LabCluster { bench.lab }

    /// The name for which the nodes have certificates of the quorum device.
    private let clusterName: Substring

    init() throws {
      bench = try DoctorLab()
      let file = try CommandFile.text(bench.lab.configuration(of: "uno"))
      clusterName = try #require(file.firstMatch(of: /cluster_name: .*/)).0
    }

    /// Starts all nodes with a file.
    private func start(_ kind: Kind) throws {
      let file = try LabCluster.configuration(kind.options)
        .replacing(/cluster_name: .*/, with: clusterName)
      for node in ClusterTests.nodes { try bench.shell("systemctl stop corosync", on: node) }
      for (index, node) in ClusterTests.nodes.enumerated().prefix(kind.count) {
        try CommandFile.write(Array(file.utf8), to: lab.configuration(of: node))
        try bench.shell(
          "n=\(index + 1); \(kind.preparation); sed -i '\(kind.changes)' $c", on: node)
      }
      for node in ClusterTests.nodes.prefix(kind.count) {
        try bench.shell("systemctl start corosync", on: node)
      }
    }

    @Test func healthyClustersOfAllKindsAreFoundWell() throws {
      for kind in Self.kinds {
        try start(kind)
        if kind.name == "quorum device" {
          for node in ClusterTests.nodes {
            try bench.shell("systemctl start corosync-qdevice", on: node)
          }
        }
        try bench.expectHealth(kind.name)
        if kind.name == "quorum device" { try showFaultsOfDevice() }
      }
      try showFaultsOfNames()
    }

    private func showFaultsOfNames() throws {
      try bench.shell("systemctl stop corosync")
      // The lab's own file of names is the same for all nodes.
      try bench.shell("h=$(cat /etc/hosts); umount /etc/hosts; echo \"$h\" >/etc/hosts")
      try bench.show(
        Fault(
          cause: "name-unknown", words: "the host name \"uno-1\" does not resolve",
          make: "sed -i /uno-1/d /etc/hosts"))
      try bench.shell("systemctl stop corosync")
      try bench.show(
        Fault(
          cause: "name-is-loopback", words: "resolves to the loopback address 127.0.1.1",
          make: "sed -i 's/.* tres-1/127.0.1.1 tres-1/' /etc/hosts"))
      try bench.expectHealth("names mended")
    }

    private func showFaultsOfDevice() throws {
      try bench.show(
        Fault(
          cause: "device-stopped", words: "corosync-qdevice is not running",
          make: "systemctl stop corosync-qdevice"))
      try lab.stopDaemon("qnetd")
      try bench.show(
        Fault(
          cause: "device-host-away", words: "corosync-qnetd is not running on 10.10.0.100",
          make: "true", isFollowed: false))
      try lab.cut("qnetd", network: 0)
      try bench.show(
        Fault(
          cause: "device-host-away",
          words: "the qnetd host 10.10.0.100 does not respond",
          make: "true", isFollowed: false))
      try lab.mend("qnetd", network: 0)
      try lab.startDaemon("qnetd")
    }

    @Test func nodesThatAreAwayAreNamedByTheOthers() throws {
      try start(Kind(name: "as before"))
      try bench.expectHealth("one link again")
      try lab.split(0, ["tres"])
      try bench.show(
        Fault(
          cause: "network-cut", words: "reaches no other node on link 0", make: "true",
          isFollowed: false))
      try lab.unsplit(0)
      try bench.expectHealth("a network that is whole again")
      for node in ["dos", "tres"] { try bench.shell("systemctl stop corosync", on: node) }
      try expect("dos: corosync is not running\n  run: corosync-edit doctor --fix")
      try expect("the cluster has 1 vote of 3, and needs 2", of: ["uno"])
      try bench.shell("systemctl start corosync", on: "dos")
      try lab.ssh("stop", "tres")
      try expect("tres: ssh failed: ")
      for network in [0, 1] { try lab.cut("tres", network: network) }
      try expect("tres: no response from 10.10.0.3 or tres: the machine is down or unreachable")
      for network in [0, 1] { try lab.mend("tres", network: network) }
      try lab.ssh("start", "tres")
      _ = try lab.edit("node", "remove", "tres", "--yes")
      try bench.show(
        Fault(
          cause: "node-removed", words: "node \"tres\" is no longer in the nodelist", make: "true"))
      _ = try lab.edit("node", "add", "tres", "--addr", "10.10.0.3", "--with-key", "--yes")
      try bench.shell("systemctl start corosync")
      try bench.expectHealth("a node that was added again")
    }

    /// Checks the first finding that uno prints.
    private func expect(
      _ words: String, of node: [String] = [], sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
      var last: CommandResult?
      let isSaid = try poll(within: .seconds(30)) {
        last = try lab.edit(["doctor"] + node)
        return last?.firstFinding.contains(words) ?? false ? true : nil
      }
      #expect(isSaid == true, "\(String(describing: last))", sourceLocation: sourceLocation)
    }
  }
}
