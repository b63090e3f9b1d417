import CorosyncConf
import CorosyncReport
import Testing

/// What `quorum simulate` says about a cold start.
struct ColdStartTextTests {
  private func text(votes: [Int]) -> String {
    let nodes = zip(1..., votes).map { id, votes in
      "node {\nname: n\(id)\nnodeid: \(id)\nquorum_votes: \(votes)\nring0_addr: 10.0.0.\(id)\n}\n"
    }
    let file =
      "totem {\nversion: 2\n}\nquorum {\nprovider: corosync_votequorum\n}\n"
      + "nodelist {\n\(nodes.joined())}\n"
    let survey = QuorumSurvey(QuorumSettings(Configuration(Document(Array(file.utf8)))))
    let lines = QuorumSimulationText.lines(survey, warnings: [], path: "corosync.conf")
    return lines.flatMap { $0.split(separator: " ") }.joined(separator: " ")
  }

  @Test(arguments: [[1, 1, 1], [2, 2, 3]])
  func `a number is enough if any nodes will do`(votes: [Int]) {
    #expect(text(votes: votes).contains("cold start: quorate when at least 2 nodes have started"))
  }

  @Test(arguments: [
    ([1, 1, 3, 3], "2 nodes, such as n3, n4"), ([1, 1, 5], "1 node, such as n3"),
    ([2, 1, 1, 1], "2 nodes, such as n1 and 1 of those with 1 vote"),
  ])
  func `the nodes are named if it matters which start`(votes: [Int], group: String) {
    let text = text(votes: votes)
    #expect(text.contains("the smallest quorate group has \(group)"), "\(text)")
  }
}
