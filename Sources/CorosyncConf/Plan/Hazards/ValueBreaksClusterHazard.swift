/// A timer or packet size with which nodes don't join within a minute, or large messages are lost.
///
/// The daemons accept it, and a reload hides it, because it keeps the links and the membership. A
/// value that is as bad in the old file may stay, or become better.
enum ValueBreaksClusterHazard: HazardRule {
  static let ids: [Hazard.ID] = [.valueBreaksCluster]

  private struct Fault {
    /// The same text for the same kind of fault in both files.
    let kind: String

    /// A number that is higher for a worse value.
    let degree: Int64
    let message: String
    var advice = "remove the key"
    let range: Range<Int>?
  }

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    var found = faults(of: subject.new)
    // Each new node lengthens the derived ping interval, which is no reason to refuse the node.
    let addsNodes = subject.new.nodes.count > subject.old.nodes.count
    let keepsToken = subject.new.totem.token?.value == subject.old.totem.token?.value
    if addsNodes, keepsToken { found.removeAll { $0.kind == slowLinksKind } }
    if found.isEmpty { return [] }
    let oldFaults = faults(of: subject.old)
    let newOrWorse = found.filter { fault in
      !oldFaults.contains { $0.kind == fault.kind && $0.degree >= fault.degree }
    }
    return newOrWorse.map { hazard($0.message, advice: $0.advice, at: $0.range) }
  }

  private static func faults(of file: Configuration) -> [Fault] {
    var faults = [netMTU(of: file)]
    // The other faults need a second node; a file without a nodelist may have any number of them.
    if file.nodes.count != 1 {
      faults += [
        sendJoin(of: file), longWait("merge", file.totem.merge), longWait("join", file.totem.join),
        slowLinks(of: file), deadLinks(of: file), knetMTU(of: file),
      ]
    }
    return faults.compactMap(\.self)
  }

  // MARK: Membership

  private static func sendJoin(of file: Configuration) -> Fault? {
    let delay = TimerTooHighRule.longestDelay(sendJoin: file.timers.sendJoin)
    guard let written = file.totem.sendJoin, delay >= file.timers.token else { return nil }
    return Fault(
      kind: "send_join", degree: Int64(delay.rawValue),
      message: "send_join (\(delay)) is not below the token timeout (\(file.timers.token)), so a "
        + "restarted node may never rejoin",
      range: written.range)
  }

  private static func longWait(_ key: String, _ written: Sourced<Milliseconds>?) -> Fault? {
    guard let written, written.value >= TimerTooHighRule.longWait else { return nil }
    return Fault(
      kind: key, degree: Int64(written.value.rawValue),
      message: "\(key) is \(written.value), so a restarted node can take that long to rejoin",
      range: written.range)
  }

  // MARK: Links

  private static let slowLinksKind = "slow links"

  private static func pings(of file: Configuration) -> [(link: LinkNumber, ping: Timers.Ping)] {
    guard file.totem.transport == .knet else { return [] }
    return file.links.compactMap { link in file.timers.pings[link].map { (link, $0) } }
  }

  /// Returns the fault if even the fastest link takes a minute to come up.
  private static func slowLinks(of file: Configuration) -> Fault? {
    let fastest = pings(of: file).min { $0.ping.timeToComeUp < $1.ping.timeToComeUp }
    guard let (link, ping) = fastest, ping.timeToComeUp >= TimerTooHighRule.longWait.rawValue
    else { return nil }
    let interface = file.interfaces[link]
    let linkSetting = interface?.pingInterval?.range ?? interface?.pongCount?.range
    let tokenSetting = file.totem.token ?? file.totem.tokenCoefficient
    let advice =
      if linkSetting == nil {
        "lower the token timeout, or set knet_ping_interval and knet_ping_timeout"
      } else {
        "lower knet_ping_interval or knet_pong_count"
      }
    return Fault(
      kind: slowLinksKind, degree: ping.timeToComeUp,
      message:
        "with a ping every \(ping.interval), link \(link) can take \(ping.timeToComeUp / 1000) s "
        + "to come up after a restart",
      advice: advice, range: linkSetting ?? tokenSetting?.range)
  }

  /// Returns the fault if a link times out before its next ping.
  private static func deadLinks(of file: Configuration) -> Fault? {
    guard let (link, ping) = pings(of: file).first(where: \.ping.timesOutBetweenPings) else {
      return nil
    }
    let interface = file.interfaces[link]
    let timer = interface?.pingTimeout ?? interface?.pingInterval
    return Fault(
      kind: "dead links", degree: 0,
      message: "link \(link) times out (\(ping.timeout)) before its next ping "
        + "(\(ping.period) ms), so it does not stay up",
      advice: "set knet_ping_timeout to twice knet_ping_interval or more, and at least 400",
      range: timer?.range ?? interface?.pongCount?.range ?? file.totem.token?.range)
  }

  // MARK: Packets

  /// The bytes that the headers of totem take; a `netmtu` up to this leaves no room for data.
  private static let totemHeaders: UInt32 = 101

  private static func netMTU(of file: Configuration) -> Fault? {
    guard let size = file.totem.netMTU, size.value != 0 else { return nil }
    // A value that makes the daemon exit is reported by a lint rule instead.
    if ValueEndsDaemonRule.isFatal(netMTU: size.value) { return nil }
    let isTooSmall = size.value <= totemHeaders
    let isTooLarge = size.value > PacketSizeRule.limit(with: file.totem.transport)
    guard isTooSmall || isTooLarge else { return nil }
    return Fault(
      kind: "netmtu", degree: 0,
      message: "with a netmtu of \(size.value), large messages are lost, and block all others",
      range: size.range)
  }

  /// Returns the fault if the largest packet of totem needs more fragments than knet can count.
  ///
  /// Source: libknet's `calc_max_data_outlen`.
  private static func knetMTU(of file: Configuration) -> Fault? {
    guard let size = file.knetMTU else { return nil }
    let crypto = file.totem.crypto
    let hashSizes = ["md5": 16, "sha1": 20, "sha256": 32, "sha384": 48, "sha512": 64]
    let headers = (ipAndUDP: 28, knet: 26)
    var payload = size - headers.ipAndUDP - hashSizes[crypto.effectiveHash, default: 0]
    if crypto.effectiveCipher != "none" {
      // Only whole blocks count. One block is the salt, and the padding has at least one byte.
      let blockSize = 16
      let dataBlocks = payload / blockSize - 1
      payload = dataBlocks * blockSize - 1
    }
    var largestPacket = 65536
    if let netMTU = file.totem.netMTU?.value, netMTU != 0 {
      largestPacket = min(largestPacket, Int(netMTU))
    }
    let mostFragments = Int(UInt8.max)
    let bytesInAllFragments = (payload - headers.knet) * mostFragments
    guard bytesInAllFragments < largestPacket else { return nil }
    // A smaller MTU is worse, so the degree is negative.
    return Fault(
      kind: "knet_mtu", degree: Int64(-size),
      message: "with a knet_mtu of \(size), large messages need more than 255 fragments, and are "
        + "lost",
      advice: "use at least 576, or remove the key",
      range: file.projection["totem.knet_mtu"]?.origin.range)
  }
}
