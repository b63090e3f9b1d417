import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials

/// The keys whose values the daemons of a node will use only after a restart; each list is sorted.
package struct PendingKeys: Hashable, Sendable {
  package var corosync: [String] = []

  /// The keys of corosync-qdevice.
  package var device: [String] = []

  /// The keys to which a change gives back the value that is still in use.
  package var restored: [String] = []

  package var all: [String] { corosync + device }
  package var isEmpty: Bool { all.isEmpty }
}

extension PendingKeys {
  /// Takes the keys of a change, as if the daemons ran the file that it replaces.
  package init(of edit: PreparedEdit) {
    corosync = edit.plan.keys(where: \.isRestart)
    // The service of a device that is added or removed is not restarted.
    let keepsDevice = edit.live.quorum.device != nil && edit.candidate.quorum.device != nil
    device = keepsDevice ? edit.plan.keys(where: \.isQdeviceRestart) : []
  }
}

extension Plan {
  func keys(where hasEffect: (ChangeEffect) -> Bool) -> [String] {
    steps.filter { hasEffect($0.effect) }.map(\.change.key.description)
  }
}

/// The state of a node's daemons, from which ``PendingKeys`` follow for its file and for others.
struct PendingRestarts: Codable, Hashable, Sendable {
  let corosync: PendingRestart?
  let deviceKeys: [String]

  var keys: PendingKeys { PendingKeys(corosync: corosync?.keys ?? [], device: deviceKeys) }
}

extension ReadsLocalNode {
  /// Returns what the daemons of this node will use only after a restart.
  func pendingRestarts() throws(SafeEditError) -> PendingRestarts {
    guard let cluster else { return PendingRestarts(corosync: nil, deviceKeys: []) }
    let map = try rethrowing(
      cluster.configuration(within: localNode.timeLimit), as: SafeEditError.cluster)
    return try pendingRestarts(of: try liveConfiguration(), in: map)
  }

  func pendingRestarts(of file: Configuration, in map: [CmapKey: CmapValue]) throws(SafeEditError)
    -> PendingRestarts
  {
    // corosync-qdevice reads the map, so a restart would not bring it a value that was not loaded.
    let loadedKeys = outdatedDeviceKeys(for: file)?.filter { name in
      CmapKey(name).map { map[$0] == file.projection[$0]?.value } ?? false
    }
    return PendingRestarts(
      corosync: try pendingRestart(of: file, in: map), deviceKeys: loadedKeys ?? [])
  }

  private func outdatedDeviceKeys(for file: Configuration) -> [String]? {
    guard file.quorum.device != nil else { return nil }
    return localNode.host?.deviceStatus().map(file.keysDiffering)
  }
}

extension Configuration {
  /// Returns the keys of this file that a running corosync-qdevice will use only after a restart.
  func keysDiffering(from status: DeviceStatus) -> [String] {
    quorum.device.map { DeviceSettingsToShow($0, in: self).pathsNeedingRestart(of: status) } ?? []
  }
}

struct ReadPendingRestarts: NodeRequest {
  typealias Reply = PendingRestarts
}

extension OtherMemberReader {
  /// Asks the other members about their pending restarts; nil for one that does not tell.
  func pendingRestartsOfOthers(in state: ClusterState, of file: Configuration)
    -> [(label: String, restarts: PendingRestarts?)]
  {
    var answers: [NodeID: PendingRestarts] = [:]
    if let (group, _) = try? connect(in: state, besides: state.localNode) {
      for (node, answer) in group.ask(ReadPendingRestarts(), within: .seconds(15)) {
        answers[node.node] = answer.reply
      }
      reach?.keep(group)
    }
    return file.nodes(in: state.joinedIDs.subtracting([state.localNode])).map { node in
      (node.label, node.id.flatMap { answers[$0.value] })
    }
  }
}
