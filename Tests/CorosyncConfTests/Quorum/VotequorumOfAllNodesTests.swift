import Testing

@testable import CorosyncConf

/// The simulation of large clusters.
struct SimulatedNodeStatesTests {
  /// Nodes that know the same are followed as one, or a cluster of 300 nodes would take seconds.
  @Test func equalNodesAreFollowedAsOne() {
    var cluster = QuorumCluster.running(quorumSettings(300))
    #expect(cluster.nodes.places.count == 300)
    #expect(cluster.nodes.examples.count == 1)
    let part = Set(cluster.settings.ids.sorted().prefix(100))
    cluster.form([part, cluster.settings.ids.subtracting(part)])
    #expect(cluster.nodes.examples.count == 2)
    #expect(cluster.verdicts.map(\.isQuorate) == [false, true])
  }
}
