import CorosyncConf
import Testing

/// Lines that are judged by their effect, and not by their text.
struct IneffectiveLineTests {
  private func file(_ totem: String) -> Configuration {
    PlanFile().with { $0.totem += "\n\(totem)" }.configuration
  }

  private func ids(from old: String, to new: String, host: HostFacts? = nil) -> [String] {
    Plan(HazardSubject(from: file(old), to: file(new), host: host)).hazards.map(\.id.rawValue)
  }

  @Test func `secauth is refused where the cipher overrides it`() {
    let open = "crypto_cipher: none\ncrypto_hash: none"
    let closed = "crypto_cipher: aes256\ncrypto_hash: sha256"
    #expect(ids(from: open, to: "\(open)\nsecauth: on") == ["secauth-overridden"])
    #expect(ids(from: closed, to: "\(closed)\nsecauth: off") == ["secauth-overridden"])
    #expect(ids(from: closed, to: "\(closed)\nsecauth: on") == [])
    #expect(ids(from: "\(open)\nsecauth: on", to: "\(open)\nsecauth: on\ntoken: 3000") == [])
  }

  @Test(arguments: [
    ("netmtu", 500, 150, 550, "netmtu-too-low"), ("consensus", 900, 60, 950, "consensus-too-short"),
    ("token_coefficient: 0\ntoken", 800, 700, 900, "token-low"),
  ])
  func `a harmful value passes only if it is better than the last one`(
    key: String, old: Int, worse: Int, better: Int, id: String
  ) {
    #expect(ids(from: "\(key): \(old)", to: "\(key): \(worse)").contains(id))
    #expect(!ids(from: "\(key): \(old)", to: "\(key): \(better)").contains(id))
    #expect(!ids(from: "\(key): \(old)", to: "\(key): \(old)\nmax_messages: 20").contains(id))
  }

  @Test func `one ignored value does not excuse another`() {
    #expect(
      ids(from: "block_unlisted_ips: off", to: "block_unlisted_ips: never") == ["value-ignored"])
  }

  @Test(arguments: [(0o644 as UInt32, true), (0o440, false), (0o400, false)])
  func `a new key file may not be readable for all`(mode: UInt32, isRefused: Bool) {
    let host = HostFacts(keyFile: .init(path: "/new", content: .bytes(256), permissions: mode))
    let named = "secauth: on\nkeyfile: /new"
    #expect(
      ids(from: "secauth: on", to: named, host: host).contains("key-file-exposed") == isRefused)
    #expect(ids(from: named, to: "\(named)\nmax_messages: 20", host: host) == [])
  }

  @Test(arguments: [
    (["two_node: 1"], ["wait_for_all: 1"], true), (["two_node: 1"], ["wait_for_all: 0"], false),
    (["two_node: 1"], ["two_node: 1", "wait_for_all: 1"], false),
    (["two_node: 1", "wait_for_all: 1"], [], true),
  ])
  func `wait_for_all follows two_node until a restart`(
    old: [String], new: [String], needsRestart: Bool
  ) {
    let plan = Plan(from: quorumFile(2, old).configuration, to: quorumFile(2, new).configuration)
    #expect((plan.restart != nil) == needsRestart)
  }

  @Test func `the daemon shows which quorum options are not in use`() {
    var seen = ClusterState.QuorumState(isQuorate: true, totalVotes: 2, expectedVotes: 3, quorum: 2)
    seen.hasTwoNode = false
    seen.hasWaitForAll = false
    seen.hasTieBreaker = false
    let options = ["wait_for_all: 1", "auto_tie_breaker: 1", "expected_votes_tracking: 1"]
    #expect(
      quorumSettings(2, options).keysNotInUse(by: seen)
        == ["quorum.wait_for_all", "quorum.auto_tie_breaker", "quorum.expected_votes"])
    #expect(quorumSettings(2).keysNotInUse(by: seen) == [])
    #expect(quorumSettings(2, ["two_node: 1"]).keysNotInUse(by: seen) == [])
  }
}
