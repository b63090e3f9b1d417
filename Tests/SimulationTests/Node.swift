import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// A simulated machine that is a node of the cluster.
struct Node {
  static let file: FilePath = "/etc/corosync/corosync.conf"
  static let key: FilePath = "/etc/corosync/authkey"
  static let state: FilePath = "/var/lib/corosync-edit"

  /// From 0; the nodeid is one more.
  let number: Int
  let files = MemoryFileSystem(recordsCalls: false)
  var isUp = true

  /// True if the machine never returns.
  var isGone = false
  var corosync = Corosync()

  /// The contents that its corosync has run, over all of its starts.
  var contentsRun: [Loaded] = []

  /// The error of calls that change the disk; nil if they work.
  var diskFault: Errno?

  /// The longest time that a call takes to change the disk.
  var diskDelay: Time = 0

  /// The part of a split network; corosync reaches only the nodes in the same part.
  var side = 0

  /// True if ssh to and from the node works.
  var hasSSH = true

  /// True if `corosync-edit guard` is started with the machine.
  var hasService = true

  /// True if corosync is started with the machine.
  var isEnabled = true

  /// True if a job has disabled corosync, so that nobody starts it by hand either.
  var wasDisabled = false

  /// True if the ``notifier`` is started with the machine; nil if it is not installed.
  var isNotifierEnabled: Bool?

  /// A service whose unit requires corosync, and so starts that too.
  static let notifier = SystemService("corosync-notifyd")

  var device = Device()

  /// Its Pacemaker; nil if none is installed.
  var pacemaker: SimulatedPacemaker?

  /// The real folder that has the files of its other programs; nil if it has none.
  var workloadRoot: FilePath?

  /// The message with which `corosync -t` refuses every file; nil if it accepts them.
  var testModeRefusal: String?

  /// The file system of Proxmox VE; nil on a plain cluster.
  var pmxcfs: SimulatedPmxcfs?

  /// The number of faults that have killed programs on it.
  var kills = 0

  /// The error of its clock in seconds.
  var clockError = 0

  init(number: Int, content: [UInt8]) {
    self.number = number
    files.put(Self.file, content)
    files.putDirectory("/var/lib")
  }

  var content: [UInt8] { files.bytes(at: Self.file) ?? [] }

  var hasOpenChangeOfSharedFile: Bool {
    pmxcfs != nil && (try? journal.list().openEntries.contains { !$0.isOfAllNodes }) == true
  }

  /// The journal as it is on the disk, read without time and faults.
  var journal: Journal {
    get throws {
      try ConfigurationStore(
        path: Self.file, state: StateDirectory(path: Self.state, user: 0, fileSystem: files),
        process: ProcessFacts(id: 1, command: "check"), backend: .directory
      ).journal
    }
  }
}

/// The corosync of a node, which behaves as the real one was seen to.
struct Corosync {
  var isRunning = false

  /// The content that it runs.
  var loaded: Loaded?

  /// Its nodeid minus one, which is the number of the machine unless it runs a foreign file.
  var place = 0

  /// The time of the disk at its start, which tells the files that were written later.
  var diskTimeAtStart: Int64 = 0

  /// True if all nodes have been members at once since its start, as `wait_for_all` requires.
  var hasSeenAll = false

  /// The keys that a refused reload has deleted from its map.
  var deletedKeys: Set<CmapKey> = []

  /// The key with which it encrypts; nil for none.
  var key: [UInt8]?

  /// The time from which each of its links can be connected.
  var linkStarts: [LinkNumber: Time] = [:]

  /// The content before the last reload, whose token gives the timers of the pings.
  var pings: Loaded?

  /// The nodes that it takes for members, itself among them.
  var members: Set<Int> = []

  /// The join count of each node, and the number of the start with which it last joined.
  var joins: [Int: UInt32] = [:]
  var known: [Int: Int] = [:]

  /// The number of its starts.
  var start = 0

  /// The versions that the nodes announced last.
  var versions: [Int: UInt64] = [:]

  /// True if it has met others since its start; only then versions are compared.
  var hasMet = false

  /// The reason why it has exited by itself, which its log shows until the next start or boot.
  var mismatch: VersionMismatch?

  /// True if it will refuse the next new content; `refused` is the content that it has refused.
  var refuses = false
  var refused: [UInt8]?

  /// The expected votes that an operator has set, until the next new file; nil for none.
  var expectedVotes: UInt32?

