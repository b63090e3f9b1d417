import CorosyncConf

/// One end of a working knet link, as corosync and libknet's heartbeat thread treat it.
///
/// It reads only the written values of a file, and so shares no logic with the product.
struct HeartbeatModel {
  private static let tick = 200
  private static let ticksPerAdjustment = 5

  /// What a file says about the link.
  struct Settings {
    let token: Int
    let pongs: Int
    let interval: Int?
    let timeout: Int?

    init(of link: Int, in file: Document) {
      func number(_ key: String) -> Int? {
        (try? ConfigurationPath(parsing: "totem.\(key)")).flatMap { file[$0] }.flatMap { Int($0) }
      }
      let nodesOnLink0 = file.text.split(separator: "\n").count { $0.hasPrefix("ring0_addr") }
      token = (number("token") ?? 3000) + max(0, nodesOnLink0 - 2) * 650
      pongs = number("interface[linknumber=\(link)].knet_pong_count") ?? 2
      interval = number("interface[linknumber=\(link)].knet_ping_interval")
      timeout = number("interface[linknumber=\(link)].knet_ping_timeout")
    }
  }

  /// True for corosync up to 3.1.10, whose reload derives the timers from the previous token.
  private let derivesFromOldToken: Bool

  private var token: Int
  private var interval = 0
  private var timeout = 0

  /// The timeout that the thread compares with; it follows ``timeout`` once a second.
  private var adjustedTimeout = 0
  private var ticksToAdjustment: Int
  private var sinceTick = 0
  private var sincePong = 0

  /// True if the link has gone down at some time.
  private(set) var wentDown = false

  /// `phase` shifts the adjustments against the pings.
  init(startedWith file: Settings, derivesFromOldToken: Bool, phase: Int) {
    self.derivesFromOldToken = derivesFromOldToken
    token = file.token
    ticksToAdjustment = 1 + phase % Self.ticksPerAdjustment
    reload(file)
    adjustedTimeout = timeout
  }

  mutating func reload(_ file: Settings) {
    let base = derivesFromOldToken ? token : file.token
    timeout = file.timeout ?? base / file.pongs
    interval = file.interval ?? base / (2 * file.pongs)
    token = file.token
  }

  mutating func run(forMilliseconds time: Int) {
    sinceTick += time
    while sinceTick >= Self.tick {
      sinceTick -= Self.tick
      sincePong += Self.tick
      ticksToAdjustment -= 1
      if ticksToAdjustment == 0 {
        adjustedTimeout = timeout
        ticksToAdjustment = Self.ticksPerAdjustment
      }
      // The pong to this round's ping comes after the check.
      if sincePong >= adjustedTimeout { wentDown = true }
      if sincePong >= interval { sincePong = 0 }
    }
  }
}
