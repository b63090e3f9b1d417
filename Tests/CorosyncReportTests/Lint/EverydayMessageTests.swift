import CorosyncReport
import Testing

/// Lines that people paste from journals, the web interface and status tools.
struct EverydayMessageTests {
  @Test(arguments: [
    ("pmxcfs[41]: [status] notice: received log", DaemonMessage.Severity.notice),
    ("pmxcfs[41]: [main] notice: teardown filesystem", .notice),
    ("pmxcfs[41]: [status] crit: received log with wrong size 3", .error),
    ("[KNET  ] loopback: send local failed. error=Resource temporarily unavailable", .warning),
    ("pve-guests[7]: waiting for quorum ...", .warning), ("Connection refused (595)", .error),
    ("  * Node db2: UNCLEAN (offline)", .critical), ("0x00000002  1  A,NV,NMW 10.0.0.2", .error),
  ])
  func theSeverityIsRight(line: String, severity: DaemonMessage.Severity) {
    var log = LogSummary()
    log.read(Array("\(line)\n".utf8)[...])
    #expect(log.entries.map(\.message.severity) == [severity])
  }

  @Test(arguments: [
    ("pmxcfs[41]: [main] crit: Unable to get local IP address", "does not resolve"),
    ("pmxcfs[41]: [dcdb] crit: leaving CPG group", "loss of quorum"),
    ("Could not kill node (error = CS_ERR_NOT_EXIST)", "already offline"),
    ("touch: cannot touch '/etc/pve/a': Permission denied", "without quorum"),
    ("Could not kill node (error = 12)", "not a member"),
    ("  * Current DC: uno (version 2.1.5) - partition WITHOUT quorum", "not quorate"),
    ("Quorum:           2 Activity blocked", "not quorate"),
    ("\t\tnodeid:          2:\tdisconnected", "on this link"),
    ("Unable to set expected votes: CS_ERR_INVALID_PARAM", "votequorum refused"),
    ("500 Can't connect to 10.0.0.1:8006 (hostname verification failed)", "certificate"),
    ("500 Can't connect to 10.0.0.1:8006 (Connection timed out)", "does not respond"),
    ("Nov 21 04:05:06 error   Can't open NSS DB directory (13): Permission denied", "may not read"),
    ("Nov 21 04:05:06 crit    NSS error (-8174): bad database.", "certificates"),
    ("Nov 21 04:05:06 error   Connect timeout", "can't reach corosync-qnetd"),
    ("Nov 21 04:05:06 notice  [TOTEM ] Retransmit List: 1f", "retransmitted"),
    ("Nov 21 04:05:06 uno pacemaker-controld  [7] (cb) \twarning: Quorum lost", "Pacemaker stops"),
    ("Nov 21 04:05:06 [7] uno     crmd:  warning: cb: Quorum lost", "Pacemaker stops"),
    ("  Nov 21 04:05:06 uno dlm_controld[7]: 812 daemon node 2 stateful merge", "old locks"),
    ("sbd[7]: warning: inquisitor_child: /dev/sdb requested a reset", "SBD disk"),
    ("Error: Host 'dos' is not known to pcs, try to authenticate the host", "pcsd"),
    ("Received config version (8) is different than my config version (7)! Exiting", "-pve3"),
    ("lost lock 'ha_agent_uno_lock - cfs lock update failed - Permission denied", "lack of quorum"),
    (
      "pve-ha-lrm[7]: lost lock 'ha_agent_uno_lock - cfs lock update failed - Permission denied",
      "lack of quorum"
    ), ("pve-ha-crm[7]: loop took too long (41 seconds)", "had to wait"),
    ("watchdog-mux[7]: client watchdog is about to expire", "about 10 s"),
    ("sbd[7]: info: set_servant_health: Quorum lost: Ignore", "does not reset"),
    ("pacemaker-controld[7]: notice: Stonith/shutdown of node dos was not expected", "node left"),
    ("pacemaker-schedulerd[7]: warning: Node dos is unclean but cannot be fenced", "not be fenced"),
    ("pacemaker-schedulerd[7]: warning: Cluster node dos is unclean: peer is gone", "can't fence"),
    (
      "Nov 21 04:05:06.789 uno pacemaker-schedulerd[7] (stage6) \twarning: Node dos is unclean",
      "node left"
    ),
  ])
  func aLineMeansTheSameAloneAndInALog(line: String, words: String) {
    var log = LogSummary()
    log.read(Array("\(line)\n".utf8)[...])
    #expect(log.entries.first?.message.meaning.contains(words) == true, "\(log.entries)")
    #expect(DaemonMessage.find(line).first?.meaning.contains(words) == true)
  }

  @Test(arguments: [
    "Current DC: uno (version 2.1.5) - partition with quorum", "Quorate:          Yes",
    "Quorum:           2", "Online: [ uno dos ]", "nodeid:          2:\tconnected",
  ])
  func aHealthyStatusIsNoMessage(line: String) { #expect(DaemonMessage.find(line).isEmpty) }

  @Test func noAdviceRemovesTheDeviceWithPvecm() {
    #expect(!DaemonMessage.all.contains { $0.advice.contains("pvecm qdevice") })
  }
}