  /// The time until which it answers nobody.
  var busyUntil: Time = 0

  /// The verdict of the last reload, with the number of all that it made.
  var reloads = 0
  var wasRefused = false

  var version: UInt64 { loaded?.version ?? 0 }
}

/// A content as a daemon has it in its map.
final class Loaded: Sendable {
  let bytes: [UInt8]

  /// The `config_version`; 0 if there is none.
  let version: UInt64
  let map: [CmapKey: CmapValue]
  let lines: Set<String>

  /// The votes of each node, by its number, and those of the quorum device.
  let votes: [Int: UInt32]
  let deviceVotes: UInt32
  let hasTwoNode: Bool

  /// The number of each node, by its name.
  let places: [String: Int]

  let name: String?
  let keyPath: FilePath?

  /// The cipher and the hash; empty if packets are neither encrypted nor signed.
  let encryption: [CmapValue?]
  let links: [LinkNumber: LoadedLink]

  /// The timers of the pings of link 0.
  let pings: [CmapKey: CmapValue]

  /// The other keys of `runtime.config.totem`, which no refused reload deletes.
  let settingsInUse: [CmapKey: CmapValue]

  /// False if a host name did not resolve.
  var hasAllAddresses: Bool { links.values.allSatisfy { $0.addresses.count == votes.count } }

  init?(_ bytes: [UInt8], hosts: [String: String] = [:]) {
    let document = Document(bytes)
    let configuration = Configuration(document)
    guard document.isWellFormed, !configuration.nodes.isEmpty, !bytes.hasWrongTotemVersion else {
      return nil
    }
    self.bytes = bytes
    version = configuration.totem.configVersion?.value ?? 0
    var places: [String: Int] = [:]
    for node in configuration.nodes {
      guard let name = node.name?.value, let id = node.id?.value else { continue }
      places[name] = Int(id.rawValue) - 1
    }
    self.places = places
    let text = String(decoding: bytes, as: UTF8.self)
    lines = Set(text.split(separator: "\n").map { String($0.drop(while: \.isWhitespace)) })
    votes = Dictionary(
      uniqueKeysWithValues: configuration.nodes.compactMap { node in
        node.id.map { (Int($0.value.rawValue) - 1, node.votes?.value ?? 1) }
      })
    if configuration.quorum.device == nil {
      deviceVotes = 0
    } else {
      deviceVotes = lines.contains("algorithm: lms") ? UInt32(votes.count - 1) : 1
    }
    hasTwoNode = lines.contains("two_node: 1")
    name = configuration.totem.clusterName?.value
    keyPath = configuration.keyPath.map { FilePath($0) }
    map = Dictionary(
      configuration.projection.entries.map { ($0.key, $0.value) }, uniquingKeysWith: { $1 })
    encryption = keyPath == nil ? [] : [map["totem.crypto_cipher"], map["totem.crypto_hash"]]
    links = Dictionary(
      uniqueKeysWithValues: configuration.links.map {
        ($0, LoadedLink($0, of: configuration, hosts: hosts))
      })
    let prefix = "runtime.config.totem.interface.0.knet_ping_"
    var pings: [CmapKey: CmapValue] = [:]
    if let ping = configuration.timers.pings[0] {
      for (name, timer) in [("interval", ping.interval), ("timeout", ping.timeout)] {
        if let key = CmapKey(prefix + name) { pings[key] = .uint32(UInt32(timer.rawValue)) }
      }
    }
    self.pings = pings
    let settings = configuration.runtimeSettings.settings.filter {
      !$0.name.hasPrefix("interface.")
    }
    settingsInUse = Dictionary(uniqueKeysWithValues: settings.map { ($0.key, $0.value) })
  }
}

extension [UInt8] {
  /// True for a file with the mistake of ``BrokenCluster/Content/invalid``.
  var hasWrongTotemVersion: Bool { contains(" version: 3\n".utf8) }
}

// MARK: The cluster

extension World.State {
  /// A content as a daemon has it; nil if it refuses the content.
  func load(_ bytes: [UInt8]) -> Loaded? { load(bytes, on: 0) }

  /// The same, with the addresses that its host names have on a machine now.
  func load(_ bytes: [UInt8], on node: Int) -> Loaded? {
    struct Input: Hashable {
      let bytes: [UInt8]
      let hosts: [String: String]
    }
    let hosts = site?.machines[node].resolvableHosts ?? [:]
    return results.value(for: Input(bytes: bytes, hosts: hosts)) { Loaded(bytes, hosts: hosts) }
  }

