import CorosyncConf
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit
@testable import CorosyncStore

/// A simulated cluster of Proxmox VE with guests and HA resources, and the commands of an operator.
struct SeparationBench {
  enum Answer: Equatable {
    case result(JobOutcome.Result)
    /// The ids of the objections.
    case refused([String])
    case killed
  }

  private static let resources: FilePath = "/etc/pve/ha/resources.cfg"

  let world: World
  private let simulation: Simulation
  private let director: Int

  static func run(nodes count: Int, _ body: (SeparationBench) -> Void) {
    let content = Simulation.content(nodes: count).replacing("cipher: none", with: "cipher: aes256")
      .replacing("hash: none", with: "hash: sha256")
    let world = World(seed: 1, nodes: count, content: Array(content.utf8), tellsStory: false)
    let simulation = Simulation(world: world)
    world.run("the test") { director in
      defer { simulation.end(director) }
      world.state.withLock { state in
        state.installProxmox()
        for node in state.nodes {
          node.files.put(Node.key, [UInt8](repeating: 0xAA, count: 256))
          try? node.files.synchronizeDirectory(Node.file.removingLastComponent())
          node.pmxcfs?.files.put(resources, Array("vm: 100\n".utf8))
          node.pmxcfs?.files.put(SimulatedPmxcfs.clusterID, Array("cluster".utf8))
          for owner in 0..<count { node.pmxcfs?.files.put(guest(of: owner), Array("guest".utf8)) }
          state.startCorosync(node.number)
        }
      }
      let bench = SeparationBench(world: world, simulation: simulation, director: director)
      bench.pause(10)
      body(bench)
    }
  }

  private static func guest(of node: Int) -> FilePath {
    FilePath("/etc/pve/nodes/node\(node + 1)/qemu-server/\(100 + node).conf")
  }

  func pause(_ seconds: Int) { world.wait(director, for: .time(world.now + .seconds(seconds))) }

  // MARK: Commands

  func separate(_ node: Int, on desk: Int, forcing forced: Set<String> = [], killedAt step: Int = 0)
    -> Answer
  {
    command(on: desk, forced, killedAt: step) { runner in
      try runner.run(.removeNodes(["node\(node + 1)"], puttingFilesAside: true))
    }
  }

  func recover(_ direction: SeriesDirection, on desk: Int) -> Answer {
    command(on: desk, [], killedAt: 0) { try $0.resume(direction) }
  }

  /// Separates a node from the first one, and returns the whole outcome.
  func outcome(ofSeparating node: Int) -> JobOutcome? {
    let outcome = Mutex<JobOutcome?>(nil)
    _ = command(on: 0, [], killedAt: 0) { runner in
      let result = try runner.run(.removeNodes(["node\(node + 1)"], puttingFilesAside: true))
      outcome.withLock { $0 = result }
      return result
    }
    return outcome.withLock { $0 }
  }

  private func command(
    on desk: Int, _ forced: Set<String>, killedAt step: Int,
    _ body: @escaping @Sendable (JobRunner) throws -> JobOutcome?
  ) -> Answer {
    let answer = Mutex(Answer.killed)
    world.start("command", on: desk, after: 0) { [world] number in
      let program = SimulatedProgram(world: world, number: number, node: desk)
      var options = EditOptions(reachingFrom: program)
      options.forced = forced
      let request = EditRequest(.operations([]), command: "node remove", user: 0)
      let told: Answer
      do {
        let killer = Killer(world: world, program: number, step: step)
        told = .result(
          try body(JobRunner(on: program, for: request, options, killer))?.result ?? .unchanged)
      } catch {
        told = .refused((error as? SafeEditError)?.reasons.map(\.id) ?? ["\(error)"])
      }
      if world.state.withLock({ !$0.programs[number].isDead }) { answer.withLock { $0 = told } }
    }
    simulation.wait(director, most: .seconds(1200))
    pause(10)
    return answer.withLock { $0 }
  }

  // MARK: What must hold

  /// Returns the files in a node's `/etc/pve`, without those that every change writes.
  func sharedFiles(on node: Int) -> [String: [UInt8]] {
    guard let files = world.state.withLock({ $0.nodes[node].pmxcfs?.files }) else { return [:] }
    var found: [String: [UInt8]] = [:]
    var paths = [SimulatedPmxcfs.root]
    while let path = paths.popLast() {
      paths += files.list(path).map { path.appending($0) }
      if (try? files.status(at: path))?.kind == .regular {
        found[path.string] = files.bytes(at: path)
      }
    }
    let changed = ["corosync.conf", "corosync.conf.bak", "priv/corosync-edit/lock"]
    for name in changed { found["/etc/pve/\(name)"] = nil }
    return found
  }

  /// Checks a node before and after a reboot; `wasLast` is true if the cluster has ended with it.
  func expectAlone(
    _ number: Int, wasLast: Bool = false, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    for isRebooted in [false, true] {
      if isRebooted {
        world.state.withLock { state in
          state.losePower(number)
          state.mend(.powerLoss, node: number)
        }
        pause(10)
      }
      let (node, refusal) = world.state.withLock {
        ($0.nodes[number], $0.pmxcfsRefusal(on: number))
      }
      let files = sharedFiles(on: number)
      let backups = node.files.list(Node.state.appending("replaced"))
      let facts: [String: Bool] = [
        "pmxcfs is a service of its own": node.pmxcfs?.mode == .standalone,
        "/etc/pve is writable": refusal == nil,
        "corosync is stopped": !node.corosync.isRunning,
        "its files are gone": node.content.isEmpty && node.files.bytes(at: Node.key) == nil,
        "no other node has its ID": node.pmxcfs?.clusterID
          == (wasLast ? "cluster" : "node\(number + 1)"),
        "the guest is there": files[Self.guest(of: number).string] != nil,
        "HA is set aside": files[Self.resources.string] == nil
          && files["\(Self.resources).removed"] != nil,
        "there is a backup": backups.contains { name in
          node.files.bytes(at: Node.state.appending("replaced/\(name)/config.db")) != nil
        },
        "the job is closed": !node.hasJobRecord,
      ]
      let untrue = facts.filter { !$0.value }.keys.sorted()
      #expect(untrue == [], "rebooted: \(isRebooted)", sourceLocation: sourceLocation)
    }
  }

  func expectCluster(
    _ members: Range<Int>, keeping files: [String: [UInt8]],
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    for number in members {
      let (node, isQuorate) = world.state.withLock { ($0.nodes[number], $0.hasQuorum(number)) }
      let votes = Dictionary(uniqueKeysWithValues: members.map { ($0, UInt32(1)) })
      #expect(node.corosync.loaded?.votes == votes, sourceLocation: sourceLocation)
      #expect(isQuorate && node.corosync.members == Set(members), sourceLocation: sourceLocation)
      #expect(sharedFiles(on: number) == files, sourceLocation: sourceLocation)
      #expect(!node.hasJobRecord, sourceLocation: sourceLocation)
    }
  }
}

/// Kills a program when it announces a step of a job.
private struct Killer: EditObserver {
  let world: World
  let program: Int
  let step: Int

  var interruption: String? { nil }

  func confirm(_ plan: ChangePreview) -> Bool { true }
  func goOn(with step: SeriesStep) -> Bool { true }

  func report(_ event: EditEvent) {
    guard case .step(let announced) = event, announced.number == step else { return }
    world.state.withLock { $0.kill(program) }
  }
}
