import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The second of the nodes `a-hb` and `b-hb.example.org`, on which every lookup is slow.
struct LocalNodeSearchTests {
  private static let addresses = ["192.0.2.2", "10.0.0.2", "10.0.9.2", "fd00::2"]

  private func refusal(
    on hostName: String = "b", network: String = "10.0.0.", token: Int = 3000,
    names: [String: String] = [:], time: Duration = .seconds(5)
  ) -> Objection? {
    let nodes = zip(1..., ["a-hb", "b-hb.example.org"]).map { id, name in
      "node {\nname: \(name)\nnodeid: \(id)\nring0_addr: \(network)\(id)\n}\n"
    }
    let file = Configuration(
      Document("totem {\nversion: 2\ntoken: \(token)\n}\nnodelist {\n\(nodes.joined())}\n"))
    var resolver = Resolver(timed: { names, _ in
      Dictionary(uniqueKeysWithValues: names.map { ($0, HostLookup(finding: [], after: time)) })
    })
    resolver.localHost = Resolver.LocalHost(
      name: hostName, addresses: { Self.addresses.compactMap { IPAddress($0) } },
      reverseLookups: { $0.map { ReverseLookup(finding: names["\($0)"], after: time) } })
    let member = MemberLookups(
      node: NodeID(rawValue: 2), place: CommandPlace(name: "b", shell: .plain),
      lookups: NameLookups(answering: .init(for: [file]), by: resolver))
    return ReloadPause(of: member, loading: [file], over: file)?
      .objection(HostsFileAdvice(for: [], among: [member]))
  }

  private func lines(of objection: Objection?) -> [Substring] {
    objection?.advice.matches(of: /'([0-9a-f.:]+ [^']+)'/).map(\.1) ?? []
  }

  @Test(arguments: ["b-hb", "b-hb.example.org", "b-hb.other.test"])
  func `a node with its host name needs no lookup`(hostName: String) {
    #expect(refusal(on: hostName) == nil)
  }

  @Test func `the addresses up to that of link 0 are looked up twice`() throws {
    let objection = try #require(refusal(names: ["192.0.2.2": "admin.test", "10.0.0.2": "b"]))
    #expect(objection.message.contains(/for 20 s .* of 192.0.2.2 and 10.0.0.2 \(/))
    #expect(lines(of: objection) == ["192.0.2.2 admin.test", "10.0.0.2 ip-10-0-0-2"])
    #expect(objection.isForcible)
  }

  @Test func `the search ends at an address with the name of a node`() {
    let objection = refusal(names: ["192.0.2.2": "b-hb.example.org"])
    #expect(lines(of: objection) == ["192.0.2.2 b-hb.example.org"])
  }

  @Test func `with IPv6 the names of the nodes are resolved too`() {
    let lines = lines(of: refusal(network: "fd00::"))
    #expect(
      lines.dropFirst(3) == ["fd00::2 ip-fd00-2", "fd00::1 a-hb", "fd00::2 b-hb.example.org"])
  }

  @Test func `a long token timeout covers only lookups that have ended`() {
    #expect(refusal(token: 100_000) == nil)
    #expect(lines(of: refusal(token: 100_000, time: Resolver.usualTimeLimit)).count == 2)
  }
}
