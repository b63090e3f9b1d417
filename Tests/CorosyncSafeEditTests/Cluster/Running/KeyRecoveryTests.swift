import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The running file after a refused reload has deleted keys, and no copy of the file is left.
struct KeyRecoveryTests {
  private static let cipher = "crypto_cipher: aes256\ncrypto_hash: sha256"

  private func expectRecovery(
    _ reload: RefusedReload, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let content = try #require(reload.content(), sourceLocation: sourceLocation)
    #expect(content.isComplete, sourceLocation: sourceLocation)
    #expect(
      reload.started.changes(to: content.file).map(\.name) == [], sourceLocation: sourceLocation)
    #expect(content.file.document.comments.count == 1, sourceLocation: sourceLocation)
  }

  private func missing(_ reload: RefusedReload) -> [MissingSetting]? {
    reload.content()?.reconstruction?.missing
  }

  @Test(arguments: [
    "token: 7000", "token_coefficient: 125", "consensus: 9000", "token: 5000\nhold: 200",
    "token_retransmits_before_loss_const: 10\ntoken: 10000", "join: 70\nmax_messages: 20",
    "block_unlisted_ips: no", "knet_compression_model: zlib",
    "interface {\nlinknumber: 0\nknet_ping_interval: 200\nknet_ping_timeout: 2000\n}",
  ])
  func settingsOfTotemAreRecovered(lines: String) throws {
    try expectRecovery(
      RefusedReload(of: RefusedReload.file(totem: lines), to: RefusedReload.file()))
  }

  @Test func aTokenAndItsCoefficientAreRecoveredAsTheirSum() throws {
    let started = RefusedReload.file(totem: "token: 1000\ntoken_coefficient: 100")
    let content = try #require(RefusedReload(of: started, to: RefusedReload.file()).content())
    #expect(content.file.timers.token.rawValue == 1100)
  }

  /// A reload derives the ping timers from the token before it.
  @Test func pingTimersOfAFormerTokenAreShownButNotWritten() throws {
    var reload = RefusedReload(of: RefusedReload.file(), to: RefusedReload.file())
    reload.observed.totem["interface.0.knet_ping_interval"] = "750"
    reload.observed.totem["interface.0.knet_ping_timeout"] = "1500"
    try expectRecovery(reload)
    let warning = reload.content()?.reconstruction?.warnings.last
    #expect(warning?.contains("knet_ping_timeout: 1500 -> 1825") == true)
  }

  @Test(arguments: [
    ("two_node: 1", ObservedSettings.Quorum(expectedVotes: 2, twoNode: true, waitForAll: true)),
    ("two_node: 1\nwait_for_all: 0", .init(expectedVotes: 2, twoNode: true)),
    ("last_man_standing: 1", .init(expectedVotes: 2, lastManStanding: true)),
    ("auto_tie_breaker: 1", .init(expectedVotes: 2, tieBreaker: .lowest)),
    (
      "auto_tie_breaker: 1\nauto_tie_breaker_node: highest",
      .init(expectedVotes: 2, tieBreaker: .highest)
    ),
    ("expected_votes: 3", .init(expectedVotes: 3)),
  ])
  func quorumOptionsAreRecovered(lines: String, quorum: ObservedSettings.Quorum) throws {
    var reload = RefusedReload(
      of: RefusedReload.file(nodes: [1, 2], quorum: lines), to: RefusedReload.file(nodes: [1, 2]))
    reload.observed.quorum = quorum
    try expectRecovery(reload)
  }

  @Test func theLastNodeIsRecoveredIfTheEditHasRemovedAnotherOne() throws {
    try expectRecovery(
      RefusedReload(
        of: RefusedReload.file(nodes: [1, 2, 3, 4]), to: RefusedReload.file(nodes: [1, 3, 4])))
  }

  @Test func aLinkItsPortAndItsPriorityAreRecovered() throws {
    let settings = "interface {\nlinknumber: 1\nknet_link_priority: 2\nmcastport: 6000\n}"
    var reload = RefusedReload(
      of: RefusedReload.file(links: 2, totem: settings), to: RefusedReload.file())
    reload.observed.activeLinks = [1]
    reload.observed.ports = [0: 5405, 1: 6000]
    try expectRecovery(reload)
  }

  /// Without knet a daemon fills in missing nodeids, but not with small numbers.
  @Test func aRecoveredNodeKeepsItsNodeIDWithoutKnet() throws {
    let transport = "transport: udpu"
    var reload = RefusedReload(
      of: RefusedReload.file(totem: transport),
      to: RefusedReload.file(nodes: [1, 3], totem: transport))
    reload.observed.usesKnet = false
    try expectRecovery(reload)
  }

  @Test func theNameOfTheClusterIsRecoveredFromPmxcfs() throws {
    let edit = RefusedReload.file().replacing("cluster_name: demo\n", with: "")
    var reload = RefusedReload(of: RefusedReload.file(), to: edit)
    reload.observed.clusterName = "demo"
    try expectRecovery(reload)
  }

  @Test func theVotesOfANodeAreRecovered() throws {
    let started = RefusedReload.file().replacing("nodeid: 2", with: "nodeid: 2\nquorum_votes: 3")
    var reload = RefusedReload(of: started, to: RefusedReload.file())
    reload.observed.quorum = .init(expectedVotes: 5)
    try expectRecovery(reload)
    reload.observed.nodes[2]?.votes = nil
    #expect(missing(reload) == [.votes(expected: 5)])
  }

  @Test func aHashIsRecovered() throws {
    var reload = RefusedReload(
      of: RefusedReload.file(totem: "crypto_hash: sha1"), to: RefusedReload.file())
    reload.observed.protection = PacketProtection(hasCipher: false, hash: "sha1")
    try expectRecovery(reload)
  }

  @Test(arguments: ["", "crypto_hash: sha256"])
  func aCipherIsLeftToTheUser(rest: String) throws {
    var reload = RefusedReload(
      of: RefusedReload.file(totem: Self.cipher), to: RefusedReload.file(totem: rest))
    reload.observed.protection = PacketProtection(hasCipher: true, hash: "sha256")
    #expect(missing(reload) == [.cipher])
    let content = try #require(reload.content())
    #expect(content.file.totem.crypto.effectiveCipher != "none")
    let draft = content.reconstruction?.draft.totem.crypto
    #expect(draft?.cipher == nil && draft?.hash?.value == "sha256")
  }

  @Test func aDeviceIsRecoveredFromItsStatus() throws {
    let device =
      "device {\nmodel: net\nvotes: 1\nnet {\nhost: qnetd\nalgorithm: ffsplit\ntie_breaker: 2\n}\n}"
    var reload = RefusedReload(
      of: RefusedReload.file(nodes: [1, 2], quorum: device), to: RefusedReload.file(nodes: [1, 2]))
    reload.observed.quorum = .init(expectedVotes: 3, deviceVotes: 1)
    reload.observed.device = [
      "model": "net", "timeout": "10000", "sync_timeout": "30000", "net.host": "qnetd",
      "net.port": "5403", "net.algorithm": "ffsplit", "net.tie_breaker": "2", "net.tls": "on",
      "heuristics.mode": "off",
    ]
    try expectRecovery(reload)
  }

  @Test func aSilentDeviceAndTheNameOfAnOfflineNodeAreLeftToTheUser() {
    let device = "device {\nmodel: net\nvotes: 1\nnet {\nhost: qnetd\n}\n}"
    var reload = RefusedReload(
      of: RefusedReload.file(nodes: [1, 2, 3, 4], quorum: device), to: RefusedReload.file())
    reload.observed.quorum = .init(expectedVotes: 5, deviceVotes: 1)
    #expect(missing(reload) == [.device, .name(NodeID(rawValue: 4))])
  }

  @Test(arguments: [("uno.example.org", true), ("server1", false)])
  func aMemberIsNamedAfterItsHostOnlyIfTheOthersAre(firstHost: String, isNamed: Bool) {
    var reload = RefusedReload(of: RefusedReload.file(), to: RefusedReload.file(nodes: [1, 2]))
    reload.observed.hostName = firstHost
    let first = reload.daemon(1)
    reload.observed.hostName = "tres.example.org"
    #expect([first, reload.daemon(3)].nodeNames[NodeID(rawValue: 3)] == (isNamed ? "tres" : nil))
  }

  @Test func aBackupCountsOnlyIfTheDaemonAgreesWithIt() {
    let started = RefusedReload.file(totem: "token: 7000")
    let reload = RefusedReload(of: started, to: RefusedReload.file())
    #expect(reload.content(stored: [started])?.reconstruction == nil)
    for other in [RefusedReload.file(), RefusedReload.file(totem: "token: 5000")] {
      #expect(reload.content(stored: [other])?.file.totem.token?.value.rawValue == 7000)
    }
  }

  @Test func onlyTheMissingSettingsAreTakenFromTheUsersFile() throws {
    var reload = RefusedReload(
      of: RefusedReload.file(nodes: [1, 2, 3, 4], totem: Self.cipher), to: RefusedReload.file())
    reload.observed.protection = PacketProtection(hasCipher: true, hash: "sha256")
    let content = try #require(reload.content())
    let reconstruction = try #require(content.reconstruction)
    #expect(reconstruction.completing(content.file, by: reconstruction.draft) == nil)
    let wanted = RefusedReload.file(totem: "secauth: on\ntoken: 9000", version: 5)
    let file = try #require(
      reconstruction.completing(content.file, by: RefusedReload.configuration(wanted)))
    let expected = RefusedReload.configuration(RefusedReload.file(totem: "secauth: on"))
    #expect(file.runsLike(expected, isExact: true))
  }

  /// The sizes are those of libknet 1.25.
  @Test(arguments: [
    (26, false, "none"), (46, false, "sha1"), (64, true, "md5"), (80, true, "sha256"),
    (112, true, "sha512"),
  ])
  func theSizeOfPingsRevealsTheirProtection(size: UInt64, hasCipher: Bool, hash: String) {
    let protection = PacketProtection(hasCipher: hasCipher, hash: hash)
    #expect(PacketProtection(pings: 5, bytes: 5 * size) == protection)
    #expect(PacketProtection(pings: 5, bytes: 5 * size + 54) == nil)
  }

  @Test func onlyNewPacketsShowTheActiveLinkAfterAFailover() {
    func traffic(_ packets: [UInt64]) -> KnetTraffic {
      var statistics: [CmapKey: UInt64] = [:]
      for (link, count) in packets.enumerated() {
        statistics["stats.knet.node2.link\(link).tx_data_packets"] = count
        statistics["stats.knet.node2.link\(link).connected"] = 1
      }
      return KnetTraffic(statistics, from: NodeID(rawValue: 1))
    }
    #expect(traffic([500, 20]).usedLinks == [0, 1])
    #expect(traffic([500, 21]).since(traffic([500, 20])).usedLinks == nil)
    #expect(traffic([500, 22]).since(traffic([500, 20])).usedLinks == [1])
  }
}
