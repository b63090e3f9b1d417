import CorosyncConf
import Testing

/// The time at which a changed key takes effect.
struct EffectTests {
  private static let old = PlanFile()

  @Test(arguments: [
    ("token: 5000", ChangeEffect.live), ("transport: udpu", .restart),
    ("version: 2\nnobody_reads_this: 1", .none),
  ]) func keysOfTotem(_ line: String, _ effect: ChangeEffect) {
    #expect(effects { $0.totem += "\n" + line } == [effect])
  }

  @Test(arguments: [
    ("quorum {\nwait_for_all: 1\n}", ChangeEffect.restartShownAsNew),
    ("quorum {\ndevice {\nnet {\nhost: q\n}\n}\n}", .qdeviceRestart),
    ("logging {\ndebug: on\n}", .live), ("logging {\nto_file: yes\n}", .none),
    ("quorum {\nvotes: 5\n}", .none),
    ("resources {\nsystem {\nmemory_used {\nmax: 90\n}\n}\n}", .restartShownAsNew),
    ("unknown {\nkey: 1\n}", .none),
  ]) func otherKeys(_ section: String, _ effect: ChangeEffect) {
    #expect(effects { $0.rest = section } == [effect])
  }

  @Test(arguments: [
    "quorum {\nwait_for_all: 0\n}", "totem {\nip_version: ipv6-4\n}", "totem {\nnetmtu: 0\n}",
    "totem {\nwindow_size: 0\n}", "system {\nstate_dir: /var/lib/corosync\n}",
  ]) func aValueThatIsAlreadyInEffectNeedsNoRestart(_ section: String) {
    #expect(effects { $0.rest = section } == [.alreadyInEffect])
  }

  /// A daemon that logs to a file keeps using the old one until its restart.
  @Test(arguments: [("to_logfile: yes\n", ChangeEffect.restart), ("", .live)])
  func theLineOfALogFileThatGoesWaitsForARestart(_ line: String, _ effect: ChangeEffect) {
    let old = Self.old.with { $0.rest = "logging {\n\(line)logfile: /var/log/c.log\n}" }
    let new = Self.old.with { $0.rest = "logging {\n\(line)}" }
    let plan = Plan(from: old.configuration, to: new.configuration)
    #expect(plan.steps.map(\.effect) == [effect])
  }

  private static let provider = "provider: corosync_votequorum"

  private static func quorum(_ lines: String) -> String {
    "quorum {\n\(provider)\ndevice {\nmodel: net\n\(lines)\n}\n}"
  }

