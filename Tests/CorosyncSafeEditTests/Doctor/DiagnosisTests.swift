import CorosyncConf
import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

extension PathSample {
  /// A path on link 0 on which all pings are answered.
  static func working(from node: UInt32, to peer: UInt32) -> PathSample {
    PathSample(
      peer: peer, link: 0, localAddress: "10.0.0.\(node)", remoteAddress: "10.0.0.\(peer)",
      pingsSent: 5, pongsReceived: 5, pingsReceived: 5,
      echo: ICMPPingStatistics(sent: 240, answered: 240, latency: 0.2, passedSize: 1500))
  }
}

/// The report on a cluster of uno, dos and tres, made from their answers.
struct DiagnosisTests {
  /// The answers of the nodes by their ids; a node without one can't be asked.
  struct Answers {
    var states = Dictionary(uniqueKeysWithValues: (1...3).map { ($0, DoctorTests.state($0)) })

    /// Changes a node's view of another one.
    mutating func path(_ node: UInt32, _ peer: UInt32, _ change: (inout PathSample) -> Void) {
      guard var watch = states[node]?.watch else { return }
      for index in watch.paths.indices where watch.paths[index].peer == peer {
        change(&watch.paths[index])
      }
      states[node]?.watch = watch
    }

    /// Changes all views from and to tres.
    mutating func pathsOfTres(_ change: (inout PathSample) -> Void) {
      for (node, peer) in [(1, 3), (2, 3), (3, 1), (3, 2)] as [(UInt32, UInt32)] {
        path(node, peer, change)
      }
    }

    /// Drops the packets from one node to another; only those of corosync if `passesOthers`.
    mutating func drop(from node: UInt32, to peer: UInt32, passesOthers: Bool = false) {
      for (near, far) in [(node, peer), (peer, node)] {
        path(near, far) {
          ($0.isConnected, $0.pongsReceived) = (false, 0)
          if near == peer { $0.pingsReceived = 0 }
          if !passesOthers { $0.echo = ICMPPingStatistics(sent: 30) }
        }
      }
    }

    mutating func cut(_ node: UInt32, _ peer: UInt32) {
      drop(from: node, to: peer)
      drop(from: peer, to: node)
    }

    /// Gives a node other members, and no quorum if it is alone.
    mutating func members(of node: UInt32, _ ids: [UInt32]) {
      guard let old = states[node]?.report else { return }
      states[node]?.report = MachineState(
        hostName: old.hostName, addresses: old.addresses, unplugged: [], path: old.path,
        file: old.file, keyFile: old.keyFile, hasCorosync: true, isRunning: true,
        cluster: .init(name: "demo", node: node, version: 7, members: ids), diskFault: nil,
        needsSudo: false)
      states[node]?.quorum = .init(
        isQuorate: ids.count > 1, totalVotes: UInt32(ids.count), expectedVotes: 3, quorum: 2)
    }

    /// Returns the report that uno makes.
    var report: DoctorReport {
      let unreachable = zip(UInt32(1)..., ["uno", "dos", "tres"]).compactMap { id, name in
        states[id] == nil ? UnreachableNode(label: name, reason: "timed out", advice: nil) : nil
      }
      let answered = (1...3).compactMap { states[$0]?.state }
      return Diagnosis(of: answered, here: "uno", unreachable: unreachable).report()
    }
  }

  struct Case: CustomTestStringConvertible {
    /// A part of the first line.
    let testDescription: String
    let change: @Sendable (inout Answers) -> Void

    init(_ words: String, _ change: @escaping @Sendable (inout Answers) -> Void) {
      (testDescription, self.change) = (words, change)
    }
  }

