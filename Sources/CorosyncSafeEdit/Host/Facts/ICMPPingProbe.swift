import CorosyncConf
import Glibc

/// Sends pings (ICMP echo requests) from one address to another, and counts the answers.
///
/// corosync sends about one small ping a second on each link. That is too few to see a loss of some
/// percent within seconds, and says nothing about big frames.
final class ICMPPingProbe: PingProbe {
  private struct Ping {
    let size: Int
    let sent: Double

    /// The seconds until the answer; nil if none has come.
    var roundTrip: Double?
  }

  private let socket: Socket
  private let isIPv6: Bool
  private let id = UInt16.random(in: 1...UInt16.max)
  private var pings: [Ping] = []

  /// The number of calls of ``send()``, including those that have sent nothing.
  private var calls = 0
  private var refusal: ICMPPingStatistics.SendFailure?
  private var buffer = [UInt8](repeating: 0, count: 128)

  /// Prepares the pings; nil if this process may not send any.
  init?(from local: IPAddress, to remote: IPAddress) {
    isIPv6 = remote.socketFamily == AF_INET6
    let icmp = Int32(isIPv6 ? IPPROTO_ICMPV6 : IPPROTO_ICMP)
    guard let socket = Socket(family: remote.socketFamily, type: SOCK_RAW, protocol: icmp),
      (try? socket.bind(to: local)) != nil
    else { return nil }
    self.socket = socket
    if !socket.connect(to: remote) { refusal = .noRoute }
    socket.prepareForMeasuring()
  }

  /// Sends a small ping; while none are answered, only every tenth call does.
  ///
  /// The other machine may get the pings and fail to deliver its answers. These would then fill its
  /// send buffer, and hold up its answers to all other machines.
  func send() {
    calls += 1
    if !isDead || calls.isMultiple(of: 10) { send(size: PacketSize.small) }
  }

  /// True if none of the last ten small pings was answered.
  private var isDead: Bool {
    let last = pings.lazy.reversed().filter { $0.size == PacketSize.small }.prefix(10)
    return last.count == 10 && last.allSatisfy { $0.roundTrip == nil }
  }

  /// Sends a ping of the largest size that the route takes, and smaller ones if those get lost.
  func sendBig(upTo limit: Int = .max) {
    if isDead { return }
    let largest = min(routeMTU, max(limit, PacketSize.small + 1))
    let earlier = pings.filter { $0.size == largest }
    send(size: largest)
    let doLargestGetLost = earlier.count >= 3 && earlier.allSatisfy { $0.roundTrip == nil }
    guard doLargestGetLost else { return }
    for size in PacketSize.usual where size < largest { send(size: size) }
  }

  /// Reads the answers that have come.
  func collect() {
    // The other node may send any number of packets, so one call reads at most four for each ping.
    for _ in 0..<4 * pings.count {
      let count = recv(socket.descriptor, &buffer, buffer.count, 0)
      if count < 0, errno == EAGAIN { return }
      guard let index = sequenceNumberOfReply(length: count) else { continue }
      guard index < pings.count, pings[index].roundTrip == nil else { continue }
      pings[index].roundTrip = max(0, socket.timeOfLastPacket - pings[index].sent)
    }
  }

  /// Returns nil unless the packet in the buffer is an echo reply to this probe.
  private func sequenceNumberOfReply(length: Int) -> Int? {
    // Only with IPv4 does the packet begin with the IP header. The low four bits of its first byte
    // are its length, in words of 4 bytes.
    let start = isIPv6 ? 0 : Int(buffer[0] & 0x0F) * 4
    // The 8 bytes of the ICMP header have the type at 0, the id at 4, and the sequence number at 6.
    let echoReply: UInt8 = isIPv6 ? 129 : 0
    guard length >= start + 8, buffer[start] == echoReply else { return nil }
    guard number(at: start + 4) == id else { return nil }
    return Int(number(at: start + 6))
  }

  /// True if the last small ping has no answer yet.
  var isWaiting: Bool { pings.last { $0.size == PacketSize.small }?.roundTrip == nil }

  /// True if any ping has been answered.
  var hasAnswer: Bool { pings.contains { $0.roundTrip != nil } }

  /// The results so far.
  var result: ICMPPingStatistics {
    let small = pings.filter { $0.size == PacketSize.small }.map(\.roundTrip)
    let times = small.compactMap(\.self).sorted()
    let largest = routeMTU
    let passed = pings.filter { $0.roundTrip != nil }.map(\.size).max() ?? 0
    let areLargeLost = passed < largest && pings.count { $0.size == largest } >= 4
    let doSmallPass = times.count * 2 > small.count
    let median = times.isEmpty ? nil : times[times.count / 2]
    return ICMPPingStatistics(
      sent: small.count, answered: times.count, gaps: Self.gaps(in: small),
      latency: median.map { $0 * 1000 }, lostSize: areLargeLost && doSmallPass ? largest : nil,
      passedSize: passed, refusal: refusal)
  }

  /// Returns the number of runs of lost pings that have an answer both before and after them.
  private static func gaps(in roundTrips: [Double?]) -> Int {
    let fromFirstAnswer = roundTrips.drop { $0 == nil }
    return zip(fromFirstAnswer, fromFirstAnswer.dropFirst()).count { ping, next in
      ping == nil && next != nil
    }
  }

  var routeMTU: Int { socket.routeMTU }

  /// Returns an echo request that makes a packet of `size` bytes with the IP header.
  private func echoRequest(size: Int, sequenceNumber: UInt16) -> [UInt8] {
    let ipHeaderSize = isIPv6 ? 40 : 20
    let echoRequestType: UInt16 = isIPv6 ? 128 : 8
    // The type is the first byte, and the second one is the code, which is 0.
    let typeAndCode = echoRequestType << 8
    // The checksum of RFC 1071 adds all 16-bit words, and then adds the carries back. Only these
    // three words are not 0. For IPv6 the kernel replaces the checksum.
    var sum = UInt32(typeAndCode) + UInt32(id) + UInt32(sequenceNumber)
    while sum > 0xFFFF { sum = (sum & 0xFFFF) + (sum >> 16) }
    let checksum = ~UInt16(sum)

    var packet = [UInt8](repeating: 0, count: size - ipHeaderSize)
    for (place, word) in [typeAndCode, checksum, id, sequenceNumber].enumerated() {
      packet[2 * place] = UInt8(word >> 8)
      packet[2 * place + 1] = UInt8(word & 0xFF)
    }
    return packet
  }

  private func send(size: Int) {
    guard pings.count < Int(UInt16.max) else { return }
    let packet = echoRequest(size: size, sequenceNumber: UInt16(pings.count))
    let time = LocalDateTime.now.seconds
    if !socket.send(packet) {
      // A ping that is too large for the route was never sent, and does not count as lost.
      if errno == EMSGSIZE { return }
      if errno == EPERM { refusal = .firewall }
    }
    pings.append(Ping(size: size, sent: time))
  }

  /// Returns the big-endian 16-bit number at an offset of the buffer.
  private func number(at place: Int) -> UInt16 {
    UInt16(buffer[place]) << 8 | UInt16(buffer[place + 1])
  }
}
