import CorosyncReport
import Testing

@testable import CorosyncSafeEdit

/// The origin of trouble in the logs of uno, dos and tres.
struct IncidentTimelineTests {
  /// The lines that uno and dos log when tres is lost at second 100, and is back at second 300.
  private static let loss = [
    "100 corosync[1]: [KNET  ] link: host: 3 link: 0 is down",
    "101 corosync[1]: [TOTEM ] A processor failed, forming new configuration: token timed out",
    "105 corosync[1]: [QUORUM] Sync left[1]: 3",
    "300 corosync[1]: [KNET  ] rx: host: 3 link: 0 is up",
    "301 corosync[1]: [QUORUM] Sync joined[1]: 3",
  ]
  private static let start = "299 corosync[2]: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up"
  private static let cutOff = (1...2).map {
    "100 corosync[1]: [KNET  ] link: host: \($0) link: 0 is down"
  }

  /// Returns the incidents; each line begins with its second, as the journal prints it.
  private static func incidents(_ logs: [UInt32: [String]], unread: Set<UInt32> = []) -> [Incident]
  {
    let events = logs.mapValues { lines in
      let lines = lines.map { $0.replacing(" ", with: ".0 host ", maxReplacements: 1) }
      return MachineEventLog(system: lines, since: LocalDateTime(seconds: 0))
        .events
    }
    return IncidentTimeline(logs: events, names: [1: "uno", 2: "dos", 3: "tres"], unread: unread)
      .incidents
  }

  /// A quick restart is over before the other nodes report the link as down.
  @Test func aRollingRestartIsNoFaultOfTheNetwork() {
    var logs: [UInt32: [String]] = [:]
    for node: UInt32 in 1...3 {
      let time = 100 + 6 * node
      logs[node, default: []] += [
        "\(time) corosync[1]: [MAIN  ] Node was shut down by a signal",
        "\(time + 1) corosync[1]: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up",
      ]
      for other: UInt32 in 1...3 where other != node {
        logs[other, default: []].append(
          "\(time + 2) corosync[1]: [KNET  ] link: host: \(node) link: 0 is down")
      }
    }
    let messages = ["uno", "dos", "tres"].map { "corosync on \($0) was stopped" }
    #expect(Self.incidents(logs).map(\.message) == messages)
  }

  @Test func `a flap of one link is no loss of power, although the node's log is missing`() {
    let flap = [
      "100 corosync[1]: [KNET  ] link: host: 3 link: 1 is down",
      "106 corosync[1]: [KNET  ] rx: host: 3 link: 1 is up",
    ]
    let messages = Self.incidents([1: flap, 2: flap]).map(\.message)
    #expect(messages.map { $0.hasPrefix("link 1 of tres went down") } == [true], "\(messages)")
  }

  @Test func `flaps stay apart if libknet logs only a reset of the MTU when a link is back`() {
    func flaps(ending line: String) -> [Incident] {
      let log = [100, 200, 300].flatMap { time in
        [
          "\(time) corosync[1]: [KNET  ] link: host: 3 link: 1 is down",
          "\(time + 4) corosync[1]: [KNET  ] \(line)",
        ]
      }
      return Self.incidents([1: log, 2: log])
    }
    let usual = flaps(ending: "rx: host: 3 link: 1 is up")
    let quiet = flaps(ending: "link: Resetting MTU for link 1 because host 3 joined")
    #expect(usual.count == 3 && quiet.map(\.message) == usual.map(\.message))
  }

  @Test(arguments: [(98, "in a reload"), (60, "starved of CPU")])
  func `a pause that began with a reload is not blamed on the CPU`(reload: Int, words: String) {
    let log = [
      "\(reload) corosync[1]: [CFG   ] Config reload requested by node 1",
      "130 corosync[1]: [MAIN  ] Corosync main process was not scheduled (@1) for 32000.5 ms (thr",
    ]
    let messages = Self.incidents([1: Self.loss, 2: Self.loss, 3: log]).map(\.message)
    #expect(messages.map { $0.contains(words) } == [true], "\(messages)")
  }

  @Test func nodesWhoseLogsWereNotReadAreNotSaidToHaveRun() {
    let log = (2...3).map { "100 corosync[1]: [KNET  ] link: host: \($0) link: 0 is down" }
    let incidents = Self.incidents([1: log + ["105 corosync[1]: [QUORUM] Sync left[2]: 2 3"]])
    #expect(incidents.map(\.origin) == [.silence])
  }

