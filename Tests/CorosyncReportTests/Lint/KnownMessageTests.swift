import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

struct KnownMessageTests {
  /// The messages come from the sources of each program; the test prints how many are known.
  @Test func nineOfTenWarningsAndErrorsAreKnown() throws {
    for program in try MessageFixture.all() {
      let unknown = program.messages.filter { DaemonMessage.find(program.line($0)).isEmpty }
      let count = program.messages.count
      print("\(program.name): \(count - unknown.count) of \(count) messages are known")
      #expect(unknown.count * 10 <= count, "\(program.name)")
      #expect(Set(unknown) == Set(program.reasons.keys), "\(program.name)")
      #expect(program.reasons.values.allSatisfy { !$0.isEmpty })
    }
  }

  @Test func everyMessageIsFoundByItsText() {
    for message in DaemonMessage.all {
      let line =
        "Nov 21 04:05:06 uno \(message.programs.first ?? "pvestatd")[12]:   "
        + message.pattern.replacing("*", with: "7")
      #expect(DaemonMessage.find(line).contains(message), "\(line)")
    }
  }

  @Test func everyCauseIsExplained() {
    #expect(DaemonMessage.all.count > 800)
    for message in DaemonMessage.all {
      #expect(message.pattern.utf8.count > 3 && message.pattern.first != " ")
      #expect(!message.meaning.isEmpty && !message.meaning.hasSuffix("."), "\(message.pattern)")
      #expect(!message.advice.isEmpty && !message.advice.hasSuffix("."), "\(message.pattern)")
      for rule in message.rules { #expect(LintRules.isKnown(rule), "\(rule)") }
    }
  }

  @Test func theBestMessageComesFirst() {
    let found = DaemonMessage.find(
      "Configuration is not valid: The consensus timeout parameter (50 ms) may not be less than "
        + "join timeout (60 ms).")
    #expect(found.first?.pattern.hasPrefix("The consensus timeout") == true)
    #expect(found.contains { $0.pattern.hasPrefix("Configuration is not valid") })
  }

  /// Lines from logs, each with a word that its explanation must contain.
  @Test(arguments: [
    (
      "corosync: coroparse.c:1477: main_config_parser_cb: Assertion "
        + "`safe_atoq_range(val_type, &min_val, &max_val) == 0' failed.", "config_version"
    ),
    (
      "Nov 28 03:04:05 uno corosync[911]:   [MAIN  ] Could not open /etc/ha/key: No such file or "
        + "directory", "key file"
    ), ("Nov 28 03:04:05 uno corosync[911]:   [KNET  ] link: host: 2 link: 0 is down", "pong"),
    (
      "Nov 28 03:04:05 [9] uno corosync info [KNET  ] host: host: 5 has no active links",
      "declared failed"
    ),
    (
      "[TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting "
        + "4380ms for consensus.", "token timed out"
    ), ("corosync[7]: [TOTEM ] A new membership (2.1f) was formed. Members joined: 4", "joined"),
    ("corosync[7]:   [CFG   ] Node 3 was shut down by sysadmin", "shut down cleanly"),
    ("[VOTEQ ] waiting for quorum device Qdevice poll (but maximum for 9000 ms)", "has voted"),
    (
      "corosync[7]: [MAIN  ] Corosync main process was not scheduled (@1700000000123) for "
        + "5012.2500 ms (threshold is 2920.0000 ms). Consider token timeout increase.",
      "was not scheduled for that long"
    ), ("corosync[7]: [KNET  ] nsscrypto: Incorrect packet size.", "key"),
    ("[TOTEM ] Incoming packet has different crypto type. Rejecting", "encryption"),
    ("[TOTEM ] Invalid packet data", "encryption"),
    (
      "Nov 28 03:04:05.123 critical [VOTEQ ] quorum device is registered, disabling two_node",
      "incompatible"
    ),
    (
      "error   [TOTEM ] knet_link_set enable(off) for nodeid 167772161, link 1 failed: Invalid "
        + "argument (22)", "did not have"
    ), ("error   [KNET  ] link: Unable to find host 70001: Invalid argument", "did not have"),
    (
      "debug   [KNET  ] udp: tx_sock_error, subsys=9, recv_err=-1, recv_errno=90",
      "message too long"
    ),
    ("corosync[7]:   [MAIN  ] Can't autogenerate multicast address", "multicast"),
    (
      "corosync: totemsrp.c:4801: main_iface_change_fn: Assertion "
        + "`instance->my_id.addr[iface_no].nodeid' failed.", "nodeid"
    ),
    (
      "corosync[7]: [SERV  ] Service engine 'corosync_quorum' failed to load for reason "
        + "'configuration error: nodelist or quorum.expected_votes must be configured!'",
      "nodelist"
    ), ("crypto_cipher & crypto_hash are only valid for the Knet transport", "encrypt"),
    ("Too much (33) heuristics execs defined (max is 32). Disabling heuristics.", "32"),
    ("Can't open logfile '/x/y' for reason: No such file or directory (2).", "appending"),
    (
      "corosync-qdevice[81]: Can't connect to qnetd host. (-5961): Connection reset by peer",
      "corosync-qnetd"
    ),
    ("corosync-qnetd[8]: Client 10.0.0.4:41234 doesn't sent any message during 8000ms.", "silent"),
    ("corosync-qnetd: Can't open NSS DB directory (13): Permission denied", "certificates"),
    ("NSS error (-8015): The certificate/key database is in an old format.", "certificates"),
    ("WARNING: Qdevice's vote is 0, which simply means Qdevice can't talk to Qnetd(q1)", "reach"),
    ("Cannot initialize CMAP service", "corosync is not running on this machine"),
    ("Cannot initialise CFG service", "corosync is not running on this machine"),
    ("pmxcfs[9]: [quorum] crit: quorum_initialize failed: 2", "is not running"),
    ("pmxcfs[9]: [confdb] crit: cmap_dispatch failed: 2", "is not running"),
    ("pmxcfs[9]: [dcdb] crit: can't initialize service", "is not running"),
    ("pmxcfs[9]: [status] crit: cpg_join failed: 14", "join"),
    ("pmxcfs[9]: [dcdb] crit: cpg_send_message failed: 6", "busy"),
    ("[status] notice: node lost quorum", "read-only"),
    ("pvesr[5]: cfs-lock 'file-replication_cfg' error: no quorum!", "read-only"),
    ("pvescheduler[5]: replication: cfs-lock error: no quorum!", "read-only"),
  ]) func linesOfLogsAreExplained(line: String, word: String) throws {
    let best = try #require(DaemonMessage.find(line).first)
    #expect(best.meaning.contains(word), "\(best.pattern): \(best.meaning)")
  }

  /// Lines that users often ask about; each must have exactly one answer.
  @Test(arguments: [
    ("Could not open /etc/corosync/authkey: No such file or directory", "key file"),
    ("[KNET  ] host: host: 7 has no active links", "all links to that node are down"),
    ("[KNET  ] host: host: 7 has 2 active links", "a link is up"),
    ("[TOTEM ] knet_link_set_config failed: Protocol not supported (93)", "SCTP"),
    ("watchdog-mux[81]: client (PID 4711) watchdog is about to expire", "reset"),
    ("ipcc_send_rec[4] failed: Connection refused", "pmxcfs is not running"),
    ("permission denied - invalid PVE ticket (401)", "keys"),
    (
      "corosync.service - Corosync Cluster Engine was skipped because of an unmet condition check "
        + "(ConditionPathExists=/etc/corosync/corosync.conf).", "no /etc/corosync/corosync.conf"
    ), ("Dependency failed for Pacemaker High Availability Cluster Manager.", "did not start"),
    ("* authentication key '/etc/corosync/authkey' already exists", "was in a cluster"),
    (
      "no links given but multiple links found on other nodes, fallback only supported on "
        + "single-link clusters", "several links"
    ), ("[TOTEM ] Received message corrupted...  ignoring.", "can't parse"),
    ("error: Could not connect to controller: Connection refused", "Pacemaker is not running"),
    ("CS_ERR_INVALID_PARAM", "refused the reload"),
    ("waiting for quorum...OK", "does not reach the members yet"),
    ("warning: ring0_addr 'uno' for node 'uno' resolves to '10.0.0.1'", "a name in place of"),
    ("got lock request timeout", "held the lock"),
    ("corosync-qdevice[7]: Received server error 18. Disconnecting from server", "same name"),
    (
      "pmxcfs[9]: [confdb] crit: cmap_get nodelist.node.1.name failed CS_ERR_NOT_EXIST",
      "is running"
    ),
    ("pmxcfs[9]: [confdb] crit: cmap_iter_next failed CS_ERR_TRY_AGAIN", "is running"),
    (
      "pmxcfs[9]: [dcdb] crit: could not confirm the mtime update of 'priv/lock/ha_agent_uno_lock', "
        + "other nodes might have applied it", "may have that change"
    ),
    ("pmxcfs[9]: [dcdb] notice: not sending messages while not joined to the CPG group", "fail"),
    ("pmxcfs[9]: [dcdb] notice: generating cluster ID abcdefghijklmnopqrst", "backup software"),
    ("pmxcfs[9]: [main] notice: generated cluster ID abcdefghijklmnopqrst", "backup software"),
    ("pmxcfs[9]: [dcdb] notice: not generating a cluster ID yet, too few nodes", "still missing"),
    ("pmxcfs[9]: [main] crit: unable to store a cluster ID, starting without one - EIO", "disk"),
    ("pmxcfs[9]: [dcdb] crit: received empty state for member 2/815", "resynchronizes"),
    ("watchdog-mux[81]: client (PID 4711) watchdog was updated before expiring", "almost reset"),
    ("watchdog-mux[81]: client (PID 4711) watchdog expired", "within seconds"),
    ("watchdog-mux[81]: client (PID 4711) did not stop watchdog", "within seconds"),
    ("pmxcfs[9]: [database] crit: new index has version 0 - internal error", "config.db"),
  ]) func hasOneAnswer(line: String, word: String) {
    let found = DaemonMessage.find(line)
    #expect(found.count == 1 && found.first?.meaning.contains(word) == true, "\(found)")
  }

  @Test(arguments: [
    ("kernel: e1000e 0000:00:1f.6 enp0s31f6: Detected Hardware Unit Hang:", "driver hangs"),
    ("kernel: igb 0000:02:00.0 eno2: igb: eno2 NIC Link is Down", "carrier"),
    ("kernel: Out of memory: Killed process 812 (kvm) total-vm:9kB", "memory ran out"),
    ("kernel: watchdog: BUG: soft lockup - CPU#2 stuck for 23s! [kvm:7]", "stalled"),
    ("systemd[1]: corosync.service: Main process exited, code=killed, status=6/ABRT", "crashed"),
    ("systemd[1]: corosync.service: Failed with result 'exit-code'.", "only the result"),
    ("systemd[1]: Dependency failed for corosync.service - Corosync Cluster Engine.", "a unit"),
    ("corosync[9]:   [QB    ] shm connection FAILED: No space left on device (28)", "/dev/shm"),
    ("pacemaker-controld[9]: error: Corosync quorum is not configured", "quorum provider"),
    ("pacemaker-controld[9]: notice: Peer dos was terminated (reboot) by uno: OK", "reset"),
    ("watchdog-mux[9]: exit watchdog-mux with active connections", "resets"),
    ("[TOTEM] Retransmit List: 1", "being retransmitted"),
    ("[KNET]link: host: 2 link: 1 is down", "pong"),
  ]) func linesAroundAFailureAreKnown(line: String, word: String) {
    var log = LogSummary()
    log.read(Array("Nov 21 04:05:06 \(line.first == "[" ? "" : "uno ")\(line)\n".utf8)[...])
    #expect(log.entries.first?.message.meaning.contains(word) == true, "\(log.entries)")
  }

  @Test func theWarningsOfAStartStandBelowTheCause() {
    let lines = [
      "[MAIN  ] Corosync Cluster Engine 3.1.7 starting up",
      "[KNET  ] host: host: 2 has no active links", "[VOTEQ ] Waiting for all cluster members.",
      "[QUORUM] This node is within the primary component and will provide service.",
      "[TOTEM ] Retransmit List: 1f",
    ]
    var log = LogSummary()
    for line in lines { log.read(Array("\(line)\n".utf8)[...]) }
    let heads = log.entries.compactMap(\.lines.first)
    #expect(heads.filter { !$0.hasPrefix("notice: ") } == ["warning: \(lines[4])"], "\(heads)")
    #expect(heads.first == "warning: \(lines[4])")
  }

  /// corosync's own file has the level and its number instead of a program and a colon.
  @Test func theTimeIsToldAsItWasWritten() throws {
    var log = LogSummary()
    let message = "[KNET  ] host: host: 5 has no active links"
    log.read(Array("Nov 28 03:04:05.678 [9] uno corosync warning \(message)".utf8)[...])
    log.finish()
    let entry = try #require(log.entries.first)
    #expect(entry.first == "Nov 28 03:04:05.678")
    #expect(entry.text == message)
  }

  /// Lines that were cut at the edge of a terminal, lack the full stop, or have other blanks.
  @Test(arguments: [
    ("This node is within the non-primary component and will NOT provi", "not quorate"),
    (
      "This node is within the non-primary component and will NOT provide any services",
      "not quorate"
    ),
    ("[TOTEM ]  a processor   failed, forming new configuration", "token timed out"),
    ("Received config version (7) is different than my conf", "different config_version"),
  ]) func cutAndCopiedLinesAreKnown(line: String, word: String) throws {
    #expect(DaemonMessage.find(line).first?.meaning.contains(word) == true)
  }

  /// Messages of other programs, and lines that are no messages.
  @Test(arguments: [
    "Nov 21 04:05:06 uno kernel: Out of memory trying to allocate 4096 bytes",
    "Nov 21 04:05:06 uno kernel: vmbr0: port 2(tap101i0) entered disabled state",
    "Nov 21 04:05:06 uno sshd[812]: socket() failed: Address family not supported",
    "Nov 21 04:05:06 uno sshd[812]: Connection closed by 10.0.0.9 port 40022 [preauth]",
    "2026-11-21T04:05:06.123456+01:00 uno nginx[3]: read error: Connection reset by peer",
    "2026-11-21T04:05:06+0100 uno systemd[1]: Failed to create file /run/x: No space left",
    "Nov 21 04:05:06 uno pvedaemon[77]: <root@pam> successful auth for user 'root@pam'",
    "Nov 21 04:05:06 uno postfix/smtp[5]: connect to [192.0.2.1]:25: Connect timeout",
    "Nov 21 04:05:06 uno corosync[12]:   [KNET  ] pmtud: Starting PMTUD for host: 2 link: 0",
    "Unable to allocate", "Connect timeout", "read error: 5", "a node lost quorum-like words",
    "process 12 finished with status 0", "Received unexpected EOF", "", "   ", ": : : :",
  ]) func otherLinesAreNothing(line: String) {
    var log = LogSummary()
    log.read(Array("\(line)\n".utf8)[...])
    #expect(log.entries.isEmpty, "\(log.entries.map(\.message.pattern))")
    #expect(log.lineCount == 1)
  }

  /// Bytes of any kind give the same result in pieces of any size.
  @Test func aLogMayComeInPieces() {
    var random = SplitMix64(seed: SplitMix64.seed(default: 13))
    let known = Array("corosync[1]: [TOTEM ] Retransmit List: 1f 20".utf8)
    var bytes: [UInt8] = []
    for _ in 0..<200 {
      bytes += (0..<Int.random(in: 0..<90, using: &random)).map { _ in
        UInt8.random(in: 0...255, using: &random)
      }
      bytes += [0x0A] + known + [0x0A]
    }
    var whole = LogSummary()
    whole.read(bytes[...])
    whole.finish()
    var parts = LogSummary()
    var rest = bytes[...]
    while !rest.isEmpty {
      let part = rest.prefix(Int.random(in: 1..<70, using: &random))
      parts.read(part)
      rest = rest[part.endIndex...]
    }
    parts.finish()
    #expect(whole.entries.first?.count == 200 && whole.entries.count == 1)
    #expect(parts.entries.map(\.count) == whole.entries.map(\.count))
    #expect(parts.lineCount == whole.lineCount)
  }
}

/// The messages in a program's sources at level warning or worse, from `Golden/messages.txt`.
private struct MessageFixture {
  let name: String
  var messages: [String] = []

  /// The reasons why some messages are not known, by message.
  var reasons: [String: String] = [:]

  /// A message in the form that it has in a journal.
  func line(_ message: String) -> String {
    let printer = name == "libknet" ? "corosync" : name
    return "Nov 21 04:05:06 uno \(printer)[12]: " + message.replacing("*", with: "7")
  }

  static func all() throws -> [MessageFixture] {
    var programs: [MessageFixture] = []
    for line in try Repository.lines("Tests/CorosyncReportTests/Lint/Golden/messages.txt") {
      if line.hasPrefix("== ") {
        programs.append(MessageFixture(name: String(line.dropFirst(3))))
      } else if !programs.isEmpty, !line.isEmpty {
        let isUnknown = line.hasPrefix("- ")
        let parts = line.dropFirst(isUnknown ? 2 : 0).split(separator: " | ").map(String.init)
        programs[programs.count - 1].messages += isUnknown ? Array(parts.prefix(1)) : parts
        if isUnknown { programs[programs.count - 1].reasons[parts[0]] = parts.last }
      }
    }
    return programs
  }
}
