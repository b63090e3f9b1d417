import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The reasons of a refusal, as a program reads them.
struct RefusalReasonsTests {
  @Test func thereIsAlwaysAReason() {
    #expect(SafeEditError.objected([]).reasons.map(\.message) == ["the change is refused"])
    #expect(SafeEditError.interrupted("stopped").reasons.map(\.message) == ["stopped"])
  }

  @Test func theIDsOfForcibleReasonsOverrideThem() throws {
    var bench = try TwinBench()
    let content = EditRequest.Content.candidate(
      Array(TwinBench.old.replacing("10.0.0.3", with: "10.0.0.2").utf8), base: nil)
    let error = try #require(throws: SafeEditError.self) {
      try bench.run(content, withCluster: false)
    }
    #expect(error.reasons.map(\.id) == ["duplicate-address"])
    bench.options.forced = Set(error.reasons.filter(\.isForcible).map(\.id))
    #expect(try bench.run(content, withCluster: false).result == .written)
  }
}
