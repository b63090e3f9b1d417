import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

@Suite struct ExpectedCmapTests {
  private static func configuration(_ text: String) -> Configuration {
    Configuration(Document(Array(text.utf8)))
  }

  private static func map(_ text: String) -> [CmapKey: CmapValue] {
    Dictionary(
      uniqueKeysWithValues: configuration(text).projection.entries.map { ($0.key, $0.value) })
  }

  /// The keys with wrong values in a map, after daemons that ran `old` have reloaded `new`.
  private static func differences(
    _ map: [CmapKey: CmapValue], new: String, old: String = TwinBench.old
  ) -> [CmapKey] {
    ExpectedCmap(reloading: configuration(new), over: configuration(old)).differences(in: map)
  }

  @Test func isTheFileItself() {
    #expect(Self.differences(Self.map(TwinBench.old), new: TwinBench.old).isEmpty)
  }

  @Test(arguments: [CmapValue.uint32(1397), .text("1397")])
  func `a key that a newer daemon adds is no edit`(value: CmapValue) {
    let file = Self.configuration(TwinBench.old)
    var map = Self.map(TwinBench.old)
    map["totem.negotiated_mtu"] = value
    #expect(ExpectedCmap(reloading: file, over: file).surplus(in: map).isEmpty)
    #expect(RunningConfiguration.match(file, with: map, isDamaged: false) == .exact)
    map["totem.max_messages"] = .uint32(20)
    #expect(RunningConfiguration.match(file, with: map, isDamaged: false) == .different)
  }

  @Test func `a number that a newer daemon adds stays out of the file, and can be removed from it`()
  {
    var map = Self.map(TwinBench.old)
    map["totem.negotiated_mtu"] = .uint32(1397)
    let running = Configuration(
      cmap: map, release: .newest, besides: Self.configuration(TwinBench.old))
    #expect(running.projection["totem.negotiated_mtu"] == nil)
    let withKey = TwinBench.old + "totem {\nnegotiated_mtu: 1397\n}\n"
    #expect(Self.differences(map, new: withKey).isEmpty)
    #expect(Self.differences(map, new: TwinBench.old, old: withKey).isEmpty)
  }

  @Test func hasTheNewValues() {
    let new = TwinBench.content(token: 5000, version: 8)
    #expect(Self.differences(Self.map(new), new: new).isEmpty)
    #expect(
      Self.differences(Self.map(TwinBench.old), new: new) == [
        "totem.config_version", "totem.token",
      ])
  }

  /// With corosync 3.1.7, a reload does not bring the key back once a link move has removed it.
  @Test func ignoresTheLeftoverOfRingnumber() {
    let new = TwinBench.old + "totem {\ninterface {\nringnumber: 0\n}\n}\n"
    #expect(Self.differences(Self.map(TwinBench.old), new: new).isEmpty)
  }

  @Test func looksAtTheTypeToo() {
    var map = Self.map(TwinBench.old)
    map["totem.token"] = .text("3000")
    #expect(Self.differences(map, new: TwinBench.old) == ["totem.token"])
  }

  @Test func missesAKeyThatIsGone() {
    var map = Self.map(TwinBench.old)
    map["nodelist.node.1.ring0_addr"] = nil
    #expect(Self.differences(map, new: TwinBench.old) == ["nodelist.node.1.ring0_addr"])
  }

  @Test func wantsRemovedKeysToBeGone() {
    let new = TwinBench.old.replacing("  token: 3000\n", with: "")
    #expect(Self.differences(Self.map(TwinBench.old), new: new) == ["totem.token"])
    #expect(Self.differences(Self.map(new), new: new).isEmpty)
  }

  @Test func letsKeysStayThatAReloadDoesNotRemove() {
    let old =
      TwinBench.old + "system {\n  sched_rr: yes\n}\nresources {\n  watchdog_timeout: 6000\n}\n"
    #expect(Self.differences(Self.map(old), new: TwinBench.old, old: old).isEmpty)
  }

  @Test(arguments: ["netmtu: 1400", "ip_version: ipv6"])
  func letsKeysThatAreOnlyReadAtStartBeAsTheyWere(line: String) {
    let new = TwinBench.old.replacing("token: 3000", with: "token: 3000\n  \(line)")
    #expect(Self.differences(Self.map(TwinBench.old), new: new).isEmpty)
    #expect(Self.differences(Self.map(new), new: new).isEmpty)
  }

  /// A value that waits for the daemon's next start does not block later changes.
  @Test func demandsNothingThatWaitsForAStart() {
    let waiting = TwinBench.old.replacing("token: 3000", with: "token: 3000\n  netmtu: 1400")
    let new = waiting.replacing("token: 3000", with: "token: 5000")
    var map = Self.map(new)
    map["totem.netmtu"] = nil
    #expect(Self.differences(map, new: new, old: waiting).isEmpty)
    let expected = ExpectedCmap(reloading: Self.configuration(new), over: Self.configuration(new))
    #expect(expected.waiting(in: map) == ["totem.netmtu"])
    #expect(expected.waiting(in: Self.map(new)).isEmpty)
    #expect(expected.surplus(in: Self.map(new)).isEmpty)
  }

  /// Nothing reads these sections, so their part of the map is not compared.
  @Test func demandsNothingOfSectionsThatNothingReads() {
    let new = "stray: 7\n" + TwinBench.old + "amf {\n  mode: disabled\n}\npload {\n  count: 1\n}\n"
    #expect(Self.differences(Self.map(TwinBench.old), new: new).isEmpty)
  }

  @Test func looksAtNoKeysOfTheDaemonItself() {
    var map = Self.map(TwinBench.old)
    map["nodelist.local_node_pos"] = .uint32(0)
    map["totem.interface.0.bindnetaddr"] = .text("10.0.0.1")
    #expect(Self.differences(map, new: TwinBench.old).isEmpty)
  }
}
