import TestSupport
import Testing

/// Tests with real daemons, one after the other because some stop or change them.
@Suite(
  "The running daemon", .serialized,
  .enabled(if: LabCluster.canBeProbed, "needs root, network namespaces, corosync"),
  .lab("--nodes", "2"))
struct DaemonTests {
  let lab: LabCluster

  init() throws { lab = try .ofSuite }

  @Test(
    "a value of every type is read and set as corosync-cmapctl does it",
    arguments: [
      ("i8", "-8"), ("u8", "200"), ("i16", "-300"), ("u16", "60000"), ("i32", "-70000"),
      ("u32", "4000000000"), ("i64", "-9223372036854775808"), ("u64", "18446744073709551615"),
      ("flt", "0.1"), ("dbl", "1e300"), ("str", "two words"), ("str", ""),
    ])
  func types(type: String, text: String) throws {
    let ours = "probe.ours.\(type)"
    let theirs = "probe.theirs.\(type)"
    #expect(try lab.probe("set", ours, type, text) == [])
    _ = try lab.cmapctl("-s", "--", theirs, type, text)
    let expected = try lab.cmapctl("-g", ours)
    #expect(try lab.probe("get", ours) == expected)
    let other = try lab.probe("get", theirs)
    #expect(other.map { $0.replacing("theirs", with: "ours") } == expected)
  }

  @Test("binary values are printed as corosync-cmapctl -b prints them")
  func binary() throws {
    _ = try lab.probe("set", "probe.bin", "bin", "a\\\t")
    #expect(try lab.probe("get", "probe.bin") == ["probe.bin (bin) = a\\\\\\x09"])
    #expect(try lab.cmapctl("-b", "-g", "probe.bin") == ["probe.bin (bin) = a\\\\\\x09"])
  }

  @Test("setting a key replaces its type")
  func replacesType() throws {
    _ = try lab.probe("set", "probe.typed", "u32", "5")
    _ = try lab.probe("set", "probe.typed", "str", "5")
    #expect(try lab.probe("get", "probe.typed") == ["probe.typed (str) = 5"])
  }

  @Test("a key that does not exist has no value, and deleting it is no error")
  func missing() throws {
    #expect(try lab.probe("get", "probe.no.such.key") == ["probe.no.such.key missing"])
    _ = try lab.probe("set", "probe.gone", "u8", "1")
    #expect(try lab.probe("delete", "probe.gone") == ["true"])
    #expect(try lab.probe("delete", "probe.gone") == ["false"])
    #expect(try lab.probe("get", "probe.gone") == ["probe.gone missing"])
  }

  @Test("a read-only key is refused, with the key and the code in the error")
  func readOnly() throws {
    let key = "nodelist.node.0.ring0_addr"
    let error = try lab.failure("set", key, "str", "192.0.2.1")
    #expect(error.hasPrefix("cmap_set of '\(key)': "))
    #expect(error.hasSuffix("(CS_ERR_ACCESS)"))
    #expect(try lab.failure("delete", key).hasPrefix("cmap_delete of '\(key)': "))
  }

  @Test("strings up to 16383 bytes are set and read whole", arguments: [0, 510, 511, 512, 16_383])
  func lengths(count: Int) throws {
    _ = try lab.probe("set-raw", "probe.long", "\(count)")
    let expected = "probe.long (str) = " + String(repeating: "x", count: count)
    #expect(try lab.probe("get", "probe.long") == [expected])
  }

  @Test("a longer string is refused", arguments: [16_384, 100_000])
  func tooLong(count: Int) throws {
    let error = try lab.failure("set-raw", "probe.long", "\(count)")
    #expect(error.hasPrefix("cmap_set of 'probe.long': the value does not fit its type"))
  }

  @Test("all keys of the configuration are those of corosync-cmapctl, in its order")
  func configuration() throws {
    let expected = try lab.cmapctl("-b")
    #expect(expected.count > 100)
    #expect(try lab.probe("list") == expected)
  }

  @Test("a prefix selects keys as it does for corosync-cmapctl")
  func prefix() throws {
    let expected = try lab.cmapctl("-b", "nodelist.")
    #expect(expected.count > 4)
    #expect(try lab.probe("list", "config", "nodelist.") == expected)
    #expect(try lab.probe("list", "config", "no.such.prefix") == [])
  }

