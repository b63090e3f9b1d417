import Testing

@testable import CorosyncSafeEdit

/// The report of uno, which reaches dos and tres neither with corosync nor with ssh.
struct IsolatedNodeTests {
  private static let cards: Set = ["02:00:00:00:00:01", "02:00:00:00:00:02"]

  private func report(answeringARP devices: Set<String> = [], showsLife: Bool = false)
    -> DoctorReport
  {
    var answers = DiagnosisTests.Answers()
    for peer: UInt32 in [2, 3] { answers.cut(1, peer) }
    answers.members(of: 1, [1])
    answers.path(1, 2) { $0.remoteDevices = devices }
    let unreachable = ["dos", "tres"].map { name in
      UnreachableNode(
        label: name, reason: "no login", advice: nil, showsLife: showsLife,
        tried: [SSHTarget("\(name).example")].compactMap(\.self))
    }
    let states = [answers.states[1]?.state].compactMap(\.self)
    return Diagnosis(of: states, here: "uno", unreachable: unreachable).report()
  }

  @Test func `the addresses that were tried are named, and the option for others`() throws {
    let text = try #require(report().causes.first).description
    #expect(report().unmentioned.isEmpty)
    for words in ["10.0.0.2 or 10.0.0.3", "dos.example and tres.example", "--ssh dos=HOST"] {
      #expect(text.contains(words), "\(text)")
    }
  }

  @Test func `forcing quorum comes after other ssh addresses`() {
    let text = (report().causes.flatMap(\.lines) + report().next.lines).joined()
    #expect(text.contains(/--ssh tres=HOST.*quorum expected/), "\(text)")
  }

  @Test func `forcing quorum is not offered beside a machine that is up`() {
    for report in [report(answeringARP: Self.cards), report(showsLife: true)] {
      #expect(!"\(report.causes)".contains("quorum expected") && report.next.lastResort == nil)
    }
  }

  @Test func `two answers to ARP are no proof of a duplicate address`() {
    let report = report(answeringARP: Self.cards)
    #expect(report.causes.map(\.id) == ["network-cut", "not-quorate"])
    #expect(report.notes.map(\.id) == ["address-taken"])
  }

  @Test func `an answer from the NIC of another node is a proof`() {
    var answers = DiagnosisTests.Answers()
    answers.cut(1, 2)
    answers.states[2] = nil
    answers.path(1, 2) { $0.remoteDevices = Self.cards }
    answers.states[3]?.interfaces[0].hardwareAddress = Self.cards.min()
    #expect(answers.report.causes.first?.problem.hasSuffix("tres has it too") == true)
  }
}
