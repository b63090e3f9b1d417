import Glibc
import TestSupport
import Testing

extension MovingClusterTests {
  /// Logins that need a password, take long or print a greeting, and nodes without the program.
  @Suite(.lab("--ssh", "--qnetd", "--links", "2")) struct SSHTests {
    /// The password "secret", as /etc/shadow has it.
    private static let hash = "$5$lab$wXIpw/O7Hg5SGTm4u/NdRKsLGt7l6A6xX1eCOj/3Xw7"

    let lab: LabCluster
    let folder: String

    init() throws {
      lab = try LabCluster.ofSuite
      folder = try lab.labFolder
      try lab.install()
    }

    private func shell(_ script: String, on node: String = "uno") throws {
      let result = try lab.run(["sh", "-c", script], on: node)
      try #require(result.status == 0, "\(script): \(result)")
    }

    /// Runs `body` while the lab's folder has these scripts.
    private func with(_ scripts: [String: String], _ body: () throws -> Void) throws {
      defer { for name in scripts.keys { unlink("\(folder)/\(name)") } }
      for (name, script) in scripts {
        unlink("\(folder)/\(name)")
        try CommandFile.write(Array("#!/bin/sh\n\(script)\n".utf8), to: "\(folder)/\(name)")
        chmod("\(folder)/\(name)", 0o755)
      }
      try body()
    }

    private func expectAllAreAsked(sourceLocation: SourceLocation = #_sourceLocation) throws {
      let result = try lab.edit("verify")
      #expect(
        result.status == 0 && !result.errors.contains(/not asked|could not check/), "\(result)",
        sourceLocation: sourceLocation)
    }

    /// Runs `body` while the sshd of dos accepts only a password.
    private func withPassword(_ body: () throws -> Void) throws {
      let path = "\(folder)/ssh/sshd_config"
      let usual = try CommandFile.text(path)
      func restart(with settings: String) throws {
        try CommandFile.write(Array((settings + usual).utf8), to: path)
        try lab.ssh("stop", "dos")
        try lab.ssh("start", "dos")
      }
      try shell(
        "echo 'root:\(Self.hash):::::::' >/run/shadow && mount --bind /run/shadow /etc/shadow",
        on: "dos")
      try restart(with: "PasswordAuthentication yes\nPubkeyAuthentication no\n")
      defer {
        try? closeSharedLogins()
        try? shell("rm -r /run/corosync-edit-ssh-0")
        try? shell("umount /etc/shadow", on: "dos")
        try? restart(with: "")
      }
      try body()
    }

    private func closeSharedLogins() throws {
      try shell(
        "find /run /var/lib -type s -path '*ssh*' -exec ssh -S {} -O exit dos ';'")
    }

    private func refusedLogins() throws -> Int {
      try CommandFile.text("\(folder)/nodes/dos/sshd.out").ranges(of: "by authenticating").count
    }

