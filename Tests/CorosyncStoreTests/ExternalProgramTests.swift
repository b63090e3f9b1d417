import CorosyncStore
import Testing

struct ExternalProgramTests {
  @Test func theResultHasStatusOutputAndLastError() async throws {
    let script = "cat; printf 'one\\ntwo\\n \\n' >&2; exit 124"
    let program = ExternalProgram(
      "sh", ["-c", script], input: .bytes(Array("in".utf8)), limit: 600)
    let result = try await program.outcome().get()
    #expect(result.status == 124 && result.text == "in" && result.lastError == "two")
  }

  @Test func aMissingProgramIsNamed() async {
    await #expect(throws: ExternalProgram.Failure.notInstalled("no-such-program")) {
      try await ExternalProgram("no-such-program", []).outcome().get()
    }
  }

  @Test func aProgramIsEndedAtItsLimit() async {
    await #expect(throws: ExternalProgram.Failure.timedOut("sleep", seconds: 1, output: [])) {
      try await ExternalProgram("sleep", ["infinity"], limit: 1).outcome().get()
    }
  }
}
