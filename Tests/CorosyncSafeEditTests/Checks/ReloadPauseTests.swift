import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

struct ReloadPauseTests {
  /// Three nodes with host names; the effective token timeout is 650 ms above `token`.
  private func file(token: Int = 3000) -> Configuration {
    let nodes = (1...3).map { "node {\nname: n\($0)\nnodeid: \($0)\nring0_addr: ring\($0)\n}\n" }
    let text = "totem {\nversion: 2\ntoken: \(token)\n}\nnodelist {\n\(nodes.joined())}\n"
    return Configuration(Document(Array(text.utf8)))
  }

  /// The third node, whose lookups of `ringN` take the given milliseconds; nil is no answer.
  private func member(_ times: [Int?], network: Int = 0) -> MemberLookups {
    var resolver = Resolver(timed: { _, _ in
      var lookups: [String: HostLookup] = [:]
      for (id, time) in zip(1..., times) {
        let addresses = [IPAddress("10.0.\(network).\(id)")].compactMap(\.self)
        lookups["ring\(id)"] =
          time.map { HostLookup(finding: addresses, after: .milliseconds($0)) }
          ?? HostLookup(.noAnswer, after: .milliseconds(1))
      }
      return lookups
    })
    resolver.nameServers = { ["10.0.0.54", "10.0.0.53"] }
    return MemberLookups(
      node: NodeID(rawValue: 3), place: CommandPlace(name: "n3", shell: .plain),
      lookups: NameLookups(of: file().hostNames, by: resolver))
  }

  /// `inUse` is the address with which the daemons run the first node.
  private func objection(of member: MemberLookups, inUse: String = "") throws -> Objection {
    let table = IPAddress(inUse).map { [NodeID(rawValue: 1): [LinkNumber.lowest: $0]] } ?? [:]
    let locations = file().locations(seenFrom: [.init(node: nil, inUse: table, resolver: nil)])
    return try #require(ReloadPause(of: member, loading: [file()], over: file()))
      .objection(HostsFileAdvice(for: locations, among: [member]))
  }

  @Test(arguments: [
    ([1, 1, 1], false), ([1400, 1400, 0], false), ([1500, 1500, 0], true),
    // A daemon resolves its own name twice.
    ([0, 1500, 0], false), ([0, 0, 1500], true),
  ])
  func `the lookups add up`(times: [Int], isDangerous: Bool) {
    let pause = ReloadPause(of: member(times), loading: [file()], over: file())
    #expect((pause != nil) == isDangerous)
  }

  @Test(arguments: [(3000, 30_000, true), (30_000, 3000, true), (30_000, 30_000, false)])
  func `the shorter token timeout counts`(old: Int, new: Int, isDangerous: Bool) {
    let pause = ReloadPause(
      of: member([5000, 5000, 0]), loading: [file(token: new)], over: file(token: old))
    #expect((pause != nil) == isDangerous)
  }

  @Test func `the objection names the name servers, and has lines for the slow names`() throws {
    let objection = try objection(of: member([5000, 5000, 0]))
    #expect(
      objection.description
        == "n3: a reload blocks corosync for 10 s to resolve host names (name servers 10.0.0.54, "
        + "10.0.0.53), and the token timeout is 3.6 s")
    #expect(
      objection.advice
        == #"repair DNS, or run on n3: printf '%s\n' '' '10.0.0.1 ring1' '10.0.0.2 ring2' >>/etc/hosts"#
    )
    #expect(objection.isForcible)
  }

  @Test func `a lookup without an answer gets the address in use, and no override`() throws {
    let objection = try objection(of: member([nil, 1, 1]), inUse: "10.0.7.1")
    #expect(objection.message.hasPrefix("the lookup of \"ring1\" gets no answer"))
    #expect(objection.advice.hasSuffix("'' '10.0.7.1 ring1' >>/etc/hosts"))
    #expect(!objection.isForcible)
  }

  @Test func `a name that has moved everywhere keeps its new address`() throws {
    let moved = member([5000, 1, 1], network: 1)
    #expect(
      try objection(of: moved, inUse: "10.0.0.1").advice.contains("10.0.1.1 ring1"))
  }

  @Test func `the rules tell no answer from an unknown name`() {
    let resolver = Resolver(timed: { _, _ in
      let unknown = HostLookup(finding: [])
      return ["ring1": HostLookup(.noAnswer, after: .zero), "ring2": unknown, "ring3": unknown]
    })
    let messages = RuleSet.standard.check(file(), options: RuleOptions(resolver: resolver))
      .filter { $0.rule == "address-invalid" }.map(\.message)
    #expect(messages.map { $0.hasSuffix("no name server answers") } == [true, false, false])
  }

  @Test func `the list of a machine's own addresses is no sign of a move`() throws {
    let own = ["fe80::1", "192.0.2.1", "10.0.0.1"].compactMap { IPAddress($0) }
    let resolver = Resolver(timed: { _, _ in ["ring1": HostLookup(finding: own, after: .seconds(5))]
    })
    let member = MemberLookups(
      node: NodeID(rawValue: 1), place: CommandPlace(name: "n1", shell: .plain),
      lookups: NameLookups(of: ["ring1"], by: resolver))
    #expect(try objection(of: member, inUse: "10.0.0.1").advice.contains("'10.0.0.1 ring1'"))
  }
}
