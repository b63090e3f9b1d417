import Testing

@testable import CorosyncSafeEdit

/// The parts that `doctor` tells the user to check when a path is bad.
struct BlameTests {
  private static let policy = "chain in {\ntype filter hook input priority filter; policy drop;\n"

  private static func filter(_ rules: String) -> PacketFilterEvidence {
    PacketFilterEvidence(rules: rules, lookingFor: ["10.0.0.1", "10.0.0.2", "10.0.0.3", "5405"])
  }

  @Test(arguments: [
    (policy, true), (":INPUT DROP [0:0]", true), ("-A PVEFW-HOST-IN -j DROP", true),
    ("chain filter_INPUT {\nreject with icmpx admin-prohibited", true),
    ("chain input {\ncounter packets 4 bytes 240 drop", true),
    (":INPUT ACCEPT [0:0]\n:FORWARD DROP [0:0]\n-A DOCKER-ISOLATION -j DROP", false),
    ("-A INPUT -p tcp --dport 23 -j DROP", false),
    ("*filter\n:INPUT ACCEPT [0:0]\n-A tap100i0-IN -j DROP", false),
    ("table bridge proxmox-firewall-guests {\nchain guest-100-in {\ndrop", false),
    ("chain input {\ntype filter hook input priority 0; policy accept;\ntcp dport 23 drop", false),
  ])
  func `an allow list is named before the switches`(rules: String, dropsByDefault: Bool) {
    var answers = DiagnosisTests.Answers()
    answers.drop(from: 3, to: 2)
    answers.states[2]?.packetFilter = Self.filter(rules)
    let text = answers.report.causes.map(\.description).joined()
    let advice = /the firewall of dos drops incoming.*admits 10.0.0.3; otherwise check the switches/
    #expect(text.contains(advice) == dropsByDefault, "\(text)")
  }

  @Test(arguments: [("10.0.0.1", true), ("{ 10.0.0.1, 10.0.0.3 }", false), ("10.0.0.0/24", false)])
  func `a cut in both directions needs a gap in the list`(admitted: String, isBlamed: Bool) {
    var answers = DiagnosisTests.Answers()
    answers.cut(3, 2)
    answers.states[2]?.packetFilter = Self.filter(Self.policy + "ip saddr \(admitted) accept")
    #expect("\(answers.report.causes)".contains("firewall") == isBlamed)
  }

  @Test(arguments: [("INPUT", true), ("FORWARD", false)])
  func `a rule counts only if the node's own packets reach it`(chain: String, isBlamed: Bool) {
    var answers = DiagnosisTests.Answers()
    answers.drop(from: 3, to: 2)
    answers.states[2]?.packetFilter = Self.filter(
      "*filter\n-A \(chain) -j blocked\n-A blocked -s 10.0.0.3/32 -j DROP")
    #expect("\(answers.report.causes)".contains("the firewall of dos") == isBlamed)
  }

  @Test func `the firewall of the sender is not blamed`() {
    var answers = DiagnosisTests.Answers()
    answers.drop(from: 3, to: 2)
    answers.states[3]?.packetFilter = Self.filter(Self.policy)
    #expect(!"\(answers.report.causes)".contains("firewall"))
  }

  @Test func `nodes that have lost each other are not said to have no problem`() {
    var answers = DiagnosisTests.Answers()
    for (lost, time) in [(2, 900), (3, 930), (2, 960)] as [(UInt32, Double)] {
      for other: UInt32 in 1...3 where other != lost {
        for (node, peer) in [(lost, other), (other, lost)] {
          answers.states[node]?.eventLog.events += [
            LogEvent(time: time, kind: .linkDown, nodes: [peer], link: 0),
            LogEvent(time: time + 5, kind: .linkUp, nodes: [peer], link: 0),
          ]
        }
      }
    }
    let text = answers.report.causes.map(\.description).joined()
    #expect(text.contains("link 0 of dos is flapping: it went down 2 times"), "\(text)")
    #expect(!text.contains("no problem with each other"), "\(text)")
  }
}
