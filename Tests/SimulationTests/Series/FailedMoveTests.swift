import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// What the user is told if a change of three nodes fails, and whether the machines agree.
@Suite(.slowInDebugBuild) struct FailedMoveTests {
  private static let content = Array(Simulation.content(nodes: 3).utf8)
  private static let deadNIC = Networks.Outage(network: Networks.new, node: 2)

  private static func addresses(in network: Int) -> [NodeID: String] {
    [1, 2, 3].reduce(into: [:]) { $0[NodeID(rawValue: $1)] = "10.0.\(network).\($1)" }
  }

  private static func move(to network: Int = Networks.new) -> EditRequest.Content {
    .operations([ReaddressLink(0, addresses: addresses(in: network))])
  }

  private static func file(version: Int) -> [UInt8] {
    let text = Simulation.content(nodes: 3) + "# theirs\n"
    return Array(text.replacing("config_version: 7", with: "config_version: \(version)").utf8)
  }

  @Test(arguments: [false, true], [false, true])
  func aDeadNICIsRefusedBeforeTheFirstWrite(onPmxcfs: Bool, isDryRun: Bool) {
    let moved = Simulation.content(nodes: 3).replacing("10.0.0.", with: "10.0.2.")
    let changes: [EditRequest.Content] = [
      Self.move(), .operations([AddLink(1, addresses: Self.addresses(in: Networks.new))]),
      .candidate(Array(moved.utf8), base: Self.content),
    ]
    Cluster.run(onPmxcfs: onPmxcfs) { cluster in
      cluster.change { $0.networks?.outages = [Self.deadNIC] }
      for change in changes {
        let result = cluster.apply(change) { $0.isDryRun = isDryRun }
        #expect(result.objections.map(\.id) == ["links"])
        #expect(cluster.nodes.allSatisfy { $0.content == Self.content && !$0.hasSeriesRecord })
      }
    }
  }

  @Test(arguments: [false, true]) func aFailedFirstStepBlocksNoOtherMove(onPmxcfs: Bool) {
    Cluster.run(onPmxcfs: onPmxcfs) { cluster in
      cluster.change { $0.networks?.outages = [Self.deadNIC] }
      let failed = cluster.apply(Self.move()) { $0.forced = ["links"] }
      #expect(failed.reasonsOfRollback?.count == 1)
      #expect(failed.series?.version == 9)
      #expect(cluster.nodes.allSatisfy { !$0.hasSeriesRecord })
      #expect(cluster.apply(Self.move(to: 1)).file?.isSuccess == true)
    }
  }

  @Test(arguments: [false, true]) func aRollbackThatRestoresQuorumIsCertain(onPmxcfs: Bool) {
    Cluster.run(onPmxcfs: onPmxcfs) { cluster in
      let result = cluster.apply(Self.move()) { _ in
      } on: { event, state in
        guard case .written = event, state.nodes[0].corosync.version == 10 else { return }
        state.begin(Networks.Outage(network: Networks.new))
      }
      let step = result.series?.lastStep
      #expect(result.reasonsOfRollback?.count == 1, "\(result.series?.reasons ?? [])")
      #expect(step?.quorumChange == .restored)
      let losses = [
        "node2 and node3 left the cluster meanwhile, and have rejoined",
        "node1, node2 and node3 lost quorum meanwhile",
      ]
      // The first warning is about the dead link.
      #expect(step.map { Array($0.warnings.dropFirst()) } == losses)
      #expect(step?.lostNodes == [])
      for node in cluster.nodes {
        #expect(node.corosync.version == 12 && node.corosync.members.count == 3)
        #expect((node.pmxcfs?.content ?? node.content) == node.content)
      }
    }
  }

  /// The network dies when the shared file has the last step, too late for a rollback.
  @Test func aMoveIsNotDoneWithoutQuorum() {
    Cluster.run(onPmxcfs: true) { cluster in
      let result = cluster.apply(Self.move()) { _ in
      } on: { event, state in
        guard case .verifying(version: 11) = event else { return }
        _ = state.start("outage", on: 0) { number in
          // While the command has the lock, it would still notice the loss, and roll back.
          while let pmxcfs = cluster.nodes[0].pmxcfs,
            pmxcfs.content != cluster.nodes[0].content
              || !pmxcfs.files.isMissing(SimulatedPmxcfs.lock)
          {
            cluster.world.wait(number, for: .time(cluster.world.now + 50))
          }
          cluster.change { $0.begin(Networks.Outage(network: Networks.new)) }
        }
      }
      #expect(!result.hadQuorum && result.file?.isSuccess == false)
      #expect(result.series?.lastStep?.quorumChange == .lostAfterwards)
      #expect(result.series?.position == 4 && result.series?.version == 11)
    }
  }

  /// corosync hangs after the verification, while the write of the shared file waits for pmxcfs.
  @Test func aChangeIsRolledBackIfTheMembersCannotBeChecked() {
    Cluster.run(onPmxcfs: true) { cluster in
      let result = cluster.apply(.operations([SetKey("totem.join", to: "70")])) { _ in
      } on: { event, state in
        guard case .verifying(version: 8) = event else { return }
        state.nodes[0].pmxcfs?.busyUntil = state.now + .seconds(4)
        _ = state.start("hang", on: 0) { number in
          cluster.world.wait(number, for: .time(cluster.world.now + .seconds(3)))
          cluster.change { $0.nodes[0].corosync.busyUntil = $0.now + .seconds(8) }
        }
      }
      guard case .single(let outcome) = result.file, case .rolledBack(let reasons) = outcome.result
      else {
        Issue.record("the change is not rolled back")
        return
      }
      #expect(reasons.contains { $0.hasPrefix("the members can't be checked") })
      for node in cluster.nodes {
        #expect(node.corosync.version == 9 && node.pmxcfs?.content == node.content)
      }
    }
  }

