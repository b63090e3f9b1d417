import MemoryFiles
import Synchronization
import TestSupport

/// A command, with what its user does beforehand.
struct DrawnCommand {
  enum Route: String {
    case command, apply, restore, create

    /// Somebody edits the file of every node.
    case reload

    /// Somebody edits the file of one node.
    case sync, repair

    /// The same, and then every corosync stops.
    case coldRepair = "cold repair"
  }

  let route: Route

  /// Nil for `restore` and `create`.
  private let change: DrawnChange?
  private let file: DrawnFile
  private let desk: Int

  /// The node whose file is edited by hand.
  private let edited: Int
  private let isComplete: Bool
  private let restarts: Bool

  /// Draws a command for the file that a cluster runs, or for the one that it is to be created with.
  ///
  /// `earlier` has the routes of the commands that were carried out before.
  init(
    for file: DrawnFile, of cluster: DrawnCluster, after earlier: [Route],
    _ random: inout SplitMix64
  ) {
    self.file = file
    desk = cluster.desk
    let drawn = DrawnChange.draw(for: file, of: cluster, &random)
    let canUndo = earlier.contains { [.command, .apply, .sync].contains($0) }
    if earlier.isEmpty, !cluster.exists {
      route = .create
    } else if canUndo, random.chance(50) {
      route = .restore
    } else {
      route = random.pick(Self.routes(for: drawn, of: file, cluster.fencing))
    }
    change = route == .restore || route == .create ? nil : drawn
    edited = random.pick(drawn.applied(to: file).nodes.filter { file.votes[$0] != nil })
    let canComplete =
      switch drawn {
      case .addNode: cluster.spare == .ready
      case .removeNode: cluster.fencing != .proxmox
      default: true
      }
    isComplete = canComplete && random.chance(50)
    restarts = random.chance(route == .restore ? 35 : 60)
  }

  /// The routes that can bring a change; the more common ones are listed several times.
  private static func routes(
    for change: DrawnChange, of file: DrawnFile, _ fencing: DrawnCluster.Fencing
  ) -> [Route] {
    let commands: [Route] = Array(repeating: .command, count: 5) + [.apply, .apply]
    if fencing == .proxmox {
      // Nodes join with pvecm, and pmxcfs loads an edit of the shared file by itself.
      if case .addNode = change { return [.apply] }
      return commands
    }
    let ofOneFile: [Route] = file.votes.count > 1 ? [.sync, .repair, .coldRepair, .coldRepair] : []
    return commands + [.reload, .reload, .reload] + ofOneFile
  }

  var name: String { change.map { "\(route.rawValue) with \($0.name)" } ?? route.rawValue }

  var typed: TypedCommand { TypedCommand("corosync-edit \(arguments)", on: Site.name(of: desk)) }

  private var arguments: String {
    let method = restarts ? " --in-steps --restart" : " --in-steps"
    switch route {
    case .command:
      guard let change else { return "" }
      return change.arguments(for: file, isComplete: isComplete)
        + (change.mayNeedRestart ? method : "")
    case .apply: return "apply \(SimulatedShell.offeredPath) --owned" + method
    case .restore: return "restore last" + method
    case .reload: return "reload"
    case .sync: return "sync --from \(Site.name(of: edited))" + method
    case .repair, .coldRepair: return "doctor --fix"
    case .create:
      let nodes = file.nodes.map { node in
        let addresses = file.links.values.sorted().map { Networks.address(of: node, in: $0) }
        return "--node \(Site.name(of: node))=\(addresses.joined(separator: ","))"
      }
      return "create \(Site.clusterName) \(nodes.joined(separator: " ")) --start"
    }
  }

  /// Does what precedes the command; returns that in words.
  func prepare(in world: World) -> [String] {
    guard let change else { return [] }
    var wanted = change.applied(to: file)
    var story: [String] = []
    if route == .coldRepair {
      // Only the journal can tell a repair which file the stopped cluster ran.
      let earlier = TypedCommand(
        "corosync-edit set logging.debug off", on: Site.name(of: edited))
      story += ["\(earlier)", world.type(earlier).output]
      world.pause(seconds: 5)
      wanted.version += 1
    }
    if case .removeNode(let node) = change, route != .command || !isComplete {
      world.state.withLock { $0.stopCorosync(node, "it is to be removed") }
      story.append("corosync is stopped on \(Site.name(of: node))")
      world.pause(seconds: 10)
    }
    switch route {
    case .command, .restore, .create: return story
    case .apply:
      _ = world.offer(wanted.text)
      return story + ["the candidate:", wanted.text]
    case .reload:
      story += edit(file.nodes.filter { wanted.votes[$0] != nil }, to: wanted, in: world)
    case .sync, .repair, .coldRepair: story += edit([edited], to: wanted, in: world)
    }
    guard route == .coldRepair else { return story }
    world.state.withLock { state in
      for node in file.nodes { state.stopCorosync(node, "the power fails") }
    }
    world.pause(seconds: 10)
    return story + ["corosync stops on all nodes"]
  }

  private func edit(_ nodes: [Int], to wanted: DrawnFile, in world: World) -> [String] {
    for node in nodes { world.state.withLock { $0.nodes[node].files }.put(Node.file, wanted.bytes) }
    return ["edited by hand on \(nodes.map(Site.name(of:)).joined(separator: ", ")):", wanted.text]
  }
}

extension World {
  /// Lets the first program wait.
  func pause(seconds: Int) { wait(0, for: .time(now + .seconds(seconds))) }
}