  /// The cluster as the corosync of a node sees it.
  func clusterState(seenBy node: Int) -> ClusterState {
    let corosync = nodes[node].corosync
    func id(_ node: Int) -> NodeID { NodeID(rawValue: UInt32(place(of: node) + 1)) }
    return ClusterState(
      localNode: id(node), loadedVersion: corosync.version == 0 ? nil : corosync.version,
      members: nodes.indices.compactMap { other in
        guard let count = corosync.joins[other] else { return nil }
        return ClusterState.Member(
          id: id(other), isJoined: corosync.members.contains(other),
          configVersion: corosync.versions[other], joinCount: count)
      },
      links: corosync.members.sorted().filter { $0 != node }.flatMap { links(from: node, to: $0) },
      quorum: quorum(seenBy: node))
  }

  /// The votes as a node counts them: each member has those of the file that it runs.
  private func quorum(seenBy node: Int) -> ClusterState.QuorumState {
    if let counted = countedQuorum(seenBy: node) { return counted }
    var votes = UInt32(0)
    var expected = UInt32(0)
    for member in nodes[node].corosync.members {
      guard let loaded = nodes[member].corosync.loaded else { continue }
      votes += loaded.votes[place(of: member)] ?? 0
      expected = max(expected, loaded.votes.values.reduce(loaded.deviceVotes, +))
    }
    expected = nodes[node].corosync.expectedVotes ?? expected
    if hasVotingDevice(node) { votes += nodes[node].corosync.loaded?.deviceVotes ?? 0 }
    let needed = nodes[node].corosync.loaded?.hasTwoNode == true ? 1 : expected / 2 + 1
    let hasDevice = nodes[node].corosync.loaded?.deviceVotes != 0
    var quorum = ClusterState.QuorumState(
      isQuorate: votes >= needed && !waitsForAll(node), totalVotes: votes, expectedVotes: expected,
      quorum: needed, device: hasDevice ? deviceVote(for: node) : nil)
    quorum.hasTwoNode = nodes[node].corosync.loaded?.hasTwoNode
    return quorum
  }

  func deviceVote(for node: Int) -> ClusterState.DeviceVote {
    if hasVotingDevice(node) { return .cast }
    return nodes[node].device.isRunning ? .withheld : .missing
  }

  func hasQuorum(_ node: Int) -> Bool {
    nodes[node].corosync.isRunning && quorum(seenBy: node).isQuorate
  }

  /// Records it if two parts that don't see each other have quorum.
  private mutating func checkMajorities() {
    guard nodes.contains(where: { $0.corosync.members.count < nodes.count }) else { return }
    // With two_node both halves have quorum, and a machine of another cluster has its own.
    let parts = nodes.filter { node in
      node.corosync.isRunning && quorum(seenBy: node.number).isQuorate
        && node.corosync.loaded.map { $0.name == "demo" && !$0.hasTwoNode } == true
    }.map(\.corosync.members)
    guard parts.contains(where: { part in parts.contains { $0.isDisjoint(with: part) } })
    else { return }
    tell("two parts have quorum")
    hadTwoMajorities = true
  }

  /// True if two nodes could speak to each other now.
  func areConnected(_ first: Int, _ second: Int) -> Bool {
    haveCable(first, second) && (first == second || !isHarmed(first) && !isHarmed(second))
      && shareLink(first, second)
  }

  private func haveCable(_ first: Int, _ second: Int) -> Bool {
    nodes[first].isUp && nodes[second].isUp && nodes[first].side == nodes[second].side
  }

  /// The nodes whose corosync could be members together with that of a node.
  private func reachable(from node: Int, without excluded: Set<Int>) -> Set<Int> {
    var group: Set = [node]
    for other in gatherOrder where nodes[other].corosync.isRunning && areConnected(node, other) {
      if site != nil, excluded.contains(other) { continue }
      if group.allSatisfy({ accepts($0, other) && accepts(other, $0) }) { group.insert(other) }
    }
    return group
  }

