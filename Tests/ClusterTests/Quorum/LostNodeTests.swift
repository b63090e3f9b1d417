import TestSupport
import Testing

extension MovingClusterTests {
  /// Rows of the simulation's table of lost machines, and the way that quorum.md describes.
  @Suite struct LostNodeTests {
    private static let plain = [
      NodeLoss(1, of: 2, device: .ffsplit, losesDeviceHost: true),
      NodeLoss(2, of: 4, device: .lms),
      NodeLoss(1, of: 2, hasRebooted: true),
    ]

    private static let onPmxcfs = [
      NodeLoss(1, of: 2, device: .lms, losesDeviceHost: true, isOnPmxcfs: true),
      NodeLoss(2, of: 3, device: .lms, isOnPmxcfs: true),
      NodeLoss(
        2, of: 4, device: .ffsplit, losesDeviceHost: true, hasRebooted: true, isOnPmxcfs: true),
    ]

    private func followDoctor(after loss: NodeLoss) throws {
      let cluster = try LabSurvivors(of: loss)
      defer { cluster.lab.takeDown() }
      var follower = LossFollower(on: cluster)
      try follower.recover()
    }

    @Test(arguments: plain) func doctorLeadsToALastingQuorum(loss: NodeLoss) throws {
      try followDoctor(after: loss)
    }

    @Test(.needsPmxcfs, arguments: onPmxcfs) func doctorDoesSoOnPmxcfs(loss: NodeLoss) throws {
      try followDoctor(after: loss)
    }

    @Test(arguments: [
      ("## Regain quorum after losing most nodes", NodeLoss(2, of: 3)),
      (
        "### If the quorum device is lost too",
        NodeLoss(2, of: 3, device: .lms, losesDeviceHost: true)
      ),
    ])
    func theGuideLeadsToALastingQuorum(heading: String, loss: NodeLoss) throws {
      let commands = try Self.commands(below: heading)
      try #require(commands.count >= 2)
      let cluster = try LabSurvivors(of: loss)
      defer { cluster.lab.takeDown() }
      try #require(try cluster.run(TypedCommand("corosync-quorumtool", on: "uno")).status != 0)
      var follower = LossFollower(on: cluster)
      for command in commands { try follower.type(TypedCommand(command, on: "uno")) }
      try follower.requireLastingQuorum()
    }

    /// Returns the command lines of quorum.md between a heading and the next one.
    private static func commands(below heading: String) throws -> [Substring] {
      let page = try Repository.text("Documentation/quorum.md")
      let section = try #require(page.split(separator: "\(heading)\n").dropFirst().first)
        .split(separator: "\n#")[0]
      return section.matches(of: /(?s)```sh cluster\n(.*?)```/).flatMap {
        $0.1.split(separator: "\n")
      }
    }
  }
}
