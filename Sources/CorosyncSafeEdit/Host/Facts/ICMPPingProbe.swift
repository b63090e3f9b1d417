import CorosyncConf
import Glibc

/// Sends pings (ICMP echo requests) from one address to another, and counts the answers.
///
/// corosync sends about one small ping a second on each link. That is too few to see a loss of some
/// percent within seconds, and says nothing about big frames.
final class ICMPPingProbe {
  /// The packet sizes that are tried if the largest one gets lost, in bytes with the IP header.
  private static let usualSizes = [8000, 4000, 1500, 1492, 1450, 1400, 1280, 1000, 576]
  private static let smallSize = 84
  static let largestSize = 65000

  /// The request of ioctl(2) for the time at which the kernel received the last packet.
  private static let receiptTime: UInt = 0x8906

  private struct Ping {
    let size: Int
    let sent: Double

    /// The seconds until the answer; nil if none has come.
    var roundTrip: Double?
  }

  private let socket: Int32
  private let isIPv6: Bool
  private let id = UInt16.random(in: 1...UInt16.max)
  private var pings: [Ping] = []
  private var calls = 0
  private var refusal: ICMPPingStatistics.SendFailure?
  private var buffer = [UInt8](repeating: 0, count: 128)

  /// Prepares the pings; nil if this process may not send any.
  init?(from local: IPAddress, to remote: IPAddress) {
    isIPv6 = remote.socketFamily == AF_INET6
    let type = Int32(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
    socket = Glibc.socket(
      remote.socketFamily, type, Int32(isIPv6 ? IPPROTO_ICMPV6 : IPPROTO_ICMP))
    guard local.withSocketAddress({ [socket] in bind(socket, $0, $1) }) == 0 else { return nil }
    if remote.withSocketAddress({ connect(socket, $0, $1) }) != 0 { refusal = .noRoute }
    // Fragments would hide that big frames get lost.
    set(level, isIPv6 ? IPV6_MTU_DISCOVER : IP_MTU_DISCOVER, to: IP_PMTUDISC_DO)
    set(SOL_SOCKET, SO_RCVBUFFORCE, to: 1 << 21)
    // The first request makes the kernel note the times, which a busy CPU does not distort.
    _ = timeOfLastPacket()
  }

  deinit { if socket >= 0 { close(socket) } }

  /// Sends a small ping; while none are answered, only every tenth call does.
  ///
  /// Answers that the other machine can't deliver use up the buffer for its answers to everybody.
  func send() {
    calls += 1
    if !isDead || calls.isMultiple(of: 10) { send(size: Self.smallSize) }
  }

  private var isDead: Bool {
    let last = pings.lazy.reversed().filter { $0.size == Self.smallSize }.prefix(10)
    return last.count == 10 && last.allSatisfy { $0.roundTrip == nil }
  }

  /// Sends a ping of the largest size that the route takes, and smaller ones if those get lost.
  func sendBig(upTo limit: Int = .max) {
    if isDead { return }
    let largest = min(routeMTU, max(limit, Self.smallSize + 1))
    let earlier = pings.filter { $0.size == largest }
    send(size: largest)
    guard earlier.count >= 3, earlier.allSatisfy({ $0.roundTrip == nil }) else { return }
    for size in Self.usualSizes where size < largest { send(size: size) }
  }

  /// Reads the answers that have come.
  func collect() {
    // The other node may send any number of packets; one call reads no more than were asked for.
    for _ in 0..<4 * pings.count {
      let count = recv(socket, &buffer, buffer.count, 0)
      if count < 0, errno == EAGAIN { return }
      let start = isIPv6 ? 0 : Int(buffer[0] & 0x0F) * 4
      guard count >= start + 8, buffer[start] == (isIPv6 ? 129 : 0), number(at: start + 4) == id
      else { continue }
      let index = Int(number(at: start + 6))
      guard index < pings.count, pings[index].roundTrip == nil else { continue }
      pings[index].roundTrip = max(0, timeOfLastPacket() - pings[index].sent)
    }
  }

  /// True if the last small ping has no answer yet.
  var isWaiting: Bool { pings.last { $0.size == Self.smallSize }?.roundTrip == nil }

  /// True if any ping has been answered.
  var hasAnswer: Bool { pings.contains { $0.roundTrip != nil } }

  /// The results so far.
  var result: ICMPPingStatistics {
    let small = pings.filter { $0.size == Self.smallSize }.map(\.roundTrip)
    let times = small.compactMap(\.self).sorted()
    let largest = routeMTU
    let passed = pings.filter { $0.roundTrip != nil }.map(\.size).max() ?? 0
    let isBigLost = passed < largest && pings.count { $0.size == largest } >= 4
    return ICMPPingStatistics(
      sent: small.count, answered: times.count,
      gaps: zip(small, small.dropFirst()).count { $0 == nil && $1 != nil }
        - (small.first == .some(nil) && !times.isEmpty ? 1 : 0),
      latency: times.isEmpty ? nil : times[times.count / 2] * 1000,
      lostSize: isBigLost && times.count * 2 > small.count ? largest : nil, passedSize: passed,
      refusal: refusal)
  }

  private var level: Int32 { Int32(isIPv6 ? IPPROTO_IPV6 : IPPROTO_IP) }

  /// The size of the largest packet for the other address; it shrinks if a router asks for that.
  var routeMTU: Int {
    var mtu: Int32 = 0
    var size = socklen_t(MemoryLayout<Int32>.size)
    getsockopt(socket, level, isIPv6 ? IPV6_MTU : IP_MTU, &mtu, &size)
    return min(max(Int(mtu), Self.smallSize + 1), Self.largestSize)
  }

  private func send(size: Int) {
    guard pings.count < Int(UInt16.max) else { return }
    var packet = [UInt8](repeating: 0, count: size - (isIPv6 ? 40 : 20))
    let type = UInt16(isIPv6 ? 128 : 8) << 8
    let index = UInt16(pings.count)
    // All other bytes are 0. For IPv6 the kernel replaces the checksum.
    var sum = UInt32(type) + UInt32(id) + UInt32(index)
    while sum > 0xFFFF { sum = sum & 0xFFFF + sum >> 16 }
    for (place, word) in [type, ~UInt16(sum), id, index].enumerated() {
      packet[2 * place] = UInt8(word >> 8)
      packet[2 * place + 1] = UInt8(word & 0xFF)
    }
    let time = LocalDateTime.now.seconds
    if Glibc.send(socket, packet, packet.count, 0) < 0 {
      if errno == EMSGSIZE { return }
      if errno == EPERM { refusal = .firewall }
    }
    pings.append(Ping(size: size, sent: time))
  }

  private func number(at place: Int) -> UInt16 {
    UInt16(buffer[place]) << 8 | UInt16(buffer[place + 1])
  }

  private func timeOfLastPacket() -> Double {
    var time = timeval()
    guard ioctl(socket, Self.receiptTime, &time) == 0 else { return LocalDateTime.now.seconds }
    return Double(time.tv_sec) + Double(time.tv_usec) / 1e6
  }

  private func set(_ level: Int32, _ option: Int32, to value: Int32) {
    var value = value
    setsockopt(socket, level, option, &value, socklen_t(MemoryLayout<Int32>.size))
  }
}