  /// The keys of a new device take effect when its program starts, except those that votequorum
  /// reads.
  @Test func theKeysOfANewDeviceWaitForItsProgram() {
    let old = Self.old.with { $0.rest = "quorum {\n\(Self.provider)\n}" }
    let lines =
      "timeout: 10000\nvotes: 1\nnet {\nhost: q\nalgorithm: ffsplit\n}\n"
      + "heuristics {\nmode: off\nexec_a: /bin/true\n}"
    let new = old.with { $0.rest = Self.quorum(lines) }
    let came = Plan(from: old.configuration, to: new.configuration)
    #expect(
      came.steps.map { "\($0.change.name.split(separator: ".").last ?? "") \($0.effect.rawValue)" }
        == [
          "exec_a qdevice-restart", "mode qdevice-restart", "model live-and-qdevice-restart",
          "algorithm qdevice-restart", "host qdevice-restart", "timeout live-and-qdevice-restart",
          "votes live",
        ])
    #expect(came.deviceRestart.count == 2 && restarts(came).count == 6)
    let gone = Plan(from: new.configuration, to: old.configuration)
    #expect(gone.steps.allSatisfy { $0.effect != .alreadyInEffect })
    #expect(gone.steps.first { $0.change.name.hasSuffix("model") }?.effect.isQdeviceRestart == true)
    #expect(gone.deviceRestart.isEmpty)
  }

  @Test(arguments: [
    ("timeout: 5000", ChangeEffect.liveAndQdeviceRestart),
    ("sync_timeout: 5000", .liveAndQdeviceRestart), ("timeout: 10000", .alreadyInEffect),
    ("net {\nalgorithm: ffsplit\n}", .alreadyInEffect), ("net {\nport: 5404\n}", .qdeviceRestart),
    ("heuristics {\nmode: sync\n}", .live),
  ]) func theKeysOfADeviceThatStays(_ lines: String, _ effect: ChangeEffect) {
    let old = Self.old.with { $0.rest = Self.quorum("") }
    let new = Self.old.with { $0.rest = Self.quorum(lines) }
    let plan = Plan(from: old.configuration, to: new.configuration)
    #expect(plan.steps.map(\.effect) == [effect])
    #expect(plan.deviceRestart.isEmpty != effect.isQdeviceRestart)
  }

  @Test func theVersionIsNoStep() {
    #expect(effects { $0.totem = "version: 2\nconfig_version: 9" }.isEmpty)
  }

  @Test func restartsAreTheStepsThatAReloadLeavesOpen() {
    let new = Self.old.with {
      $0.totem += "\ntoken: 5000\ntransport: udpu"
      $0.rest = "unknown {\nkey: 1\n}\nquorum {\nwait_for_all: 1\n}"
    }
    let plan = Plan(from: Self.old.configuration, to: new.configuration)
    #expect(plan.steps.count == 4)
    #expect(restarts(plan).map(\.change.name) == ["quorum.wait_for_all", "totem.transport"])
  }

  private func restarts(_ plan: Plan) -> [Plan.Step] {
    plan.steps.filter { $0.effect.isRestart || $0.effect.isQdeviceRestart }
  }

  private func effects(_ change: (inout PlanFile) -> Void) -> [ChangeEffect] {
    Plan(from: Self.old.configuration, to: Self.old.with(change).configuration).steps.map(\.effect)
  }
}

/// The restarts that a change needs, and their order.
struct RestartTests {
  private static let file = PlanFile().with {
    $0.nodes = (1...3).map { "name: n\($0)\nnodeid: \($0)\nring0_addr: 10.0.0.\($0)" }
    $0.rest = "quorum {\nprovider: corosync_votequorum\n}"
  }

  private func restart(
    from old: PlanFile = file, cluster: ClusterState? = nil, _ change: (inout PlanFile) -> Void
  ) -> Restart? {
    Plan(from: old.configuration, to: old.with(change).configuration, cluster: cluster).restart
  }

  @Test func aLiveChangeNeedsNone() {
    #expect(restart { $0.totem += "\ntoken: 5000" } == nil)
  }

  @Test(arguments: [
    ("netmtu: 1400", Restart.Manner.oneAtATime), ("link_mode: active", .oneAtATime),
    ("cluster_name: other", .oneAtATime), ("ip_version: ipv4", .oneAtATime),
    ("transport: udpu", .allStopped),
  ]) func someKeysDivideTheNodes(_ line: String, _ manner: Restart.Manner) {
    #expect(restart { $0.totem += "\n\(line)" }?.manner == manner)
  }

  @Test func theNameDividesNodesWhereItGivesTheAddress() {
    let old = Self.file.with { $0.totem += "\ntransport: udp" }
    #expect(restart(from: old) { $0.totem += "\ncluster_name: other" }?.manner == .allStopped)
  }

  @Test func namesOfHostsDivideNodesThatLookThemUpDifferently() {
    let old = Self.file.with { $0.nodes[0] = "name: n1\nnodeid: 1\nring0_addr: n1" }
    #expect(restart(from: old) { $0.totem += "\nip_version: ipv4" }?.manner == .allStopped)
  }

