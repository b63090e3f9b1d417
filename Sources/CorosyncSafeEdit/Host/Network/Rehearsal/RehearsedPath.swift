/// The requests that a rehearsal has sent on one path, and the choice of the next ones.
struct RehearsedPath {
  struct Result: Codable, Hashable, Sendable {
    /// The lowest round trip in milliseconds; nil if nothing was answered.
    var latency: Double?

    /// The size of the largest packet that arrived, in bytes with the IP header.
    var passedSize = 0

    /// The MTU of the route, if all packets of that size got lost while small ones passed.
    var lostSize: Int?

    /// Nil if it was not counted, or if the socket has dropped datagrams itself.
    var loss: PacketLoss?
  }

  private struct Request {
    let size: Int

    /// In seconds since 1970.
    let time: Double
    var isAnswered = false
  }

  /// The number of lost packets of the route's MTU after which smaller ones are tried, and after
  /// which the size counts as lost.
  private static let losses = (suspicious: 2, certain: 8)

  /// The number of bursts that are counted.
  private static let bursts = 20

  /// The bursts pause while none of this many latest small requests has an answer.
  private static let window = 20

  /// The number of small requests at a time while the loss is counted; 0 if it is not.
  private let burst: Int

  /// A size that matters besides the MTU of the route; nil if there is none.
  private let wantedSize: Int?

  private var requests: [Request] = []

  /// The number of calls of ``nextSizes(routeMTU:)``.
  private var turns = 0
  private var answers = 0
  private var routeMTU = 0
  private var measured = Result()

  init(wantedSize: Int?, burst: Int) {
    self.wantedSize = wantedSize
    self.burst = burst
  }

  /// Returns the size of each path's burst, from 1 to 5.
  ///
  /// Many paths get smaller bursts, because the running link may share their NIC.
  static func burst(forEachOf paths: Int) -> Int {
    let requestsForAllPaths = 40
    let share = requestsForAllPaths / max(paths, 1)
    return min(max(share, 1), 5)
  }

  var result: Result {
    var result = measured
    if !hasPassedMTU, sentAtMTU >= Self.losses.certain { result.lostSize = routeMTU }
    if burst > 0 { result.loss = loss }
    return result
  }

  /// True if more requests would show nothing new.
  var isMeasured: Bool {
    guard let latency = measured.latency, hasPassedMTU, !isCountingLoss else { return false }
    // The first round trips include neighbor resolution, so a slow path gets more of them.
    let neededAnswers = latency < 1 ? 3 : 20
    return answers >= neededAnswers
  }

  private var hasPassedMTU: Bool { measured.passedSize >= routeMTU }
  private var sentAtMTU: Int { requests.count { $0.size == routeMTU } }

  /// For each small request, in order, whether it was answered.
  private var smallAnswers: [Bool] {
    requests.filter { $0.size == PacketSize.small }.map(\.isAnswered)
  }
  private var loss: PacketLoss { PacketLoss(answers: smallAnswers) }
  private var isCountingLoss: Bool { loss.sent < burst * Self.bursts }

  /// Returns the sizes of the requests to send now.
  mutating func nextSizes(routeMTU: Int) -> [Int] {
    self.routeMTU = routeMTU
    turns += 1
    // Requests that may get no answer are sent only in these turns, to keep the traffic low.
    let isDue = turns <= 3 || turns.isMultiple(of: 5)
    let hasAnswered = measured.latency != nil
    guard hasAnswered else { return isDue ? [PacketSize.small] : [] }
    let small = Array(repeating: PacketSize.small, count: numberOfSmallRequests(isDue: isDue))
    return isDue && !hasPassedMTU ? small + largeSizes : small
  }

  private func numberOfSmallRequests(isDue: Bool) -> Int {
    if isCountingLoss {
      let isPeerKeepingUp = smallAnswers.suffix(Self.window).contains(true)
      if isPeerKeepingUp { return burst }
    } else if hasPassedMTU {
      // Only the latency is left to measure, with one request in every turn.
      return 1
    }
    return isDue ? 1 : 0
  }

  private var largeSizes: [Int] {
    guard sentAtMTU >= Self.losses.suspicious else { return [routeMTU] }
    let smaller = PacketSize.usual + [wantedSize].compactMap(\.self)
    return [routeMTU] + smaller.filter { $0 > measured.passedSize && $0 < routeMTU }
  }

  /// Returns the number for a request.
  mutating func recordRequest(size: Int, at time: Double) -> UInt16 {
    requests.append(Request(size: size, time: time))
    return UInt16(clamping: requests.count - 1)
  }

  mutating func record(_ reply: RehearsalDatagram, at time: Double) {
    let index = Int(reply.number)
    guard index < requests.count, !requests[index].isAnswered else { return }
    requests[index].isAnswered = true
    answers += 1
    // Unlike corosync, the other end has no real-time priority, so its delay does not count.
    let roundTripInMilliseconds = (time - requests[index].time) * 1000
    let delayInMilliseconds = Double(reply.delay) / 1000
    let latency = max(0, roundTripInMilliseconds - delayInMilliseconds)
    measured.latency = min(latency, measured.latency ?? latency)
    measured.passedSize = max(measured.passedSize, requests[index].size)
  }
}
