import CorosyncConf
import CorosyncStore
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The messages of ssh, the order of logins, and the advice if all of them fail.
struct LoginTests {
  private static let dos = MachineToReach(
    label: "dos", id: nil, targets: SSHTarget.all(name: "dos", addresses: ["10.0.0.2", "10.0.1.2"]))

  private static let refused = "root@dos: Permission denied (publickey,password)."
  private static let noRoute = "ssh: connect to host dos port 22: Permission denied"
  private static let slow = "Connection to 10.0.0.2 port 22 timed out"

  /// Lets all routes fail with the message for their host; returns the hosts of each round.
  private func fail(_ plan: inout SSHLoginAttemptOrder, with message: (String) -> String)
    -> [[String]]
  {
    var rounds: [[String]] = []
    while case let routes = plan.next(), !routes.isEmpty {
      rounds.append(routes.map(\.target.host))
      for route in routes.reversed() {
        let end = ExternalProgram.Result(SSHCommand.ownFailure, errors: message(route.target.host))
        var failure = NodeConnection.Failure(of: end)
        failure.target = route.target
        plan.add(failure)
      }
    }
    return rounds
  }

  private func plan(
    _ need: SSHLoginAttemptOrder.MachineImportance = .needed, in folder: String? = nil
  )
    -> SSHLoginAttemptOrder
  {
    SSHLoginAttemptOrder(Self.dos, need, folder: folder.map { FilePath($0) }, isInteractive: false)
  }

  @Test func aForbiddenRouteIsNoMissingPassword() {
    var plan = plan()
    #expect(fail(&plan) { _ in Self.noRoute } == [["dos"], ["10.0.0.2", "10.0.1.2"]])
    #expect(UnreachableNode(Self.dos, plan.failure).advice == nil)
  }

  /// Returns the failure of a machine whose targets fail with these messages, in this order.
  private func failure(_ messages: KeyValuePairs<String, String>) -> UnreachableNode {
    let machine = MachineToReach(
      label: "dos", id: nil, targets: messages.compactMap { SSHTarget($0.key) })
    var plan = SSHLoginAttemptOrder(machine, .needed, folder: nil, isInteractive: false)
    _ = fail(&plan) { host in messages.first { $0.key == host }?.value ?? "" }
    return UnreachableNode(machine, plan.failure)
  }

  private static let unresolved = "ssh: Could not resolve hostname dos: Name or service not known"
  private static let silent = "ssh: connect to host 10.0.0.2 port 22: Connection timed out"

  /// On Proxmox VE, the management address is tried before the name.
  @Test func aSilentAddressSaysMoreThanALaterFailedLookup() {
    let node = failure(["10.0.0.2": Self.silent, "dos": Self.unresolved])
    #expect(node.failure.hasSuffix("Connection timed out (tried 10.0.0.2 and dos)"))
  }

  @Test func ofTwoAttemptsTheOneThatGotFurtherIsReported() {
    let closed = "ssh: connect to host 10.0.1.2 port 22: Connection refused"
    let attempts = [
      failure(["dos": Self.unresolved]), failure(["10.0.0.2": Self.silent]),
      failure(["10.0.1.2": closed]), failure(["10.0.2.2": Self.refused]),
    ]
    for (lesser, further) in zip(attempts, attempts.dropFirst()) {
      #expect(lesser.following(further).reason == further.reason)
      #expect(further.following(lesser).reason == further.reason)
    }
  }

  @Test(arguments: [("dos", true), ("root@dos", true), ("alice@dos", false)])
  func theAdviceToCopyAKeyForRootHasAWayOut(target: String, isRoot: Bool) {
    let failure = NodeConnection.Failure(
      reason: Self.refused, kind: .login, target: SSHTarget(target))
    let node = UnreachableNode(Self.dos, failure)
    #expect(node.solution.contains("/root/.ssh/authorized_keys") == isRoot)
    #expect(node.description.contains("/root/.ssh/authorized_keys") == isRoot)
  }

