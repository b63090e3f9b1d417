import Testing

@testable import CorosyncSafeEdit
@testable import corosync_edit

@Suite struct RefusedLoginTextTests {
  private static func refused(_ name: String) -> UnreachableNode {
    UnreachableNode(
      label: name, reason: "Permission denied (publickey)", advice: "ssh-copy-id \(name)",
      refusedLogin: SSHTarget(name))
  }

  private let nodes = ["dos", "tres"].map(Self.refused)

  @Test func `all nodes share one error and its hints`() {
    #expect(
      RefusedLoginText(nodes, sudoUser: nil)?.lines == [
        "error: ssh login to dos and tres failed: permission denied; nothing was written",
        "  hint: install your key (ssh-keygen creates one): ssh-copy-id dos && ssh-copy-id tres",
        "  hint: if root's password is refused, which is sshd's default, append the key's .pub "
          + "file to /root/.ssh/authorized_keys there",
        #"  hint: if the key is installed and has a passphrase: eval "$(ssh-agent)" && ssh-add"#,
        "  hint: or log in as a user with passwordless sudo: add --ssh dos=USER@dos "
          + "--ssh tres=USER@tres",
      ])
  }

  @Test func `under sudo the hints say whose key is used`() throws {
    let lines = try #require(RefusedLoginText(nodes, sudoUser: "ana")).lines
    #expect(lines.count == 5 && lines[1].contains("root's key") && lines[3].contains("ssh-add"))
    #expect(lines[4].contains("--preserve-env=SSH_AUTH_SOCK"))
    #expect(lines[4].hasSuffix("--ssh dos=ana@dos --ssh tres=ana@tres"))
  }

  @Test(arguments: [nil, "ana"]) func `the first hint fits a terminal`(sudoUser: String?) throws {
    let hint = try #require(RefusedLoginText(nodes, sudoUser: sudoUser)?.hints.first)
    let lines = WrappedLine(hint, width: 80).lines
    #expect(lines.count <= 2 && lines.allSatisfy { $0.count <= 80 }, "\(lines)")
  }

  @Test func `a job says the same as a change`() {
    let error = SafeEditError.objected(nodes.map { Objection(unreachable: $0) })
    #expect(error.lines(for: "corosync.conf") == RefusedLoginText(nodes)?.lines)
  }

  @Test func `other objections follow the shared text`() {
    let objections = [Objection(message: "busy")] + nodes.map { Objection(unreachable: $0) }
    #expect(objections.lines.count == 6 && objections.lines.last == "error: busy")
  }

  @Test func `verify and status name all nodes in one note`() {
    let lines = nodes.notCheckedLines
    #expect(lines.count == 5 && lines[0].hasPrefix("note: dos and tres could not be checked: "))
  }

  @Test func `doctor names all nodes in one warning`() {
    let findings = nodes.map {
      DoctorReport.Finding(node: $0.label, cause: Cause(kind: .notAsked, message: $0.failure))
    }
    let lines = DoctorReport(
      findings, next: NextStep(), notAsked: nodes, soundSubjects: [], machineCount: 1, history: nil
    ).lines
    #expect(lines.count == 5 && lines[0].hasPrefix("warning: ssh login to dos and tres failed"))
  }

  @Test func `another failure is not called a refused login`() {
    let offline = UnreachableNode(label: "cuatro", reason: "No route to host", advice: nil)
    #expect(RefusedLoginText(nodes + [offline]) == nil)
  }
}
