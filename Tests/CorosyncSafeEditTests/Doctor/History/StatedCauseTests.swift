import Testing

@testable import CorosyncSafeEdit

/// Incidents whose most obvious explanation is not what the logs show.
struct StatedCauseTests {
  private struct Logs {
    var lines: [UInt32: [String]] = [:]

    mutating func add(_ time: Int, _ nodes: [UInt32], _ text: String, by: String = "corosync[1]") {
      for node in nodes { lines[node, default: []].append("\(time).0 host \(by): \(text)") }
    }

    /// One link of a node is down for ten seconds.
    mutating func cut(_ node: UInt32, link: Int = 0, at time: Int) {
      for other: UInt32 in 1...3 where other != node {
        for (near, far) in [(node, other), (other, node)] {
          add(time, [near], "[KNET  ] link: host: \(far) link: \(link) is down")
          add(time + 10, [near], "[KNET  ] rx: host: \(far) link: \(link) is up")
        }
      }
    }

    /// tres starts, joins, and leaves at once.
    mutating func visitOfTres(at time: Int) {
      add(time, [3], "[MAIN  ] Corosync Cluster Engine 3.1.7 starting up")
      add(time + 2, [1, 2], "[QUORUM] Sync joined[1]: 3")
      add(
        time + 2, [3],
        "[CMAP  ] Received config version (6) is different than my config version (5)! Exiting")
      add(time + 2, [3], "[SERV  ] Unloading all Corosync service engines.")
      add(time + 2, [1, 2], "[QUORUM] Sync left[1]: 3")
    }

    var incidents: [Incident] {
      let events = lines.mapValues {
        MachineEventLog(system: $0, since: LocalDateTime(seconds: 0)).events
      }
      return IncidentTimeline(logs: events, names: [1: "uno", 2: "dos", 3: "tres"]).incidents
    }

    var messages: [String] { incidents.map(\.message) }

    var note: String? {
      PastIncidentsReport(
        since: LocalDateTime(seconds: 0), incidents: incidents, gaps: [], hasLog: true
      ).note?.message
    }
  }

  private static let noQuorum = "[QUORUM] This node is within the non-primary component"
  private static let reload = "[CFG   ] Config reload requested by node 1"

