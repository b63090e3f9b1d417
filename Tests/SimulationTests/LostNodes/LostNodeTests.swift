import TestSupport
import Testing

/// From any loss of machines, the printed commands lead to a lasting quorum.
///
/// - Every advised command succeeds.
/// - No command costs quorum, except for an announced instant when the device's last vote goes.
/// - No file has the votes that were set at run time.
/// - In the end, and after a cold start, the survivors are quorate and `doctor` finds no fault.
@Suite(.slowInDebugBuild) struct LostNodeTests {
  /// Runs a test on the survivors of a loss.
  private func after(_ loss: NodeLoss, _ body: (SimulatedSurvivors) throws -> Void) throws {
    let world = World(
      seed: 1, nodes: loss.nodeCount, content: [], tellsStory: false, results: KnownResults())
    let result = world.run("the simulation") { director in
      defer { Simulation(world: world).end(director) }
      return Result { try body(SimulatedSurvivors(of: loss, in: world)) }
    }
    try result.get()
  }

  @Test(arguments: TestRun.inputs(NodeLoss.all, every: 29))
  func `doctor leads to a lasting quorum`(loss: NodeLoss) throws {
    try after(loss) { cluster in
      var follower = LossFollower(on: cluster)
      try follower.recover()
    }
  }

  // MARK: Forced quorum

  private static let pairsWithLostDevice = NodeLoss.Algorithm.allCases.map {
    NodeLoss(1, of: 2, device: $0, losesDeviceHost: true, isOnPmxcfs: true)
  }

  @Test(arguments: pairsWithLostDevice)
  func `the last resort comes with the removal that makes it last`(loss: NodeLoss) throws {
    try after(loss) { cluster in
      let lines = cluster.enter("doctor").output.split(separator: "\n").filter { $0.first != " " }
      #expect(lines.dropLast().last?.contains("corosync-edit quorum expected 1") == true)
      #expect(lines.last?.contains("corosync-edit node remove node2") == true)
      let result = try cluster.forceQuorum()
      #expect(result.contains("corosync-edit node remove node2"), "\(result)")
    }
  }

  @Test(arguments: pairsWithLostDevice)
  func `votes that were set at run time are no edit`(loss: NodeLoss) throws {
    try after(loss) { cluster in
      try cluster.forceQuorum()
      let files = cluster.files()
      let report = cluster.enter("doctor").output
      #expect(report.contains("set to 0 at run time"), "\(report)")
      #expect(!report.contains(/an edit|doctor --fix/), "\(report)")
      for command in ["doctor --fix --force quorum-lost", "reload --force members"] {
        let reply = cluster.enter(command)
        #expect(cluster.files() == files && cluster.quorum().isQuorate, "\(reply.output)")
      }
    }
  }

  @Test func `a refusal names the device if the nodes alone are not enough`() throws {
    try after(Self.pairsWithLostDevice[0]) { cluster in
      try cluster.forceQuorum()
      for command in ["node remove node2", "qdevice remove --force members"] {
        let reply = cluster.enter(command)
        #expect(reply.status == 1 && reply.output.contains("[quorum-lost]"), "\(reply.output)")
        #expect(reply.output.contains(": corosync-edit node remove node2 --with-device\n"))
      }
    }
  }

  @Test func `a plan starts from the votes of the daemon`() throws {
    try after(Self.pairsWithLostDevice[1]) { cluster in
      try cluster.forceQuorum()
      let reply = cluster.enter("node remove node2 --verbose")
      #expect(reply.status == 0 && cluster.quorum().isQuorate, "\(reply.output)")
      #expect(!reply.output.contains("2 of 3 votes needed"), "\(reply.output)")
    }
  }

  @Test func `the only node is not told to wait for others`() throws {
    try after(NodeLoss(1, of: 2, device: .ffsplit, losesDeviceHost: true)) { cluster in
      try #require(cluster.enter("node remove node2 --force quorum").status == 0)
      #expect(!cluster.enter("doctor").output.contains("other nodes"))
      var follower = LossFollower(on: cluster)
      try follower.recover()
      #expect(follower.commands.last?.words.contains(["qdevice", "remove"]) == true)
    }
  }

  @Test func `the loss of the last vote of the device is announced`() throws {
    try after(NodeLoss(1, of: 2, device: .ffsplit)) { cluster in
      var follower = LossFollower(on: cluster)
      #expect(!cluster.enter("node remove node2").output.contains("for an instant"))
      let before = cluster.quorum().lossCount
      try follower.type(TypedCommand("corosync-edit qdevice remove --with-service", on: "node1"))
      #expect(cluster.quorum().lossCount == before + 1)
    }
  }

  @Test(arguments: pairsWithLostDevice)
  func `the device gets its votes back if the machines return`(loss: NodeLoss) throws {
    try after(loss) { cluster in
      try cluster.forceQuorum()
      cluster.bringMachinesBack()
      var follower = LossFollower(on: cluster)
      try follower.recover()
      #expect(follower.commands.first?.words == ["corosync-edit", "reload"])
      #expect(cluster.files()[0].contains("device {"))
    }
  }

  // MARK: Advice for pvecm

  @Test(arguments: [
    (NodeLoss(1, of: 3, isOnPmxcfs: true), "run on node1: pvecm delnode node3\n"),
    (NodeLoss(2, of: 3, isOnPmxcfs: true), "corosync-edit node remove node2 node3\n"),
    (
      NodeLoss(2, of: 3, device: .ffsplit, losesDeviceHost: true, isOnPmxcfs: true),
      "corosync-edit node remove node2 node3 --with-device\n"
    ),
  ])
  func `pvecm delnode is advised only if the removal keeps quorum`(loss: NodeLoss, hint: String)
    throws
  {
    try after(loss) { cluster in
      if !cluster.quorum().isQuorate {
        #expect(!cluster.enter("node replace node3").output.contains("delnode"))
        try cluster.forceQuorum()
      }
      let output = cluster.enter("node replace node3").output
      #expect(output.contains(hint), "\(output)")
      #expect(output.contains("delnode") == hint.contains("delnode"), "\(output)")
    }
  }
}

extension SimulatedSurvivors {
  fileprivate func enter(_ arguments: String) -> AdviceFollower.Reply {
    run(TypedCommand("corosync-edit \(arguments)", on: survivors[0]))
  }

  /// Gives quorum to a single survivor, as quorum.md says; returns the last output.
  @discardableResult
  fileprivate func forceQuorum() throws -> String {
    if files()[0].contains("device {") {
      _ = run(TypedCommand("corosync-cmapctl -s quorum.device.votes u32 0", on: survivors[0]))
    }
    let reply = enter("quorum expected 1 --force other-partition")
    try #require(reply.status == 0 && quorum().isQuorate, "\(reply.output)")
    return reply.output
  }
}