  @Test("the keys of the statistics are those of corosync-cmapctl, with their types")
  func statistics() throws {
    // The values change constantly, and each client has keys for its own connection.
    func names(_ lines: [String]) -> [String] {
      lines.filter { !$0.hasPrefix("stats.ipcs.") }
        .map { $0.split(separator: " ").prefix(2).joined(separator: " ") }
    }
    let expected = names(try lab.cmapctl("-b", "-m", "stats"))
    #expect(expected.count > 50)
    #expect(names(try lab.probe("list", "stats")) == expected)
  }

  @Test("quorum, votes and the two-node flag are told")
  func quorum() throws {
    let line = try #require(try lab.probe("quorum").first)
    #expect(line.hasPrefix("quorate true node 1 votes 1 expected 2 highest 2 total 2 quorum "))
    #expect(line.hasSuffix(" device none 0"))
  }

  @Test("each link to a node is told, and an unknown node is an error")
  func links() throws {
    let lines = try lab.probe("links", "2")
    #expect(lines.prefix(2) == ["local 1", "node 2 reachable true"])
    #expect(lines.count == 3)
    #expect(lines.last?.hasPrefix("link 0 enabled true connected true mtu ") == true)
    let error = try lab.failure("links", "77")
    #expect(error.hasPrefix("corosync_cfg_node_status_get of node 77: "))
    #expect(error.hasSuffix("(CS_ERR_FAILED_OPERATION)"))
  }

