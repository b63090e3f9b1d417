import MemoryFiles
import Synchronization
import TestSupport

/// One to three commands on a drawn cluster, each judged by what single events cost before and after.
struct ResilienceSimulation {
  /// What became of one command.
  enum Verdict: Equatable {
    case accepted
    case rightlyRefused

    /// It was refused or has failed for another reason, with or without `--force`.
    case notJudged(reason: String)

    /// It was accepted, and has added this loss.
    case addsLoss(Losses.Kind)

    /// It was refused with these ids, but forcing it adds no loss.
    case needlesslyRefused(ids: [String])
  }

  struct Result {
    var verdicts: [(command: String, verdict: Verdict)] = []
    var story: [String] = []
  }

  /// The ids with which a command is refused because the cluster would survive less.
  private static let idsOfRule: Set = [
    "no-node-can-fail", "address-not-persistent", "tie-breaker-pending", "tracked-votes-pending",
    "two-node-without-fencing", "links-share-nic", "node-blocks-recovery", "two-node-on-proxmox",
    "device-certificates", "device-option-running",
    "device-host-unknown", "device-host-unreachable", "device-package-missing",
    "device-program-missing", "device-not-started",
  ]

  private let world: World
  private let cluster: DrawnCluster
  private let workloads: WorkloadFolders
  private var result = Result()

  /// Makes a run; the same seed always leads to the same one.
  static func run(seed: UInt64, workloads: WorkloadFolders, results: KnownResults) -> Result {
    var random = SplitMix64(seed: seed)
    let cluster = DrawnCluster(&random)
    let world = World(
      seed: seed, nodes: cluster.machines.count, content: [], tellsStory: false, results: results)
    var simulation = ResilienceSimulation(world: world, cluster: cluster, workloads: workloads)
    world.run("the simulation") { director in
      world.state.withLock { cluster.setUp(&$0, workloads: workloads) }
      world.pause(seconds: 10)
      simulation.play(commands: random.pick([1, 2, 2, 3]), &random)
      Simulation(world: world).end(director)
    }
    return simulation.result
  }

  private var state: World.State { world.state.withLock { $0 } }

  /// The file that the node of the user runs; nil if its corosync is stopped.
  private var runningFile: DrawnFile? {
    let daemon = state.nodes[cluster.desk].corosync
    return daemon.isRunning ? daemon.loaded.map(DrawnFile.init) : nil
  }

  private mutating func play(commands count: Int, _ random: inout SplitMix64) {
    result.story = ["\(cluster)"]
    var known: Losses?
    var routes: [DrawnCommand.Route] = []
    for _ in 0..<count {
      let old = runningFile ?? DrawnFile(votes: [:], links: [:])
      let command = DrawnCommand(
        for: runningFile ?? cluster.file, of: cluster, after: routes, &random)
      let before = known ?? state.losses(of: old, fencing: cluster.fencing, keepsUnknown: false)
      result.story += command.prepare(in: world)
      let (verdict, after) = judge(command, since: before)
      result.verdicts.append((command.name, verdict))
      result.story.append("VERDICT: \(verdict)\n")
      if case .addsLoss = verdict { return }
      guard let file = runningFile, isWhole(file) else { return }
      if after != nil { routes.append(command.route) }
      // What is unknown counts as kept after a change, but as lost before the next one.
      known = cluster.hasUnknownOrigin ? nil : after
    }
  }