  static let faults = [
    Case("error: dos and tres can't reach each other on link 0;") { $0.cut(2, 3) },
    Case("uno receives nothing from dos, and the other direction is unknown") {
      $0.cut(1, 2)
      $0.states[2] = nil
    },
    Case("packets from dos to tres are lost on link 0, while the other") {
      $0.drop(from: 2, to: 3)
    },
    Case("tres reaches no other node on link 0; check its NIC, cable and switch port: the") {
      for peer: UInt32 in [1, 2] { $0.cut(3, peer) }
    },
    Case("nothing that this machine sends on link 0 arrives") {
      for peer: UInt32 in [2, 3] {
        $0.drop(from: 1, to: peer)
        $0.states[peer] = nil
      }
    },
    Case("this machine reaches no other node, neither dos nor tres") {
      for peer: UInt32 in [2, 3] {
        $0.cut(1, peer)
        $0.states[peer] = nil
      }
      $0.members(of: 1, [1])
    },
    Case("no node can reach any other on link 0") {
      for (node, peer) in [(1, 2), (1, 3), (2, 3)] as [(UInt32, UInt32)] { $0.cut(node, peer) }
    },
    Case("5405 is blocked to tres, while other packets pass; run on tres: ufw allow 5405/udp") {
      for node: UInt32 in [1, 2] { $0.drop(from: node, to: 3, passesOthers: true) }
      $0.states[3]?.firewall = .ufw
    },
    Case("the firewall of dos drops packets to or from 10.0.0.3") {
      $0.drop(from: 3, to: 2)
      $0.states[2]?.packetFilter = PacketFilterEvidence(
        rules: "ip saddr 10.0.0.3 drop\nudp dport 5405 accept", lookingFor: ["10.0.0.3", "5405"])
    },
    Case("10.0.0.3: check \"iptables-save\" there") {
      $0.drop(from: 3, to: 2)
      $0.states[2]?.packetFilter = PacketFilterEvidence(
        outputs: [
          "nft list ruleset": "tcp dport 23 drop", "iptables-save": "-s 10.0.0.3/32 -j DROP",
        ],
        lookingFor: ["10.0.0.3"])
    },
    Case("link 0 of tres loses packets: 10% of the pings") {
      $0.pathsOfTres {
        $0.echo = ICMPPingStatistics(sent: 240, answered: 216, gaps: 20, latency: 0.2)
      }
    },
    Case("link 0 of tres loses corosync's packets: 4 pings") {
      $0.pathsOfTres { $0.pingsLost = 1 }
    },
    Case("link 0 of tres has an MTU mismatch: packets of 9000 bytes") {
      $0.pathsOfTres { $0.echo?.lostSize = 9000 }
    },
    Case("link 0 of tres is slow: the latency is 40 ms") {
      $0.pathsOfTres { $0.echo?.latency = 40 }
    },
    Case("link 0 of tres seems to be saturated") {
      $0.pathsOfTres {
        $0.echo?.latency = 300
        $0.traffic = 940
      }
    },
    Case("link 0 between uno and dos is flapping: it went down 2 times") {
      $0.states[1]?.eventLog.events = flaps(endingAt: 990)
    },
    Case("two devices have 10.0.0.3, the address of tres on link 0: 02:00:00:00:00:09") {
      $0.cut(1, 3)
      $0.path(3, 1) { $0.localDevices = ["02:00:00:00:00:09"] }
    },
    Case("corosync on dos sends to 10.0.0.33 on link 0, but tres uses 10.0.0.3") {
      $0.cut(2, 3)
      $0.path(2, 3) { $0.remoteAddress = "10.0.0.33" }
    },
    Case("tres is paused or starved") {
      $0.states[3]?.watch?.pauses = [.init(age: 5, seconds: 11)]
    },
    Case("corosync messages are being lost") { $0.states[1]?.watch?.retransmits = 3000 },
    Case("warning: tres: ssh failed: timed out") { $0.states[3] = nil },
    Case("tres: its corosync is a member, but pmxcfs is not running there") {
      $0.states[3] = nil
      $0.states[1]?.proxmox = PmxcfsState(
        isMounted: true, localProcess: nil, offlineNodes: ["tres"])
    },
  ]

  /// Link 0 from uno to dos goes down twice.
  private static func flaps(endingAt end: Double) -> [LogEvent] {
    zip([end - 30, end - 25, end - 5, end], [LogEvent.Kind.linkDown, .linkUp, .linkDown, .linkUp])
      .map { LogEvent(time: $0, kind: $1, nodes: [2], link: 0) }
  }