  @Test("a watch tells of added, changed and deleted keys, in order, with both values")
  func track() throws {
    let watch = try lab.startProbe("track", "probe.watched", "3")
    try #require(watch.waitForLines(1))
    _ = try lab.cmapctl("-s", "probe.watched", "u32", "5")
    _ = try lab.cmapctl("-s", "probe.watched", "str", "six")
    _ = try lab.cmapctl("-d", "probe.watched")
    let result = try watch.wait(within: nil)
    try #require(result.status == 0, "\(result)")
    #expect(
      result.lines == [
        "tracking", "probe.watched - -> 5", "probe.watched 5 -> six", "probe.watched six -> -",
      ])
  }

  @Test("a wait ends with the change that fulfils its condition")
  func wait() throws {
    let wait = try lab.startProbe("wait", "probe.awaited", "7", "60")
    try #require(wait.waitForLines(1))
    _ = try lab.cmapctl("-s", "probe.awaited", "u32", "5")
    _ = try lab.cmapctl("-s", "probe.awaited", "u32", "7")
    let result = try wait.wait(within: nil)
    #expect(result.status == 0)
    #expect(result.lines == ["waiting", "true"])
  }

  @Test("a wait whose condition never holds ends with its limit")
  func waitInVain() throws {
    #expect(try lab.probe("wait", "probe.never", "7", "1") == ["waiting", "false"])
  }

  @Test("many threads open, use and close connections at once")
  func threads() throws {
    #expect(try lab.probe("hammer") == ["failures 0"])
  }

  @Test("a reload is accepted, or refused by the daemon's own verdict")
  func reload() throws {
    #expect(try lab.probe("reload") == ["accepted"])
    let path = try lab.configuration(of: "uno")
    let good = try CommandFile.text(path)
    defer {
      try? CommandFile.write(Array(good.utf8), to: path)
      _ = try? lab.probe("reload")
    }
    let moved = good.split(separator: "\n", omittingEmptySubsequences: false)
      .map { $0.contains("ring0_addr") ? "    ring0_addr: 192.0.2.\($0.utf8.last ?? 1)" : $0 }
      .joined(separator: "\n")
    try #require(moved != good)
    try CommandFile.write(Array(moved.utf8), to: path)
    #expect(try lab.probe("reload") == ["refused"])
    #expect(try lab.probe("get", "config.reload_status") == ["config.reload_status (i32) = 7"])
    try CommandFile.write(Array("totem {\n".utf8), to: path)
    #expect(try lab.probe("reload") == ["refused"])
    try CommandFile.write(Array(good.utf8), to: path)
    #expect(try lab.probe("reload") == ["accepted"])
    #expect(try lab.probe("get", "config.reload_status") == ["config.reload_status (i32) = 1"])
  }

  @Test("a daemon that stands still costs a caller its deadline and no more")
  func stall() throws {
    let lines = try lab.probe("stall", try lab.daemon(of: "uno"), "connected")
    try #require(lines.count == 8, "\(lines)")
    #expect(
      lines[0].hasSuffix(
        "unknown true: cmap_set of 'probe.stalled': no answer from corosync within the deadline,"
          + " the request may still be carried out"))
    #expect(
      lines[1].hasSuffix(
        "unknown false: cmap_initialize: no answer from corosync within the deadline"))
    for line in lines[..<4] {
      let milliseconds = try #require(line.split(separator: " ").first.flatMap { Int($0) })
      #expect((500..<30_000).contains(milliseconds))
    }
    #expect(lines[4] == "threads 3")
    #expect(lines[5] == "after: 3")
    #expect(lines[7] == "threads 2")
  }

  @Test("nothing that was given up before it was sent is carried out later")
  func stallBeforeConnecting() throws {
    let lines = try lab.probe("stall", try lab.daemon(of: "uno"), "fresh")
    #expect(lines.suffix(4) == ["threads 2", "after: 3", "later: 3", "threads 2"])
    #expect(lines.prefix(4).allSatisfy { $0.contains("unknown false: ") })
  }

  @Test("a daemon that dies is an error for its clients, and the next one serves them")
  func outlive() throws {
    let client = try lab.startProbe(on: "dos", "outlive")
    try #require(client.waitForLines(2))
    try lab.killDaemon("dos")
    try client.send("")
    try #require(client.waitForLines(4))
    try lab.startDaemon("dos")
    try client.send("")
    try #require(client.waitForLines(6))
    client.endInput()
    let result = try client.wait(within: nil)
    #expect(result.status == 0)
    let lines = result.lines
    #expect(lines[0].hasPrefix("value "))
    #expect(lines[1] == "watch well")
    #expect(lines[2].hasPrefix("error cmap_initialize: corosync is not running on this node"))
    #expect(lines[3].hasPrefix("watch cmap_dispatch: the connection to corosync was lost"))
    #expect(lines[4] == lines[0])
    try lab.waitForMembership()
  }

  @Test("without a daemon every call says so")
  func none() throws {
    try lab.stopDaemon("dos")
    for command in [["get", "totem.token"], ["quorum"], ["reload"], ["links"]] {
      let result = try lab.run([LabCluster.probe] + command, on: "dos", within: nil)
      #expect(result.status == 3)
      #expect(result.errors.contains("_initialize: corosync is not running on this node"))
    }
    #expect(try lab.probe(on: "dos", "process") == ["none"])
    try lab.startDaemon("dos")
    try lab.waitForMembership()
  }

  @Test("a user without permission is told so")
  func permission() throws {
    let result = try lab.run(
      ["setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups"]
        + [LabCluster.probe, "get", "totem.token"], within: nil)
    #expect(result.status == 3)
    #expect(
      result.errors.contains("cmap_initialize: this user is not allowed to connect to corosync"))
  }

  @Test("the daemon's process and its file are found")
  func process() throws {
    #expect(try lab.probe("process").first?.hasSuffix(" default") == true)
    try lab.stopDaemon("dos")
    let daemon = try lab.start(
      ["corosync", "-f", "-c/etc/corosync/../corosync/corosync.conf"], on: "dos")
    let found = try poll(within: .seconds(30)) {
      try lab.probe(on: "dos", "process").first { $0 != "none" }
    }
    let line = try #require(found)
    #expect(line.hasSuffix(" /etc/corosync/../corosync/corosync.conf"))
    let id = try #require(line.split(separator: " ").first.map(String.init))
    let kill = try lab.run(["kill", id], on: "dos", within: nil)
    try #require(kill.status == 0, "\(kill)")
    _ = try daemon.wait(within: nil)
    try lab.startDaemon("dos")
    try lab.waitForMembership()
  }

  @Test("a daemon without a quorum provider is told from one that does not run")
  func noProvider() throws {
    try lab.stopDaemon("dos")
    let path = try lab.configuration(of: "dos")
    let good = try CommandFile.text(path)
    defer { try? CommandFile.write(Array(good.utf8), to: path) }
    let bare = good.split(separator: "\n").filter { !$0.contains("provider:") }
    try CommandFile.write(Array("\(bare.joined(separator: "\n"))\n".utf8), to: path)
    try lab.startDaemon("dos")
    #expect(try lab.failure(on: "dos", "quorum").hasPrefix("no quorum provider: "))
    try lab.stopDaemon("dos")
    try CommandFile.write(Array(good.utf8), to: path)
    try lab.startDaemon("dos")
    try lab.waitForMembership()
  }
}
