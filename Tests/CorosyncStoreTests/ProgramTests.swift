import CorosyncStore
import Testing

struct ProgramTests {
  @Test func theResultHasStatusOutputAndLastError() async throws {
    let script = "cat; printf 'one\\ntwo\\n \\n' >&2; exit 124"
    let program = Program("sh", ["-c", script], input: .bytes(Array("in".utf8)), limit: 600)
    let result = try await program.outcome().get()
    #expect(result.status == 124 && result.text == "in" && result.lastError == "two")
  }

  @Test func aMissingProgramIsNamed() async {
    await #expect(throws: Program.Failure.notInstalled("no-such-program")) {
      try await Program("no-such-program", []).outcome().get()
    }
  }

  @Test func aProgramIsEndedAtItsLimit() async {
    await #expect(throws: Program.Failure.timedOut("sleep", seconds: 1, output: [])) {
      try await Program("sleep", ["infinity"], limit: 1).outcome().get()
    }
  }
}
