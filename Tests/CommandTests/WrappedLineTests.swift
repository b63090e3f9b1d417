import CorosyncConf
import CorosyncReport
import Testing

@testable import corosync_edit

@Suite struct WrappedLineTests {
  /// The text before a command, the command, and the text after it.
  private static let advice: [(String, String, String)] = [
    ("install your key (ssh-keygen creates one): ", "ssh-copy-id dos && ssh-copy-id tres", ""),
    ("or log in as another user: add ", "--ssh dos=USER@dos --ssh tres=USER@tres", ""),
    ("try: ", "ssh -p 2222 dos true", ", or read its log"),
    ("read its log there: ", "journalctl -b -u corosync", ""),
    ("stop it first; ", "\"node remove --stop\"", " does both"),
    ("to undo it: ", "/run/copy/corosync-edit recover --back", "; that is all"),
    ("run on tres: ", "echo 'a, b' >file; true", ""),
  ]

  @Test(arguments: advice)
  func `a command is whole wherever the line ends`(before: String, command: String, after: String) {
    for count in 0..<40 {
      let line = String(repeating: "a ", count: count) + before + command + after
      let layouts = [
        WrappedLine(line, width: 80).lines, line.wrapped(80), ExplanationLayout.lines(of: line),
      ]
      for lines in layouts { #expect(lines.contains { $0.contains(command) }, "\(lines)") }
    }
  }

  @Test(arguments: ["error: ssh login to", "error: dos: ssh failed: connect to"])
  func `a sentence about ssh is no command`(start: String) {
    let line = start + String(repeating: " word", count: 30)
    #expect(WrappedLine(line, width: 80).lines.allSatisfy { $0.count <= 80 })
  }
}
