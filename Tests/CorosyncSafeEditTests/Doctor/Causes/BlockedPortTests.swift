import Testing

@testable import CorosyncSafeEdit

/// What `doctor` advises if corosync's port to tres is blocked, while other packets pass.
struct BlockedPortTests {
  private static let filterAdvice = "look for a filter between"

  private static func firewalld(_ rules: String) -> String {
    """
    table inet firewalld {
      chain filter_INPUT {
        type filter hook input priority filter + 10; policy accept;
        ct state { established, related } accept
        jump filter_IN_public
        reject with icmpx admin-prohibited
      }
      chain filter_IN_public {
        tcp dport 22 accept
        \(rules)
      }
    }
    """
  }

  private static func iptables(_ rules: String) -> String {
    "*filter\n:INPUT DROP [0:0]\n:OUTPUT ACCEPT [0:0]\n\(rules)\nCOMMIT"
  }

  private func finding(_ rules: String, tool: FirewallTool?) throws -> DoctorReport.Finding {
    var answers = DiagnosisTests.Answers()
    for node: UInt32 in [1, 2] { answers.drop(from: node, to: 3, passesOthers: true) }
    answers.states[3]?.firewall = tool
    answers.states[3]?.packetFilter = PacketFilterEvidence(rules: rules, lookingFor: ["5405"])
    return try #require(answers.report.causes.first { $0.id == "port-filtered" })
  }

  private func text(_ rules: String, tool: FirewallTool?) throws -> String {
    try finding(rules, tool: tool).linesBelowProblem.joined(separator: "\n")
  }

  @Test(arguments: [
    firewalld("udp dport 5405-5412 accept"), firewalld("udp dport 5405 accept"),
    firewalld("udp dport { 53, 5400-5405 } ct state { new, untracked } accept"),
    firewalld("meta l4proto { tcp, udp } th dport 5405 counter packets 3 bytes 180 accept"),
    iptables("-A INPUT -p udp -m udp --dport 5404:5412 -m conntrack --ctstate NEW -j ACCEPT"),
    iptables("-A INPUT -p udp -m multiport --dports 5404,5405 -j ACCEPT"),
  ])
  func `a firewall that admits the port is not opened again`(rules: String) throws {
    #expect(try finding(rules, tool: .firewalld).commands == [])
    let text = try text(rules, tool: .firewalld)
    #expect(text.contains(Self.filterAdvice) && !text.contains("open it"), "\(text)")
  }

  @Test(
    arguments: [
      firewalld(""), firewalld("udp dport 5406-5412 accept"), firewalld("tcp dport 5405 accept"),
      firewalld("udp sport 5405 accept"), firewalld("udp dport != 5405 accept"),
      firewalld("udp dport 5412-5405 accept"), firewalld("udp dport @cluster accept"),
      firewalld("ip saddr 10.0.0.1 udp dport 5405 accept"),
      firewalld("udp dport 5405 accept\nudp dport 1024-65535 drop"),
      iptables("-A OUTPUT -p udp --dport 5405 -j ACCEPT"),
      iptables("-A INPUT -p udp ! --dport 5405 -j ACCEPT"),
      iptables("-A INPUT -p udp -m udp --sport 137 --dport 1024:65535 -j DROP"),
    ], [FirewallTool.firewalld, nil])
  func `a firewall in doubt is named with a filter`(rules: String, tool: FirewallTool?) throws {
    let text = try text(rules, tool: tool)
    let opening = tool == nil ? "open it in the firewall of tres" : "--add-port=5405/udp"
    #expect(text.contains(opening) && text.contains(Self.filterAdvice), "\(text)")
  }

  @Test(arguments: [
    firewalld("udp dport 5405 drop"), firewalld("udp dport 5400-5412 drop"),
    firewalld("udp dport 5405 drop\nudp dport 5405-5412 accept"),
    iptables("-A INPUT -p udp -m udp --dport 5400:5412 -j REJECT --reject-with icmp-port-unreach"),
  ])
  func `a rule that drops the port is the only suspect`(rules: String) throws {
    let text = try text(rules, tool: nil)
    #expect(text.contains("open it in the firewall of tres"), "\(text)")
    #expect(!text.contains(Self.filterAdvice), "\(text)")
  }
}