  @Test(arguments: [3, 20])
  func `a change that costs quorum for an instant is named, and not only an earlier stop`(
    secondsLater: Int
  ) throws {
    var logs = Logs()
    logs.add(100, [3], "[MAIN  ] Node was shut down by a signal")
    logs.add(100, [1, 2], "[QUORUM] Sync left[1]: 3")
    let time = 100 + secondsLater
    logs.add(time, [1, 2], Self.reload)
    logs.add(time, [2], Self.noQuorum)
    logs.add(time, [2], "[QUORUM] This node is within the primary component and will provide")
    let incident = try #require(logs.incidents.last)
    let story = [incident.message] + incident.results.map(\.text)
    #expect(
      story.suffix(3) == [
        "corosync reloaded its configuration", "dos lost quorum", "dos regained quorum",
      ])
    #expect(incident.origin == (secondsLater == 20 ? .change : .stop))
  }

  @Test func `a token that is late while members join is no sign of trouble`() {
    func showsTrouble(_ events: (time: Double, kind: LogEvent.Kind)...) -> Bool {
      MachineEventLog(events: events.map { LogEvent(time: $0.time, kind: $0.kind) }).showsTrouble
    }
    #expect(!showsTrouble((10, .tokenLate), (14, .membersJoined)))
    #expect(showsTrouble((10, .membersJoined), (14, .tokenLate)))
    #expect(showsTrouble((10, .tokenLate), (50, .membersJoined)))
    #expect(showsTrouble((10, .tokenLate), (12, .membersLeft), (14, .membersJoined)))
    #expect(showsTrouble((10, .linkDown), (14, .membersJoined)))
  }

  @Test func `an outage just after a reload is an incident, and may be the cable`() throws {
    var logs = Logs()
    logs.add(98, [1, 2, 3], Self.reload)
    logs.cut(3, at: 100)
    logs.add(105, [1, 2], "[QUORUM] Sync left[1]: 3")
    logs.add(105, [3], Self.noQuorum)
    let incident = try #require(logs.incidents.first)
    #expect(incident.message.contains(/^link 0 of tres went down.*cable.*change of the config/))
    #expect(incident.results.contains { $0.text.contains("corosync reloaded") })
    #expect(logs.note?.contains("tres lost quorum") == true)
  }

  @Test func `a lost link just after a reload may be the cable too`() {
    var logs = Logs()
    logs.add(98, [1, 2, 3], Self.reload)
    logs.cut(3, link: 1, at: 100)
    #expect(logs.messages.map { $0.contains(/reloaded.*possible causes: cable/) } == [true])
  }

  @Test(arguments: [false, true])
  func `a stop is an incident if it costs another node its quorum`(costsQuorum: Bool) {
    var logs = Logs()
    logs.add(100, [3], "[MAIN  ] Node was shut down by a signal")
    logs.add(100, [3], "[status] notice: node lost quorum", by: "pmxcfs[2]")
    logs.add(100, [1], "[QUORUM] Sync left[1]: 3")
    if costsQuorum { logs.add(100, [1], Self.noQuorum) }
    #expect((logs.note != nil) == costsQuorum)
  }

  @Test func `an exit over an older file is no stop`() {
    var logs = Logs()
    logs.visitOfTres(at: 100)
    #expect(
      logs.messages == [
        "corosync on tres exited because its corosync.conf was older: config_version 5, while the "
          + "others ran 6"
      ])
    #expect(logs.note != nil)
    #expect(logs.incidents.first?.results.map(\.text) == ["tres left the cluster"])
    logs.lines[3] = nil
    #expect(logs.messages.map { $0.contains("possible causes: an older corosync.conf") } == [true])
  }

  @Test func `the outage of one node is no flap of another`() {
    var logs = Logs()
    for (node, time) in [(2, 100), (3, 130), (2, 160)] as [(UInt32, Int)] {
      logs.cut(node, at: time)
    }
    let picture = NetworkMeasurements(nodes: [], incidents: logs.incidents, now: 180)
    #expect(picture.flaps(between: [2, 3], on: 0) == 2)
    #expect(picture.flaps(between: [2, 3], on: 0, blaming: 3) == 1)
    #expect(picture.flaps(between: [1, 3], on: 0) == 1)
  }

  @Test(
    arguments: [
      ("tg3 0000:01:00.0 eno1: Link is down", "eno1"),
      ("bnx2 0000:01:00.0 eth0: NIC Copper Link is Down", "eth0"),
      ("e1000e: eno1 NIC Link is Down", "eno1"),
      ("mlx5_core 0000:3b:00.1 ens1f1np1: Link down", "ens1f1np1"),
      ("sfc 0000:04:00.0 uplink: link down", "uplink"),
      ("enic 0000:06:00.0 enp6s0: Link DOWN", "enp6s0"),
      ("r8152 2-1:1.0 enx00e04c680001: carrier off", "enx00e04c680001"),
      ("atlantic 0000:0c:00.0 enp12s0: atlantic: link change old 10000 new 0", "enp12s0"),
      ("atlantic 0000:0c:00.0 enp12s0: atlantic: link change old 0 new 10000", nil),
      ("mlx5_core 0000:3b:00.0 mlx5_0: Port: 1 Link DOWN", nil),
      ("ata3: SATA link down (SStatus 0 SControl 300)", nil),
      ("pcieport 0000:00:1c.0: pciehp: Slot(1): Link Down", nil),
    ] as [(String, String?)])
  func `the drivers of NICs are understood, and only they`(line: String, nic: String?) {
    var logs = Logs()
    logs.add(99, [3], line, by: "kernel")
    logs.cut(3, at: 100)
    let expected = nic.map { "NIC \($0) of tres lost carrier" } ?? "link 0 of tres went down"
    #expect(logs.messages.map { $0.hasPrefix(expected) } == [true], "\(logs.messages)")
  }

  private static func lossOfMember(_ nic: String) -> String {
    "bond0: (slave \(nic)): link status definitely down, disabling slave"
  }

  @Test(arguments: [
    ([lossOfMember("eno1")], "NIC eno1"),
    (["tg3 0000:01:00.0 eno1: Link is down", lossOfMember("eno1")], "NIC eno1"),
    (["bond0: link status definitely down for interface eth0, disabling it"], "NIC eth0"),
    ([lossOfMember("eno1"), lossOfMember("eno2")], "NICs eno1 and eno2"),
  ])
  func `the member of a bond is named`(lines: [String], nics: String) {
    var logs = Logs()
    for line in lines { logs.add(99, [3], line, by: "kernel") }
    logs.cut(3, at: 100)
    #expect(logs.messages == ["\(nics) (in bond0) of tres lost carrier"])
  }
}
