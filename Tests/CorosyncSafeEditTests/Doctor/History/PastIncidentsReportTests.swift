import Testing

@testable import CorosyncSafeEdit

/// The text of `doctor --since` for the logs of uno, dos and tres.
struct PastIncidentsReportTests {
  private struct Logs {
    static let start = "[MAIN  ] Corosync Cluster Engine 3.1.7 starting up"
    static let noQuorum = "[QUORUM] This node is within the non-primary component"

    var names: [UInt32: String] = [1: "uno", 2: "dos", 3: "tres"]
    var lines: [UInt32: [String]] = [:]

    /// The daemons have run since before the time that the report covers.
    init() { add(1, [1, 2, 3], Self.start) }

    mutating func add(_ time: Int, _ nodes: [UInt32], _ text: String, by: String = "corosync[1]") {
      for node in nodes { lines[node, default: []].append("\(time).0 host \(by): \(text)") }
    }

    /// One link of tres is down for some seconds.
    mutating func flap(at time: Int, link: Int, seconds: Int = 5) {
      for (node, peer) in [(1, 3), (2, 3), (3, 1), (3, 2)] as [(UInt32, UInt32)] {
        add(time, [node], "[KNET  ] link: host: \(peer) link: \(link) is down")
        add(time + seconds, [node], "[KNET  ] rx: host: \(peer) link: \(link) is up")
      }
    }

    mutating func lose(_ node: UInt32, at time: Int, seenBy peers: [UInt32]) {
      add(time, peers, "[KNET  ] link: host: \(node) link: 0 is down")
      add(time + 2, peers, "[TOTEM ] A processor failed, forming new configuration")
      add(time + 7, peers, "[QUORUM] Sync left[1]: \(node)")
    }

    mutating func cutOffTres(at time: Int) {
      for link in 0...1 { flap(at: time, link: link, seconds: 12) }
      lose(3, at: time, seenBy: [1, 2])
      add(time + 7, [3], "[QUORUM] Sync left[2]: 1 2")
      add(time + 7, [3], Self.noQuorum)
      add(time + 13, [1, 2], "[QUORUM] Sync joined[1]: 3")
    }

    var report: PastIncidentsReport {
      let since = LocalDateTime(seconds: 50)
      let events = lines.filter { names[$0.key] != nil }.mapValues {
        MachineEventLog(system: $0, since: since).events
      }
      let incidents = IncidentTimeline(logs: events, names: names).incidents
      return PastIncidentsReport(since: since, incidents: incidents, gaps: [], hasLog: true)
    }

    var text: String { report.lines.joined(separator: "\n") }

    /// The first clause of each incident.
    var origins: [Substring] { report.incidents.map { $0.message.prefix { !":;".contains($0) } } }
  }

  @Test func `a dropout is not folded into a harmless flap`() {
    var logs = Logs()
    for time in [100, 400] { logs.flap(at: time, link: 1) }
    for time in [115, 200, 300] { logs.cutOffTres(at: time) }
    let times = [200, 300].map { LocalDateTime(seconds: $0) }
    #expect(logs.text.contains("tres left the cluster") && !logs.text.contains("probably"))
    #expect(logs.text.hasSuffix("this happened 3 times, again at \(times[0]) and \(times[1])"))
    let note = "the worst at \(times[1].timeOfDay): tres left the cluster; tres lost quorum"
    #expect(logs.report.note?.message == "5 incidents in the last hour, \(note)")
  }

  @Test func `a list that is cut keeps the worst and the newest`() {
    var logs = Logs()
    logs.cutOffTres(at: 2050)
    for number in 1...50 { logs.flap(at: number * 100, link: number) }
    let text = logs.text
    #expect(text.contains("tres lost quorum") && text.contains("link 50 of tres"))
    #expect(text.contains("and 31 more incidents, 0 with the loss"))
  }

