import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The election of the file that a cluster runs, and the role of the other files.
struct RunningContentsTests {
  private static func file(_ totem: String = "", version: Int = 1) -> Configuration {
    RefusedReload.configuration(
      RefusedReload.file(nodes: [1, 2, 3, 4], totem: totem, version: version))
  }

  /// Returns daemons that each have and run one of the files.
  private func daemons(_ files: [Configuration]) -> [RunningDaemon] {
    files.enumerated().map { index, file in
      RunningDaemon(
        id: NodeID(rawValue: UInt32(index + 1)), label: RefusedReload.names[index],
        version: file.version, keys: RunningConfiguration(file, isDamaged: false, observed: nil),
        file: file)
    }
  }

  private func contents(_ files: [Configuration]) -> RunningContents {
    RunningContents(of: daemons(files), onDisk: files, stored: { [] }, isVerified: { _ in false })
  }

  private func winner(_ files: Configuration...) -> String? {
    switch contents(files).winner(among: files.count) {
    case .majority(let content): "majority \(content.file.version)"
    case .tie(let content): "tie \(content.file.version)"
    case nil: nil
    }
  }

  @Test func moreThanHalfOfTheMembersDecide() {
    let newer = Self.file("token: 5000", version: 2)
    #expect(winner(newer, Self.file(), newer) == "majority 2")
    #expect(winner(newer, newer, Self.file(), Self.file("join: 70", version: 3)) == nil)
  }

  @Test func membersThatDifferOnlyInTheirVersionsAreOneFaction() {
    #expect(winner(Self.file(), Self.file(version: 2), Self.file()) == "majority 2")
  }

  @Test func aTieIsDecidedOnlyIfTheOlderFileIsHarmlessToLoad() {
    #expect(winner(Self.file("token: 5000", version: 2), Self.file()) == "tie 1")
    #expect(winner(Self.file("secauth: on", version: 2), Self.file()) == nil)
    #expect(winner(Self.file("token: 5000"), Self.file()) == nil)
  }

  /// A repair has corrected the file, and the daemon keeps the wrong value until it restarts.
  @Test(arguments: [false, true])
  func aStoredFileBeatsOneThatWaitsForARestartOnlyIfItWasVerified(isVerified: Bool) {
    let started = Self.file("netmtu: 1400")
    let contents = RunningContents(
      of: daemons([started]), onDisk: [Self.file("netmtu: 1500")], stored: { [started] },
      isVerified: { isVerified && $0 === started })
    #expect(contents.all.first?.file.totem.netMTU?.value == (isVerified ? 1400 : 1500))
  }

  @Test func aMemberWithACopySuppliesWhatADamagedMapLacks() {
    let started = RefusedReload.file(totem: "secauth: on")
    var reload = RefusedReload(of: started, to: RefusedReload.file())
    reload.observed.protection = PacketProtection(hasCipher: true, hash: "sha256")
    let members = daemons([reload.started]) + [reload.daemon(2), reload.daemon(3)]
    let contents = RunningContents(
      of: members, onDisk: [reload.refused, reload.started], stored: { [] },
      isVerified: { _ in false })
    #expect(contents.all.map(\.file.document.bytes) == [Array(started.utf8)])
    #expect(contents.all.first?.daemons.count == 3)
  }

  @Test(arguments: [
    (1, false, UnloadedEdit.Role.leftBehind), (2, false, .leftBehind), (3, false, .work),
    (1, true, .work),
  ])
  func theSharedFileIsLeftBehindByAnEditOfTheLocalCopies(
    sharedVersion: Int, isVerified: Bool, role: UnloadedEdit.Role
  ) {
    let copies = Array(repeating: Self.file("token: 5000", version: 2), count: 3)
    let files = MemberFiles(
      own: Self.file(version: sharedVersion), path: "/etc/pve/corosync.conf", isShared: true,
      members: daemons(copies))
    let running = RunningFile(files, contents(copies)) { _ in isVerified }
    #expect(running?.edits.map(\.role) == [role])
  }
}
