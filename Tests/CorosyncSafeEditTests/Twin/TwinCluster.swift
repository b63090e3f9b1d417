import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import Synchronization
import TestSupport

/// A cluster of three nodes in memory, which read a real file at each reload.
///
/// If the file is on a ``TwinPmxcfs``, each node reads its own copy.
final class TwinCluster: ClusterRuntime {
  /// The result of a reload.
  enum Answer: Sendable {
    /// All nodes load the file.
    case accept
    /// Only the local node loads the file.
    case acceptAlone
    /// The local node and this other node load the file, but the third does not.
    case acceptWith(UInt32)
    /// No node loads the file.
    case refuse
    /// All nodes load the file, but the answer is lost.
    case acceptUnheard
    /// No node loads the file, and the answer is lost.
    case loseUnheard
    /// The daemon can't be reached.
    case fail
  }

  struct Node: Sendable {
    let id: UInt32
    var isJoined = true
    var version: UInt64?
    var joinCount: UInt32 = 1
  }

  struct State: Sendable {
    var nodes: [Node] = []
    var map: [CmapKey: CmapValue] = [:]
    var links: [LinkNumber] = []
    var downLinks: Set<LinkNumber> = []
    var isQuorate = true
    var answers: [Answer] = []
    var reloads: [[UInt8]] = []
    var message: String?
    var isGone = false

    /// For tests that count how often the state is read.
    var hasBeenSeen = false
    var rests: [Duration] = []
  }

  let facts: Mutex<State>
  private let live: String
  private let pmxcfs: TwinPmxcfs?

  /// Called at each request for the state, with the number of requests so far.
  private let onState: Mutex<@Sendable (Int) -> Void> = Mutex({ _ in })
  private let questions = Mutex(0)

  /// Called after each reload.
  private let onReload: Mutex<@Sendable (TwinCluster) -> Void> = Mutex({ _ in })

  /// A cluster that runs the current content of the file.
  init(live: String, on pmxcfs: TwinPmxcfs? = nil) throws {
    self.live = live
    self.pmxcfs = pmxcfs
    var state = State()
    state.nodes = (1...3).map { Node(id: $0) }
    Self.load(try CommandFile.read(live), into: &state, on: [1, 2, 3])
    facts = Mutex(state)
  }

  /// The files that were read at the reloads, oldest first.
  var reloads: [[UInt8]] { facts.withLock { $0.reloads } }

  var versions: [UInt64?] { facts.withLock { $0.nodes.map(\.version) } }

  func change(_ body: (inout State) -> Void) { facts.withLock { body(&$0) } }

  /// Sets the version that all nodes run.
  func setVersion(_ version: UInt64) {
    change { state in
      for index in state.nodes.indices { state.nodes[index].version = version }
    }
  }

  /// Sets the results of the next reloads; later ones are accepted.
  func answer(_ answers: Answer...) { change { $0.answers = answers } }

  /// Sets the ping timers of link 0 in the local node's map, for a token with its surcharge.
  func showPings(token: UInt32) {
    let prefix = "runtime.config.totem.interface.0.knet_ping_"
    change { state in
      for (name, time) in [("timeout", token / 2), ("interval", token / 4)] {
        guard let key = CmapKey(prefix + name) else { continue }
        state.map[key] = .uint32(time)
      }
    }
  }

  func whenAsked(_ body: @Sendable @escaping (Int) -> Void) { onState.withLock { $0 = body } }

  /// The number of requests for the state.
  var questionCount: Int { questions.withLock { $0 } }

  func whenReloaded(_ body: @Sendable @escaping (TwinCluster) -> Void) {
    onReload.withLock { $0 = body }
  }

  private static func load(_ bytes: [UInt8], into state: inout State, on nodes: Set<UInt32>) {
    let configuration = Configuration(Document(bytes))
    for index in state.nodes.indices where nodes.contains(state.nodes[index].id) {
      state.nodes[index].version = configuration.totem.configVersion?.value
    }
    guard nodes.contains(1) else { return }
    state.links = configuration.links
    state.map = Dictionary(
      uniqueKeysWithValues: configuration.projection.entries.map { ($0.key, $0.value) })
    state.map["nodelist.local_node_pos"] = .uint32(0)
  }
}

