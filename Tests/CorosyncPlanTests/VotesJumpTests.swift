import CorosyncConf
import Testing

/// Changes of votes during which a split can leave two quorate parts.
struct VotesJumpTests {
  private func notes(from old: [Int], to new: [Int]) -> [String] {
    func file(_ votes: [Int]) -> Configuration {
      ClusterHazardTests.file.with { file in
        file.nodes = zip(file.nodes, votes).map { "\($0)\nquorum_votes: \($1)" }
      }.configuration
    }
    return Plan(from: file(old), to: file(new)).hazards.filter { $0.id == "votes-jump" }
      .map(\.message)
  }

  @Test func theNodesThatCanActAloneAreNamed() {
    #expect(
      notes(from: [1, 1, 1], to: [3, 1, 1]) == [
        "if the network cuts 'uno' off from the others during this change, both parts can be "
          + "quorate; change one vote at a time"
      ])
    #expect(
      notes(from: [3, 1, 1], to: [1, 1, 1]) == [
        "if the network cuts 'dos' and 'tres' off from 'uno' during this change, both parts can be "
          + "quorate; change one vote at a time"
      ])
  }

  @Test func theSameFactorForAllIsHarmless() {
    #expect(notes(from: [1, 1, 1], to: [5, 5, 5]) == [])
  }

  /// With `two_node`, each node has quorum alone before and after any change.
  @Test(arguments: ["name: eins", "name: uno\nquorum_votes: 2"])
  func twoNodesGetNoNote(_ lines: String) {
    let old = ClusterHazardTests.file.with { file in
      file.nodes.removeLast()
      file.rest = "quorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}"
    }
    let new = old.with { $0.nodes[0] = $0.nodes[0].replacing("name: uno", with: lines) }
    let plan = Plan(from: old.configuration, to: new.configuration)
    #expect(!plan.hazards.contains { $0.id == "votes-jump" })
  }

  /// The note advises this.
  @Test func oneVoteAtATimeIsHarmless() {
    for number in 0..<64 {
      let old = [number % 4 + 1, number / 4 % 4 + 1, number / 16 + 1]
      let new = [old[0] + 1, old[1], old[2]]
      #expect(notes(from: old, to: new) + notes(from: new, to: old) == [], "\(old)")
    }
  }
}