  @Test(arguments: faults) func oneLineNamesTheFault(_ row: Case) {
    var answers = Answers()
    row.change(&answers)
    let report = answers.report
    let lines = report.causes.filter { $0.cause.kind != .notQuorate }.map(\.description)
    #expect(lines.count == 1 && lines[0].contains(row.testDescription), "\(lines)")
    #expect(!report.soundSubjects.contains("links"))
  }

  static let noFaults = [
    Case("all is well") { _ in },
    Case("one ping of corosync is lost") { $0.path(1, 2) { $0.pingsLost = 1 } },
    Case("a firewall drops all pings") {
      $0.pathsOfTres { $0.echo = ICMPPingStatistics(sent: 15) }
    },
    Case("a firewall limits pings") {
      $0.pathsOfTres {
        $0.echo = ICMPPingStatistics(sent: 240, answered: 30, gaps: 25, latency: 0.2)
      }
    },
    Case("another card of the node answers for its address") {
      $0.states[3]?.interfaces[0].hardwareAddress = "02:00:00:00:00:09"
      $0.path(3, 1) { $0.localDevices = ["02:00:00:00:00:09"] }
    },
    Case("a pause was long ago") { $0.states[3]?.watch?.pauses = [.init(age: 900, seconds: 11)] },
  ]

  @Test(arguments: noFaults) func thereIsNoFalseAlarm(_ row: Case) {
    var answers = Answers()
    row.change(&answers)
    let report = answers.report
    #expect(report.causes.isEmpty && report.soundSubjects.contains("links"), "\(report.causes)")
  }

  @Test func earlierFlapsAreOnlyMentioned() {
    var answers = Answers()
    answers.states[1]?.eventLog.events = Self.flaps(endingAt: 500)
    #expect(answers.report.causes.isEmpty)
    #expect(answers.report.notes.first?.description.contains("2 incidents in the") == true)
  }

  @Test func nothingIsCalledSoundIfANodeWasNotAsked() {
    var answers = Answers()
    answers.states[3] = nil
    #expect(answers.report.soundSubjects == [])
  }

  @Test(arguments: [true, false]) func theVotesAreLoweredOnlyIfNobodyAnswers(answer: Bool) {
    var answers = Answers()
    for peer: UInt32 in [2, 3] {
      answers.cut(1, peer)
      if !answer { answers.states[peer] = nil }
    }
    answers.members(of: 1, [1])
    let text = answers.report.next.lines.joined()
    #expect(text.contains("quorum expected") == !answer, "\(text)")
    #expect(text.contains("quorum expected 1 --force other-partition") == !answer, "\(text)")
    #expect(answers.report.risks.contains { $0.contains("split brain") } == !answer)
    // Scripts read the same from the cause.
    #expect(answers.report.causes.last?.remedy?.contains("quorum expected") == !answer)
  }

  @Test(arguments: ["cast", "withheld"]) func anOutdatedDeviceIsNotBlamedOnCertificates(
    vote: String
  ) {
    let device = "device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.0.0.99\n}\n}\n"
    let file = Data(TwinBench.old.replacing("quorum {\n", with: "quorum {\n\(device)").utf8)
    var answers = Answers()
    for node: UInt32 in 1...3 {
      var machine = DoctorTests.state(node, file: file)
      machine.quorum = .init(
        isQuorate: true, totalVotes: 3, expectedVotes: 4, quorum: 3, device: .init(rawValue: vote))
      machine.outdatedDeviceSettings = ["host 10.0.0.100 instead of 10.0.0.99"]
      answers.states[node] = machine
    }
    let found = answers.report.causes.filter { $0.problem.contains("corosync-qdevice") }
    #expect(found.map(\.commands) == [["corosync-edit restart --if-needed"]])
  }

