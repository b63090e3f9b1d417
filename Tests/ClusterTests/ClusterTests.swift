import TestSupport
import Testing

// Tests/Runner gives each suite within these groups a process of its own, and runs several at once.
// The tests of one suite share a lab, and run in the order of their file.

/// Tests of the program in real clusters.
@Suite(.serialized, .needsLab)
struct ClusterTests {
  static let nodes = ["uno", "dos", "tres"]
}

/// Clusters that move to other networks, and clusters that lose nodes.
@Suite(.serialized, .needsLab)
struct MovingClusterTests {}

/// Changes of all nodes, each of which has its own file.
@Suite(.serialized, .needsLab)
struct PlainClusterTests {}

/// Whole jobs of an operator, such as adding a machine or finding a mistake on one node.
@Suite(.serialized, .needsLab)
struct JobTests {}

extension CommandProcess {
  /// Waits until the program has written a text to its standard error; fails if it hangs.
  func waitForMessage(_ text: String) throws {
    let isWritten = poll(within: LabCluster.commandLimit) {
      errorsSoFar.contains(text) ? true : nil
    }
    try #require(isWritten == true, "no \"\(text)\" in: \(errorsSoFar)")
  }
}
