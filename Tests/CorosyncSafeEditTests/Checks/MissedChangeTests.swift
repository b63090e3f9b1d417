import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

struct MissedChangeTests {
  private static let old = """
    totem {\nversion: 2\nconfig_version: 5\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}
    nodelist {
    node {\nname: uno\nnodeid: 1\nring0_addr: 10.0.0.1\n}
    node {\nname: dos\nnodeid: 2\nring0_addr: 10.0.0.2\n}
    node {\nname: tres\nnodeid: 3\nring0_addr: 10.0.0.3\n}
    }

    """

  /// Returns what becomes of tres if a text in the file is replaced.
  private func missed(
    _ text: String = "version: 2", _ replacement: String = "version: 2\ntoken: 5000",
    in old: String = old, lastSeen: UInt64? = 5, isOfProxmox: Bool = false,
    besides supplied: [String] = []
  ) -> MissedChange? {
    let members = [1, 2, 3].map { (id: UInt32) in
      ClusterState.Member(
        id: NodeID(rawValue: id), isJoined: id < 3, configVersion: id < 3 ? 5 : lastSeen)
    }
    let state = ClusterState(
      localNode: NodeID(rawValue: 1), loadedVersion: 5, members: members, links: [], quorum: nil)
    let new = old.replacing(text, with: replacement)
    return MissedChange(
      from: Configuration(Document(Array(old.utf8))), to: Configuration(Document(Array(new.utf8))),
      in: state, isOfProxmox: isOfProxmox, besides: supplied)
  }

  @Test func theUnitOfADeviceStartsTheNodeAgainAndAgain() throws {
    let device = "quorum {\ndevice {\nmodel: net\n}\n}\n"
    let task = try #require(missed(in: Self.old + device)).task
    #expect(task.contains("again and again") && task.contains("keep its network unplugged"))
  }

  @Test(arguments: [
    ("version: 2", "version: 2\ntoken: 5000", MissedChange.Fate.exits),
    ("aes256", "aes128", .cannotDecrypt),
    ("version: 2", "version: 2\nkeyfile: /etc/corosync/other", .exits),
    ("10.0.0.", "10.1.0.", .reachesNoMember),
    ("10.0.0.3", "10.0.0.33", .reachesNoMember),
    ("10.0.0.2", "10.0.0.22", .stallsMembers),
    ("10.0.0.2", "dos", .exits),
    ("nodelist {", "nodelist {\nnode {\nnodeid: 4\nring0_addr: 10.0.0.4\n}", .stallsMembers),
  ])
  func theFateFollowsFromTheFiles(text: String, replacement: String, fate: MissedChange.Fate) {
    #expect(missed(text, replacement)?.fate == fate)
  }

  @Test func aFileWithoutAVersionIsNotChecked() {
    #expect(missed(in: Self.old.replacing("config_version: 5\n", with: ""))?.fate == .joins)
  }

  @Test func aHarmlessStartComesBeforeTheRepair() {
    #expect(
      missed()?.task
        == "tres keeps the old file, so when corosync starts there, it exits; once the machine is "
        + "up, run: corosync-edit doctor --fix")
  }

  @Test func aStartThatMayHarmTheMembersIsMadeWithoutTheNetwork() {
    let harmful = [
      missed(isOfProxmox: true), missed("10.0.0.2", "10.0.0.22"), missed(lastSeen: 4),
      missed(lastSeen: nil),
    ]
    for missed in harmful { #expect(missed?.task.contains("keep its network unplugged") == true) }
    let undecryptable = missed("aes256", "aes128", lastSeen: nil, isOfProxmox: true)
    #expect(undecryptable?.task.contains("unplugged") == false)
  }

  @Test func thereIsNoTaskForANodeThatMissesNothing() {
    #expect(missed(besides: ["tres"]) == nil)
    #expect(missed("version: 2", "version: 2") == nil)
    #expect(missed("node {\nname: tres\nnodeid: 3\nring0_addr: 10.0.0.3\n}", "") == nil)
  }
}
