import CorosyncConf
import Testing

struct TwoNodeWithoutWaitRuleTests {
  @Test func `a two_node that the tie breaker has disabled can't cause a split brain`() {
    func findings(_ lines: [String]) -> [RuleID] {
      RuleSet.standard.only(["two-node-without-wait", "two-node-with-tie-breaker"])
        .check(quorumFile(2, ["two_node: 1", "wait_for_all: 0"] + lines).configuration).map(\.rule)
    }
    #expect(findings([]) == ["two-node-without-wait"])
    #expect(findings(["auto_tie_breaker: 1"]) == ["two-node-with-tie-breaker"])
  }
}
