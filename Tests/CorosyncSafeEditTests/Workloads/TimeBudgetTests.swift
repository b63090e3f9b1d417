import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The time that a rollback takes, and the changes that a watchdog leaves no time for.
struct TimeBudgetTests {
  private static let sbd = HAWatchdog(.sbd, seconds: 5)

  /// Returns a cluster with two links.
  private func cluster(nodes: Int = 3, _ settings: [any EditOperation] = []) throws -> Configuration
  {
    let members = (1...nodes).map {
      NewNode(name: "n\($0)", addresses: ["10.0.0.\($0)", "10.0.1.\($0)"])
    }
    let made = Document(try NewConfiguration(clusterName: "demo", nodes: members).bytes)
    return Configuration(try made.applying(settings))
  }

  private func token(_ value: Int) -> SetKey { SetKey("totem.token", to: "\(value)") }

  /// Returns the hazards that a change of a whole cluster has only because of a watchdog.
  private func hazards(
    _ operation: any EditOperation, of old: Configuration, under watchdog: HAWatchdog,
    onlySharedFile: Bool = false
  ) throws -> [Hazard] {
    let local = NodeID(rawValue: 1)
    let state = ClusterState(
      localNode: local, loadedVersion: 1,
      members: old.nodeIDs.map { .init(id: $0, isJoined: true, configVersion: 1) }, links: [],
      quorum: nil)
    let new = Configuration(try operation.apply(to: old.document))
    func found(_ watchdog: HAWatchdog?) -> [Hazard] {
      var machine = HostFacts.Machine(node: local, addresses: [])
      machine.watchdog = watchdog
      var subject = HazardSubject(
        from: old, to: new, cluster: state, host: HostFacts(machine: machine))
      subject.changesOnlySharedFile = onlySharedFile
      return HazardRuleSet.standard.hazards(of: subject)
    }
    let anyway = found(nil)
    return found(watchdog).filter { !anyway.contains($0) }
  }

  private var splittingChanges: [any EditOperation] {
    [
      RemoveLink(LinkNumber(rawValue: 1)), SetKey("nodelist.node.1.ring0_addr", to: "10.0.2.2"),
      SetKey("totem.keyfile", to: "/etc/corosync/other"),
    ]
  }

  /// The outages are the longest that were measured with three nodes and the real pmxcfs.
  @Test(arguments: [(3000, 26), (10000, 43), (16000, 61), (19000, 79)])
  func noMeasuredOutageIsLongerThanPredicted(value: Int, measured: Int) throws {
    let file = try cluster([token(value)])
    #expect(TimeBudget(from: file, to: file).outage >= .seconds(measured))
  }

  @Test func theSlowerOfBothConfigurationsCounts() throws {
    let fast = try cluster()
    let slow = try cluster([token(19000)])
    #expect(TimeBudget(from: fast, to: slow) == TimeBudget(from: slow, to: slow))
    #expect(TimeBudget(from: slow, to: fast) == TimeBudget(from: slow, to: slow))
  }

  @Test func theHighestTimersDoNotOverflow() throws {
    let file = try cluster(
      ["token", "consensus", "interface.knet_ping_interval", "interface.knet_pong_count"].map {
        SetKey(try ConfigurationPath(parsing: "totem.\($0)"), to: "4294967295")
      })
    let budget = TimeBudget(from: file, to: file, watchdog: .proxmoxHA)
    #expect(!budget.fits)
    #expect(EditOptions().allowing(budget).verificationLimit == .seconds(3600))
  }

  @Test(arguments: 2...8)
  func theDefaultTimersFitProxmoxHA(nodes: Int) throws {
    for change in splittingChanges {
      #expect(try hazards(change, of: cluster(nodes: nodes), under: .proxmoxHA) == [])
    }
  }

  @Test func aQuorumDeviceLengthensTheOutage() throws {
    let file = try cluster(nodes: 2, [SetKey("quorum.device.model", to: "net")])
    let budget = TimeBudget(from: file, to: file, watchdog: .proxmoxHA)
    #expect(budget.outage == .seconds(39) && budget.fits)
  }

  @Test func withALongTokenOnlyChangesThatCanSplitAreRefused() throws {
    let file = try cluster([token(19000)])
    for change in splittingChanges {
      let found = try hazards(change, of: file, under: .proxmoxHA)
      #expect(found.map(\.id) == [.rollbackTooSlow] && found.map(\.kind) == [.accepted])
      #expect(found.first?.message.hasSuffix("98 s, but the watchdog allows only 45 s") == true)
    }
    for change in [token(3000), SetKey("logging.debug", to: "on")] {
      #expect(try hazards(change, of: file, under: .proxmoxHA) == [])
    }
  }

  @Test func noRollbackThroughTheSharedFileFits() throws {
    for change in splittingChanges {
      let found = try hazards(change, of: cluster(), under: .proxmoxHA, onlySharedFile: true)
      #expect(found.map(\.id) == [.rollbackNeedsQuorum])
    }
    #expect(try hazards(token(4000), of: cluster(), under: .proxmoxHA, onlySharedFile: true) == [])
  }

  @Test func disklessSBDOnlyWarnsOfASplit() throws {
    for change in splittingChanges {
      let found = try hazards(change, of: cluster(), under: Self.sbd)
      #expect(found.map(\.id) == [.splitResetsNodes] && found.map(\.kind) == [.notice])
    }
    #expect(try hazards(token(20000), of: cluster(), under: Self.sbd) == [])
  }

  @Test(arguments: [(19000, RuleID.timersSlowRollback), (25000, RuleID.watchdogTooShort)])
  func theAdvisedTokenIsTheHighestThatAvoidsAHazard(value: Int, id: RuleID) throws {
    func hazard(at value: Int) throws -> Hazard? {
      try hazards(token(value), of: cluster(nodes: 5), under: .proxmoxHA).first { $0.id == id }
    }
    let advice = try #require(try hazard(at: value)).advice
    let advised = try #require(advice.split(separator: " ").last.flatMap { Int($0) })
    #expect(try hazard(at: advised) == nil)
    #expect(try hazard(at: advised + 100) != nil)
  }

  @Test func onlyTheDefaultTimeoutGrowsWithTheTimers() throws {
    let short = TimeBudget(from: try cluster(), to: try cluster())
    let long = TimeBudget(from: try cluster(), to: try cluster([token(19000)]))
    var options = EditOptions()
    #expect(options.allowing(short).verificationLimit == .seconds(30))
    #expect(options.allowing(long).verificationLimit == long.outageWithCommand)
    options.verificationLimit = .seconds(30)
    #expect(options.allowing(long).verificationLimit == .seconds(30))
  }
}