  @Test(
    arguments: [
      (
        [
          "130 corosync[1]: [MAIN  ] Corosync main process was not scheduled (@1) for 32000.5 ms (thr"
        ],
        98, "tres was paused or starved of CPU: corosync was not scheduled for 32 s"
      ),
      (
        cutOff + ["97 kernel: e1000e 0000:00:19.0 eno1: Detected Hardware Unit Hang:"], 97,
        "NIC eno1 of tres hung"
      ),
      (
        cutOff + ["98 kernel: igb 0000:02:00.0 enp2s0: igb: enp2s0 NIC Link is Down"], 98,
        "NIC enp2s0 of tres lost carrier"
      ), (cutOff, 100, "link 0 of tres went down while the nodes were running"),
      (
        [
          "98 systemd[1]: corosync.service: Main process exited, code=dumped, status=11/SEGV",
          start,
        ],
        98, "corosync on tres crashed with SIGSEGV"
      ),
      (
        [
          "97 kernel: Out of memory: Killed process 71 (corosync) total-vm:1kB",
          "98 systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL",
        ], 98, "corosync on tres exited with SIGKILL, when the OOM killer killed \"corosync\""
      ), ([start], 100, "corosync on tres ended without a shutdown"),
      (["280 kernel: Linux version 6.8.12", start], 100, "tres rebooted without a shutdown"),
      (
        ["90 watchdog-mux[5]: client watchdog expired - disable watchdog updates", start], 90,
        "the watchdog reset tres"
      ),
      (
        ["60 systemd-logind[5]: System is rebooting.", "280 kernel: Linux version 6.8.12", start],
        60,
        "tres was shut down or rebooted cleanly"
      ),
    ] as [([String], Double, String)])
  func theFirstLineHasNodeCauseAndTime(tres: [String], time: Double, words: String) throws {
    let incidents = Self.incidents([1: Self.loss, 2: Self.loss, 3: tres])
    let first = try #require(incidents.first)
    #expect(first.message.hasPrefix(words), "\(first.message)")
    #expect(first.node == "tres" && first.time == time && incidents.count == 1)
    #expect(first.results.last?.text == "tres rejoined")
  }

  @Test func aKilledNodeHasNotLostPower() {
    let killed = [
      "98 corosync[1]: [CFG   ] Killed by node 1: Killed by corosync-cfgtool",
      "98 corosync[1]: [MAIN  ] Corosync Cluster Engine exiting with status -1 at cfg.c:1.",
    ]
    let incidents = Self.incidents([1: Self.loss, 2: Self.loss, 3: killed])
    #expect(incidents.map(\.message) == ["corosync on tres was killed by uno"])
  }

  /// The members no longer know nodeid 4, so they don't read its log.
  @Test(arguments: [(106, Incident.Origin.change), (200, .silence)])
  func aNodeThatIsRemovedAtOnceHasNotLostPower(reload: Int, origin: Incident.Origin) {
    let log =
      Self.loss.prefix(3).map { $0.replacing(": 3", with: ": 4") }
      + ["\(reload) corosync[1]: [CFG   ] Config reload requested by node 1"]
    #expect(Self.incidents([1: log, 2: log, 3: log]).map(\.origin) == [origin])
  }