  /// The order in which nodes get into memberships.
  ///
  /// As on real clusters, a node that reaches only some members does not displace the others.
  private var gatherOrder: [Int] {
    guard site?.filters.isEmpty == false || networks?.hasDeadPath == true else {
      return Array(nodes.indices)
    }
    func rank(_ node: Int) -> (Int, Int) {
      (hasQuorum(node) ? 1 : 0, nodes[node].corosync.members.count)
    }
    return nodes.indices.sorted { rank($0) > rank($1) }
  }

  /// True if the corosync of a node knows another node, and can read its messages.
  func accepts(_ node: Int, _ other: Int) -> Bool {
    let own = nodes[node].corosync
    let theirs = nodes[other].corosync
    return own.loaded?.votes[other] != nil && own.loaded?.name == theirs.loaded?.name
      && own.key == theirs.key && own.loaded?.encryption == theirs.loaded?.encryption
      && shareLink(node, other)
  }

  /// The key that a node reads with a content; empty if its key file is missing.
  private func key(of node: Int, for loaded: Loaded?) -> [UInt8]? {
    loaded?.keyPath.map { nodes[node].files.bytes(at: $0) ?? [] }
  }

  /// True if the members of a node are those that it can speak to, so that messages go around.
  func isWhole(_ node: Int) -> Bool {
    let members = nodes[node].corosync.members
    guard members.allSatisfy({ nodes[$0].corosync.members == members }) else { return false }
    if networks?.hasDeadPath == true { return members == nextMembership(of: node) }
    let strangers = nodes.indices.filter { other in
      members.contains { site?.separates($0, other) == true } && !members.contains(other)
    }
    return members == reachable(from: node, without: Set(strangers))
  }

  /// The members that a node would have after a ``gather()``, which may leave out nodes that it
  /// reaches.
  private func nextMembership(of node: Int) -> Set<Int> {
    var isDone: Set<Int> = []
    for first in gatherOrder where nodes[first].corosync.isRunning && !isDone.contains(first) {
      let group = reachable(from: first, without: isDone).subtracting(isDone)
      if group.contains(node) { return group }
      isDone.formUnion(group)
    }
    return [node]
  }

  mutating func startCorosync(_ node: Int) {
    guard nodes[node].isUp, !nodes[node].corosync.isRunning,
      let loaded = load(nodes[node].content, on: node),
      let place = place(of: node, in: loaded), key(of: node, for: loaded) != [],
      site?.machines[node].nameServer != .dead || loaded.hasAllAddresses
    else { return }
    if site?.votequorums != nil, SimulatedVotequorum.refusesToStart(with: loaded, at: place) {
      return
    }
    var corosync = Corosync()
    corosync.place = place
    corosync.diskTimeAtStart = nodes[node].files.state.withLock { $0.disk.time }
    corosync.key = key(of: node, for: loaded)
    corosync.isRunning = true
    corosync.loaded = loaded
    corosync.pings = loaded
    corosync.linkStarts = loaded.links.mapValues { _ in now }
    corosync.members = [node]
    corosync.joins = [node: 1]
    corosync.start = nodes[node].corosync.start + 1
    corosync.known = [node: corosync.start]
    corosync.versions = [node: loaded.version]
    nodes[node].corosync = corosync
    nodes[node].contentsRun.append(loaded)
    tell("corosync starts on \(node + 1) with version \(loaded.version)")
    schedule(.gather, after: random.number(.milliseconds(200)...(.seconds(2))))
  }

  mutating func stopCorosync(_ node: Int, _ reason: String) {
    guard nodes[node].corosync.isRunning else { return }
    stopDependents(of: node)
    nodes[node].corosync.isRunning = false
    tell("corosync ends on \(node + 1): \(reason)")
    observeLosses()
    schedule(.gather, after: random.number(.milliseconds(100)...(.seconds(6))))
  }

