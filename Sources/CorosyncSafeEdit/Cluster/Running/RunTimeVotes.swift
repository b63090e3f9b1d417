import CorosyncConf

/// The keys that an operator has set in a daemon's map to force quorum.
///
/// They are state, and not configuration: the next reload discards them. So they are no sign of an
/// unloaded edit, and must never get into a file.
struct RunTimeVotes {
  private static let deviceKey: CmapKey = "quorum.device.votes"
  private static let expectedKey: CmapKey = "quorum.expected_votes"

  /// True if the quorum device has 0 votes.
  let silencesDevice: Bool

  /// True if `expected_votes` is below the votes of the nodelist.
  private let lowersExpectedVotes: Bool

  /// The votes that a file usually has for the device: ffsplit requires 1, and others have none.
  private let usualDeviceVotes: CmapValue?

  /// Finds them among the keys of a map.
  init(in keys: Configuration) {
    let device = keys.quorum.device
    silencesDevice = device?.votes?.value == 0
    usualDeviceVotes = device?.net.effectiveAlgorithm == "ffsplit" ? .uint32(1) : nil
    let expected = keys.quorum.expectedVotes?.value ?? 0
    lowersExpectedVotes =
      expected > 0 && !keys.nodes.isEmpty && expected < QuorumSettings(keys).votesOfNodes
  }

  var isEmpty: Bool { !silencesDevice && !lowersExpectedVotes }

  /// Returns a map without them.
  ///
  /// The values that they have replaced are gone, so `file` supplies them, if there is one.
  func removed(from map: [CmapKey: CmapValue], following file: Configuration?)
    -> [CmapKey: CmapValue]
  {
    var map = map
    if silencesDevice {
      let hasDevice = file?.quorum.device != nil
      map[Self.deviceKey] = hasDevice ? file?.projection.value(Self.deviceKey) : usualDeviceVotes
    }
    if lowersExpectedVotes { map[Self.expectedKey] = file?.projection.value(Self.expectedKey) }
    return map
  }
}
