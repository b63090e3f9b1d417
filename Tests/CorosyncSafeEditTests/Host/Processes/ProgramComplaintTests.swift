import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

@Suite struct ProgramComplaintTests {
  @Test func `a failed script is explained by more than its last line`() {
    let text = "printf 'fuse: mountpoint is not empty\\n\\n  exit\\033[2J (-1)\\n' >&2; exit 1"
    let error = #expect(throws: NodeRefusal.self) {
      try RootShellScript(text: text, input: Data(), limit: 10).run()
    }
    #expect(error?.description == "fuse: mountpoint is not empty; exit\\x1B[2J (-1)")
  }

  @Test func `a long output keeps its start and its end`() {
    let output = (1...12).map { "\($0)\n\($0)\n" }.joined()
    #expect(ProgramComplaint(output)?.text == "1; 2; 3; 4; 5; ...; 8; 9; 10; 11; 12")
    #expect(ProgramComplaint(String(repeating: "x", count: 5000))?.text.count == 303)
    #expect(ProgramComplaint(" \n\n") == nil)
  }

  @Test func `a line that Pacemaker quotes from the CIB is left out`() {
    let errors = """
      Entity: line 12: parser error : attributes construct error
      <nvpair id="ipmi-password" name="password" value="hunter2" x/>
      Could not connect to the CIB
      """
    #expect(
      PacemakerTool.complaint(in: errors)?.text
        == "Entity: line 12: parser error : attributes construct error; Could not connect to the CIB"
    )
  }
}
