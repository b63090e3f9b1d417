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

  @Test func `all nodes share one error and two hints`() {
    #expect(
      RefusedLoginText(nodes, sudoUser: nil)?.lines == [
        "error: ssh login to dos and tres failed: permission denied; nothing was written",
        "  hint: install your key (ssh-keygen creates one): ssh-copy-id dos && ssh-copy-id tres",
        "  hint: or log in as a user with passwordless sudo: add --ssh dos=USER@dos "
          + "--ssh tres=USER@tres",
      ])
  }

  @Test func `under sudo the hints say whose key is used`() throws {
    let lines = try #require(RefusedLoginText(nodes, sudoUser: "ana")).lines
    #expect(lines.count == 3 && lines[1].contains("root's key"))
    #expect(lines[2].contains("--preserve-env=SSH_AUTH_SOCK"))
    #expect(lines[2].hasSuffix("--ssh dos=ana@dos --ssh tres=ana@tres"))
  }

  @Test func `another failure is not called a refused login`() {
    let offline = UnreachableNode(label: "cuatro", reason: "No route to host", advice: nil)
    #expect(RefusedLoginText(nodes + [offline]) == nil)
  }
}
