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

  @Test func aProgramRunsInTheCLocale() async throws {
    let program = ExternalProgram("sh", ["-c", "echo $LC_ALL ${LANGUAGE-unset}"], limit: 600)
    #expect(try await program.outcome().get().text == "C unset\n")
  }

  /// The input is larger than a pipe, so its write fails; SIGPIPE would end the tests.
  @Test func aProgramNeedNotReadItsInput() async throws {
    let input = [UInt8](repeating: 0, count: 1 << 20)
    let program = ExternalProgram("sh", ["-c", "exit 3"], input: .bytes(input), limit: 600)
    #expect(try await program.outcome().get().status == 3)
  }

  /// No machine could reserve that much.
  @Test func memoryGrowsWithTheOutputAndNotWithItsLimit() async throws {
    var program = ExternalProgram("head", ["-c", "3000000", "/dev/zero"], limit: 600)
    program.outputLimit = 1 << 60
    #expect(try await program.outcome().get().output.count == 3_000_000)
  }

  @Test func endlessOutputEndsTheProgram() async {
    let failure = ExternalProgram.Failure.notRun("yes", reason: "its output exceeds 1048576 bytes")
    await #expect(throws: failure) {
      try await ExternalProgram("yes", [], limit: 600).outcome().get()
    }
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
