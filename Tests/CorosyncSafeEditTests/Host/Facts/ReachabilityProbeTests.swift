import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The hint by which a login goes on to the other addresses of a node, without waiting for the first.
struct ReachabilityProbeTests {
  private func areSilent(_ hosts: [String], ifNamesGet answer: HostLookup.Answer) throws -> Bool {
    let targets = try hosts.map { try #require(SSHTarget($0)) }
    let resolver = Resolver(timed: { names, _ in
      Dictionary(uniqueKeysWithValues: names.map { ($0, HostLookup(answer, after: .zero)) })
    })
    return ReachabilityProbe.areSilent(targets, within: .seconds(5), by: resolver)
  }

  @Test func aNameIsSilentIfItsNameServerIs() throws {
    #expect(try areSilent(["dos"], ifNamesGet: .noAnswer))
  }

  @Test func aNameThatDoesNotExistMayBeAnAlias() throws {
    #expect(try !areSilent(["dos"], ifNamesGet: .noSuchName))
  }

  /// This machine accepts or refuses at any port, and either is an answer.
  @Test func anAddressThatAnswersOutweighsASilentNameServer() throws {
    #expect(try !areSilent(["dos", "127.0.0.1:1"], ifNamesGet: .noAnswer))
  }

  @Test func aNameAnswersIfItsAddressDoes() throws {
    let loopback = try #require(IPAddress("127.0.0.1"))
    #expect(try !areSilent(["dos:1"], ifNamesGet: .addresses([loopback])))
  }
}
