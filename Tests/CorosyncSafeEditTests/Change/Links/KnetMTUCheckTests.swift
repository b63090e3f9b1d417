import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// What follows if a `knet_mtu` can't be measured.
struct KnetMTUCheckTests {
  private func check(
    from old: Int?, to new: Int, movesNode: Bool = false, forced: Set<CheckName> = []
  ) throws -> KnetMTUCheck {
    let line = old.map { "knet_mtu: \($0)" } ?? ""
    let bench = try TwinBench(TwinBench.old.replacing("token: 3000", with: line))
    var operations = [SetKey("totem.knet_mtu", to: "\(new)")]
    if movesNode {
      operations.append(
        SetKey(try bench.path("nodelist.node[name=tres].ring0_addr"), to: "10.0.0.9"))
    }
    let edit = try bench.editor().prepare(
      EditRequest(.operations(operations), command: "", user: 0))
    let state = try #require(edit.state)
    return try #require(
      KnetMTUCheck(from: edit.live, to: edit.candidate, in: state, resolver: nil, forced: forced))
  }

  private func judgeSilence(_ check: KnetMTUCheck) throws -> [String] {
    try check.judge(check.paths.map { ($0, .unmeasured) })
  }

  @Test(arguments: [
    (nil, 9000, false), (1500, 1501, false), (9000, 9000, true), (9000, 8000, true),
  ])
  func jumboFramesThatAreRaisedOrMovedMustBeMeasured(old: Int?, new: Int, movesNode: Bool) throws {
    let check = try check(from: old, to: new, movesNode: movesNode)
    let error = #expect(throws: SafeEditError.self) { try judgeSilence(check) }
    #expect(error?.reasons.map(\.id) == ["knet-mtu-unmeasured"])
  }

  @Test(arguments: [(nil, 1500), (1300, 1400), (9000, 8000)])
  func otherSizesGetAWarning(old: Int?, new: Int) throws {
    #expect(
      try judgeSilence(check(from: old, to: new)) == [
        "knet_mtu \(new) could not be tested on link 0 between all nodes: no ping is answered"
      ])
  }

  @Test func anAnswerProvesBothDirections() throws {
    let check = try check(from: nil, to: 9000)
    #expect(try check.judge(check.paths.map { ($0, $0.to == 3 ? .unmeasured : .fits) }) == [])
  }

  @Test func forcingAnUnmeasuredSizeDoesNotOverrideAMeasurement() throws {
    let check = try check(from: nil, to: 9000, forced: ["knet-mtu-unmeasured"])
    #expect(try judgeSilence(check).count == 1)
    let error = #expect(throws: SafeEditError.self) {
      try check.judge([(check.paths[0], .unmeasured), (check.paths[1], .tooNarrow(mtu: 1500))])
    }
    #expect(error?.reasons.map(\.id) == ["knet-mtu-too-high"])
  }
}