  @Test func theNodeThatIsAskedComesLastAndThoseAwayNotAtAll() {
    let cluster = SeenCluster(joined: [1, 3]).state
    let restart = restart(cluster: cluster) { $0.totem += "\nnetmtu: 1400" }
    #expect(restart?.nodes.map(\.label) == ["n3", "n1"])
    #expect(restart?.losingQuorum.map(\.label) == ["n3", "n1"])
  }

  @Test func threeNodesKeepTheirQuorumAndTwoDoNot() {
    let three = restart { $0.totem += "\nnetmtu: 1400" }
    #expect(three?.nodes.map(\.label) == ["n1", "n2", "n3"])
    #expect(three?.losingQuorum.isEmpty == true)
    let two = restart(from: Self.file.with { $0.nodes.removeLast() }) {
      $0.totem += "\nnetmtu: 1400"
    }
    #expect(two?.losingQuorum.map(\.label) == ["n1", "n2"])
    let twoNode = restart(
      from: Self.file.with {
        $0.nodes.removeLast()
        $0.rest = "quorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}"
      }
    ) { $0.totem += "\nnetmtu: 1400" }
    #expect(twoNode?.losingQuorum.isEmpty == true)
  }

  @Test func aNodeWithMostVotesTakesTheQuorumAlong() {
    let old = Self.file.with { $0.nodes[1] += "\nquorum_votes: 3" }
    #expect(
      restart(from: old) { $0.totem += "\nnetmtu: 1400" }?.losingQuorum.map(\.label) == ["n2"])
  }

  private static func quorum(_ line: String, provider: Bool = true) -> String {
    "quorum {\n\(provider ? "provider: corosync_votequorum\n" : "")\(line)\n}"
  }

  @Test func theTieBreakerTakesTheQuorumAlong() {
    let old = Self.file.with {
      $0.nodes.removeLast()
      $0.rest = Self.quorum("auto_tie_breaker: 1")
    }
    #expect(
      restart(from: old) { $0.totem += "\nnetmtu: 1400" }?.losingQuorum.map(\.label) == ["n1"])
  }

  @Test func aDeviceVotesForTheRest() {
    let device = "device {\nmodel: net\nvotes: 1\nnet {\nhost: q\nalgorithm: ffsplit\n}\n}"
    let two = Self.file.with { $0.nodes.removeLast() }
    let old = two.with { $0.rest = Self.quorum(device) }
    #expect(restart(from: old) { $0.totem += "\nnetmtu: 1400" }?.losingQuorum.isEmpty == true)
    // A device that is added in the same change does not vote yet.
    let added = restart(from: two) {
      $0.totem += "\nnetmtu: 1400"
      $0.rest = Self.quorum(device)
    }
    #expect(added?.losingQuorum.map(\.label) == ["n1", "n2"])
  }

  @Test func withoutVotesNoneAreLost() {
    let old = Self.file.with { $0.rest = Self.quorum("two_node: 0", provider: false) }
    #expect(restart(from: old) { $0.totem += "\nnetmtu: 1400" }?.losingQuorum.isEmpty == true)
  }

  @Test func newNodesNeedNoRestart() {
    let restart = restart {
      $0.totem += "\nnetmtu: 1400"
      $0.nodes.append("name: n4\nnodeid: 4\nring0_addr: 10.0.0.4")
    }
    #expect(restart?.nodes.map(\.label) == ["n1", "n2", "n3"])
  }

  @Test func theDeviceIsRestartedByItself() {
    let device = "quorum {\nprovider: corosync_votequorum\ndevice {\nmodel: net\nnet {\nhost: q\n"
    let old = Self.file.with { $0.rest = device + "}\n}\n}" }
    let new = Self.file.with { $0.rest = device + "port: 5404\n}\n}\n}" }
    let plan = Plan(from: old.configuration, to: new.configuration)
    #expect(plan.restart == nil)
    #expect(plan.deviceRestart.map(\.label) == ["n1", "n2", "n3"])
  }
}
