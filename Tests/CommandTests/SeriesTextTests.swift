import CorosyncConf
import Testing

@testable import corosync_edit

@Suite struct SeriesTextTests {
  private func content(_ address: String) -> [UInt8] {
    Array("nodelist {\nnode {\nnodeid: 1\nring0_addr: \(address)\n}\n}\n".utf8)
  }

  @Test func `the result compares the first content with the last`() {
    let contents = ["10.0.0.1", "10.0.5.1", "10.0.9.1"].map(content)
    let network = IPNetwork("10.0.9.0/24")
    #expect(SeriesText.result(of: contents, network: network) == "link 0 now uses 10.0.9.0/24")
    #expect(SeriesText.result(of: contents, network: nil) == "link 0 now uses the new addresses")
  }

  @Test func `the result names the nodes that moved unless all did`() {
    let contents = ["10.0.0.1", "10.0.9.1"].map { address in
      content("\(address)\n}\nnode {\nnodeid: 2\nring0_addr: 10.0.0.2")
    }
    #expect(
      SeriesText.result(of: contents, network: nil).hasPrefix("link 0 has a new address for "))
  }

  @Test func `a move that was rolled back speaks of the link that the user named`() {
    let contents = ["10.0.0.1", "10.0.9.1"].map(content)
    #expect(SeriesText.unchanged(in: contents) == "link 0 still uses the old addresses")
  }

  @Test func `a series that has stopped claims no quorum that was not seen`() {
    #expect(
      SeriesText.clusterLines(isQuorate: nil, temporaryLinks: [2]) == ["temporary link 2 remains"])
    #expect(
      SeriesText.clusterLines(isQuorate: false, temporaryLinks: []) == ["this node is NOT quorate"])
    #expect(SeriesText.clusterLines(isQuorate: nil, temporaryLinks: []) == [])
  }

  @Test func `missing contents don't end the program`() {
    #expect(SeriesText.result(of: [], network: nil) == "the new settings are in effect")
  }
}