  /// Forms a membership of each group of nodes that reach each other.
  mutating func gather() {
    defer { checkMajorities() }
    var isDone: Set<Int> = []
    for node in gatherOrder where nodes[node].corosync.isRunning && !isDone.contains(node) {
      let group = reachable(from: node, without: isDone).subtracting(isDone)
      isDone.formUnion(group)
      let isNew = group.contains { member in
        nodes[member].corosync.members != group
      }
      let highest = group.map { nodes[$0].corosync.version }.max() ?? 0
      for member in group {
        // One that was started again joins again, even if nobody has missed it.
        for other in group {
          let start = nodes[other].corosync.start
          let isMember = nodes[member].corosync.members.contains(other)
          guard !isMember || nodes[member].corosync.known[other] != start else { continue }
          nodes[member].corosync.joins[other, default: 0] += 1
          nodes[member].corosync.known[other] = start
        }
        judgeMembers(of: member, becoming: group)
        nodes[member].corosync.members = group
        if group.count == nodes[member].corosync.loaded?.votes.count {
          nodes[member].corosync.hasSeenAll = true
        }
        for other in group {
          nodes[member].corosync.versions[other] = nodes[other].corosync.version
        }
      }
      guard group.count > 1, isNew || site == nil else { continue }
      defer { synchronizePmxcfs(of: group.filter { nodes[$0].corosync.isRunning }) }
      for member in group.sorted() where !nodes[member].corosync.hasMet {
        nodes[member].corosync.hasMet = true
        if (1..<max(highest, 1)).contains(nodes[member].corosync.version) {
          stopCorosync(member, "others run version \(highest)")
          nodes[member].corosync.mismatch = VersionMismatch(
            own: nodes[member].corosync.version, highest: highest)
        }
      }
    }
  }

  /// Makes the members of a node read their files.
  mutating func reload(from node: Int, _ origin: SentReload.Origin = .foreign) {
    let number = recordReload(from: node, origin)
    guard site == nil else { return reloadAtOnce(from: node, as: number) }
    for member in nodes[node].corosync.members.sorted() where areConnected(node, member) {
      let delay = delay(500...20_000, orUpTo: .seconds(4))
      schedule(
        .load([member], from: node, reload: number),
        after: member == node ? random.number(500...5000) : delay)
    }
  }

  mutating func load(_ node: Int, from source: Int, in reload: Int) {
    guard nodes[node].corosync.isRunning, haveCable(node, source) else { return }
    nodes[node].corosync.reloads += 1
    let bytes = nodes[node].content
    let current = nodes[node].corosync.loaded
    let new = load(bytes, on: node)
    let isNew = new?.bytes != current?.bytes
    if isNew, nodes[node].corosync.refuses {
      nodes[node].corosync.refuses = false
      nodes[node].corosync.refused = bytes
    }
    let key = key(of: node, for: new)
    let hasBadLinks = refusesLinks(of: new, on: node)
    nodes[node].corosync.wasRefused =
      new == nil || hasBadLinks || bytes == nodes[node].corosync.refused || key == []
    guard let new, !nodes[node].corosync.wasRefused else {
      tell("corosync refuses the file on \(node + 1)")
      if site != nil, let new, let current {
        nodes[node].corosync.deletedKeys.formUnion(current.map.keys.filter { new.map[$0] == nil })
        nodes[node].corosync.deletedKeys.insert("nodelist.local_node_pos")
      }
      return
    }
    // Nodes with different keys stay members until the token is lost.
    let changesHarm = harm.map { new.lines.contains($0.line) != current?.lines.contains($0.line) }
    let changesEncryption = key != nodes[node].corosync.key || new.encryption != current?.encryption
    if changesEncryption || changesHarm == true {
      schedule(.gather, after: random.number(.seconds(6)...(.seconds(9))))
    } else if Set(new.votes.keys) != current.map({ Set($0.votes.keys) }) {
      schedule(.gather, after: random.number(.milliseconds(100)...(.seconds(2))))
    }
    nodes[node].corosync.key = key
    nodes[node].corosync.pings = current
    nodes[node].corosync.deletedKeys = []
    install(new, on: node)
    // With ffsplit, corosync-qdevice exits when its votes are gone.
    if new.deviceVotes == 0, current?.lines.contains("algorithm: ffsplit") == true {
      nodes[node].device.isRunning = false
    }
    // The members that remain after a removal are all that `wait_for_all` waits for.
    if nodes[node].corosync.members == Set(new.votes.keys) {
      nodes[node].corosync.hasSeenAll = true
    }
    // A reload that turns `two_node` on does not wait for the other node.
    if new.hasTwoNode, current?.hasTwoNode == false { nodes[node].corosync.hasSeenAll = true }
    if isNew {
      nodes[node].contentsRun.append(new)
      nodes[node].corosync.expectedVotes = nil
    }
    checkMajorities()
    tell("corosync loads version \(new.version) on \(node + 1)")
    losses.reloads[reload].loaded[node] = input(of: node)
    for member in nodes.indices where nodes[member].corosync.members.contains(node) {
      if areConnected(member, node) { nodes[member].corosync.versions[node] = new.version }
    }
  }
}