  /// Returns the losses too, if the command was carried out.
  private mutating func judge(_ command: DrawnCommand, since before: Losses) -> (Verdict, Losses?) {
    var forced: [String] = []
    while true {
      var typed = command.typed
      typed.words += forced.flatMap { ["--force", $0] }
      let reply = world.type(typed)
      result.story += ["\(typed)", reply.output + "[exit \(reply.status ?? -1)]"]
      if reply.status == 0 || hasChanged(since: before.file) { break }
      let ids = Self.refusals(in: reply.output).subtracting(forced).sorted()
      guard !ids.isEmpty, ids.allSatisfy(Self.idsOfRule.contains) else {
        let other = ids.first { !Self.idsOfRule.contains($0) }
        return (.notJudged(reason: other ?? "exit \(reply.status ?? -1)"), nil)
      }
      forced += ids
    }
    world.pause(seconds: 12)
    guard let file = runningFile else { return (.notJudged(reason: "corosync is stopped"), nil) }
    startReadyMachines(of: file)
    let after = state.losses(of: file, fencing: cluster.fencing, keepsUnknown: true)
    let added = after.additions(since: before) { .ofPlainCluster($0, results: world.results) }
    result.story += added.flatMap(\.examples).map { "NEW LOSS: \($0)" }
    if added.isEmpty, isForBrokenPromise(forced, after) {
      return (.notJudged(reason: "a device that is needed gets no vote"), after)
    }
    if !forced.isEmpty {
      return (added.isEmpty ? .needlesslyRefused(ids: forced) : .rightlyRefused, after)
    }
    guard let loss = added.first(where: \.kind.mustRefuse) else { return (.accepted, after) }
    return (.addsLoss(loss.kind), after)
  }

  /// True if a device was refused that gives no vote, although the cluster needs it.
  ///
  /// The cluster may be no weaker than before. But the device does not do what the file says, and
  /// that is refused by another rule.
  private func isForBrokenPromise(_ forced: [String], _ after: Losses) -> Bool {
    !forced.isEmpty && forced.allSatisfy { $0.hasPrefix("device-") }
      && !state.hasVotingDevice(cluster.desk) && after.has(.init(event: .failure, cost: .quorum))
  }

  /// True if the cluster runs another file than before, whatever the command's exit status says.
  private func hasChanged(since old: DrawnFile) -> Bool {
    guard var file = runningFile else { return false }
    file.version = old.version
    return file != old
  }

  /// Returns the ids in brackets at the ends of a command's lines, except for warnings and notes.
  private static func refusals(in output: String) -> Set<String> {
    var ids: Set<String> = []
    var isRefusal = true
    for line in output.split(separator: "\n") {
      if line.first != " " { isRefusal = !line.contains("warning: ") && !line.contains("note: ") }
      guard isRefusal, line.last == "]", let start = line.lastIndex(of: "[") else { continue }
      let id = line[start...].dropFirst().dropLast()
      if id.allSatisfy({ $0.isLowercase || $0.isNumber || $0 == "-" }) { ids.insert(String(id)) }
    }
    return ids
  }

  /// Gives each listed machine that is ready the file and the key, and starts its daemons.
  private mutating func startReadyMachines(of file: DrawnFile) {
    let isSpareReady = cluster.spare == .ready || cluster.spare == .withoutSSH
    let stopped = file.nodes.filter { node in
      !state.nodes[node].corosync.isRunning && (node != cluster.spareMachine || isSpareReady)
    }
    let desk = state.nodes[cluster.desk]
    guard !stopped.isEmpty, let bytes = desk.corosync.loaded?.bytes else { return }
    for node in stopped {
      world.state.withLock { state in
        state.site?.machines[node].hasSSH = true
        state.nodes[node].workloadRoot = workloads.root(for: cluster.fencing)
        state.nodes[node].device = Device(certificates: desk.device.certificates)
        cluster.start(node, with: bytes, key: desk.corosync.key ?? [], in: &state)
        state.nodes[node].device.isEnabled = desk.device.isEnabled
        state.nodes[node].device.isRunning = desk.device.isRunning
      }
      result.story.append("\(Site.name(of: node)) is started")
    }
    world.pause(seconds: 10)
  }

  /// True if all listed nodes are quorate members, and have the file that they run.
  private func isWhole(_ file: DrawnFile) -> Bool {
    let state = state
    return file.nodes.allSatisfy { node in
      let daemon = state.nodes[node].corosync
      return state.hasQuorum(node) && daemon.members == Set(file.nodes)
        && daemon.loaded?.bytes == state.nodes[node].content
    }
  }
}