  @Test func aClosedPortPointsToSSHD() {
    var plan = plan()
    _ = fail(&plan) { "ssh: connect to host \($0) port 22: Connection refused" }
    let node = UnreachableNode(Self.dos, plan.failure)
    #expect(
      node.failure == "ssh failed: connect to host 10.0.1.2 port 22: Connection refused "
        + "(tried dos, 10.0.0.2 and 10.0.1.2)")
    #expect(node.solution.hasPrefix("check that sshd is running on dos, or "))
  }

  @Test func anAddressThatAnswersSaysMoreThanSilentOnes() {
    var plan = plan()
    _ = fail(&plan) { $0 == "dos" ? "connect to host dos: Connection refused" : Self.noRoute }
    let node = UnreachableNode(Self.dos, plan.failure)
    #expect(node.isPortClosed && node.showsLife)
  }

  /// A job may be finished on a node whose key only root accepts.
  @Test func theRefusalOfARecordedUserDoesNotRuleOutRoot() throws {
    let recorded = try #require(SSHTarget("ann@10.0.9.2"))
    let dos = MachineToReach(label: "dos", id: nil, targets: [recorded, Self.dos.targets[0]])
    var plan = SSHLoginAttemptOrder(dos, .needed, folder: nil, isInteractive: false)
    #expect(fail(&plan) { _ in Self.refused } == [["10.0.9.2"], ["dos"]])
  }

  private func node(after status: Int32, errors: String, output: String? = nil) -> UnreachableNode {
    var failure = NodeConnection.Failure(
      of: ExternalProgram.Result(status, errors: errors), loginMessage: output)
    failure.target = SSHTarget("root@dos:2222")
    return UnreachableNode(Self.dos, failure)
  }

  @Test func aLoginThatRunsNoCommandIsQuoted() {
    let node = node(after: 142, errors: "stty: not a terminal\n", output: "Log in as alice.")
    #expect(node.reason.contains("\"Log in as alice.\"") && !node.reason.contains("stty"))
    #expect(node.solution.hasSuffix("--ssh dos=USER@dos:2222"))
  }

  @Test func noiseBeforeTheScriptIsNoCause() {
    let errors = "sudo: unable to resolve host dos\n\(SSHCommand.startMark)\n"
    let node = node(after: 137, errors: errors, output: "Welcome")
    #expect(node.reason == "the remote command exited with status 137")
  }

  @Test(arguments: [
    "Bad owner or permissions on /root/.ssh/config",
    "Unable to negotiate with 10.0.0.2 port 22: no matching host key type found.",
  ])
  func anotherAddressIsNoAdviceForAFaultOfSSH(message: String) {
    #expect(node(after: 255, errors: message).solution.hasPrefix("test the login: "))
  }

  @Test func aUserCanBelongToADomain() {
    let target = SSHTarget("alice@example.org@dos:2222")
    #expect(target?.arguments == ["-l", "alice@example.org", "-p", "2222", "--", "dos"])
  }

  @Test func adviceNamesTheAddressThatRefusedTheLogin() {
    var plan = plan()
    _ = fail(&plan) { $0 == "10.0.1.2" ? Self.refused : Self.noRoute }
    let node = UnreachableNode(Self.dos, plan.failure)
    #expect(node.advice?.hasSuffix("ssh-copy-id 10.0.1.2") == true)
    #expect(node.reason.hasSuffix("; to log in as another user, add --ssh dos=USER@10.0.1.2"))
  }

  @Test func aRefusedLoginSaysMoreThanAnUnknownHostKeyAtAnotherAddress() {
    var plan = plan(.optionalAtOnce)
    _ = fail(&plan) { $0 == "dos" ? Self.refused : "Host key verification failed." }
    #expect(UnreachableNode(Self.dos, plan.failure).refusedLogin?.host == "dos")
  }

  @Test func aSlowLoginGetsMoreTimeOnceAfterTheOtherAddresses() {
    var plan = plan()
    let rounds = fail(&plan) { $0 == "10.0.0.2" ? Self.slow : Self.noRoute }
    #expect(rounds == [["dos"], ["10.0.0.2", "10.0.1.2"], ["10.0.0.2"]])
  }

  /// sshd counts refused logins, and locks their source out.
  @Test func aMachineThatHasJustRefusedIsTriedOnlyIfItIsNeeded() throws {
    let folder = try CommandFolder()
    var first = plan(in: folder["logins"])
    #expect(fail(&first) { _ in Self.refused } == [["dos"]])
    var optional = plan(.optionalAtOnce, in: folder["logins"])
    #expect(optional.next().isEmpty && optional.failure.kind == .login)
    var needed = plan(in: folder["logins"])
    #expect(fail(&needed) { _ in Self.refused } == [["dos"]])
  }

  @Test func aFolderThatOthersCanChangeIsNotUsed() throws {
    let folder = try CommandFolder()
    _ = try CommandProcess.run(["mkdir", "-m", "777", folder["logins"]])
    var plan = plan(in: folder["logins"])
    _ = fail(&plan) { _ in Self.refused }
    #expect(try CommandFile.names(in: folder["logins"]).isEmpty)
  }
}

/// The commands that the user is told to type on another machine.
struct ShellCommandPrefixTests {
  private static let bare = ShellCommandPrefix(needsSudo: true, program: "/copy/corosync-edit")

  @Test func eachPartGetsSudoAndTheCopyOfTheProgram() throws {
    let targets = ["dos": try #require(SSHTarget("ann@dos"))]
    let line = Self.bare.line(
      "corosync-edit sync --from uno && systemctl start corosync", targets: targets)
    #expect(
      line.description == "sudo /copy/corosync-edit sync --from uno --ssh dos=ann@dos "
        + "--ssh uno=ann@uno && sudo systemctl start corosync")
  }

  @Test func onlyTheSyntaxOfACommandNeedsAShellOfRoot() {
    #expect(Self.bare.line("rm \("a && b's *")").description == #"sudo rm 'a && b'\''s *'"#)
    #expect(Self.bare.line("rm /etc/a/*").description == "sudo sh -c 'rm /etc/a/*'")
  }

  @Test(arguments: ["/a b", "it's", "$HOME;*"])
  func theShellBehindSSHGetsTheSameWords(_ word: String) throws {
    let target = try #require(SSHTarget("ann@dos:2222"))
    let line = target.line("printf \("<%s>") \(word)")
    let functions = #"sudo() { "$@"; }; ssh() { echo "$1 $2 $3"; shift 3; sh -c "$*"; }"#
    let result = try CommandProcess.run(["sh", "-c", "\(functions); \(line)"])
    #expect(result.output == "-p 2222 ann@dos\n<\(word)>", "\(line)")
  }
}