  @Test(arguments: [
    (98, "Cluster node tres will be fenced: one failed there", "member: one failed there"),
    (98, "Client stonith_admin.7 wants to fence (reboot) tres using any", "by stonith_admin"),
    (108, "Cluster node tres will be fenced: peer is no longer part", "the machine was reset"),
  ])
  func `fencing is the origin only if it came first`(time: Int, line: String, ending: String) {
    var logs = Logs()
    logs.add(time, [1], line, by: "pacemaker")
    logs.lose(3, at: 100, seenBy: [1, 2])
    logs.add(110, [1, 2], "Peer tres was terminated (reboot) by uno", by: "pacemaker-controld")
    logs.add(900, [3], Logs.start)
    #expect(logs.report.incidents.map { $0.message.hasSuffix(ending) } == [true], "\(logs.text)")
    #expect(logs.text.contains("Pacemaker fenced tres"))
  }

  @Test(arguments: [(true, "all nodes rebooted"), (false, "corosync on all nodes ended")])
  func `a reset of all nodes is one incident`(logsBoots: Bool, words: String) {
    var logs = Logs()
    for (node, time) in [(1, 200), (2, 210), (3, 900)] as [(UInt32, Int)] {
      if logsBoots { logs.add(time - 20, [node], "Linux version 6.8.12", by: "kernel") }
      logs.add(time, [node], Logs.start)
    }
    #expect(logs.origins == ["\(words) without a shutdown before this time"])
    #expect(logs.text.contains("corosync on tres started again") && logs.report.note != nil)
  }

  @Test(arguments: [(100, ["dos and tres"]), (110, ["dos", "tres"])])
  func `the death of two nodes is no fault of the network`(second: Int, subjects: [String]) {
    var logs = Logs()
    logs.lose(2, at: 100, seenBy: second > 107 ? [1, 3] : [1])
    logs.lose(3, at: second, seenBy: [1])
    logs.add(300, [2, 3], Logs.start)
    #expect(logs.origins == subjects.map { "corosync on \($0) ended without a shutdown" })
    #expect(logs.text.contains("dos left") && logs.text.contains("tres left"))
  }

  @Test(arguments: [1, 3] as [UInt32], [true, false])
  func `a stop and a start in one second count once`(node: UInt32, isAnnounced: Bool) {
    var logs = Logs()
    if isAnnounced { logs.add(100, [1, 2, 3], "[CFG   ] Node \(node) was shut down by sysadmin") }
    logs.add(100, [node], "[SERV  ] Unloading all Corosync service engines.")
    logs.add(100, [node], Logs.start)
    logs.add(100, [2, 4 - node], "[QUORUM] Sync left[1]: \(node)")
    #expect(logs.report.incidents.map(\.origin) == [.stop])
    #expect(logs.text.contains("left the cluster"))
  }

  @Test func `a test of the file is no stop`() {
    var logs = Logs()
    logs.add(100, [1], "[MAIN  ] Corosync Cluster Engine exiting normally")
    #expect(logs.origins == [])
  }

  @Test(arguments: [true, false]) func `the vote of the device is told`(hasDevice: Bool) {
    var logs = Logs()
    logs.names[3] = nil
    logs.lose(1, at: 100, seenBy: [2])
    logs.lose(2, at: 100, seenBy: [1])
    if hasDevice { logs.add(107, [1, 2], "[VOTEQ ] waiting for quorum device Qdevice poll") }
    logs.add(107, [1], Logs.noQuorum)
    #expect(logs.text.contains("the quorum device gave its vote to dos, not to uno") == hasDevice)
    #expect(logs.text.contains("uno left the cluster"))
  }

  @Test func `no side of an even split is said to have left`() {
    var logs = Logs()
    logs.names[3] = nil
    logs.lose(1, at: 100, seenBy: [2])
    logs.lose(2, at: 100, seenBy: [1])
    #expect(logs.text.hasSuffix("the cluster split into partitions: uno; dos"))
  }

  @Test func `a loss of quorum alone is an incident`() {
    var logs = Logs()
    logs.add(100, [1], Logs.noQuorum)
    #expect(logs.origins == ["uno lost quorum although no member left"])
  }

