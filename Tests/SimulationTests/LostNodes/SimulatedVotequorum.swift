import CorosyncConf

/// The votequorum of one daemon.
///
/// `last_man_standing` and `allow_downscale` are not simulated. Source: the daemon's
/// `votequorum_readconfig`, `recalculate_quorum` and `are_we_quorate`.
struct SimulatedVotequorum {
  /// The number of the daemon's start, and of the reloads that were counted.
  let start: Int
  var reloads = 0

  /// The settings that the daemon reads only at its start.
  let initialTieBreaker: SimulatedTieBreaker
  private let writtenWaitForAll: Bool?
  private let place: Int

  /// The highest expected votes so far; nil without `expected_votes_tracking`.
  ///
  /// The daemon fails to store them, so every start begins at 0.
  private(set) var trackedVotes: UInt32?

  /// The expected votes as they were last read or set, before the members have raised them.
  private(set) var barrier: UInt32 = 0

  private(set) var ownVotes: UInt32 = 1
  private(set) var expected: UInt32 = 0
  private(set) var needed: UInt32 = 0
  private(set) var deviceVotes: UInt32 = 0
  private(set) var isQuorate = false
  private(set) var hasTwoNode = false
  private(set) var hasWaitForAll = false
  private(set) var tieBreaker = SimulatedTieBreaker.off

  /// True while `wait_for_all` withholds quorum.
  private(set) var isWaiting = false

  /// True if the map has `quorum.device.votes` 0 in place of what the file says.
  private(set) var isDeviceSilenced = false

  /// False if an option in effect keeps corosync-qdevice from registering.
  private(set) var acceptsDevice = true

  /// The corosync-qdevice that is registered; nil if there is none.
  var deviceClient: SimulatedDeviceClient?
  private(set) var isDeviceCasting = false

  /// The number of times that the daemon has lost quorum.
  private(set) var lossCount = 0

  /// The votes of the members, by their places.
  private var members: [Int: UInt32] = [:]
  private var formerMembers: Set<Int> = []

  /// The members when the daemon last had a majority.
  private var lastMajority: Set<Int> = []

  init(start: Int, place: Int, with file: Loaded) {
    self.start = start
    self.place = place
    initialTieBreaker = SimulatedTieBreaker(in: file)
    writtenWaitForAll = file.flag("quorum.wait_for_all")
    trackedVotes = file.flag("quorum.expected_votes_tracking") == true ? 0 : nil
    _ = read(file)
    isWaiting = hasWaitForAll
    members = [place: ownVotes]
    recount(allowingDecrease: false)
  }

  /// True if the daemon exits at its start, because options of a file exclude its device.
  static func refusesToStart(with file: Loaded, at place: Int) -> Bool {
    !SimulatedVotequorum(start: 0, place: place, with: file).acceptsDevice
  }

  var total: UInt32 { members.values.reduce(isDeviceCasting ? deviceVotes : 0, +) }

  /// Counts the members, given as the states that they announce.
  mutating func see(_ peers: [SimulatedVotequorum], isDeviceCasting: Bool) {
    let former = members
    members = Dictionary(peers.map { ($0.place, $0.ownVotes) }) { first, _ in first }
    members[place] = ownVotes
    if members.keys != former.keys { formerMembers = Set(former.keys) }
    self.isDeviceCasting = isDeviceCasting
    var allowsDecrease = members.contains { place, votes in (former[place] ?? votes) != votes }
    if !isQuorate, let host = peers.first(where: { $0.isQuorate && former[$0.place] == nil }) {
      // A daemon that joins a quorate partition takes its expected votes, and waits no longer.
      expected = host.expected
      isWaiting = false
      allowsDecrease = true
    }
    recount(allowingDecrease: allowsDecrease)
  }

  /// Reads the map after a reload; returns the expected votes if they have changed.
  ///
  /// The new votes count at once, and the new expected votes only with the message to all members.
  mutating func reload(_ file: Loaded) -> UInt32? {
    isDeviceSilenced = false
    return read(file)
  }

  /// Reads the map after `quorum.device.votes` was set to 0.
  mutating func silenceDevice(of file: Loaded) {
    isDeviceSilenced = true
    let announced = read(file)
    recount(allowingDecrease: false)
    if let announced { expect(announced) }
  }

  mutating func expect(_ votes: UInt32) {
    barrier = votes
    expected = max(votes, trackedVotes ?? 0)
    recount(allowingDecrease: true)
  }

  mutating func cancelWaitForAll() {
    isWaiting = false
    recount(allowingDecrease: false)
  }

  /// Returns the expected votes if they have changed.
  private mutating func read(_ file: Loaded) -> UInt32? {
    readOptions(file)
    let former = expected
    ownVotes = file.votes[place] ?? ownVotes
    expected = file.nodeVotes
    let written = isDeviceSilenced ? 0 : file.number("quorum.device.votes")
    deviceVotes = written ?? file.deviceVotes
    // The daemon adds only votes that it has computed itself.
    if written == nil { expected += deviceVotes }
    if let votes = trackedVotes ?? file.number("quorum.expected_votes"), votes > 0 {
      expected = votes
    }
    barrier = expected
    return expected == former ? nil : expected
  }

  private mutating func readOptions(_ file: Loaded) {
    hasTwoNode = file.hasTwoNode && (!file.hasDevice || deviceClient == nil)
    acceptsDevice = !(file.hasDevice && hasTwoNode)
    hasWaitForAll = writtenWaitForAll ?? hasTwoNode
    if !hasWaitForAll { isWaiting = false }
    tieBreaker = initialTieBreaker
    if tieBreaker != .off { hasTwoNode = false }
    if !file.nodeVotes.isMultiple(of: 2), !hasWaitForAll { tieBreaker = .off }
    if file.hasDevice, tieBreaker != .off { acceptsDevice = false }
  }

  private mutating func recount(allowingDecrease: Bool) {
    expected = max(expected, members.values.reduce(deviceVotes, +))
    trackedVotes = trackedVotes.map { max($0, expected) }
    needed = max(expected / 2 + 1, allowingDecrease ? 0 : needed)
    if hasTwoNode, members.count + (isDeviceCasting ? 1 : 0) <= 2 { needed = 1 }
    if isWaiting, total != expected { return }
    let hasMajority = total >= needed
    if hasMajority { lastMajority = Set(members.keys) }
    let hasQuorum = hasMajority || winsTie
    if isQuorate, !hasQuorum { lossCount += 1 }
    isQuorate = hasQuorum
    isWaiting = hasWaitForAll && !isQuorate
  }

  private var winsTie: Bool {
    guard tieBreaker != .off, total == expected / 2 else { return false }
    // The daemon compares the number of nodes that have left with the votes needed.
    guard (0..<Int(needed)).contains(formerMembers.count - members.count) else { return false }
    return tieBreaker.favors(Set(members.keys), after: formerMembers, lastMajority: lastMajority)
  }
}

extension Loaded {
  var hasDevice: Bool { map["quorum.device.model"] != nil }

  fileprivate var nodeVotes: UInt32 { votes.values.reduce(0, +) }

  fileprivate func number(_ key: CmapKey) -> UInt32? {
    map[key]?.unsigned.map(UInt32.init(clamping:))
  }

  /// Returns nil if the file lacks the key.
  func flag(_ key: CmapKey) -> Bool? { number(key).map { $0 != 0 } }
}
