import TestSupport
import Testing

// The suites of this file run in parallel, because their tests mostly wait. The tests within a suite
// run one after the other. Add a test to the suite that ends first, if it fits there.

/// Tests of the program in real clusters.
@Suite(.serialized, .ownThread, .needsLab)
struct ClusterTests {
  static let nodes = ["uno", "dos", "tres"]
}

/// Clusters that move to other networks, and clusters that lose nodes.
@Suite(.serialized, .ownThread, .needsLab)
struct MovingClusterTests {}

/// Changes of all nodes, each of which has its own file.
@Suite(.serialized, .ownThread, .needsLab)
struct PlainClusterTests {}

/// Whole jobs of an operator, such as adding a machine or finding a mistake on one node.
@Suite(.serialized, .ownThread, .needsLab)
struct JobTests {}

extension CommandProcess {
  /// Waits until the program has written a text to its standard error; fails after 60 seconds.
  func waitForMessage(_ text: String) throws {
    let isWritten = poll(within: .seconds(60)) { errorsSoFar.contains(text) ? true : nil }
    try #require(isWritten == true, "no \"\(text)\" in: \(errorsSoFar)")
  }
}