  @Test func fencingIsAResult() {
    let fence = "160 pacemaker-controld[7]: notice: Peer tres was terminated (reboot) by uno: OK"
    let incidents = Self.incidents([1: Self.loss + [fence], 2: Self.loss])
    #expect(
      incidents.map(\.message) == [
        "tres stopped responding: it may have crashed, or lost power or its network"
      ])
    #expect(
      incidents.first?.results.contains(.init(time: 160, text: "Pacemaker fenced tres")) == true)
  }

  @Test func aNodeThatLeavesWithoutALostTokenWasStopped() {
    let lines = Self.loss.filter { !$0.contains("A processor failed") }
    #expect(Self.incidents([1: lines, 2: lines]).map(\.origin) == [.stop])
  }

  /// The lines of the others when nodeid 4 is stopped at second 85, and then removed from the file.
  private static let removal = [
    "85 corosync[1]: [QUORUM] Sync left[1]: 4",
    "86 corosync[1]: [KNET  ] link: host: 4 link: 0 is down",
    "86 corosync[1]: [KNET  ] link: host: 4 link: 1 is down",
  ]

  @Test func aRemovedNodeIsNoPartOfAFaultSoonAfterwards() {
    let others = Self.removal + [Self.loss[0]]
    let incidents = Self.incidents([1: others, 2: others, 3: Self.removal + Self.cutOff])
    #expect(incidents.map(\.origin) == [.stop, .linkDown])
    #expect(incidents.first?.message == "corosync on nodeid 4 was stopped")
    #expect(incidents.last?.message.hasPrefix("link 0 of tres went down") == true)
    #expect(incidents.last?.results == [.init(time: 100, text: "link 0 to tres went down")])
  }

  @Test func aRollingRestartIsRecognizedInOneLog() {
    let log = [(node: 2, time: 100), (node: 3, time: 108)].flatMap { node, time in
      [
        "\(time) corosync[1]: [QUORUM] Sync left[1]: \(node)",
        "\(time + 1) corosync[1]: [KNET  ] link: host: \(node) link: 0 is down",
        "\(time + 4) corosync[1]: [QUORUM] Sync joined[1]: \(node)",
      ]
    }
    #expect(Self.incidents([1: log]).map(\.node) == ["dos", "tres"])
  }

  /// With a long token timeout, the other signs of a failure are much older than the departure.
  @Test func aNodeThatLeavesWithoutItsLeaveMessageWasNotStopped() {
    let log = [
      "100 corosync[1]: [TOTEM ] Failed to receive the leave message. failed: 3",
      "100 corosync[1]: [QUORUM] Sync left[1]: 3",
    ]
    #expect(Self.incidents([1: log, 2: log]).map(\.origin) == [.silence])
  }

  @Test func `a missing leave message counts although it is logged after the departure`() {
    let log = [
      "100 corosync[1]: [QUORUM] Sync left[1]: 3",
      "100 corosync[1]: [TOTEM ] Failed to receive the leave message. failed: 3",
    ]
    #expect(Self.incidents([1: log, 2: log]).map(\.origin) == [.silence])
  }

  @Test(arguments: [[], [loss[0]]])
  func `a log that could not be read is no sign of a stop`(earlier: [String]) {
    let log = earlier + ["105 corosync[1]: [QUORUM] Sync left[1]: 3"]
    let messages = Self.incidents([1: log, 2: log], unread: [3]).map(\.message)
    #expect(messages.map { $0.hasPrefix("tres left the cluster, and its log could not") } == [true])
    let notice = ["104 corosync[1]: [CFG   ] Node 3 was shut down by sysadmin", log[log.count - 1]]
    #expect(Self.incidents([1: notice, 2: notice], unread: [3]).map(\.origin) == [.stop])
  }

  @Test func aStartIsNoIncident() {
    let alone =
      "299 corosync[2]: [QUORUM] This node is within the non-primary component and will NOT"
    #expect(Self.incidents([3: [Self.start, alone]]).isEmpty)
  }

  @Test func retransmitsPointToTheNodeBeforeTheOneThatLogsThem() {
    let lines = (100..<130).map { "\($0) corosync[1]: [TOTEM ] Retransmit List: 4a" }
    let first = Self.incidents([1: lines, 2: [], 3: []]).first
    #expect(first?.origin == .overload && first?.node == "tres")
  }

  @Test(
    arguments: [("90s", 90), ("30m", 1800), ("2 hours ago", 7200), ("-1d", 86400)]
      as [(String, Double)])
  func anAgeIsRead(text: String, seconds: Double) {
    let now = LocalDateTime(seconds: 1e9)
    #expect(LocalDateTime(past: text, now: now)?.seconds == 1e9 - seconds)
  }

  @Test(arguments: [
    ("2001-11-30", "Dec  1", "2001-12-01"), ("2001-12-31", "Jan  1", "2002-01-01"),
    ("2001-12-31", "Dec 30", "2001-12-30"), ("2001-11-30", "Dec  2", "2000-12-02"),
  ])
  func aDateOfSyslogIsAtMostOneDayAhead(today: String, date: String, expected: String) throws {
    let now = try #require(LocalDateTime(past: "\(today) 23:59"))
    let line = LogLine.all(inLine: Array("\(date) 00:00:05 uno corosync[1]: text".utf8))[0]
    let read = LocalDateTime(of: line, now: now)
    #expect(read?.description == "\(expected) 00:00:05")
  }

  @Test func aTimeIsReadAsItIsPrinted() {
    let (time, now) = (LocalDateTime(seconds: 1e9), LocalDateTime(seconds: 1e9 + 80_000))
    #expect(LocalDateTime(past: time.description, now: now) == time)
    #expect(LocalDateTime(past: time.timeOfDay, now: now) == time)
  }

  @Test(arguments: [
    "", "5", "soon", "25:00", "9999-01-01", "2001-13-01", "99999999999999999999h", "1:nan:inf",
  ])
  func otherTextIsNoTime(text: String) { #expect(LocalDateTime(past: text) == nil) }
}
