import CorosyncConf
import CorosyncSafeEdit
import Testing

/// The deprecated calls; through a protocol, they cause no warning.
private protocol FormerEditor {
  func change(_ operations: any EditOperation...) throws(SafeEditError) -> EditOutcome
  func run(_ request: EditRequest) throws(SafeEditError) -> EditOutcome
  func runInSteps(_ request: EditRequest) throws(SafeEditError) -> SeriesOutcome?
}

extension SafeEditor: FormerEditor {}

struct DeprecatedCallTests {
  private let bench: TwinBench
  private let editor: any FormerEditor

  init() throws {
    bench = try TwinBench()
    editor = try bench.editor()
  }

  @Test func `change applies operations`() throws {
    #expect(try editor.change(SetKey("totem.token", to: "5000")).result == .verified)
    #expect(try bench.text() == TwinBench.content(token: 5000, version: 8))
  }

  @Test func `runInSteps leaves to run what needs no steps`() throws {
    let token = EditRequest(
      .operations([SetKey("totem.token", to: "5000")]), command: "a test", user: 0)
    #expect(try editor.runInSteps(token) == nil)
    #expect(try bench.text() == TwinBench.old)
    #expect(try editor.run(token).result == .verified)
  }

  @Test func `run leaves to runInSteps what needs steps`() throws {
    #expect(throws: SafeEditError.self) { try editor.run(TwinBench.move) }
    #expect(try editor.runInSteps(TwinBench.move)?.position == 4)
  }
}