  @Test(arguments: [(98, true), (92, false)])
  func `only a reload just before an outage is a possible cause`(time: Int, isPossible: Bool) {
    var logs = Logs()
    logs.add(time, [1, 2, 3], "[CFG   ] Config reload requested by node 1")
    logs.cutOffTres(at: 100)
    #expect(logs.report.incidents.map(\.origin) == [.linkDown] && logs.text.contains("reloaded"))
    #expect(logs.text.contains("or the change of the configuration") == isPossible)
  }

  @Test func `a volatile log is a gap, and makes no reset of a clean reboot`() {
    var logs = Logs()
    logs.lines[3] = []
    logs.add(100, [1, 2], "[QUORUM] Sync left[1]: 3")
    logs.add(180, [3], "Linux version 6.8.12", by: "kernel")
    logs.add(200, [3], Logs.start)
    #expect(logs.origins == ["corosync on tres was stopped"])
    let log: MachineEventLog? = MachineEventLog(beginning: 180)
    #expect(log.gap(on: "tres", since: .init(seconds: 50))?.contains("only begins at") == true)
    #expect(log.gap(on: "tres", since: .init(seconds: 190)) == nil)
  }

  @Test func `a node whose log was rotated away is not said to have run`() {
    var logs = Logs()
    logs.cutOffTres(at: 100)
    logs.lines[3] = []
    #expect(logs.origins == ["links 0 and 1 of tres went down, and no log of tres shows that time"])
  }

  @Test(arguments: [(101, 0), (200, 1)])
  func `a token may be late while a node joins`(join: Int, incidents: Int) {
    var logs = Logs()
    logs.add(100, [1], "[TOTEM ] Token has not been received in 2888 ms")
    logs.add(join, [1, 2], "[QUORUM] Sync joined[1]: 3")
    #expect(logs.origins.count == incidents)
  }

  @Test(arguments: [(100, [.stop]), (60, [.overload, .stop])] as [(Int, [Incident.Origin])])
  func `retransmits before a stop are no second stop`(join: Int, origins: [Incident.Origin]) {
    var logs = Logs()
    logs.add(join, [1, 2], "[QUORUM] Sync joined[1]: 3")
    for _ in 1...10 { logs.add(100, [1], "[TOTEM ] Retransmit List: 4a") }
    logs.add(102, [2], "[MAIN  ] Node was shut down by a signal")
    #expect(logs.report.incidents.map(\.origin) == origins)
  }

  /// A few retransmits are harmless at any time, and a burst of them when a node joins.
  @Test(arguments: [(1, 85), (1, 94), (3, 99), (1, 100), (30, 85), (30, 94)])
  func `harmless retransmits don't change the story of what follows`(count: Int, time: Int) {
    func text(retransmits: Int, fault: (inout Logs) -> Void) -> String {
      var logs = Logs()
      logs.add(time - 1, [1, 3], "[QUORUM] Sync joined[1]: 2")
      for _ in 0..<retransmits { logs.add(time, [1, 3], "[TOTEM ] Retransmit List: 1") }
      fault(&logs)
      return logs.text
    }
    func crash(_ logs: inout Logs) {
      logs.lose(3, at: 100, seenBy: [1, 2])
      logs.add(110, [3], Logs.start)
    }
    #expect(text(retransmits: count, fault: crash).contains("tres ended without a shutdown"))
    let faults = [crash, { $0.cutOffTres(at: 100) }, { $0.flap(at: 100, link: 1) }]
    for fault in faults {
      #expect(text(retransmits: count, fault: fault) == text(retransmits: 0, fault: fault))
    }
  }

  @Test func `a storm that begins with a join is the origin of the dropout that it leads to`() {
    var logs = Logs()
    logs.add(96, [1, 2], "[QUORUM] Sync joined[1]: 3")
    for _ in 1...30 { logs.add(97, [1], "[TOTEM ] Retransmit List: 4a") }
    logs.add(100, [1, 2, 3], "[TOTEM ] Token has not been received in 2888 ms")
    logs.add(101, [1, 2, 3], "[TOTEM ] A processor failed, forming new configuration")
    logs.add(107, [1, 2], "[QUORUM] Sync left[1]: 3")
    #expect(logs.report.incidents.map(\.origin) == [.overload])
  }
}
