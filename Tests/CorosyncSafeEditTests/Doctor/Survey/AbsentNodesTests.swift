import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// Whether a move may leave out the last node of a cluster.
struct AbsentNodesTests {
  private func canLeaveOutOne(of count: Int, quorum: String = "", othersKeepRunning: Bool) -> Bool {
    let nodes = (1...count).map { "node {\nnodeid: \($0)\nring0_addr: 10.0.0.\($0)\n}\n" }
    let text = """
      totem {\nversion: 2\ncluster_name: demo\n}
      quorum {\nprovider: corosync_votequorum\n\(quorum)\n}
      nodelist {\n\(nodes.joined())}

      """
    let file = Configuration(Document(Array(text.utf8)))
    let others = Partition(ids: Set(file.nodes.dropLast().compactMap(\.id?.value)), machines: [])
    return AbsentNodes(file.nodes.suffix(1), of: file, kept: othersKeepRunning ? others : nil)
      .canBeLeftOut
  }

  @Test(arguments: [false, true]) func `a minority can be left out`(othersKeepRunning: Bool) {
    #expect(canLeaveOutOne(of: 3, othersKeepRunning: othersKeepRunning))
  }

  @Test(arguments: [false, true])
  func `with two_node the missing node may be quorate`(othersKeepRunning: Bool) {
    #expect(!canLeaveOutOne(of: 2, quorum: "two_node: 1", othersKeepRunning: othersKeepRunning))
  }

  @Test func `only a running partition keeps the vote of the device from the missing node`() {
    let device = "device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.0.0.9\nalgorithm: ffsplit\n}\n}"
    #expect(canLeaveOutOne(of: 2, quorum: device, othersKeepRunning: true))
    #expect(!canLeaveOutOne(of: 2, quorum: device, othersKeepRunning: false))
  }
}
