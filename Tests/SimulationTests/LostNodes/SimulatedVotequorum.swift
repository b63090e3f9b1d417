import CorosyncConf

/// The votequorum of one daemon, with the state that only matters once quorum is forced.
///
/// Every node has one vote. Source: the daemon's `votequorum_readconfig`, `recalculate_quorum` and
/// `are_we_quorate`.
struct SimulatedVotequorum {
  /// The number of the daemon's start, and of the reloads that were counted.
  let start: Int
  var reloads = 0

  private(set) var expected: UInt32 = 0
  private(set) var needed: UInt32 = 0
  private(set) var deviceVotes: UInt32 = 0
  private(set) var isQuorate = false
  private(set) var hasTwoNode = false

  /// True while `wait_for_all` withholds quorum.
  private(set) var isWaiting: Bool

  /// True if the map has `quorum.device.votes` 0 in place of what the file says.
  private(set) var isDeviceSilenced = false

  /// The number of times that the daemon has lost quorum.
  private(set) var lossCount = 0

  private var memberCount: UInt32 = 1
  private(set) var isDeviceCasting = false

  init(start: Int, with file: Loaded) {
    self.start = start
    isWaiting = file.hasTwoNode
    read(file)
    recount(allowingDecrease: false)
  }

  var total: UInt32 { memberCount + (isDeviceCasting ? deviceVotes : 0) }

  mutating func see(members: Int, isDeviceCasting: Bool) {
    memberCount = UInt32(members)
    self.isDeviceCasting = isDeviceCasting
    recount(allowingDecrease: false)
  }

  /// Reads the map again, after a reload or after `quorum.device.votes` was set to 0.
  ///
  /// The new votes count at once, and the new expected votes only with a later message.
  mutating func refresh(_ file: Loaded, silencingDevice: Bool) {
    let former = expected
    isDeviceSilenced = silencingDevice
    read(file)
    let configured = expected
    recount(allowingDecrease: false)
    if configured != former { expect(configured) }
  }

  mutating func expect(_ votes: UInt32) {
    expected = votes
    recount(allowingDecrease: true)
  }

  mutating func cancelWaitForAll() {
    isWaiting = false
    recount(allowingDecrease: false)
  }

  private mutating func read(_ file: Loaded) {
    hasTwoNode = file.hasTwoNode
    if !hasTwoNode { isWaiting = false }
    expected = UInt32(file.votes.count)
    let written = isDeviceSilenced ? 0 : file.map["quorum.device.votes"]?.unsigned
    deviceVotes = written.map { UInt32($0) } ?? file.deviceVotes
    // The daemon adds only votes that it has computed itself.
    if written == nil { expected += deviceVotes }
  }

  private mutating func recount(allowingDecrease: Bool) {
    expected = max(expected, memberCount + deviceVotes)
    needed = max(expected / 2 + 1, allowingDecrease ? 0 : needed)
    if hasTwoNode, memberCount + (isDeviceCasting ? 1 : 0) <= 2 { needed = 1 }
    if isWaiting, total != expected { return }
    if isQuorate, total < needed { lossCount += 1 }
    isQuorate = total >= needed
    isWaiting = hasTwoNode && !isQuorate
  }
}