    private func verifyOnTerminal(_ options: [String] = [], asks: Bool) throws {
      let terminal = try lab.terminal(try LabCluster.program + ["verify"] + options, on: "uno")
      if asks {
        try terminal.expect("password:")
        try terminal.type("secret")
      }
      #expect(
        try terminal.end() == 0 && !terminal.screen.contains(/not asked|could not check/),
        "\(terminal.screen)")
    }

    /// A new sshd locks out a source from which some logins have failed.
    @Test func onlyTheFirstOfManyLoginsWithAPasswordFails() throws {
      try withPassword {
        let before = try refusedLogins()
        try verifyOnTerminal(asks: true)
        try verifyOnTerminal(asks: false)
        let doctor = try lab.edit("doctor")
        #expect(!(doctor.output + doctor.errors).contains(" asked"), "\(doctor)")
        try closeSharedLogins()
        try verifyOnTerminal(asks: true)
        #expect(try refusedLogins() == before + 1)
      }
    }

    @Test func aPasswordCanBeUsedWithALongStateFolder() throws {
      let state = "/run/" + String(repeating: "home", count: 25)
      try withPassword { try verifyOnTerminal(["--state-dir", state], asks: true) }
    }

    @Test func theSecondLinkIsUsedIfARouteIsForbidden() throws {
      let rule = "to 10.10.0.2 ipproto tcp prohibit"
      try shell("ip rule add \(rule)")
      defer { try? shell("ip rule delete \(rule)") }
      try expectAllAreAsked()
    }

    /// The shell of dos and the sshd of tres are slow.
    @Test func aLoginCanTakeElevenSeconds() throws {
      try with(["ssh/sshrc": "[ $(hostname) != dos ] || sleep 11"]) {
        try lab.ssh("freeze", "tres")
        let verify = try lab.start(try LabCluster.program + ["verify"], on: "uno")
        sleep(11)
        try lab.ssh("thaw", "tres")
        let result = try verify.wait()
        #expect(
          result.status == 0 && !result.errors.contains(/not asked|could not check/), "\(result)")
      }
    }

    @Test func greetingsOfTheShellsDoNotDisturbTheSetupOfADevice() throws {
      try with(["ssh/sshrc": "seq 200; echo program; printf 'missing nothing'"]) {
        try shell("rm -rf /etc/corosync/qdevice/net/nssdb")
        let result = try lab.edit("qdevice", "setup", "qnetd", "--yes")
        #expect(
          result.status == 0 && result.errors.contains("create the certificates"), "\(result)")
        let removed = try lab.edit("qdevice", "remove", "--with-service", "--yes")
        #expect(removed.status == 0, "\(removed)")
      }
    }

    @Test func adviceRepeatsSudoAndTheOptionSSH() throws {
      let sudo = [
        "bin/id": "[ \"$SUDO_USER\" ] && echo 0 || echo 1000",
        "bin/sudo": "shift; SUDO_USER=ann exec \"$@\"",
      ]
      let edit = try ["env", "SUDO_USER=ann"] + LabCluster.program
      let option = ["--ssh", "dos=root@10.10.1.2"]
      try lab.stopDaemon("qnetd")
      defer { try? lab.startDaemon("qnetd") }
      try with(sudo) {
        let setup = try lab.run(edit + ["qdevice", "setup", "qnetd", "--yes"])
        let start = "hint: sudo ssh qnetd sudo systemctl enable --now corosync-qnetd"
        #expect(setup.errors.contains(start), "\(setup)")
      }
      let change = ["set", "totem.token", "4100", "--yes", "--confirm-within", "60s"]
      let result = try lab.run(edit + change + option)
      let confirm = "\"sudo corosync-edit confirm --ssh dos=root@10.10.1.2\""
      #expect(result.output.contains(confirm), "\(result)")
      #expect(try lab.edit(["confirm"] + option).status == 0)
    }

    @Test func aMachineOnWhichTheProgramCannotRunIsNotCalledUnreachable() throws {
      try with(["bin/corosync-edit": "exit 64", "bin/uname": "echo s390x"]) {
        let result = try lab.edit("set", "totem.token", "4200", "--yes")
        #expect(result.errors.contains("error: dos: its architecture is s390x, but"), "\(result)")
        #expect(result.errors.contains("dos and tres can't be used; nothing"), "\(result)")
      }
    }

    @Test func anInstalledProgramOfAnotherVersionIsNotUsed() throws {
      let program = try LabCluster.program[0]
      let copy = ["test", "-x", "/var/lib/corosync-edit/program/corosync-edit"]
      try expectAllAreAsked()
      #expect(try lab.run(copy, on: "dos").status != 0)
      try with(["bin/corosync-edit": "exec \(program) \"$@\" --if-version 0.0.1"]) {
        try expectAllAreAsked()
        #expect(try lab.run(copy, on: "dos").status == 0)
      }
    }

    @Test func adviceWorksOnANodeWithoutTheProgram() throws {
      unlink("\(folder)/bin/corosync-edit")
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      let result = try lab.leavingOut("tres") {
        try lab.edit("set", "totem.token", "4300", "--yes", "--force", "members")
      }
      let advice = try #require(
        result.errors.firstMatch(of: /run: corosync-edit (.*)/), "\(result)"
      ).1
      let repair = try lab.edit(advice.split(separator: " ").map(String.init) + ["--yes"])
      #expect(repair.status == 0, "\(repair)")
      try lab.waitForMembership()
      try lab.commonFile()
    }
  }
}
