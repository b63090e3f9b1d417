import Glibc
import TestSupport
import Testing

extension PlainClusterTests {
  /// Faults on one node, which stop a change of all nodes and are reported with the node's name.
  @Suite(.lab("--ssh"), .serialized) struct AllNodesFaultTests {
    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    /// Makes a change while a fault is present, and expects that no file was touched.
    private func expectRefusal(_ words: [String], sourceLocation: SourceLocation = #_sourceLocation)
      throws
    {
      let before = try lab.files()
      let result = try lab.edit("set", "totem.token", "\(Int.random(in: 3000...9000))", "--yes")
      #expect(result.status == 1, "\(result)", sourceLocation: sourceLocation)
      for word in words + ["nothing was written"] {
        #expect(result.errors.contains(word), "\(result)", sourceLocation: sourceLocation)
      }
      #expect(try lab.files() == before, sourceLocation: sourceLocation)
    }

    private func onDos(_ command: String) throws {
      let result = try lab.run(["sh", "-c", command], on: "dos")
      #expect(result.status == 0, "\(result)")
    }

    @Test func aFullDiskForTheRecord() throws {
      try onDos("mkdir -p /var/lib/corosync-edit")
      try onDos("mount -t tmpfs -o size=8k,mode=700 tmpfs /var/lib/corosync-edit")
      try onDos("head -c 8192 /dev/zero >/var/lib/corosync-edit/full")
      try expectRefusal(["dos: ", "no space left on device"])
      try onDos("umount /var/lib/corosync-edit")
    }

    @Test func aFolderThatCannotBeWrittenTo() throws {
      try onDos("mount -o remount,bind,ro /etc/corosync")
      try expectRefusal(["dos: ", "read-only file system"])
      try onDos("mount -o remount,bind,rw /etc/corosync")
    }

    /// New files can be created beside it, so only the rename fails.
    @Test func aFileThatCannotBeReplaced() throws {
      let file = "/etc/corosync/corosync.conf"
      for (protect, free, words) in [
        ("chattr +i \(file)", "chattr -i \(file)", "to allow changes: chattr -i \"\(file)\""),
        ("chattr +a \(file)", "chattr -a \(file)", "to allow changes: chattr -a \"\(file)\""),
        ("mount --bind \(file) \(file)", "umount \(file)", "is a bind-mounted file"),
      ] {
        try onDos(protect)
        try expectRefusal(["dos: ", words])
        try onDos(free)
      }
    }

    /// No node was told to load the new file, so every node gets back exactly its old one.
    @Test func aDiskThatTakesNoNewFileWhileTheOthersHaveIt() throws {
      let folder = "\(try lab.labFolder)/bin"
      let program = try LabCluster.program[0]
      let strace = "strace -f -qq -o /dev/null -P /etc/corosync -e inject=renameat:error=EROFS"
      try CommandFile.write(
        Array(
          """
          #!/bin/sh
          [ "$1 $(uname -n)" = "agent dos" ] && exec \(strace) \(program) "$@"
          exec \(program) "$@"

          """.utf8), to: "\(folder)/wrapper")
      #expect(chmod("\(folder)/wrapper", 0o755) == 0)
      #expect(rename("\(folder)/wrapper", "\(folder)/corosync-edit") == 0)
      defer {
        unlink("\(folder)/corosync-edit")
        _ = try? lab.install()
      }
      let before = try lab.files()
      let result = try lab.edit("set", "totem.token", "9100", "--yes")
      #expect(result.status == 4, "\(result)")
      #expect(result.errors.contains("dos: cannot rename"), "\(result)")
      #expect(result.errors.contains("read-only file system (EROFS)"), "\(result)")
      #expect(try lab.files() == before, "\(result)")
      try lab.commonFile()
    }

    /// A corosync of another release can refuse a file in this way.
    @Test func aDaemonThatRefusesTheFile() throws {
      try onDos(
        """
        cat >/run/corosync-stub <<'END'
        #!/bin/sh
        echo "error   [MAIN  ] parse error in config: Unknown token" >&2
        echo "error   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1445." >&2
        exit 8
        END
        chmod 755 /run/corosync-stub
        mount --bind /run/corosync-stub /usr/sbin/corosync
        """)
      try expectRefusal([
        "error: dos: its corosync rejects the file: parse error in config: Unknown token [",
        "--force daemon-refuses",
      ])
      try onDos("umount /usr/sbin/corosync")
    }

    @Test func aTrialOfTheFileStandsInNoLog() throws {
      func endings() throws -> Int {
        let log = try lab.run(["cat", "/var/log/corosync/corosync.log"], on: "dos").output
        return log.ranges(of: "Corosync Cluster Engine exiting").count
      }
      let before = try endings()
      #expect(try lab.edit("set", "totem.token", "9200", "--yes").status == 0)
      #expect(try endings() == before)
    }

    private static let hasSCTP =
      (try? CommandFile.text("/proc/net/protocols").contains("SCTP")) ?? true

    @Test(.enabled(if: !hasSCTP, "this kernel has SCTP"))
    func aChangeThatCannotWorkEndsWithTheReasonInTheLog() throws {
      let before = try lab.commonFile()
      let network = ["--network", "10.10.1.0/24", "--transport", "sctp"]
      let result = try lab.edit(["link", "add", "1"] + network + ["--yes"])
      #expect(result.status == 4, "\(result)")
      #expect(
        result.errors.contains("its corosync reports \"sctp: Unable to create listener socket"),
        "\(result)")
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
    }

    @Test func anotherKeyFile() throws {
      try onDos("cp -p /etc/corosync/authkey /run/key && chmod 600 /etc/corosync/authkey")
      try onDos("head -c 256 /dev/urandom >/etc/corosync/authkey")
      try expectRefusal(["dos: its key file differs from this node's"])
      let before = try lab.files()
      let all = try lab.edit("status", "--all")
      #expect(all.output.contains("file differs from this node's"), "\(all)")
      for command in [
        ["verify"], ["reload", "--here"], ["set", "totem.token", "9400", "--here", "--yes"],
      ] {
        let result = try lab.edit(command)
        #expect(result.status == 1, "\(result)")
        let words = "error: dos: its key file differs from this node's"
        #expect((result.output + result.errors).contains(words), "\(result)")
      }
      #expect(try lab.files() == before)
      try onDos("cp -p /run/key /etc/corosync/authkey")
    }

    /// The guard of a node undoes the other steps in place of the lost program.
    @Test func aMoveWhoseProgramIsKilledWhileItWaitsIsUndone() throws {
      let before = try lab.commonFile()
      let move = ["link", "move", "0", "--network", "10.10.1.0/24", "--yes"]
      let program = try lab.start(
        LabCluster.program + move + ["--confirm-within", "60s"], on: "uno")
      try program.waitForMessage("all steps are rolled back in 60 s")
      #expect(try lab.commonFile().contains("ring0_addr: 10.10.1.1"))
      program.kill()
      _ = try program.wait(within: .seconds(30))
      #expect(try lab.edit("confirm", "--in", "5s", on: "dos").status == 0)
      let isUndone = try poll(within: .seconds(180)) { () throws -> Bool? in
        let files = try lab.files()
        guard Set(files).count == 1, unversioned(files[0]) == unversioned(before) else {
          return nil
        }
        let verified = try lab.edit("verify", on: "dos")
        return verified.status == 0 && verified.errors.isEmpty ? true : nil
      }
      #expect(isUndone == true)
    }

    /// The only link has moved, and then the nodes lose each other.
    @Test(.enabled(if: TestRun.isThorough, "takes a minute; COROSYNC_LABS=all runs it"))
    func aMoveIsUndoneThoughTheNewNetworkFails() throws {
      let before = try lab.commonFile()
      let move = ["link", "move", "0", "--network", "10.10.1.0/24", "--yes"]
      let program = try lab.start(
        LabCluster.program + move + ["--confirm-within", "15s"], on: "uno")
      try program.waitForMessage("all steps are rolled back in")
      for node in ClusterTests.nodes { try lab.cut(node, network: 1) }
      let result = try program.wait(within: .seconds(200))
      #expect(result.status == 4, "\(result)")
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
      #expect(try lab.edit("verify", on: "dos").status == 0)
      for node in ClusterTests.nodes { try lab.mend(node, network: 1) }
    }

    /// The agent on dos hangs after it has replaced the file, and looks like one that waits.
    @Test(.enabled(if: TestRun.isThorough, "takes a minute; COROSYNC_LABS=all runs it"))
    func aFarSideThatHangsInACall() throws {
      let library = "\(try lab.labFolder)/hang.so"
      let built = try CommandProcess.run(
        ["clang", "-shared", "-fPIC", "-o", library, Repository.path("Tests/Lab/hang.c")])
      try #require(built.status == 0, "\(built)")
      try onDos("echo '\(library)' >/etc/ld.so.preload && touch /run/hang")
      defer { try? onDos("rm -f /etc/ld.so.preload /run/hang") }
      let before = try lab.commonFile()
      let program = try lab.start(
        LabCluster.program + ["set", "totem.token", "9500", "--yes"], on: "uno")
      let result = try program.wait(within: .seconds(200))
      // The program gets no proof from the agent that was ended, and may call the result uncertain.
      #expect(result.status == 4 || result.status == 5, "\(result)")
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
      #expect(try lab.edit("set", "totem.token", "9100", "--yes").status == 0)
    }

    /// The agent on dos is stopped.
    ///
    /// The guard there takes over, and all nodes get the same file while the agent is still
    /// stopped.
    @Test func aFarSideThatStandsStill() throws {
      let script = """
        n=0; until grep -qsE 'stage: (staged|prepared|written)' /var/lib/corosync-edit/entries/*/entry; do
          n=$((n + 1)); [ $n -lt 20000 ] || exit 1
        done
        pkill -STOP --ns $$ --nslist mnt -f '^[^ ]*/corosync-edit agent [0-9]+( --if-version .*)?$'
        """
      let before = try lab.files()[0]
      // A new link needs a second or two to connect.
      let change = ["link", "add", "1", "--network", "10.10.1.0/24", "--yes"]
      let program = try lab.start(LabCluster.program + change, on: "uno")
      try onDos(script)
      let result = try program.wait(within: .seconds(200))
      #expect(result.status != 0, "\(result)")
      #expect(result.errors.contains("dos"), "\(result)")
      let isSettled = try poll(within: .seconds(60)) {
        try Set(lab.files()).count == 1 && lab.edit("verify").status == 0 ? true : nil
      }
      #expect(isSettled == true, "\(result)")
      let file = try lab.files()[0]
      #expect(
        file.contains("ring1_addr") || unversioned(file) == unversioned(before), "\(result)")
      #expect(try lab.edit("set", "totem.token", "9300", "--yes").status == 0)
    }
  }
}