  @Test func theKeyFileOfANewProxmoxClusterIsOnlyANote() {
    var answers = Answers()
    let old = DoctorTests.state(1).report
    answers.states[1]?.proxmox = PmxcfsState(isMounted: true, localProcess: nil, file: old.file)
    answers.states[1]?.report = MachineState(
      hostName: "uno", addresses: old.addresses, unplugged: [], path: old.path, file: old.file,
      keyFile: KeyFileReport(
        path: "/etc/corosync/authkey", checksum: "a", size: 256, permissions: 0o644, fault: nil),
      hasCorosync: true, isRunning: true, cluster: old.cluster, diskFault: nil, needsSudo: false)
    #expect(answers.report.causes.isEmpty && answers.report.notes.map(\.id) == ["key-exposed"])
  }

  /// The file of the others is never advised, whether uno's was corrected by hand or not.
  @Test(arguments: [false, true]) func aMovedNetworkIsNamed(isCorrected: Bool) {
    var answers = Answers()
    for id: UInt32 in 1...3 {
      let old = DoctorTests.state(id).report
      let text =
        isCorrected && id == 1 ? TwinBench.old.replacing("10.0.0.", with: "10.7.0.") : TwinBench.old
      answers.cut(id, id % 3 + 1)
      answers.states[id]?.interfaces[0].addresses = [.init(text: "10.7.0.\(id)", prefixLength: 24)]
      answers.states[id]?.report = MachineState(
        hostName: old.hostName, addresses: ["10.7.0.\(id)"], unplugged: [], path: old.path,
        file: Data(text.utf8), keyFile: old.keyFile, hasCorosync: true, isRunning: true,
        cluster: .init(name: "demo", node: id, version: 7, members: [id], isQuorate: false),
        diskFault: nil,
        needsSudo: false)
    }
    let command = isCorrected ? "doctor --fix" : "link move 0 --network 10.7.0.0/24"
    #expect(Set(answers.report.causes.map(\.commands)) == [["corosync-edit \(command)"]])
    #expect(answers.report.plan?.target?.source == (isCorrected ? "uno" : nil))
  }

  @Test func aSplitHasTwoSides() {
    let all = Set(
      (1...4).flatMap { (a: UInt32) in (1...4).map { Set([a, $0]) } }.filter { $0.count == 2 })
    let scopes = LinkFaultScope.explaining([[1, 3], [1, 4], [2, 3], [2, 4]], among: all)
    #expect(scopes == [.between([1, 2], [3, 4])])
  }

  @Test(arguments: [true, false])
  func `a failed move is recovered only once its route exists`(hasRoute: Bool) throws {
    let file = Data(TwinBench.old.utf8)
    let record = JobRecord(
      run: JobRecord.Run(job: "1", node: "uno", process: 1), kind: JobRecord.repairKind,
      details: RepairRecord(move: .init(former: file, wanted: file)).encoded, subject: "",
      command: "corosync-edit link move 0", machines: [], forced: [])
    var answers = Answers()
    answers.states[1]?.report.jobFolder =
      .known(.init(record: record, hasRunner: false, hasReplacedFiles: false))
    answers.path(1, 3) { $0.echo?.refusal = hasRoute ? nil : .noRoute }
    let first = try #require(answers.report.causes.first)
    #expect(first.commands == (hasRoute ? ["corosync-edit recover"] : []))
    #expect(first.problem.hasPrefix("there is no route to 10.0.0.3") == !hasRoute)
    #expect(!answers.report.soundSubjects.contains("changes"))
  }

  @Test(arguments: [true, false]) func `only a log shows that nothing happened`(hasLog: Bool) {
    var machine = DoctorTests.state(1)
    machine.eventLog.hasCorosync = hasLog
    let report = Diagnosis(of: [machine.state], here: "uno").report(since: .init(seconds: 0))
    #expect(report.history?.lines.first?.contains("no incidents") == hasLog)
  }

  @Test(arguments: ["10.0.0.1", "10.9.0.1", "unknown.example"])
  func `the addresses pass only if the node has that of its file`(address: String) {
    var answers = Answers()
    let file = TwinBench.old.replacing("10.0.0.1", with: address)
    answers.states[1] = DoctorTests.state(1, file: Data(file.utf8))
    #expect(answers.report.soundSubjects.contains("addresses") == (address == "10.0.0.1"))
  }
}
