import CorosyncConf
import TestSupport
import Testing

/// Compares the plan of each kind of change with the effect that real daemons show.
struct PlannedEffectTests {
  private static let knet =
    ChangeKind.live + ChangeKind.waiting + ChangeKind.idle + ChangeKind.refused + ChangeKind.harmful
    + ChangeKind.unreadable

  @Test func withKnet() throws {
    expectPlans(of: Self.knet, LabFile(text: try LabCluster.configuration(["--links", "2"])))
  }

  @Test func withDatagrams() throws {
    let file = LabFile(text: try LabCluster.configuration())
    expectPlans(of: ChangeKind.udpu, file.transport("udpu"))
    expectPlans(of: ChangeKind.udp, file.transport("udp"))
  }

  @Test func eachKindHasItsOwnName() {
    let kinds = Self.knet + ChangeKind.udpu + ChangeKind.udp
    #expect(Set(kinds.map(\.name)).count == kinds.count)
    #expect(kinds.count >= 40)
  }

  private func expectPlans(of kinds: [ChangeKind], _ file: LabFile) {
    for kind in kinds {
      let before = kind.from(file).version(1)
      let plan = Plan(from: before.configuration, to: kind.edit(before).version(2).configuration)
      #expect(
        (plan.isReloadRefused ? .refused : plan.items.first?.effect) == kind.word, "\(kind.name)")
    }
  }
}
