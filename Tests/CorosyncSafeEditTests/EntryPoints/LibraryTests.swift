import CorosyncConf
import CorosyncStore
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// What a program gets that links the library.
struct LibraryTests {
  @Test func `the live editor reaches all nodes, unless it is told to leave them`() throws {
    let bench = try TwinBench()
    #expect(try SafeEditor.live(path: bench.live, command: "tests").options.reach != nil)
    var options = EditOptions()
    options.leavesOthers = true
    let alone = try SafeEditor.live(path: bench.live, command: "tests", options: options)
    #expect(alone.options.reach == nil)
  }

  @Test func `without the program, a change of all nodes is refused`() throws {
    var bench = try TwinBench()
    bench.options.reach = TwinMachine.reach
    bench.options.nodeSetup.lacksProgram = true
    #expect { try bench.setToken() } throws: { "\($0)".contains("to be installed here") }
    #expect(try bench.text() == TwinBench.old)
  }

  @Test func `an outcome is the JSON of the command`() throws {
    struct Fields: Decodable, Equatable {
      let result: String
      let file: String
      let version: UInt64
    }
    let bench = try TwinBench()
    func fields(_ value: some Encodable) throws -> Fields {
      try JSONDecoder().decode(Fields.self, from: JSONEncoder().encode(value))
    }
    #expect(
      try fields(bench.setToken()) == Fields(result: "verified", file: bench.live, version: 8))
    let series = try #require(try bench.editor().apply(TwinBench.move, allowing: .steps).series)
    #expect(try fields(series) == Fields(result: "completed", file: bench.live, version: 12))
  }

  @Test func `dead links travel between nodes, but are no check that a user can force`() {
    var options = EditOptions()
    options.forced = ["links", "dead-links"]
    var checks = PerChangeOptions(options).checks
    #expect(!checks.acceptsDeadLinks && checks.namesForNodes == ["links"])
    checks.acceptsDeadLinks = true
    #expect(checks.namesForNodes == ["dead-links", "links"])
    let received = CheckPolicy(sent: checks.namesForNodes)
    #expect(received.acceptsDeadLinks && received.forced == ["links"])
  }
}
