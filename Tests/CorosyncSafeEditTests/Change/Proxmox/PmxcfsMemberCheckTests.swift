import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// A change on Proxmox VE while the pmxcfs of a member does not work; this node is uno.
struct PmxcfsMemberCheckTests {
  private static let hungMachine = UnreachableNode(
    label: "tres", reason: "it seems to hang", advice: nil)

  private func bench(with found: PmxcfsOfMembers) throws -> TwinBench {
    var bench = try TwinBench(onPmxcfs: true)
    var machine = TwinMachine()
    machine.pmxcfsOfMembers = found
    bench.options.nodeSetup.machine = machine
    return bench
  }

  private func bench(with fault: PmxcfsOfMembers.Fault, on node: UInt32) throws -> TwinBench {
    try bench(with: PmxcfsOfMembers(faults: [NodeID(rawValue: node): fault]))
  }

  private func objections(to bench: TwinBench) throws -> [Objection] {
    do {
      try bench.setToken()
      return []
    } catch SafeEditError.objected(let objections) {
      return objections
    }
  }

  @Test(arguments: [PmxcfsOfMembers.Fault.dead, .left, .machineHangs(hungMachine)], [false, true])
  func `nothing is written`(fault: PmxcfsOfMembers.Fault, isDryRun: Bool) throws {
    var bench = try bench(with: fault, on: 3)
    bench.options.isDryRun = isDryRun
    let objection = try #require(try objections(to: bench).first)
    #expect(objection.node == "tres" && objection.id == "members" && objection.isForcible)
    #expect(objection.risk.contains("works on uno"))
    #expect(try bench.text() == TwinBench.old && bench.stages().isEmpty)
  }

  @Test(arguments: [1, 3] as [UInt32])
  func `only a node whose pmxcfs works can override`(node: UInt32) throws {
    var bench = try bench(with: .left, on: node)
    bench.options.forced = ["members"]
    let advice = try objections(to: bench).map(\.advice)
    #expect(advice.map { $0.contains("such as dos") } == (node == 1 ? [true] : []))
  }

  @Test func `a check that fails is a warning`() throws {
    let bench = try bench(with: PmxcfsOfMembers(failure: Objection(message: "no answer")))
    #expect(try bench.setToken().warnings.contains { $0.hasSuffix("in the cluster: no answer") })
  }

  @Test func `a node that leaves is not checked`() throws {
    let bench = try bench(with: .dead, on: 3)
    defer { withExtendedLifetime(bench) {} }
    let context = try bench.editor().context
    let staying = Set([1, 2].map { NodeID(rawValue: $0) })
    #expect(try context.pmxcfsMemberCheck.run(keeping: staying).isEmpty)
  }

  @Test func `a part of other work goes on`() throws {
    let bench = try bench(with: .dead, on: 3)
    let change = SetKey(try bench.path("totem.token"), to: "5000")
    let editor = try bench.editor()
    #expect(try editor.applyUnattended(editor.request(for: [change])).result == .verified)
  }
}
