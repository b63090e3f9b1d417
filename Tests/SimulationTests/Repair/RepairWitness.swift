import FoundationEssentials
import MemoryFiles

/// The record of what happens to a cluster while a repair runs, whatever the repair says.
struct RepairWitness {
  /// The partitions that had quorum when the command began, and have not lost it since.
  var protected: [Set<Int>] = []

  /// The partitions that have lost quorum.
  var lost: [Set<Int>] = []

  /// The highest number of partitions that had quorum at the same time.
  var mostPartitions = 0

  /// The machines on which Pacemaker was stopped while it ran a resource.
  var disrupted: Set<Int> = []

  /// Those of them that were not in maintenance mode, so that the resource stopped too.
  var stoppedResources: Set<Int> = []

  /// The machines on which a program has started corosync.
  var started: Set<Int> = []

  /// The machines on which this command has stopped corosync.
  var stopped: Set<Int> = []

  /// The machines on which a program has started, stopped, enabled or disabled a service.
  var served: Set<Int> = []

  /// The machines of other clusters.
  var strangers: Set<Int> = []

  /// The beginnings of the cluster's keys, as messages encode them.
  var secrets: [[UInt8]] = []

  /// The strangers to which a key was sent.
  var leaks: Set<Int> = []
}

extension World.State {
  /// Notes the machines of other clusters, and the keys that they must not get.
  mutating func watchStrangers() {
    let strangers = Set(nodes.indices.filter { allegiance(of: $0) == .stranger })
    let keys = nodes.filter { !strangers.contains($0.number) }
      .compactMap { $0.files.bytes(at: Node.key) }
    site?.witness.strangers = strangers
    site?.witness.secrets = keys.map { Array(Data($0.prefix(48)).base64EncodedString().utf8) }
  }

  /// Begins the record of a command.
  mutating func beginWatch() {
    let partitions = quoratePartitions
    site?.witness.protected = partitions
    site?.witness.lost = []
    site?.witness.mostPartitions = partitions.count
    site?.witness.disrupted = []
    site?.witness.stoppedResources = []
    site?.witness.stopped = []
  }

  /// Updates the vote of the device, and records who has quorum.
  mutating func observeQuorum() {
    guard var witness = site?.witness else { return }
    if site?.votequorums == nil { chooseDevicePartition() } else { countVotes() }
    for node in nodes.indices where runsResource(node) { nodes[node].pacemaker?.hadQuorum = true }
    let partitions = quoratePartitions
    witness.mostPartitions = max(witness.mostPartitions, partitions.count)
    for former in witness.protected where partitions.allSatisfy(former.isDisjoint) {
      tell("the partition \(former.sorted().map { $0 + 1 }) loses quorum")
      witness.lost.append(former)
    }
    witness.protected.removeAll(where: witness.lost.contains)
    site?.witness = witness
  }

  /// Records it if a message gives a key to a machine of another cluster.
  mutating func observe(_ message: [UInt8], sentTo node: Int) {
    guard let witness = site?.witness, witness.strangers.contains(node),
      witness.secrets.contains(where: { message.contains($0) })
    else { return }
    site?.witness.leaks.insert(node)
  }
}
