import TestSupport
import Testing

/// A sample of the ``EditScenario``s, all of which the simulation plays.
@Suite(.needsLab) struct HandEditTests {
  private static let edited = EditScenario.all.filter { $0.handEdit != nil }

  /// Returns the positions of one scenario for each kind of hand edit and each kind of change.
  private static func sample(onPmxcfs: Bool) -> [Int] {
    let positions = edited.indices.filter { edited[$0].isOnPmxcfs == onPmxcfs }
    let byChange = EditScenario.Change.allCases.flatMap { change in
      positions.filter { edited[$0].change == change && edited[$0].handEdit?.content == .wanted }
        .prefix(2)
    }
    let byEdit = EditScenario.HandEdit.Content.allCases.dropFirst().flatMap { content in
      EditScenario.HandEdit.Place.allCases.compactMap { place in
        positions.first {
          edited[$0].handEdit?.content == content && edited[$0].handEdit?.place == place
        }
      }
    }
    return TestRun.sample(byChange + byEdit, every: 3)
  }

  private static func play(_ scenario: EditScenario) throws {
    let cluster = try EditedLab(onPmxcfs: scenario.isOnPmxcfs)
    defer { cluster.lab.takeDown() }
    let failures = try scenario.play(on: cluster, after: scenario.prepare(cluster))
    #expect(failures == [], "\(scenario)")
    // New nodeids are refused, which leaves the cluster as the hand edit has left it.
    guard scenario.change != .nodeIDs else { return }
    for node in ClusterTests.nodes {
      #expect(try cluster.lab.partition(of: node)?.hasAllVotes == true, "\(node): \(scenario)")
    }
  }

  @Suite(.serialized) struct OwnFiles {
    @Test(arguments: sample(onPmxcfs: false))
    func theAdviceLeadsToTheWantedFile(scenario: Int) throws { try play(edited[scenario]) }
  }

  @Suite(
    .serialized,
    .needsPmxcfs)
  struct Proxmox {
    @Test(arguments: sample(onPmxcfs: true))
    func theAdviceLeadsToTheWantedFile(scenario: Int) throws { try play(edited[scenario]) }
  }

  @Suite(.serialized) struct Operators {
    @Test func editShowsTheStepsOnATerminalAndAsks() throws {
      let cluster = try EditedLab(onPmxcfs: false)
      defer { cluster.lab.takeDown() }
      let wanted = cluster.texts.applying(.addresses, to: cluster.texts.running)
      _ = try cluster.offer(wanted)
      let terminal = try cluster.lab.terminal(cluster.program + ["edit"], on: "uno")
      try terminal.expect("[y/N]")
      #expect(terminal.screen.contains("4. "), "\(terminal.screen)")
      #expect(try cluster.files().allSatisfy { $0 == cluster.texts.running })
      try terminal.type("y")
      #expect(try terminal.end(within: LabCluster.commandLimit) == 0, "\(terminal.screen)")
      #expect(try unversioned(cluster.lab.commonFile()) == unversioned(wanted))
    }

    /// Neither this node's daemon nor the `config_version`s show that the others lack the link.
    @Test func linkAddFinishesAnEditThatOnlyThisNodeHasLoaded() throws {
      let cluster = try EditedLab(onPmxcfs: false)
      defer { cluster.lab.takeDown() }
      let wanted = cluster.texts.applying(.link, to: cluster.texts.running)
      try cluster.write(wanted, on: [0], reloading: true)
      let result = try cluster.run(["link", "add", "1", "--network", "10.10.2.0/24"], on: 0)
      #expect(result.isSuccess, "\(result)")
      #expect(try unversioned(cluster.lab.commonFile()) == unversioned(wanted))
      #expect(try cluster.lab.value("nodelist.node.0.ring1_addr", on: "tres") == "10.10.2.1")
    }

    @Test func doctorVerifyAndReloadNameTheSameCommand() throws {
      let cluster = try EditedLab(onPmxcfs: false)
      defer { cluster.lab.takeDown() }
      let wanted = cluster.texts.applying(.addresses, to: cluster.texts.running)
        .replacing("config_version: 1", with: "config_version: 2")
      try cluster.write(wanted, on: [0, 1, 2], reloading: true)
      let finish = ["apply", "/etc/corosync/corosync.conf", "--in-steps"]
      for command in ["doctor", "verify", "reload"] {
        let result = try cluster.run([command], on: 1)
        #expect(
          !result.isSuccess && result.output.contains(finish.joined(separator: " ")), "\(result)")
      }
      let result = try cluster.run(finish, on: 1)
      #expect(result.isSuccess, "\(result)")
      #expect(try unversioned(cluster.lab.commonFile()) == unversioned(wanted))
    }

    @Test func theCommandOfDoctorCorrectsARejectedEdit() throws {
      let cluster = try EditedLab(onPmxcfs: false)
      defer { cluster.lab.takeDown() }
      let wanted = cluster.texts.applying(.link, to: cluster.texts.running)
      try cluster.write(
        wanted.replacing("ring1_addr: 10.10.2.3", with: ""), on: [0, 1, 2], reloading: true)
      let report = try cluster.run(["doctor", "--format", "json"], on: 0)
      #expect(report.output.contains("\"corosync-edit edit\""), "\(report)")
      _ = try cluster.offer(wanted)
      let result = try cluster.run(["edit"], on: 0)
      #expect(result.isSuccess, "\(result)")
      #expect(try unversioned(cluster.lab.commonFile()) == unversioned(wanted))
    }

    @Test func aStopOfAllNodesFinishesAnEditOfTheTransport() throws {
      let cluster = try EditedLab(onPmxcfs: false, options: ["--crypto", "none/none"])
      defer { cluster.lab.takeDown() }
      let wanted = cluster.texts.running.replacing("transport: knet", with: "transport: udpu")
        .replacing("config_version: 1", with: "config_version: 2")
      try cluster.write(wanted, on: [0, 1, 2], reloading: false)
      let finish = ["apply", "/etc/corosync/corosync.conf", "--restart"]
      #expect(try cluster.run(["verify"], on: 0).output.contains(finish.joined(separator: " ")))
      let result = try cluster.run(finish, on: 0)
      #expect(result.isSuccess, "\(result)")
      #expect(try cluster.lab.value("totem.transport", on: "tres") == "udpu")
    }
  }
}