// MARK: ClusterRuntime

extension TwinCluster {
  /// Distributes a changed file to the nodes, if it is on the cluster file system.
  private func settle() {
    guard let pmxcfs, pmxcfs.distribute() else { return }
    facts.withLock { Self.load(pmxcfs.copies, into: &$0, on: [1, 2, 3]) }
  }

  private static func load(
    _ copies: [UInt32: [UInt8]], into state: inout State, on nodes: Set<UInt32>
  ) {
    for (node, bytes) in copies where nodes.contains(node) { load(bytes, into: &state, on: [node]) }
  }

  func state(within limit: Duration) throws(RuntimeError) -> ClusterState {
    let number = questions.withLock { count in
      count += 1
      return count
    }
    onState.withLock { $0 }(number)
    settle()
    let state = facts.withLock { $0 }
    if state.isGone { throw .callFailed(CallSite(.cmapInitialize), .library) }
    let others = state.nodes.filter { $0.id != 1 && $0.isJoined }
    return ClusterState(
      localNode: NodeID(rawValue: 1), loadedVersion: state.nodes.first?.version,
      members: state.nodes.map {
        ClusterState.Member(
          id: NodeID(rawValue: $0.id), isJoined: $0.isJoined, configVersion: $0.version,
          joinCount: $0.joinCount)
      },
      links: others.flatMap { node in
        state.links.map {
          ClusterState.Link(
            peer: NodeID(rawValue: node.id), number: $0,
            isConnected: !state.downLinks.contains($0))
        }
      },
      quorum: ClusterState.QuorumState(
        isQuorate: state.isQuorate, totalVotes: state.isQuorate ? 3 : 1, expectedVotes: 3,
        quorum: 2))
  }

  func configuration(within limit: Duration) throws(RuntimeError) -> [CmapKey: CmapValue] {
    facts.withLock { $0.map }
  }

  func reloadErrorMessage(within limit: Duration) throws(RuntimeError) -> String? {
    facts.withLock { $0.message }
  }

  func value(of key: CmapKey, within limit: Duration) throws(RuntimeError) -> CmapValue? {
    facts.withLock { $0.map[key] }
  }

  func reload(within limit: Duration) throws(RuntimeError) -> ReloadVerdict {
    settle()
    let bytes = (try? CommandFile.read(live)) ?? []
    let answer = facts.withLock { state -> Answer in
      let answer = state.answers.isEmpty ? .accept : state.answers.removeFirst()
      if case .fail = answer { return answer }
      state.reloads.append(bytes)
      if let pmxcfs {
        Self.load(pmxcfs.copies, into: &state, on: answer.takers)
      } else {
        Self.load(bytes, into: &state, on: answer.takers)
      }
      return answer
    }
    onReload.withLock { $0 }(self)
    switch answer {
    case .accept, .acceptAlone, .acceptWith: return .accepted
    case .refuse: return .refused
    case .acceptUnheard, .loseUnheard:
      throw .deadlinePassed(site: CallSite(.cfgReload), wasSent: true)
    case .fail: throw .callFailed(CallSite(.cfgInitialize), .tryAgain)
    }
  }

  func wait(
    within limit: Duration, until condition: (ClusterState) throws(RuntimeError) -> Bool
  ) throws(RuntimeError) -> Bool {
    // Nothing changes by itself here, so checking twice is as good as waiting.
    for _ in 1...2 where try condition(try state(within: limit)) { return true }
    return false
  }

  func rest(for time: Duration) { change { $0.rests.append(time) } }
}

extension TwinCluster.Answer {
  /// The nodes that load the file.
  var takers: Set<UInt32> {
    switch self {
    case .accept, .acceptUnheard: [1, 2, 3]
    case .acceptAlone: [1]
    case .acceptWith(let other): [1, other]
    case .refuse, .loseUnheard, .fail: []
    }
  }
}