  @Test(arguments: [false, true]) func aReplacedFileIsReportedWithItsVersion(onPmxcfs: Bool) {
    Cluster.run(onPmxcfs: onPmxcfs) { cluster in
      let result = cluster.apply(.operations([SetKey("totem.join", to: "70")])) { _ in
      } on: { event, state in
        guard case .verifying(version: 8) = event else { return }
        state.nodes[0].files.put(Node.file, Self.file(version: 30))
        state.nodes[0].pmxcfs?.files.put(SimulatedPmxcfs.file, Self.file(version: 30))
        state.spreadChange(of: SimulatedPmxcfs.file, from: 0)
      }
      guard case .single(let outcome) = result.file, case .uncertain(let reasons) = outcome.result
      else {
        Issue.record("the outcome is not uncertain")
        return
      }
      #expect(outcome.version == 30)
      #expect(reasons.contains { $0.hasPrefix("someone else has replaced the file on node1") })
    }
  }

  @Test func aCancelledTimedRollbackIsReported() {
    Cluster.run(onPmxcfs: false) { cluster in
      let result = cluster.apply(Self.move()) {
        $0.confirmWithin = 60
      } on: { event, state in
        guard case .waitingForConfirmation = event else { return }
        for node in state.nodes { node.files.put(Node.file, Self.file(version: 30)) }
      }
      #expect(result.series?.version == 30)
      #expect(result.series?.warnings.contains { $0.contains("rollback") } == true)
      cluster.pass(seconds: 10)
      let reason = cluster.call { try $0.reasonWhyNothingAwaits(.back).message }
      #expect(reason?.hasSuffix("was cancelled: someone else changed the file") == true)
    }
  }

  @Test func aMemberWithoutPmxcfsDoesNotLeaveTheSharedFileBehind() {
    Cluster.run(onPmxcfs: false) { cluster in
      cluster.change { state in
        for node in state.nodes.dropFirst() {
          state.nodes[node.number].pmxcfs = SimulatedPmxcfs(on: node)
        }
      }
      let result = cluster.apply(.operations([SetKey("totem.join", to: "70")]))
      #expect(result.objections.map(\.advice) == ["run the command on node2"])
      #expect(cluster.nodes.allSatisfy { $0.content == Self.content })
    }
  }
}

extension FailedMoveTests {
  /// A running cluster, on whose first node the user works.
  struct Cluster {
    typealias Reaction = @Sendable (EditEvent, inout World.State) -> Void

    let simulation: Simulation
    let director: Int

    var world: World { simulation.world }
    var nodes: [Node] { world.state.withLock { $0.nodes } }

    static func run(onPmxcfs: Bool, _ body: (Cluster) -> Void) {
      let world = World(seed: 1, nodes: 3, content: content, tellsStory: false)
      world.run("the test") { director in
        let cluster = Cluster(simulation: Simulation(world: world), director: director)
        cluster.change { state in
          state.networks = Networks()
          if onPmxcfs { state.installProxmox() }
          for node in state.nodes.indices { state.startCorosync(node) }
        }
        cluster.pass(seconds: 10)
        body(cluster)
        cluster.simulation.end(director)
      }
    }

    func change(_ body: (inout World.State) -> Void) { world.state.withLock { body(&$0) } }

    func pass(seconds: Int) { world.wait(director, for: .time(world.now + .seconds(seconds))) }

    func apply(
      _ content: EditRequest.Content, with adjust: @escaping Adjustment = { _ in },
      on reaction: @escaping Reaction = { _, _ in }
    ) -> Ending {
      let ending = call(with: adjust, observer: Witness(world: world, reaction: reaction)) {
        editor in
        var ending = Ending()
        do throws(SafeEditError) {
          let request = EditRequest(content, command: "change", user: 0)
          ending.file = try editor.apply(request, allowing: .steps).file
        } catch {
          ending.objections = error.reasons
        }
        ending.hadQuorum = world.state.withLock { $0.hasQuorum(0) }
        return ending
      }
      return ending ?? Ending()
    }

    /// Runs a program until it ends; returns nil if it throws.
    func call<Value: Sendable>(
      with adjust: @escaping Adjustment = { _ in }, observer: any EditObserver = SilentObserver(),
      _ body: @escaping @Sendable (SafeEditor) throws -> Value
    ) -> Value? {
      let result = Mutex<Value??>(nil)
      world.start("command", on: 0) { number in
        let program = SimulatedProgram(world: world, number: number, node: 0)
        var options = EditOptions(reachingFrom: program)
        adjust(&options)
        let value = try? body(program.live(command: "command").editor(options, observer: observer))
        result.withLock { $0 = .some(value) }
      }
      for _ in 0..<600 where result.withLock({ $0 == nil }) { pass(seconds: 1) }
      return result.withLock { $0 ?? nil }
    }
  }

  typealias Adjustment = @Sendable (inout EditOptions) -> Void

  struct Ending {
    var file: FileOutcome?
    var objections: [Objection] = []

    /// True if the user's node had quorum when the command ended.
    var hadQuorum = false

    var series: SeriesOutcome? { if case .series(let outcome) = file { outcome } else { nil } }

    var reasonsOfRollback: [String]? {
      if case .rolledBack(let reasons) = series?.lastStep?.result { reasons } else { nil }
    }
  }

  private struct Witness: EditObserver {
    let world: World
    let reaction: Cluster.Reaction

    func confirm(_ plan: ChangePreview) -> Bool { true }
    func goOn(with step: SeriesStep) -> Bool { true }
    func report(_ event: EditEvent) { world.state.withLock { reaction(event, &$0) } }
  }
}
