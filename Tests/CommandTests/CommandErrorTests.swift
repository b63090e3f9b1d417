import Testing

@testable import corosync_edit

@Suite struct CommandErrorTests {
  @Test func `the one-line form keeps the hints`() {
    let error = CommandError(.files, "only root can read it", hints: ["run the command with sudo"])
    #expect("\(error)" == "only root can read it; run the command with sudo")
    #expect("\(CommandError(.files, "no such file"))" == "no such file")
  }
}
