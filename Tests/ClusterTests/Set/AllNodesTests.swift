import Foundation
import TestSupport
import Testing

extension PlainClusterTests {
  /// Commands that change the files of all nodes over ssh.
  @Suite(.lab("--ssh", "--networks", "3")) struct AllNodesTests {
    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    private func change(
      _ words: String..., from node: String = "uno", status: Int32 = 0,
      sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> CommandResult {
      try change(words, from: node, status: status, sourceLocation: sourceLocation)
    }

    private func change(
      _ words: [String], from node: String = "uno", status: Int32 = 0,
      sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> CommandResult {
      let result = try lab.edit(words + ["--yes"], on: node)
      #expect(result.status == status, "\(result)", sourceLocation: sourceLocation)
      return result
    }

    @Test(arguments: ["HOME=/nonexistent", ""])
    func statusTellsOtherUsersToUseSudo(home: String) throws {
      // The user may not be allowed to enter the folder of the program, so root opens it.
      let script = """
        env -i \(home) PATH=/usr/bin:/bin setpriv --reuid 65534 --regid 65534 --clear-groups \
        /proc/self/fd/3 status 3<"$0"
        """
      let program = try CommandProcess.path(ofProduct: "corosync-edit")
      let result = try lab.run(["sh", "-c", script, program])
      #expect(result.status == 0 && result.lines.first?.hasSuffix("with sudo") == true, "\(result)")
    }

    @Test func aNetworkThatNoMachineHasIsNamedWithOneThatAllHave() throws {
      let result = try change("link", "add", "5", "--network", "10.20.20.0/24", status: 1)
      #expect(result.errors.contains("uno, dos and tres have no address in"), "\(result)")
      let advice = try #require(result.errors.firstMatch(of: /or use --network (\S+)/))
      _ = try change("link", "add", "5", "--network", String(advice.1), "--dry-run")
    }

    @Test func ordinaryChangesTakeOneCommand() throws {
      let set = try change("set", "totem.token", "5000")
      #expect(set.errors.isEmpty, "\(set)")
      #expect(set.lines.last?.hasPrefix("done: uno, dos and tres run config_version") == true)
      #expect(try lab.commonFile().contains("token: 5000"))
      _ = try change("link", "add", "1", "--network", "10.10.1.0/24", from: "dos")
      #expect(try lab.commonFile().contains("ring1_addr: 10.10.1.3"))
      _ = try change("link", "move", "0", "--network", "10.10.2.0/24")
      #expect(try lab.commonFile().contains("ring0_addr: 10.10.2.3"))
      _ = try change("link", "remove", "1", from: "tres")
      #expect(try !lab.commonFile().contains("ring1_addr"))
      _ = try change("unset", "totem.token")
      #expect(try !lab.commonFile().contains("token: 5000"))
      let edited = try lab.run(
        ["env", "EDITOR=sed -i 's/cluster_name:/# by hand\\n&/'"] + LabCluster.program
          + ["edit", "--yes"])
      #expect(edited.status == 0, "\(edited)")
      #expect(try lab.commonFile().contains("# by hand"))
      for node in ClusterTests.nodes {
        #expect(try lab.joinCounts(on: node) == ["1", "1", "1"])
        #expect(try lab.edit("verify", on: node).status == 0)
      }
    }

    @Test func aProgramThatLinksTheLibraryChangesAllNodes() throws {
      let program = try CommandProcess.path(ofProduct: "unchecked-edit")
      let script = "PATH=$0/bin:$PATH exec $1 totem.token 4800 live"
      let result = try lab.run(["sh", "-c", script, try lab.labFolder, program])
      #expect(result.lines == ["verified"], "\(result)")
      #expect(try lab.commonFile().contains("token: 4800"))
    }

    @Test func aNodeWithoutTheProgramGetsOneAndKeepsIt() throws {
      let link = "\(try lab.labFolder)/bin/corosync-edit"
      #expect(try CommandProcess.run(["rm", link]).status == 0)
      _ = try change("set", "totem.token", "4900")
      #expect(try lab.commonFile().contains("token: 4900"))
      let show = ["sh", "-c", "stat -c '%i %Y %a' /var/lib/corosync-edit/program/*[0-9a-f]"]
      let copy = try lab.run(show, on: "dos")
      #expect(copy.lines.count == 1 && copy.output.hasSuffix(" 700\n"), "\(copy)")
      // The second command sends nothing.
      _ = try change("set", "totem.token", "4950")
      #expect(try lab.run(show, on: "dos").lines == copy.lines)
    }

    @Test func aMachineThatIsAddedGetsFileAndKey() throws {
      let address = try #require(lab.commonFile().matches(of: /ring0_addr: (\S+)/).last).1
      let peer = try #require(lab.commonFile().firstMatch(of: /ring0_addr: (\S+)/)).1
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      _ = try change("node", "remove", "tres")
      try expectKeyIsHidden()
      let example = "totem {\n  version: 2\n  cluster_name: debian\n}\n"
      try CommandFile.write(Array(example.utf8), to: lab.configuration(of: "tres"))
      #expect(try lab.run(["rm", "/etc/corosync/authkey"], on: "tres").status == 0)
      let adding = ["node", "add", "tres", "--addr", String(address), "--nodeid", "3"]
      let added = try change(adding)
      #expect(
        added.errors.contains("copy /etc/corosync/authkey (mode 0400) from this node"), "\(added)")
      #expect(added.errors.contains("corosync-edit sync --from \(peer) --with-key"), "\(added)")
      // This is the printed command. With the option `--with-key` below it is not needed.
      let sync = ["sync", "--from", String(peer), "--with-key"]
      for unconfirmed in [sync, sync + ["--yes", "--output", "-"]] {
        let run = try lab.edit(unconfirmed, on: "tres")
        #expect(try lab.run(["ls", "/etc/corosync/authkey"], on: "tres").status != 0, "\(run)")
      }
      _ = try change(sync, from: "tres")
      try expectJoin()
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      let removed = try change("node", "remove", "tres", "--with-files")
      #expect(!removed.errors.contains("remove its"), "\(removed)")
      let status = try lab.edit("status", "--all")
      #expect(!status.lines.contains { $0.hasPrefix("   3  ") }, "\(status)")
      #expect(status.output.contains("quorate, 2 members"), "\(status)")
      let left = try lab.run(["ls", "/etc/corosync"], on: "tres").lines
      #expect(left.filter { $0.hasPrefix("authkey") } == ["authkey.removed"])
      #expect(left.filter { $0.hasPrefix("corosync.conf") } == ["corosync.conf.removed"])
      let whole = try change(adding + ["--with-key"])
      #expect(!whole.errors.contains("copy "), "\(whole)")
      try expectJoin()
    }

    /// Sends a machine a file with the key in it, and expects that other users can't read the
    /// file, both if it replaces a readable file and if there was none.
    private func expectKeyIsHidden() throws {
      let key = String(repeating: "k", count: 128)
      let file = try CommandFile.text(lab.configuration(of: "uno"))
        .replacing("totem {\n", with: "totem {\n    key: \(key)\n")
      let bytes = Data(file.utf8).base64EncodedString()
      let files = #"{"configuration":"\#(bytes)","command":""}"#
      let request = #"{"number":1,"kind":"PutFiles","request":{"files":\#(files)}}"# + "\n"
      let refusal = try lab.edit("agent", "0")
      let version = String(try #require(refusal.errors.firstMatch(of: /speaks protocol (\d+)/)).1)
      for isThere in [true, false] {
        if !isThere { _ = try lab.run(["rm", "/etc/corosync/corosync.conf"], on: "tres") }
        let agent = try lab.start(
          LabCluster.program + ["agent", version, "--machine"], on: "tres",
          input: Array(request.utf8))
        let answer = try agent.wait(within: .seconds(30))
        let mode = try lab.run(["stat", "-c", "%a", "/etc/corosync/corosync.conf"], on: "tres")
        #expect(mode.lines == [isThere ? "640" : "600"], "\(answer)")
        #expect(try CommandFile.text(lab.configuration(of: "tres")).contains(key), "\(answer)")
      }
    }

    /// Starts the new machine, and expects that it has the key and joins.
    private func expectJoin() throws {
      let mode = try lab.run(["stat", "-c", "%a", "/etc/corosync/authkey"], on: "tres")
      #expect(mode.lines == ["400"])
      try lab.startDaemon("tres")
      try lab.waitForMembership()
      try lab.commonFile()
    }

    @Test func everyNodeSaysWhatSpeaksAgainstTheChangeThere() throws {
      let before = try lab.commonFile()
      let result = try change(
        "link", "add", "1", "--addr", "uno=10.10.1.1", "--addr", "dos=10.10.1.2", "--addr",
        "tres=10.10.1.77", status: 1)
      #expect(result.errors.contains("error: tres: "), "\(result)")
      #expect(result.errors.contains("[address-not-here]"), "\(result)")
      #expect(try lab.commonFile() == before)
    }

    @Test func anotherFileOnOneNodeIsShownAndMended() throws {
      let live = try lab.configuration(of: "dos")
      let own = try CommandFile.text(live)
      try CommandFile.write(Array((own + "# only here\n").utf8), to: live)
      let result = try change("set", "totem.token", "4000", status: 1)
      #expect(result.errors.contains("dos has a different file from this node"), "\(result)")
      #expect(result.errors.contains("# only here"), "\(result)")
      #expect(result.errors.contains("to apply it: corosync-edit sync --from dos"), "\(result)")
      #expect(result.errors.contains("to discard it: corosync-edit sync --from uno"), "\(result)")
      _ = try change("sync", "--from", "uno")
      #expect(try !lab.commonFile().contains("# only here"))
      try CommandFile.write(Array((try lab.commonFile() + "# only here\n").utf8), to: live)
      _ = try change("sync", "--from", "dos")
      #expect(try lab.commonFile().hasSuffix("# only here\n"))
    }

    @Test func withoutSSHTheLinesThatArePrintedDoIt() throws {
      let before = try lab.commonFile()
      try lab.ssh("stop", "tres")
      let brief = try change("set", "totem.token", "4100", status: 3)
      #expect(brief.errors.split(separator: "\n").count <= 4, "\(brief)")
      #expect(brief.errors.contains("check that sshd is running on tres"), "\(brief)")
      let partly = try lab.edit("verify")
      #expect(partly.status == 1, "\(partly)")
      #expect(partly.output.hasPrefix("error: tres could not be checked: "), "\(partly)")
      let local = try lab.edit("verify", "--here")
      #expect(local.output.hasSuffix("only the local file was checked\n"), "\(local)")
      let result = try change("set", "totem.token", "4100", "--verbose", status: 3)
      #expect(result.errors.contains("tres can't be reached; nothing was written"), "\(result)")
      #expect(try lab.commonFile() == before)
      let lines = result.errors.split(separator: "\n", omittingEmptySubsequences: false)
      let start = try #require(lines.firstIndex { $0.hasPrefix("corosync-edit apply") })
      let end = try #require(lines.lastIndex { $0 == "END" })
      let typed = lines[start...end].joined(separator: "\n") + "\n"
      for node in ClusterTests.nodes {
        let path = "PATH=\(try lab.labFolder)/bin:$PATH"
        let pasted = try lab.run(["sh", "-c", "\(path)\n\(typed)"], on: node)
        #expect(pasted.status == 0, "\(pasted)")
      }
      #expect(try lab.edit("reload").status == 0)
      #expect(try lab.commonFile().contains("token: 4100"))
      try lab.ssh("start", "tres")
    }

    @Test func anUnknownHostKeyStopsWithTheLineToType() throws {
      let keys = "\(try lab.labFolder)/ssh/ssh_known_hosts"
      let known = try CommandFile.text(keys)
      try CommandFile.write(Array(known.replacing("* ", with: "uno ").utf8), to: keys)
      defer { try? CommandFile.write(Array(known.utf8), to: keys) }
      let result = try change("set", "totem.token", "4200", status: 3)
      #expect(result.errors.contains("its host key is not known here"), "\(result)")
      #expect(result.errors.contains("  hint: try: ssh dos true"), "\(result)")
      try lab.commonFile()
    }

    @Test func aChangeThatNobodyConfirmsIsTakenBack() throws {
      let before = try lab.commonFile()
      let result = try change("set", "totem.token", "4300", "--confirm-within", "60s")
      #expect(result.output.contains("automatic rollback in 60 s unless you run"), "\(result)")
      #expect(result.output.contains("confirm\" on any node with ssh access"), "\(result)")
      #expect(try lab.commonFile().contains("token: 4300"))
      let other = try change("set", "totem.token", "4400", from: "dos", status: 1)
      #expect(other.errors.contains("is waiting for confirmation"), "\(other)")
      try endTimeToConfirm()
      try waitForFile { !$0.contains("token: 4300") }
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
    }

    /// Leaves five more seconds to confirm the waiting change.
    private func endTimeToConfirm() throws {
      let result = try lab.edit("confirm", "--in", "5s", on: "tres")
      #expect(result.output.contains("is rolled back in 5 s unless"), "\(result)")
    }

    /// The network of the link's old addresses is already down.
    @Test func stepsThatNobodyConfirmsAreUndoneThoughTheLinkIsDead() throws {
      let first = try #require(lab.commonFile().firstMatch(of: /ring0_addr: 10.10.(\d)/))
      let networks = try [#require(Int(first.1))] + [0, 1, 2].filter { "\($0)" != first.1 }
      _ = try change("link", "add", "1", "--network", "10.10.\(networks[1]).0/24")
      let before = try lab.commonFile()
      for node in ClusterTests.nodes { try lab.cut(node, network: networks[0]) }
      let isDown = try poll(within: .seconds(30)) {
        try lab.edit("verify").output.contains("link 0 to ") ? true : nil
      }
      #expect(isDown == true)
      let result = try change(
        "link", "move", "0", "--network", "10.10.\(networks[2]).0/24", "--confirm-within", "5s",
        "--force", "links", status: 4)
      #expect(result.output.contains("the change was not confirmed in time"), "\(result)")
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
      for node in ClusterTests.nodes { try lab.mend(node, network: networks[0]) }
      let isWhole = try poll(within: .seconds(30)) {
        try lab.edit("verify").status == 0 ? true : nil
      }
      #expect(isWhole == true)
      _ = try change("link", "remove", "1")
    }

    /// The program that began the steps was killed, and another node undoes them.
    @Test func everyNodeKnowsOfStepsThatAreNotAtTheirEnd() throws {
      let used = try #require(lab.commonFile().firstMatch(of: /ring0_addr: 10.10.(\d)/)).1
      let free = [0, 1, 2].filter { "\($0)" != used }
      _ = try change("link", "add", "1", "--network", "10.10.\(free[0]).0/24")
      let before = try lab.commonFile()
      let words = ["link", "move", "0", "--network", "10.10.\(free[1]).0/24", "--yes"]
      let program = try lab.start(LabCluster.program + words, on: "uno")
      try program.waitForMessage("step 2 of 2")
      program.kill()
      _ = try program.wait(within: .seconds(30))
      for node in ["dos", "tres"] {
        let verified = try lab.edit("verify", on: node)
        #expect(verified.errors.contains("was started on uno and is not finished"), "\(verified)")
        let other = try change("set", "totem.token", "4700", from: node, status: 1)
        #expect(other.errors.contains("stopped after step 1 of 2; nothing was written"), "\(other)")
      }
      let back = try lab.edit("recover", "--back", on: "dos")
      #expect(back.status == 0, "\(back)")
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
      for node in ClusterTests.nodes {
        #expect(try lab.edit("recover", on: node).output == "no interrupted change found\n")
      }
      _ = try change("link", "remove", "1")
    }

    /// The program dies before it asks, so nobody can have confirmed the change.
    @Test func aChangeWhoseProgramDiesBeforeItAsksIsTakenBack() throws {
      let before = try lab.commonFile()
      let words = ["set", "totem.token", "4900", "--yes", "--verbose", "--confirm-within", "5s"]
      let program = try lab.start(LabCluster.program + words, on: "uno")
      try program.waitForMessage("waiting for")
      program.kill()
      _ = try program.wait(within: .seconds(30))
      try waitForFile { !$0.contains("token: 4900") }
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
    }

    /// The file of one node is missing for a second while the change waits to be confirmed.
    @Test func aFileThatIsAwayForAMomentIsTakenBackToo() throws {
      let before = try lab.commonFile()
      _ = try change("set", "totem.token", "4800", "--confirm-within", "5s")
      let move = #"mv "$0" "$0.away" && sleep 1 && mv "$0.away" "$0""#
      let file = try lab.configuration(of: "dos")
      #expect(try CommandProcess.run(["sh", "-c", move, file]).status == 0)
      try waitForFile { !$0.contains("token: 4800") }
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
    }

    /// The terminal's connection uses the link that moves, so nobody can come back to confirm.
    @Test func aMoveThatNobodyConfirmsIsUndoneWithItsTerminalGone() throws {
      let before = try lab.commonFile()
      let words = ["link", "move", "0", "--network", "10.10.1.0/24", "--yes"]
      let terminal = try lab.terminal(
        LabCluster.program + words + ["--confirm-within", "60s"], on: "uno")
      try terminal.expect(
        "all steps are rolled back in 60 s unless you run", within: LabCluster.commandLimit)
      #expect(try lab.commonFile().contains("ring0_addr: 10.10.1.2"))
      terminal.hangUp()
      try endTimeToConfirm()
      try waitForFile { unversioned($0) == unversioned(before) }
      // The program ends shortly after its last step.
      let isOver = try poll(within: .seconds(60)) {
        try lab.edit("recover").output.contains("no interrupted change found") ? true : nil
      }
      #expect(isOver == true)
    }

    @Test func aMoveThatIsConfirmedOverTheNewNetworkStays() throws {
      let move = try lab.start(
        LabCluster.program
          + ["link", "move", "0", "--network", "10.10.1.0/24", "--yes", "--confirm-within", "60s"],
        on: "uno")
      try move.waitForMessage("corosync-edit confirm")
      let confirm = try lab.run(["ssh", "10.10.1.1", "corosync-edit", "confirm"], on: "tres")
      #expect(confirm.status == 0, "\(confirm)")
      let result = try move.wait()
      #expect(result.status == 0, "\(result)")
      #expect(try lab.commonFile().contains("ring0_addr: 10.10.1.2"))
    }

    @Test func aMachineThatIsNoMemberHasOneDoIt() throws {
      // tres plays a machine outside of the cluster: `--cluster` has dos run the command.
      func remote(_ words: String...) throws -> CommandResult {
        try lab.edit(["--cluster", "10.10.0.2"] + words, on: "tres")
      }
      let name = try remote("get", "nodelist.node[name=dos].name")
      #expect(name.output == "dos\n", "\(name)")
      let set = try remote("set", "totem.token", "4700", "--yes")
      #expect(set.lines.last?.hasPrefix("done: dos, uno and tres run") == true, "\(set)")
      #expect(try lab.commonFile().contains("token: 4700"))
      let witness = "\(try lab.labFolder)/relayed"
      let odd = try remote("get", "'; touch \(witness); $(touch \(witness))\n", "")
      #expect(odd.status != 0, "\(odd)")
      #expect(try lab.run(["ls", witness]).status != 0)
    }

    @Test func aChangeThatIsConfirmedStays() throws {
      _ = try change("set", "totem.token", "4500", "--confirm-within", "60s")
      let preview = try lab.edit("recover", "--dry-run")
      #expect(preview.status != 0 && preview.errors.contains("corosync-edit confirm"), "\(preview)")
      #expect(try lab.edit("confirm", "--in", "90s", on: "tres").status == 0)
      let confirmed = try lab.edit("confirm", on: "dos")
      #expect(confirmed.status == 0, "\(confirmed)")
      #expect(confirmed.output.contains("is confirmed on all nodes"), "\(confirmed)")
      let quiet = try lab.edit("set", "totem.token", "4600", "--confirm-within", "60s", "-y", "-q")
      #expect(quiet.status == 0 && quiet.lines.count == 1 && quiet.errors.isEmpty, "\(quiet)")
      #expect(try lab.commonFile().contains("token: 4600"))
      let status = try lab.run(["sh", "-c", #""$@" status 2>&1"#, "sh"] + LabCluster.program)
      #expect(status.lines.first?.contains(": quorate, ") == true, "\(status)")
      #expect(status.lines.last?.hasSuffix("corosync-edit rollback") == true, "\(status)")
      let rollback = try lab.edit("rollback", on: "tres")
      #expect(rollback.status == 0, "\(rollback)")
      #expect(rollback.lines.last?.hasPrefix("done: rolled back") == true, "\(rollback)")
      #expect(try lab.edit("verify").status == 0)
      #expect(try lab.commonFile().contains("token: 4500"))
      #expect(try lab.edit("confirm").errors.contains("no change is waiting for confirmation"))
      // The next change closes the record, whose last version is that of the rollback file.
      let version = try #require(try lab.value("totem.config_version", on: "uno"))
      _ = try change("set", "totem.token", "4400")
      let history = try lab.edit("history").output
      #expect(history.firstMatch(of: /(\d+) +rolled-back/)?.1 == version[...], "\(history)")
    }

    @Test func namesAreNeverReadByAShell() throws {
      let witness = "\(try lab.labFolder)/witness"
      let before = try lab.commonFile()
      for name in [
        "dos; touch \(witness)", "$(touch \(witness))", "-oProxyCommand=touch \(witness)",
      ] {
        let named = before.replacing("name: dos", with: "name: \(name)")
        for node in ClusterTests.nodes {
          try CommandFile.write(Array(named.utf8), to: lab.configuration(of: node))
        }
        let result = try lab.edit(["set", "totem.token", "\(Int.random(in: 3000...9000))", "--yes"])
        #expect(try lab.run(["ls", witness]).status != 0, "\(result)")
        for node in ClusterTests.nodes {
          try CommandFile.write(Array(before.utf8), to: lab.configuration(of: node))
        }
        _ = try lab.edit("reload")
      }
    }

    private func waitForFile(_ condition: (String) -> Bool) throws {
      let isSo = try poll(within: .seconds(40)) {
        let files = try lab.files()
        return Set(files).count == 1 && condition(files[0]) ? true : nil
      }
      #expect(isSo == true)
      try lab.waitForMembership()
      // The last reload may still be under way.
      _ = try poll(within: .seconds(10)) { try lab.edit("verify").status == 0 ? true : nil }
    }
  }
}
