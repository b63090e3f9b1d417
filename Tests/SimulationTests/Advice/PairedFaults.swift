import TestSupport

/// A cluster with an invalid file or a filter, beside a fault whose usual cure that can defeat.
struct PairedFaults: Trouble {
  static let name = "advice on paired faults"

  let cluster: BrokenCluster

  var seed: UInt64 { cluster.seed }
  var description: String { cluster.description }
  var machineCount: Int { cluster.machineCount }
  var faultCount: Int { cluster.faultCount }

  /// In a split brain, an operator may not want to wait until the network works again.
  var follower: AdviceFollower {
    let isSplit = cluster.hasTwoNode && cluster.history.count == 1
    guard isSplit else { return AdviceFollower(faultCount: faultCount) }
    let choice = TypedCommand("corosync-edit doctor --fix --from node1", on: "node1")
    return AdviceFollower(faultCount: faultCount + 1, ownIdeas: [choice])
  }

  func begin(in simulation: AdviceSimulation) -> AdviceFollower.Reply? {
    cluster.begin(in: simulation)
  }
}

extension PairedFaults {
  init(seed: UInt64) { cluster = BrokenCluster(seed: seed, .paired) }
}
